package io.synod.node.acceptor;

import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_CLIENTS_MAX;
import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_FREE_BYTES_MIN;
import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_STORAGE;
import static io.synod.cluster.property.PaxosProperties.FORMING_LEVEL;
import static io.synod.cluster.property.PaxosProperties.QUORUM_TRIM_MIN;
import static io.synod.cluster.property.PaxosProperties.STORED_INSTANCES_MAX;

import io.synod.acceptor.Acceptor;
import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.view.AcceptorView;
import io.synod.cluster.ClusterTiming;
import io.synod.cluster.SpokenLevels;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.StorageKind;
import io.synod.node.acceptor.storage.AcceptorStore;
import io.synod.node.acceptor.storage.DurableAcceptorStore;
import io.synod.node.acceptor.storage.MemoryAcceptorStore;
import io.synod.node.part.Deployment;
import io.synod.node.part.NodeCore;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.NodeIdentity;
import io.synod.node.part.RolePart;
import io.synod.node.status.RoleProbe;
import io.synod.protocol.Levels;
import io.synod.protocol.RoleType;
import io.synod.runtime.OutputSink;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.CommitTimes;
import io.synod.storage.DiskWatch;
import io.synod.storage.StoreUnusableException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The acceptor of a node, with its store and the watches of its disk. Thread-safe. */
public record AcceptorPart(AcceptorStore store, CommitTimes commitTimes, Rejoins rejoins, RoleProbe<AcceptorView> probe,
        OutputSink outputs, Purges purges, List<DiskWatch> watches) implements RolePart {

    /** An acceptor that was recovered from its store, before its node exists. */
    public record Recovered(Acceptor role, AcceptorStore store) {}

    public static AcceptorPart of(NodeCore core, Recovered acceptor, CommitTimes commitTimes) {
        Acceptor role = acceptor.role();
        EventLoop loop = core.loop();
        Deployment deployment = core.placement().deployment();
        OutputSink statusLogger = new AcceptorStatusLogger(core.description().id(), deployment,
                core.statusLog(AcceptorStatusLogger.class));
        Purges purges = new Purges(role, acceptor.store()::purge, loop, Scheduler.SYSTEM);
        long freeBytesMin = core.description().properties().get(ACCEPTOR_FREE_BYTES_MIN);
        List<DiskWatch> watches = List.of(
                new DiskWatch(ACCEPTOR_FREE_BYTES_MIN.name(), "the acceptor refuses new instances",
                        acceptor.store()::freeBytes, freeBytesMin, Scheduler.SYSTEM,
                        nearlyFull -> loop.execute((now, effects) -> role.diskNearlyFull(nearlyFull))),
                // The acceptor trims before its disk is full, so that a learner that is down causes no refusals.
                new DiskWatch("twice " + ACCEPTOR_FREE_BYTES_MIN,
                        "the acceptor trims what " + QUORUM_TRIM_MIN + " learners hold", acceptor.store()::freeBytes,
                        2 * freeBytesMin, Scheduler.SYSTEM,
                        low -> loop.execute((now, effects) -> role.diskLow(low))));
        return new AcceptorPart(acceptor.store(), commitTimes, new Rejoins(core, role),
                new AcceptorProbe(role, deployment), OutputSink.toAll(List.of(statusLogger, purges)), purges, watches);
    }

    /**
     * Opens the acceptor's store and reads the acceptor from it.
     *
     * @param outlivesDamage whether a damaged store is left as it is, and the acceptor starts without a vote
     * @param closeLater receives the action that closes the store, before anything can fail
     * @throws StoreUnusableException if the store is in use or another node's, or if damage ends the start
     * @throws ConfigurationException if the store holds more than the properties allow
     */
    public static Recovered recover(NodeDescription description, NodeIdentity identity, boolean outlivesDamage,
            Consumer<Runnable> closeLater) {
        try {
            return open(description.properties().get(ACCEPTOR_STORAGE), description, identity, closeLater);
        } catch (StoreUnusableException e) {
            String damage = e.damage();
            if (damage == null || !outlivesDamage) {
                throw e;
            }
            Recovered empty = open(StorageKind.MEMORY, description, identity, closeLater);
            empty.role().startWithoutStore(damage);
            return empty;
        }
    }

    private static Recovered open(StorageKind kind, NodeDescription description, NodeIdentity identity,
            Consumer<Runnable> closeLater) {
        AcceptorStore store = switch (kind) {
            case DURABLE -> new DurableAcceptorStore(description.acceptorDirectory(), description.cluster().name(),
                    description.id(), identity.drawStorageId(), identity.secureRandom(),
                    description.has(RoleType.PROPOSER) ? description.id() : -1);
            case MEMORY -> new MemoryAcceptorStore(identity.drawStorageId());
        };
        closeLater.accept(store::close);
        AcceptorRecovery recovery = store.recover();
        long span = recovery.highest() - recovery.trimPoint();
        if (span > description.storedInstancesMax()) {
            throw STORED_INSTANCES_MAX.refuse(description.storedInstancesMax(),
                    "must be " + span + " or more, since the store reaches that far above its trim point");
        }
        Acceptor acceptor = new Acceptor(settings(description), recovery, identity.newRandom());
        acceptor.useWallClock(AcceptorPart::wallMillisAt);
        return new Recovered(acceptor, store);
    }

    /**
     * Returns what the wall clock showed when a round began. A replica's proposer takes the reading as one of that
     * moment, so a later reading would put the log's time ahead by the length of the round.
     */
    private static long wallMillisAt(long roundNanos) {
        return System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - roundNanos);
    }

    static AcceptorSettings settings(NodeDescription description) {
        ClusterTiming timing = description.timing();
        return AcceptorSettings.of(description.id(), description.layout(), description.quorums())
                .withTrimQuorum(description.trimQuorum(), description.trimMin())
                .withTiming(timing.heartbeatInterval().toNanos(), timing.learnerLease().toNanos())
                .withDatagramBytesMax(description.datagramBytesMax())
                .withClientsMax(description.properties().get(ACCEPTOR_CLIENTS_MAX))
                .withContinuation(description.continuation())
                .withFormingLevel(formingLevel(description))
                .withStored(description.storedInstancesMax(), description.storedBytesMax());
    }

    /**
     * An acceptor cannot know the level of a former log. Unless it is told that level, it takes the oldest. The
     * leader then raises the level by a change of members, from which the learners learn it too (rule M27).
     */
    private static int formingLevel(NodeDescription description) {
        Integer configured = description.properties().find(FORMING_LEVEL);
        Levels spoken = SpokenLevels.ofThisProcess();
        return configured != null ? configured
                : description.continuation() == null ? spoken.highest() : spoken.lowest();
    }

    @Override
    public void start() {
        for (DiskWatch watch : watches) {
            watch.start();
        }
    }

    @Override
    public void stop() {
        watches.forEach(DiskWatch::close);
        purges.stop();
    }
}
