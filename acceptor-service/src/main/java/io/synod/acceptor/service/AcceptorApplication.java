package io.synod.acceptor.service;

import io.synod.config.ServiceRunner;
import io.synod.service.NodeConfiguration;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/** Starts the acceptor service. */
@SpringBootConfiguration
@EnableAutoConfiguration
@Import({NodeConfiguration.class, AcceptorConfiguration.class})
public class AcceptorApplication {

    public static void main(String[] args) {
        ServiceRunner.run(AcceptorApplication.class, args);
    }
}
