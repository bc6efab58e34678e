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
import io.synod.node.learner.call.Trims;
import io.synod.node.learner.index.Backlogs;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.DurablePeers;
import io.synod.node.learner.peer.LeaseCall;
import io.synod.node.learner.peer.LeaseSender;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.peer.PeerServer;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import java.util.random.RandomGenerator;

/** The objects that serve the calls of applications, operators and peers at a learner. All are thread-safe. */
public record ServedCalls(ReadIndexes readIndexes, Relays relays, KeyLookup keys, Consumers consumers,
        ConsumerCalls consumerCalls, QuietRenewals quietRenewals, LeaseCall leaseCall, LeaseSender leaseSender,
        FailureMessages failureMessages, LogSummaries summaries, Trims trims, ErasureCalls erasures,
        MarkKeeper marks, CheckpointCalls checkpoints, LogStates states, PeerServer peerServer) {

    static ServedCalls of(LearnerCore core, LearnerStorage storage, LearnerMedium medium) {
        LearnerServiceSettings settings = storage.configuration();
        RandomGenerator random = storage.platform().random();
        LearnerStore store = storage.store();
        LearnerHost host = core.host();
        Learner role = core.role();
        DeliveredLog log = core.log();
        PeerCalls peers = core.peers();
        Scheduler scheduler = core.scheduler();
        Loop loop = core.loop();
        FailureMessages messages = new FailureMessages(log, core.repairer()::wake);
        ReadIndexes reads = new ReadIndexes(role, loop, log, scheduler);
        Consumers consumers = new Consumers(role, loop, log, new Backlogs(log, medium.index()), medium::limits,
                new ClaimNumbers(random, host.isAlone()), scheduler);
        QuietRenewals renewals = new QuietRenewals(settings.id(), consumers, host.memberships(), scheduler);
        OwnAppends appends = core.appends();
        LeaseCall leaseCall = new LeaseCall(peers);
        return new ServedCalls(reads, core.relays(), medium.openKeys(reads), consumers,
                new ConsumerCalls(consumers, appends, renewals, reads, scheduler), renewals, leaseCall,
                new LeaseSender(leaseCall), messages,
                new LogSummaries(consumers, messages, store, medium.checkpoints(), medium::shownLimits),
                new Trims(loop, role, scheduler, () -> host.newest().layout().learners(), settings.excludeAfter()),
                new ErasureCalls(role, loop, settings.reliesOnOtherDisks() ? new DurablePeers(peers) : null, scheduler),
                new MarkKeeper(log, appends, scheduler), new CheckpointCalls(log, store, medium.checkpoints()),
                new LogStates(role, loop, log, store, medium.checkpoints()),
                new PeerServer(log, store, medium.checkpoints(), peers.seals(), peers.membership(),
                        settings.skipThrough().getAsLong()));
    }
}
