package io.synod.simulation.cluster;

import io.synod.client.Client;
import io.synod.client.output.ClientOutput;
import io.synod.protocol.Bytes;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.seal.KeyRing;
import io.synod.role.Output;
import io.synod.runtime.setup.NodeSettings;
import io.synod.simulation.check.FormerLogCheck;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.node.HostedRoles;
import io.synod.simulation.node.RoleFactory;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.HostObserver;
import io.synod.simulation.world.Packet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * An application beside the replicas that stay in a former log. It keeps submitting values, so that the former log has
 * something to decide. It reaches these replicas over links without faults, and reaches no other host.
 */
final class FormerClient implements HostObserver, Host.Environment {

    private static final long LATENCY_NANOS = 200_000;
    private static final long SUBMIT_NANOS_MEAN = 300_000_000L;

    private final EventQueue events;
    private final SeededRandom random;
    private final Cluster cluster;
    private final FormerLogCheck check;
    private final List<FormerMember> replicas = new ArrayList<>();
    private final Host host;

    FormerClient(EventQueue events, SeededRandom random, Cluster cluster, FormerLogCheck check) {
        this.events = events;
        this.random = random;
        this.cluster = cluster;
        this.check = check;
        this.host = cluster.newOutsideHost(random.fork("host"), this, this);
    }

    /** Starts to submit values to those of the members that are replicas, for as long as one of them is left. */
    void start(List<FormerMember> members, RoleFactory configuration) {
        members.stream().filter(member -> member.host().type() == NodeType.REPLICA).forEach(replicas::add);
        if (replicas.isEmpty()) {
            return;
        }
        NodeSettings like = replicas.getFirst().host().node().settings();
        KeyRing keys = like.keys() == null ? null : clientKeys();
        NodeSettings settings = NodeSettings.of(NodeType.CLIENT, 0, random.nextLong() | 1, like.clusterId(),
                configuration.layoutOf(NodeType.CLIENT, 0), like.datagramBytesMax())
                .withQuorums(configuration.quorumsOf(NodeType.CLIENT, 0)).withKeys(keys).withHeapBuffers();
        HostedRoles roles = configuration.client(0, random.fork("client"));
        host.start(configuration.node(settings, roles.all(), host, random.fork("node")));
        submit(Objects.requireNonNull(roles.client()));
    }

    private KeyRing clientKeys() {
        return Objects.requireNonNull(cluster.keysInUse(replicas.getFirst().host())).forClients();
    }

    private void submit(Client client) {
        replicas.removeIf(FormerMember::isEmptied);
        if (replicas.isEmpty()) {
            host.crash();
            return;
        }
        if (host.node().settings().keys() != null) {
            host.node().useKeys(clientKeys());
        }
        host.execute((nowNanos, _) -> client.submit(0, List.of(Bytes.ofUtf8("late")), nowNanos));
        events.after(1 + random.exponential(SUBMIT_NANOS_MEAN), () -> submit(client));
    }

    /** Whether a datagram is for this client. */
    boolean isReceiverOf(Packet packet) {
        return packet.to() == host.index();
    }

    /** Takes a datagram from a replica. */
    void receive(Packet packet) {
        events.after(LATENCY_NANOS, () -> host.arrive(packet));
    }

    @Override
    public int hostOf(NodeId node) {
        return cluster.hostOf(node);
    }

    @Override
    public void send(Packet packet) {
        for (FormerMember replica : replicas) {
            if (replica.host().index() == packet.to()) {
                events.after(LATENCY_NANOS, () -> replica.host().arrive(packet));
            }
        }
    }

    @Override
    public void output(Host from, Output output) {
        if (output instanceof ClientOutput.Decided decided) {
            check.acknowledged(decided.log(), decided.instance());
        }
    }

    @Override
    public void roundEnded(Host from) {
        Throwable failure = host.node().failure();
        if (failure != null) {
            throw failure instanceof RunFailure found ? found : RunFailure.crash("a client of a former log", failure);
        }
    }
}
