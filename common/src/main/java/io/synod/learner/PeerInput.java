package io.synod.learner;

import io.synod.learner.decision.Decisions;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.LogState;
import io.synod.learner.view.CatchUpProgress;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.role.Effects;
import java.util.List;

/**
 * Takes the snapshots and batches that a learner's service has fetched from a peer. {@link Learner#restore} and
 * {@link Learner#learn} state the conditions.
 *
 * @param catchesUp whether the learner may take the log from peers
 */
record PeerInput(boolean catchesUp, Decisions decisions, Delivery delivery) {

    CatchUpProgress restore(LearnerSnapshot snapshot, LogState state, Effects effects) {
        boolean taken = takesFromPeers(snapshot.logId()) && decisions.gap().isNeeded() && delivery.hasRoom()
                && snapshot.instance() > decisions.delivered();
        if (taken) {
            delivery.restore(snapshot, state, effects);
            decisions.window().start(snapshot.instance() + 1);
            decisions.gap().checkSoon();
        }
        return progress(taken);
    }

    CatchUpProgress learn(LogId logId, long first, List<Bytes> batches, long nowNanos, Effects effects) {
        boolean taken = takesFromPeers(logId) && deliverFromPeer(first, batches, nowNanos, effects);
        decisions.follow(delivery.state().changes(), nowNanos, effects);
        return progress(taken);
    }

    /**
     * Delivers a peer's batches from this learner's next instance on, as long as delivery has room. Returns false if a
     * batch differs from the batch that a quorum of acceptors has voted for, which means that the peer's log is wrong.
     */
    private boolean deliverFromPeer(long first, List<Bytes> batches, long nowNanos, Effects effects) {
        for (int i = 0; i < batches.size() && delivery.hasRoom(); i++) {
            if (first + i == decisions.delivered() + 1) {
                Bytes batch = batches.get(i);
                long checksum = RewrittenBatch.checksumOf(batch);
                if (!decisions.window().passNext(checksum)) {
                    return false;
                }
                delivery.deliver(decisions.logId(), first + i, checksum, batch, nowNanos, effects);
                decisions.gap().checkSoon();
            }
        }
        return true;
    }

    CatchUpProgress progress() {
        return progress(takesFromPeers(decisions.logId()));
    }

    /** Instances that were delivered without a log's id would be served and stored as those of any log. */
    private boolean takesFromPeers(LogId theirs) {
        return catchesUp && decisions.isRunning() && theirs.isKnown() && theirs.equals(decisions.logId());
    }

    private CatchUpProgress progress(boolean accepted) {
        return new CatchUpProgress(decisions.delivered() + 1, decisions.known(),
                decisions.gap().isNeeded() && !decisions.isStopped(), delivery.hasRoom(), accepted);
    }
}
