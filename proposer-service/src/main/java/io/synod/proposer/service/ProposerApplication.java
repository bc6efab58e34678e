package io.synod.proposer.service;

import io.synod.config.ServiceRunner;
import io.synod.service.NodeConfiguration;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/** Starts the proposer service. */
@SpringBootConfiguration
@EnableAutoConfiguration
@Import({NodeConfiguration.class, ProposerConfiguration.class})
public class ProposerApplication {

    public static void main(String[] args) {
        ServiceRunner.run(ProposerApplication.class, args);
    }
}
