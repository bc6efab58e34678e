package io.synod.node.learner;

import io.synod.learner.Learner;
import io.synod.learner.setup.SuspectLog;
import io.synod.node.learner.call.OwnAppends;
import io.synod.node.learner.call.Relays;
import io.synod.node.learner.index.IndexEngine;
import io.synod.node.learner.index.KeyIndex;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.Availability;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.HeldLog;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.peer.PeerMembership;
import io.synod.node.learner.peer.PeerSeals;
import io.synod.node.learner.repair.Maintenance;
import io.synod.node.learner.repair.PeerHoldings;
import io.synod.node.learner.repair.Repairer;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.protocol.Bytes;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Member;
import io.synod.retention.Holding;
import io.synod.runtime.IncompatibleNodeException;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts on which every learner is built, wherever it keeps its log. None of them is started yet.
 *
 * @param sources must be bound before the log is read
 */
record LearnerCore(LearnerHost host, Learner role, DeliveredLog log, BoundSources sources, PeerCalls peers,
        Relays relays, OwnAppends appends, Repairer repairer, Maintenance maintenance, Scheduler scheduler) {

    static LearnerCore open(LearnerHost host, Learner role, LearnerStorage storage) {
        LearnerServiceSettings settings = storage.configuration();
        LearnerPlatform platform = storage.platform();
        Scheduler scheduler = platform.scheduler();
        BoundSources sources = new BoundSources(scheduler);
        Continuation former = settings.continuation();
        DeliveredLog log = new DeliveredLog(settings.memory().instances(), settings.memory().bytes(), storage.store(),
                former, sources, platform.machines()::erasures);
        // Until acceptors name the new log, the stored instances belong to the former log.
        log.nameLog(former != null && !role.logId().isKnown() && log.last() > 0 ? former.log() : role.logId());
        log.erasures().recover(role.logState().lastErasure());
        log.erasures().mark(role.logState().erasureMark());
        log.erasedStreams().add(role.logState().lastErasure(), Bytes.EMPTY);
        stopReadersOnFailure(log.availability(), role.suspectLog(), host.loop());
        role.giveUpHoles(settings.skipThrough().getAsLong());
        PeerCalls peers = new PeerCalls(host.peers(), host.calls(),
                new PeerSeals(host.keys(), settings.clusterId(), platform.random()),
                new PeerMembership(host.memberships(), host.levels()), scheduler);
        Relays relays = new Relays(role.relay(), host.loop(), scheduler);
        return new LearnerCore(host, role, log, sources, peers, relays,
                new OwnAppends(relays, role.relay(), host.loop(), platform.random(), scheduler),
                new Repairer(host.isAlone() ? () -> PeerAddresses.NONE : host.peers(), scheduler),
                new Maintenance(scheduler), scheduler);
    }

    private static void stopReadersOnFailure(Availability availability, @Nullable SuspectLog suspect, Loop loop) {
        if (suspect != null) {
            availability.stop(suspect.text(), true);
        }
        // A node that has failed delivers nothing more, and its readers must not take the log for merely idle.
        loop.whenEnded(() -> {
            Throwable failure = loop.failure();
            if (failure instanceof IncompatibleNodeException incompatible && incompatible.isOfAnotherLog()) {
                availability.leaveOut("the cluster has left this learner out: " + incompatible);
            }
            if (failure != null) {
                availability.stop("the learner has failed: " + failure.getMessage(), availability.isSuspect());
            }
        });
    }

    Loop loop() {
        return host.loop();
    }

    /** Asks the learner for a snapshot, and does not wait. If the loop has no room now, the caller must ask again. */
    void takeSnapshot() {
        var unused = loop().execute(role::takeSnapshot);
    }

    /** Makes the object that compares what this learner holds with what its peers hold. */
    PeerHoldings newHoldings(Supplier<Holding> own, StoreCopies copies) {
        return new PeerHoldings(() -> new HeldLog(role.id(), log.logId(), own.get(), List.of()), role, loop(), log,
                peers, copies, () -> host.newest().learners().stream().map(Member::id).toList());
    }

    /** Opens the index of idempotency keys; null if the settings ask for none. */
    @Nullable
    KeyIndex openKeys(LearnerServiceSettings settings, StreamIndex streams, IndexEngine.Opener engine) {
        return settings.keysKeptFor().isZero() ? null
                : new KeyIndex(log, streams, settings.directory(), engine, settings.keysKeptFor(), scheduler);
    }
}
