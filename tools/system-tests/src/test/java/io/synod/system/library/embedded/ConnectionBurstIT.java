package io.synod.system.library.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.system.support.Tags;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** When a member fails, all of its applications connect to the next member faster than that member accepts them. */
@Tag(Tags.LIBRARY)
@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems may allow only a short backlog")
class ConnectionBurstIT {

    private static final int CONNECTIONS = 500;
    private static final int CONNECT_MILLIS_MAX = 5_000;
    private static final int ANSWER_MILLIS_MAX = 60_000;
    private static final String REQUEST = "GET /actuator/health/liveness HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final String OK = "HTTP/1.1 200";

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireALongBacklog() throws IOException {
        int backlogMax = Integer.parseInt(Files.readAllLines(Path.of("/proc/sys/net/core/somaxconn")).getFirst());
        assumeTrue(backlogMax >= CONNECTIONS, "net.core.somaxconn cuts every backlog to " + backlogMax);
    }

    @Test
    void aServiceAnswersEveryConnection() throws IOException {
        try (KeyValueMembers members = new KeyValueMembers(directory)) {
            members.list(0);
            members.startService(0);
            connectDuringAPause(members);
        }
    }

    @Test
    void anEmbeddedMemberAnswersEveryConnection() throws IOException {
        try (KeyValueMembers members = new KeyValueMembers(directory)) {
            members.list(0);
            members.start(0);
            connectDuringAPause(members);
        }
    }

    private static void connectDuringAPause(KeyValueMembers members) throws IOException {
        InetSocketAddress address = new InetSocketAddress("127.0.0.1", members.replicaPort(0));
        List<Socket> sockets = Stream.generate(Socket::new).limit(CONNECTIONS).toList();
        try {
            members.signal(0, "STOP");
            for (Socket socket : sockets) {
                assertThatCode(() -> socket.connect(address, CONNECT_MILLIS_MAX))
                        .as("connection %d", sockets.indexOf(socket)).doesNotThrowAnyException();
                socket.getOutputStream().write(REQUEST.getBytes(StandardCharsets.US_ASCII));
            }
            members.signal(0, "CONT");
            for (Socket socket : sockets) {
                socket.setSoTimeout(ANSWER_MILLIS_MAX);
                assertThat(socket.getInputStream().readNBytes(OK.length())).asString(StandardCharsets.US_ASCII)
                        .isEqualTo(OK);
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
