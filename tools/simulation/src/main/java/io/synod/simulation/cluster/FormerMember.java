package io.synod.simulation.cluster;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.logging.Logger;
import io.synod.node.newlog.EndedLogNotes;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.role.EndedLog;
import io.synod.role.Output;
import io.synod.role.Write;
import io.synod.runtime.IncompatibleNodeException;
import io.synod.runtime.Node;
import io.synod.runtime.setup.NodeSettings;
import io.synod.simulation.check.FormerLogCheck;
import io.synod.simulation.disk.SimulatedFileSystem;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.node.AcceptorDisk;
import io.synod.simulation.node.AcceptorStores;
import io.synod.simulation.node.HostedRoles;
import io.synod.simulation.node.RoleFactory;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.FormerLogCounters;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.HostObserver;
import io.synod.simulation.world.Packet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An acceptor, a replica or a learner that a recovery has left out, and that stays in the former log with its stores
 * and its configuration. It shares the network with the present log, whose checkers and operators take its host for
 * down. Its learner has no service: the store has whatever the learner has delivered, and nobody can call it.
 */
final class FormerMember implements HostObserver, Host.Environment {

    private final Cluster cluster;
    private final FormerLogCheck check;
    private final FormerClient client;
    private final FormerLogCounters counts;
    private final RoleFactory configuration;
    private final NodeSettings settings;
    private final NodeId name;
    private final @Nullable AcceptorDisk acceptorStore;
    private final StorageId learnerStore;
    private final EndedLogNotes notes = new EndedLogNotes(List.of(new SimulatedFileSystem().getPath("/")),
            Logger.of(EndedLogNotes.class).quiet());
    private final Host host;
    private @Nullable Learner learner;
    private boolean hasLearnerStopped;
    private boolean isEmptied;

    /**
     * Takes over the running node of a host. Call this before the cluster turns to the next log.
     *
     * @param configuration makes the roles as they are configured for the former log
     */
    FormerMember(Host member, Cluster cluster, FormerLogCheck check, FormerClient client, RoleFactory configuration,
            AcceptorStores acceptorStores, FormerLogCounters counts) {
        this.cluster = cluster;
        this.check = check;
        this.client = client;
        this.counts = counts;
        this.configuration = configuration;
        this.settings = member.node().settings();
        this.name = settings.nodeId();
        boolean votes = member.type().hosts(RoleType.ACCEPTOR);
        this.acceptorStore = votes ? acceptorStores.storeOf(member.id()) : null;
        Learner running = cluster.rolesOf(member).learner();
        this.learner = running;
        this.learnerStore = running == null ? StorageId.UNKNOWN : running.view(member.localNanos()).storageId();
        if (running != null) {
            check.learnerStays(member.id(), running.delivered());
            hasLearnerStopped = cluster.checker().isStopped(member.id());
        }
        this.host = member.handOver(this, this);
    }

    /** The twin of the member's host, on which the member runs. */
    Host host() {
        return host;
    }

    LogId log() {
        return check.log();
    }

    /** Whether the member's build can read the datagrams of a protocol level. */
    boolean speaks(int level) {
        return settings.levels().speaks(level);
    }

    /** Whether the member is up, and has not stopped for the end of its log or for another reason. */
    boolean takesPart() {
        return host.isUp() && !host.node().isFailed() && (acceptorStore != null || !hasLearnerStopped);
    }

    /** Starts the member, which is down, with its stores and its former configuration. */
    void restart(SeededRandom random) {
        long incarnation = random.nextLong() | 1;
        AcceptorRecovery accepted =
                acceptorStore == null ? AcceptorRecovery.empty(learnerStore) : acceptorStore.start();
        LearnerRecovery delivered = learner == null ? LearnerRecovery.empty(learnerStore)
                : new LearnerRecovery(learnerStore, log(), null, check.deliveredBy(host.id()), null, null);
        HostedRoles roles = configuration.configured(host.type(), host.id(), incarnation, accepted, delivered, random);
        cluster.setWallClock(host, roles);
        learner = roles.learner();
        hasLearnerStopped = false;
        Node node = configuration.node(new NodeSettings(settings.type(), settings.id(), incarnation,
                settings.clusterId(), settings.layout(), settings.datagramBytesMax(), settings.directBuffers(),
                settings.bounds(), cluster.keysOf(host), settings.levels(), settings.quorums(),
                settings.continuation()), roles.all(), host, random.fork("node"));
        try {
            notes.replayTo(node);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        counts.restarts++;
        counts.restartsAfterTold += check.isTold(name) ? 1 : 0;
        check.restarted(name);
        host.start(node);
        if (takesPart()) {
            check.resumed(name);
        }
    }

    /** Ends the member for good. */
    void empty() {
        isEmptied = true;
        if (host.isUp()) {
            host.crash();
        }
    }

    boolean isEmptied() {
        return isEmptied;
    }

    @Override
    public int hostOf(NodeId node) {
        return cluster.hostOf(node);
    }

    /**
     * The checkers of what users are told know one log at a time. So a client of the cluster gets datagrams only while
     * it is in another log than this member.
     */
    @Override
    public void send(Packet packet) {
        if (client.isReceiverOf(packet)) {
            client.receive(packet);
            return;
        }
        Host to = cluster.hosts().get(packet.to());
        if (to.type() != NodeType.CLIENT || (to.isUp() && to.node().memberships().areOfOtherLogThan(log()))) {
            cluster.send(packet);
        }
    }

    @Override
    public void sent(Host twin, NodeId to, ByteBuffer datagram) {
        cluster.traffic().sent(twin, to, datagram, check::sent);
    }

    @Override
    public void received(Host twin, Packet packet, boolean actedOn) {
        cluster.traffic().received(twin, packet, actedOn);
    }

    @Override
    public void durable(Host twin, List<Write> writes) {
        if (acceptorStore != null) {
            acceptorStore.commit(writes);
        }
        stored(writes);
    }

    @Override
    public void commitTorn(Host twin, List<Write> writes) {
        stored(Objects.requireNonNull(acceptorStore).breakOff(writes, true));
    }

    private void stored(List<Write> writes) {
        long before = check.watermark();
        for (Write write : writes) {
            if (write instanceof AcceptorWrite acceptorWrite) {
                check.durable(name, acceptorWrite);
            }
        }
        counts.decided += check.watermark() - before;
    }

    @Override
    public void commitFailed(Host twin, List<Write> writes) {
        throw new IllegalStateException("no commit of a former member fails");
    }

    @Override
    public void output(Host twin, Output output) {
        notes.accept(output);
        check.output(name, output);
        Learner running = learner;
        if (output instanceof EndedLog ended && ended.log().equals(log())) {
            noteTold();
        } else if (output instanceof LearnerStopped) {
            hasLearnerStopped = true;
        } else if (output instanceof Delivered delivered && running != null) {
            twin.execute((_, _) -> running.stored(delivered.instance()));
        }
    }

    /** A node shows in two more ways that it knows of the end, so that the check does not rest on its note alone. */
    @Override
    public void roundEnded(Host twin) {
        Throwable failure = twin.node().failure();
        if (failure instanceof RunFailure found) {
            throw found;
        }
        if (failure != null && !(failure instanceof IncompatibleNodeException)) {
            throw RunFailure.crash(twin + " of a former log", failure);
        }
        if (twin.node().memberships().continues().equals(log())
                || (failure != null && failure.toString().contains(log() + ", which has ended"))) {
            noteTold();
        }
    }

    private void noteTold() {
        counts.told += check.noteTold(name) ? 1 : 0;
    }
}
