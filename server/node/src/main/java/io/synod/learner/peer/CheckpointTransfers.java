package io.synod.learner.peer;

import io.synod.learner.CheckpointExchange.Offer;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.LogState;
import io.synod.learner.Run;
import io.synod.learner.storage.Checkpoint;
import io.synod.learner.storage.CheckpointStore;
import io.synod.learner.storage.ObjectTail;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.ObjectLayout;
import java.io.IOException;

/**
 * Brings a checkpoint from a peer into this learner's store. Every answer must be of this learner's log, because the
 * peer may change to another log between two calls. Thread-safe.
 */
final class CheckpointTransfers {

    private final CheckpointStore target;

    CheckpointTransfers(CheckpointStore target) {
        this.target = target;
    }

    /** Copies a checkpoint. */
    void copy(PeerSource peer, LogId log, Offer offer) throws IOException, InterruptedException {
        LearnerSnapshot state = peer.snapshot(offer.instance());
        PeerSource.requireLog(log, state.logId());
        peer.checkpoint(log, offer, bytes -> target.put(offer.name(), state, bytes));
    }

    /** Appends to the newest checkpoint of an object those values that one answer from a peer's log has. */
    void extend(PeerSource peer, LogId log, String name) throws IOException, InterruptedException {
        Checkpoint base = target.newest(name);
        if (base == null) {
            throw new IOException("the checkpoint that was to be extended is gone");
        }
        ObjectTail tail = new ObjectTail(base);
        // Only the table of sessions tells which of a batch's values are delivered.
        LogState state = LogState.of(target.state(base));
        long count = peer.log(base.instance() + 1, (theirs, first, batches) -> {
            PeerSource.requireLog(log, theirs);
            batches.forEach(batch -> apply(batch, state, tail));
        });
        if (count == 0) {
            throw new IOException("it has no instance after " + base.instance());
        }
        tail.store(target, state.snapshot(log));
    }

    private static void apply(Bytes batch, LogState state, ObjectTail tail) {
        long instance = state.position() + 1;
        long millis = LogEntry.Timestamp.stampOf(batch);
        for (Run run : state.apply(instance, batch.checksum(), batch)) {
            int index = run.firstIndex();
            for (Bytes value : run.values()) {
                if (tail.base().name().equals(ObjectLayout.snapshotsOf(value))) {
                    tail.add(new ObjectLayout.Value(instance, index, millis, value));
                }
                index++;
            }
        }
    }
}
