package io.synod.internal.read.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TcpConnectionsTests {

    private final InetAddress serving = InetAddress.getByName("127.0.0.1");
    private final InetAddress down = InetAddress.getByName("127.0.0.2");

    TcpConnectionsTests() throws IOException {}

    @Test
    void theNextAddressIsTriedIfOneFails() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, serving);
                Socket line = TcpConnections.open(List.of(down, serving), server.getLocalPort(), 2_000)) {
            assertThat(line.getInetAddress()).isEqualTo(serving);
            assertThatThrownBy(() -> TcpConnections.open(List.of(down), server.getLocalPort(), 2_000).close())
                    .isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void eachAddressOfThePreferredFamilyIsSometimesFirst() throws IOException {
        List<InetAddress> resolved = List.of(down, InetAddress.getByName("::1"), serving);

        assertThat(Stream.generate(() -> TcpConnections.inOrder(resolved).getFirst()).limit(100).distinct())
                .containsExactlyInAnyOrder(down, serving);
    }
}
