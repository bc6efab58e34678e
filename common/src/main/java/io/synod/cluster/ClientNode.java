package io.synod.cluster;

import io.synod.protocol.NodeType;
import io.synod.role.Role;
import io.synod.runtime.EventLoop;
import io.synod.runtime.MemoryStorage;
import io.synod.runtime.Node;
import io.synod.runtime.NodeSettings;
import io.synod.runtime.OutputSink;
import io.synod.udp.NameResolver;
import io.synod.udp.PeerDirectory;
import io.synod.udp.UdpEndpoint;
import io.synod.udp.UdpSettings;
import io.synod.udp.UdpTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * A client node in this process: a socket at a port that the system chooses, a node, and its loop. Closing it says goodbye and closes
 * the socket. Thread-safe.
 */
public final class ClientNode implements AutoCloseable {

    private static final long STOP_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    /** Makes the node's role. */
    @FunctionalInterface
    public interface RoleFactory {
        Role make(RandomGenerator random);
    }

    private final List<OutputSink> sinks;
    private final EventLoop loop;
    private final KeyFollower keys;

    private ClientNode(List<OutputSink> sinks, EventLoop loop, KeyFollower keys) {
        this.sinks = sinks;
        this.loop = loop;
        this.keys = keys;
    }

    /** Returns a source of randomness for a role, with a seed that no other process has. */
    public static RandomGenerator newRandom() {
        return new SplittableRandom(new SecureRandom().nextLong());
    }

    /**
     * Makes a node and starts it, for a caller whose sink does not need the loop.
     *
     * @param outputs takes the role's outputs, on the loop's thread
     * @throws IOException if no UDP socket can be opened
     */
    public static ClientNode start(ClusterFile cluster, RoleFactory roles, OutputSink outputs) throws IOException {
        ClientNode node = of(cluster, roles.make(newRandom()));
        node.addOutputs(outputs);
        node.start();
        return node;
    }

    /** Makes a node that does not run yet, so that the caller can build on its loop before the first output comes. */
    public static ClientNode of(ClusterFile cluster, Role role) {
        SecureRandom secure = new SecureRandom();
        long incarnation = secure.nextLong() | 1;
        InetSocketAddress bind = new InetSocketAddress(InetAddress.ofLiteral(cluster.bindAddress()), 0);
        UdpEndpoint endpoint =
                new UdpEndpoint(UdpSettings.of(bind).withOffload(cluster.offloads(), cluster.datagramBytesMax()));
        PeerDirectory peers = new PeerDirectory(
                cluster.addresses().addresses(), NameResolver.system(), (peer, before) -> {});
        UdpTransport transport = new UdpTransport(endpoint, peers);
        KeySource keys = cluster.keys();
        NodeSettings settings = NodeSettings.of(
                NodeType.CLIENT,
                0,
                incarnation,
                cluster.addresses().clusterId(),
                cluster.addresses().layout(),
                cluster.datagramBytesMax())
                .withQuorums(cluster.quorums())
                .withLevels(SpokenLevels.ofThisProcess())
                .withKeys(keys == null ? null : keys.ring())
                .withContinuation(cluster.continuation());
        MemoryStorage storage = new MemoryStorage();
        List<OutputSink> sinks = new CopyOnWriteArrayList<>();
        OutputSink outputs = output -> {
            for (int i = 0; i < sinks.size(); i++) {
                sinks.get(i).accept(output);
            }
        };
        Node node = new Node(settings, List.of(role), storage, outputs, transport, secure);
        EventLoop loop = new EventLoop(node, transport);
        storage.attach(loop);
        return new ClientNode(sinks, loop, new KeyFollower(keys, node, loop, new KeyFollower.Listener() {}));
    }

    /** Gives the sink every output of the role from now on, on the loop's thread. */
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

    public EventLoop loop() {
        return loop;
    }

    @Override
    public void close() {
        keys.close();
        loop.stop();
        try {
            loop.awaitEnd(STOP_NANOS_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
