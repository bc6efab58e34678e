package io.synod.node.learner;

import io.synod.learner.Learner;
import io.synod.node.learner.call.CheckpointCalls;
import io.synod.node.learner.call.ClaimNumbers;
import io.synod.node.learner.call.ConsumerCalls;
import io.synod.node.learner.call.Consumers;
import io.synod.node.learner.call.ErasureCalls;
import io.synod.node.learner.call.FailureMessages;
import io.synod.node.learner.call.KeyLookup;
import io.synod.node.learner.call.LogStates;
import io.synod.node.learner.call.LogSummaries;
import io.synod.node.learner.call.MarkKeeper;
import io.synod.node.learner.call.OwnAppends;
import io.synod.node.learner.call.QuietRenewals;
import io.synod.node.learner.call.ReadIndexes;
import io.synod.node.learner.call.Relays;
import io.synod.node.learner.call.RetentionCalls;
import io.synod.node.learner.call.Trims;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.DurablePeers;
import io.synod.node.learner.peer.LeaseCall;
import io.synod.node.learner.peer.LeaseSender;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.peer.PeerServer;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.retention.Retention;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The objects that serve the calls of applications, operators and peers at a learner. All are thread-safe. */
public record ServedCalls(ReadIndexes readIndexes, Relays relays, KeyLookup keys, Consumers consumers,
        ConsumerCalls consumerCalls, QuietRenewals quietRenewals, LeaseCall leaseCall, LeaseSender leaseSender,
        FailureMessages failureMessages, LogSummaries summaries, RetentionCalls retention, Trims trims,
        ErasureCalls erasures, MarkKeeper marks, CheckpointCalls checkpoints, LogStates states, PeerServer peerServer) {

    /** @param onDisk null for a learner in memory */
    static ServedCalls of(LearnerHost host, Learner role, OpenedLog opened, @Nullable KeptRetention onDisk,
            PeerCalls peers, FailureMessages messages) {
        LearnerServiceSettings settings = opened.storage().configuration();
        RandomGenerator random = opened.storage().platform().random();
        LearnerStore store = opened.storage().store();
        DeliveredLog log = opened.log();
        Scheduler scheduler = peers.scheduler();
        Loop loop = host.loop();
        Retention memory = new Retention(settings.memory().instances(), settings.memory().bytes(), Long.MAX_VALUE);
        Supplier<Retention> kept = onDisk == null ? () -> memory : () -> onDisk.view().limits();
        ReadIndexes reads = new ReadIndexes(role, loop, log, scheduler);
        Relays relays = new Relays(role.relay(), loop, scheduler);
        Consumers consumers = new Consumers(role, loop, log, opened.index(), kept,
                new ClaimNumbers(random, host.isAlone()), scheduler);
        QuietRenewals renewals = new QuietRenewals(settings.id(), consumers, host.memberships(), scheduler);
        OwnAppends appends = new OwnAppends(relays, role.relay(), loop, random, scheduler);
        LeaseCall leaseCall = new LeaseCall(peers);
        return new ServedCalls(reads, relays, opened.openKeys(reads), consumers,
                new ConsumerCalls(consumers, appends, renewals, reads, scheduler), renewals, leaseCall,
                new LeaseSender(leaseCall), messages,
                new LogSummaries(consumers, messages, store, onDisk),
                new RetentionCalls(onDisk, loop, log, scheduler, host::hasRetentionInLog, () -> host.isAdded(settings),
                        () -> host.newest().layout().learners() > 1),
                new Trims(loop, role, scheduler, () -> host.newest().layout().learners(), settings.excludeAfter()),
                new ErasureCalls(role, loop, settings.reliesOnOtherDisks() ? new DurablePeers(peers) : null, scheduler),
                new MarkKeeper(log, appends, scheduler), new CheckpointCalls(log, store, opened.checkpoints()),
                new LogStates(role, loop, log, store, opened.checkpoints()),
                new PeerServer(log, store, opened.checkpoints(), peers.seals(), peers.membership(),
                        settings.skipThrough().getAsLong()));
    }
}
