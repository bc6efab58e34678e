package io.synod.node.learner.peer;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.LogState;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import io.synod.node.policy.retention.ObjectBase;
import io.synod.node.policy.retention.ObjectTails;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import java.io.IOException;
import java.util.List;

/**
 * Brings a checkpoint from a peer into this learner's store. Every response must be of this learner's log, because the
 * peer may change to another log between two calls. Thread-safe.
 */
public record CheckpointTransfers(CheckpointStore target) {

    /** Copies a checkpoint. */
    public void copy(PeerSource peer, LogId log, Offer offer) throws IOException, InterruptedException {
        LearnerSnapshot state = target.needsState(offer.name()) ? peer.snapshot(offer.instance())
                : LearnerSnapshot.bare(offer.instance(), log);
        PeerSource.requireLog(log, state.logId());
        if (state.isBare() && !ObjectLayout.isCheckpointOfObject(offer.name())) {
            throw new IOException("it no longer has the log's state at instance " + offer.instance());
        }
        peer.checkpoint(log, offer, bytes -> target.putCopy(offer.name(), state, offer.timeMillis(), bytes));
    }

    /** Appends to the newest checkpoint of an object those values that one fetch from a peer's log brings. */
    public void extend(PeerSource peer, LogId log, String name) throws IOException, InterruptedException {
        Checkpoint base = target.newest(name);
        if (base == null) {
            throw new IOException("the checkpoint that was to be extended is gone");
        }
        ObjectBase named = new ObjectBase(name, base.instance());
        if (target.hasState(base)) {
            replay(peer, log, named, target.state(base));
        } else {
            PeerTail given = peer.tail(log, named);
            target.append(given.tail(), LearnerSnapshot.bare(given.last(), log));
        }
    }

    private void replay(PeerSource peer, LogId log, ObjectBase base, LearnerSnapshot atBase)
            throws IOException, InterruptedException {
        ObjectTails tails = new ObjectTails(List.of(base));
        // Only the table of sessions tells which of a batch's values are delivered.
        LogState state = LogState.of(atBase);
        long count = peer.fetchFrom(base.instance() + 1, (theirs, first, batches) -> {
            PeerSource.requireLog(log, theirs);
            batches.forEach(batch -> tails.add(batch, state.apply(tails.last() + 1, batch)));
        });
        if (count == 0) {
            throw new IOException("it has no instance after " + base.instance());
        }
        target.append(tails.tails().getFirst(), state.snapshot(log));
    }
}
