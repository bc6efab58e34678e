package io.synod.service.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.runtime.loop.EventLoop;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** The whole service, whose node stops as it does at a log that does not fit its configuration. */
@Timeout(60)
class FailedNodeTests {

    @Test
    void readersOfALearnerThatHasFailedAreToldWhy() {
        try (ConfigurableApplicationContext service = SpringApplication.run(LearnerApplication.class,
                "--paxos.transport.port=0", "--server.port=0", "--paxos.learner.storage=memory")) {
            DeliveredLog log = service.getBean(DeliveredLog.class);
            assertThat(log.availability().stopped()).isNull();

            service.getBean(EventLoop.class).execute((_, _) -> {
                throw new IllegalStateException("the log continues another");
            });

            await().untilAsserted(
                    () -> assertThat(log.availability().stopped())
                            .isEqualTo("the learner has failed: the log continues another"));
        }
    }
}
