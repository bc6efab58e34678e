package io.synod.learner.service;

import io.synod.config.ServiceRunner;
import io.synod.service.NodeConfiguration;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/** Starts the learner service. */
@SpringBootConfiguration
@EnableAutoConfiguration
@Import({NodeConfiguration.class, LearnerConfiguration.class, ConsoleConfiguration.class})
public class LearnerApplication {

    public static void main(String[] args) {
        ServiceRunner.run(LearnerApplication.class, args);
    }
}
