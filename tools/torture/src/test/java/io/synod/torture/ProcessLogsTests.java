package io.synod.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessLogsTests {

    @Test
    void anExceptionThatEndsABackgroundThreadIsFound(@TempDir Path logs) throws IOException {
        Files.writeString(logs.resolve("replica-0.log"), """
                ERROR [paxos-loop] Acceptor 0 stays out
                Exception in thread "main" java.lang.IllegalStateException: Shutdown in progress
                Exception in thread "store" java.lang.NullPointerException
                """);
        Files.write(logs.resolve("replica-1.log"), new byte[] {(byte) 0xc3});
        assertThat(ProcessLogs.uncaught(logs)).singleElement().asString().contains("replica-0.log", "\"store\"");
    }
}
