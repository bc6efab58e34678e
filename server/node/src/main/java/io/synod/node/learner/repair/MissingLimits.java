package io.synod.node.learner.repair;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Asks each other learner once for its retention, on behalf of a learner that began on an empty directory below
 * protocol level 5. Thread-safe.
 */
public final class MissingLimits implements Need {

    private final KeptRetention retention;
    private final DeliveredLog log;
    private final PeerCalls calls;
    private final BooleanSupplier isInLog;
    private final BooleanSupplier isAdded;
    private final Set<String> answered = ConcurrentHashMap.newKeySet();

    /**
     * @param isInLog says whether the newest membership has level 5, at which the log tells the limits
     * @param isAdded see {@link io.synod.node.policy.retention.LearnerRetention#onCaughtUp}
     */
    public MissingLimits(KeptRetention retention, DeliveredLog log, PeerCalls calls, BooleanSupplier isInLog,
            BooleanSupplier isAdded) {
        this.retention = retention;
        this.log = log;
        this.calls = calls;
        this.isInLog = isInLog;
        this.isAdded = isAdded;
    }

    @Override
    public Subject subject() {
        return Subject.LIMITS;
    }

    @Override
    public List<String> sources(PeerAddresses peers) {
        // Only a learner that delivers is a member, and knows who the others are.
        if (retention.isSettled() || log.last() == 0 || isInLog.getAsBoolean()) {
            return List.of();
        }
        // A learner that has replaced the only one must hear that one, which is no member any more.
        if (answered.containsAll(Need.named(peers.members().isEmpty() ? peers.removed() : peers.members()))) {
            retention.settle();
            return List.of();
        }
        return Need.named(peers.all()).stream().filter(peer -> !answered.contains(peer)).toList();
    }

    @Override
    public boolean take(String source) throws IOException {
        retention.inherit(calls.at(source).retention(), isAdded.getAsBoolean());
        return answered.add(source);
    }
}
