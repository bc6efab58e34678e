package io.synod.udp;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.udp.UdpCounters.Traffic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same datagrams arrive, whichever path each side takes. */
@EnabledOnOs(value = OS.LINUX, architectures = {"amd64", "aarch64"})
@Timeout(30)
class OffloadTests {

    private static final int FULL = 1_472;

    private final List<UdpEndpoint> opened = new ArrayList<>();

    @AfterEach
    void close() {
        opened.forEach(UdpEndpoint::close);
    }

    private UdpEndpoint open(String host, boolean offload) throws IOException {
        UdpEndpoint endpoint = new UdpEndpoint(
                UdpSettings.of(new InetSocketAddress(InetAddress.ofLiteral(host), 0)).withOffload(offload, FULL));
        opened.add(endpoint);
        endpoint.open();
        DatagramBatch batch = endpoint.settings().newBatch();
        while (endpoint.path().contains("being linked")) {
            endpoint.await(1_000_000);
            endpoint.receive(batch);
        }
        assertThat(endpoint.offloads()).as(endpoint.path()).isEqualTo(offload);
        return endpoint;
    }

    /**
     * Runs of several lengths, among them one that is too long for a single call, and single datagrams between them.
     */
    private static List<ByteBuffer> datagrams() {
        Random random = new Random(1);
        return Stream.of(List.of(100), Collections.nCopies(50, FULL), List.of(700, FULL, FULL, 3, 0),
                Collections.nCopies(70, 20)).flatMap(List::stream).map(length -> {
                    byte[] bytes = new byte[length];
                    random.nextBytes(bytes);
                    return ByteBuffer.wrap(bytes);
                }).toList();
    }

    private static void send(UdpEndpoint from, SocketAddress to) {
        DatagramBatch batch = from.settings().newBatch();
        datagrams().forEach(datagram -> batch.add(datagram, to));
        from.send(batch);
    }

    private static void requireAllArrive(UdpEndpoint from, UdpEndpoint to) throws IOException {
        send(from, to.localAddress());
        List<ByteBuffer> arrived = new ArrayList<>();
        DatagramBatch batch = to.settings().newBatch();
        while (arrived.size() < datagrams().size()) {
            to.await(100_000_000);
            to.receive(batch);
            batch.forEach((datagram, source) -> {
                assertThat(source).isEqualTo(from.localAddress());
                return arrived.add(ByteBuffer.allocate(datagram.remaining()).put(datagram).flip());
            });
        }
        assertThat(arrived).isEqualTo(datagrams());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void datagramsKeepTheirBoundsOrderAndSource(boolean senderOffloads, boolean receiverOffloads) throws IOException {
        UdpEndpoint sender = open("127.0.0.1", senderOffloads);

        requireAllArrive(sender, open("127.0.0.1", receiverOffloads));

        assertThat(sender.counters().get(Traffic.SENT)).isEqualTo(datagrams().size());
        assertThat(sender.offloads()).isEqualTo(senderOffloads);
    }

    @Test
    void theSameHoldsOverIpv6() throws IOException {
        Assumptions.assumeTrue(
                NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null, "the host has no IPv6");

        requireAllArrive(open("::1", true), open("::1", true));
    }

    /** Linux answers a run for port 0 with {@code EINVAL}, as it does where a route takes no such run. */
    @Test
    void afterARefusedRunNioSendsAndThePathSaysWhy() throws IOException {
        UdpEndpoint sender = open("127.0.0.1", true);
        List<String> paths = new ArrayList<>();
        sender.watchPath(paths::add);

        send(sender, new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));

        assertThat(paths).hasSize(2).first().isEqualTo("UDP_SEGMENT and UDP_GRO");
        assertThat(sender.path()).contains("NIO to 1 of the peers", "errno 22");
        requireAllArrive(sender, open("127.0.0.1", true));
    }

    @Test
    void aClosedEndpointHasNoPathToTell() throws IOException {
        UdpEndpoint endpoint = open("127.0.0.1", false);
        endpoint.close();
        List<String> paths = new ArrayList<>();

        endpoint.watchPath(paths::add);

        assertThat(paths).isEmpty();
    }

    @Test
    void aRunHasEqualLengthsButTheLastAndOneDestination() {
        DatagramBatch batch = new DatagramBatch(10, 1 << 20);
        int[][] lengthAndPort = {{9, 1}, {9, 1}, {5, 1}, {5, 1}, {9, 1}, {9, 2}};
        for (int[] each : lengthAndPort) {
            batch.add(ByteBuffer.allocate(each[0]), new InetSocketAddress(InetAddress.getLoopbackAddress(), each[1]));
        }

        assertThat(IntStream.range(0, 6).map(first -> batch.runFrom(first, 64))).containsExactly(3, 2, 2, 1, 1, 1);
    }
}
