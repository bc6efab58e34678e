package io.synod.cluster;

import io.synod.cluster.key.KeyFollower;
import io.synod.cluster.key.KeySource;
import io.synod.protocol.NodeType;
import io.synod.role.Role;
import io.synod.runtime.Node;
import io.synod.runtime.OutputSink;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.storage.MemoryStorage;
import io.synod.runtime.transport.Transport;
import io.synod.udp.UdpEndpoint;
import io.synod.udp.UdpSettings;
import io.synod.udp.UdpTransport;
import io.synod.udp.address.IpLiterals;
import io.synod.udp.address.NameResolver;
import io.synod.udp.address.PeerDirectory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A client node in this process. It bundles a {@link Node}, the node's event loop, and a socket at a port that the
 * system chooses. On {@link #close}, the node's role sends its last messages, and then the socket is closed.
 * Thread-safe.
 */
public record ClientNode(List<OutputSink> sinks, Node node, EventLoop loop, KeyFollower keys) implements AutoCloseable {

    private static final long STOP_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    /** Returns a source of randomness for a role, with a seed that no other process has. */
    public static RandomGenerator newRandom() {
        return new SplittableRandom(new SecureRandom().nextLong());
    }

    /**
     * Creates a node that does not run yet. The caller can then connect its own code to the node's loop before the
     * first output arrives.
     */
    public static ClientNode of(ClusterFile cluster, Role role) {
        UdpSettings udp = UdpSettings.of(new InetSocketAddress(IpLiterals.parse(cluster.bindAddress()), 0))
                .withOffload(cluster.offloads(), cluster.datagramBytesMax());
        NodeSettings settings = settings(cluster.addresses(), cluster.datagramBytesMax())
                .withQuorums(cluster.quorums()).withContinuation(cluster.continuation());
        return of(settings, cluster.keys(), socket(udp, cluster.addresses()), role);
    }

    /**
     * Returns the settings for a new client. Each call draws a new incarnation, the random number that identifies the
     * client.
     */
    public static NodeSettings settings(ClusterAddresses cluster, int datagramBytesMax) {
        return NodeSettings.of(NodeType.CLIENT, 0, new SecureRandom().nextLong() | 1, cluster.clusterId(),
                cluster.layout(), datagramBytesMax).withLevels(SpokenLevels.ofThisProcess());
    }

    /** Returns a client's UDP transport, which is not open yet. */
    public static Transport socket(UdpSettings udp, ClusterAddresses cluster) {
        return new UdpTransport(new UdpEndpoint(udp),
                new PeerDirectory(cluster.addresses(), NameResolver.system(), (peer, before) -> {}));
    }

    /**
     * Creates a node that uses the given transport and does not run yet.
     *
     * @param keys the source of the keys that protect datagrams; null to send datagrams in plain text
     */
    public static ClientNode of(NodeSettings settings, @Nullable KeySource keys, Transport transport, Role role) {
        MemoryStorage storage = new MemoryStorage();
        List<OutputSink> sinks = new CopyOnWriteArrayList<>();
        OutputSink outputs = OutputSink.toAll(sinks);
        Node node = new Node(settings.withKeys(keys == null ? null : keys.ring()), List.of(role), storage, outputs,
                transport, new SecureRandom());
        EventLoop loop = new EventLoop(node, transport);
        storage.attach(loop);
        return new ClientNode(sinks, node, loop, new KeyFollower(keys, node, loop, new KeyFollower.Listener() {}));
    }

    /** Adds a sink that receives every output of the role from now on. The sink is called on the loop's thread. */
    public void addOutputs(OutputSink sink) {
        sinks.add(sink);
    }

    /**
     * Opens the socket and starts the loop.
     *
     * @throws IOException if no UDP socket can be opened
     */
    public void start() throws IOException {
        loop.start("paxos-client");
        keys.start();
    }

    @Override
    public void close() {
        keys.close();
        loop.stop();
        try {
            if (loop.awaitEnd(STOP_NANOS_MAX)) {
                loop.awaitThreads();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
