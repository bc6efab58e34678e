package io.synod.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class TestbedTests {

    @Test
    void closingEndsWhatRunsAndLeavesNoFile(@TempDir Path parent) throws IOException, InterruptedException {
        Child server;
        try (Testbed testbed = new Testbed(parent)) {
            server = testbed.start("a server", List.of("sh", "-c", "echo ready; exec sleep 600"), Map.of());
            server.awaitText("ready");
        }
        assertThat(server.isAlive()).isFalse();
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void aProcessThatFailsIsNamedWithItsLastWords(@TempDir Path parent) throws IOException {
        try (Testbed testbed = new Testbed(parent)) {
            Child load = testbed.start("a load", List.of("sh", "-c", "echo port taken >&2; exit 3"), Map.of());
            assertThatThrownBy(() -> load.await(Span.NONE)).hasMessage("a load ended with status 3:\nport taken");
            assertThatThrownBy(() -> load.awaitText("ready")).hasMessage("a load did not say 'ready':\nport taken");
        }
    }
}
