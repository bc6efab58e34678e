package io.synod.logging;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.Logged;
import org.junit.jupiter.api.Test;

class LoggerTests {

    private final Logger log = Logger.of(LoggerTests.class);

    @Test
    void argumentsAreWrittenAsTheyAre() {
        try (Logged logged = new Logged(LoggerTests.class.getName())) {
            log.info("the node's instance {} is '{}', {}", 1_234_567L, "{0} {}", null);
            assertThat(logged.lines()).containsExactly("the node's instance 1234567 is '{0} {}', null");
        }
    }

    @Test
    void anExceptionThatIsLeftOverKeepsItsStackTrace() {
        try (Logged logged = new Logged(LoggerTests.class.getName())) {
            log.error("instance {} has failed", 7, new IllegalStateException("the cause"));
            assertThat(logged.text()).contains("ERROR instance 7 has failed", "IllegalStateException: the cause",
                    "\tat ");
        }
    }
}
