package io.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.runtime.Node;
import io.synod.runtime.setup.NodeCounters;
import io.synod.udp.UdpCounters;
import io.synod.udp.UdpCounters.Traffic;
import io.synod.udp.UdpEndpoint;
import io.synod.udp.address.PeerAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DropLogTests {

    @AutoClose
    private final Logged logged = new Logged("io.synod");

    /** Otherwise nobody would know why members are lost in a flood. */
    @Test
    void thatKnownSendersGotNoSocketsOfTheirOwnIsWarnedOf() {
        Node node = mock(Node.class);
        when(node.counters()).thenReturn(mock(NodeCounters.class));
        UdpCounters counters = mock(UdpCounters.class);
        UdpEndpoint endpoint = mock(UdpEndpoint.class);
        when(endpoint.counters()).thenReturn(counters);
        when(endpoint.lastError()).thenReturn("Address already in use");
        try (DropLog drops = new DropLog(node, endpoint)) {
            drops.look(0);
            assertThat(logged.text()).doesNotContain("sockets of their own");
            when(counters.get(Traffic.SOURCE_SOCKET_FAILURES)).thenReturn(2L);
            drops.look(DropLog.LINE_NANOS);
            assertThat(logged.text()).contains("WARN", "could not have sockets of their own (2 times",
                    "(Address already in use)");
        }
    }

    @Test
    void aPeerAtAnIpv6AddressIsWarnedOfAndDoesNotStopANodeWithAnIpv4Socket() {
        try (ServerNode server = LoneNode.start("role=learner");
                DropLog drops = new DropLog(server.core().node(), server.transport().endpoint())) {
            NodeId peer = NodeId.of(NodeType.ACCEPTOR, 0);
            int port = server.transport().endpoint().localAddress().getPort();
            server.transport().peers().put(peer, new PeerAddress("::1", port));
            await().until(() -> server.transport().endpoint().counters().get(Traffic.SEND_ERRORS) > 0);
            drops.look(System.nanoTime());
            assertThat(logged.text()).contains("could not be sent", "cannot reach an IPv6 address");
            assertThat(server.loop().failure()).isNull();
        }
    }

    @Test
    void rejectedDatagramsHaveALineAMinute() {
        try (ServerNode server = LoneNode.start("role=proposer");
                DropLog drops = new DropLog(server.core().node(), server.transport().endpoint())) {
            long now = System.nanoTime();
            for (int i = 0; i < 3; i++) {
                reject(server);
            }
            drops.look(now);
            reject(server);
            drops.look(now + DropLog.LINE_NANOS - 1);
            assertThat(server.core().node().counters().rejectedTotal()).isEqualTo(4);
            assertThat(logged.lines()).filteredOn(line -> line.startsWith("Rejected"))
                    .containsExactly("Rejected 3 datagrams since the last such line: magic");

            drops.look(now + DropLog.LINE_NANOS);
            drops.look(now + 3 * DropLog.LINE_NANOS);
            assertThat(logged.lines()).filteredOn(line -> line.startsWith("Rejected")).hasSize(2)
                    .endsWith("Rejected 1 datagrams since the last such line: magic");
        }
    }

    private static void reject(ServerNode server) {
        boolean _ = server.loop().call((nowNanos, _) -> server.core().node().receive(ByteBuffer.allocate(100),
                new InetSocketAddress("127.0.0.1", 9), nowNanos), TimeUnit.SECONDS.toNanos(10));
    }
}
