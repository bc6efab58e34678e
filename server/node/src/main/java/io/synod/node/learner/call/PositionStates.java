package io.synod.node.learner.call;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.LogState;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.storage.LearnerStore;
import java.io.IOException;

/** Builds the log's state at a position from the nearest earlier snapshot or checkpoint and the log after it. */
public record PositionStates(DeliveredLog log, LearnerStore store, Checkpoints checkpoints) {

    /**
     * Returns the state after an instance that was delivered.
     *
     * @throws PositionGoneException if no snapshot or checkpoint is retained together with the log from there to the
     *     instance
     * @throws IOException if a checkpoint cannot be read
     */
    public LearnerSnapshot at(long instance) throws IOException {
        return build(instance).snapshot(log.logId());
    }

    /** Returns the state as {@link #at} does, in the format that libraries read. */
    LearnerSnapshot forClientsAt(long instance) throws IOException {
        return build(instance).snapshotForClients(log.logId());
    }

    private LogState build(long instance) throws IOException {
        LearnerSnapshot snapshot = store.snapshotAtOrBelow(instance);
        Checkpoint checkpoint = checkpoints.atOrBelow(instance);
        if (checkpoint != null && (snapshot == null || snapshot.instance() < checkpoint.instance())) {
            // The checkpoint may have been replaced just now.
            LearnerSnapshot nearer = checkpoints.state(checkpoint);
            snapshot = nearer.isBare() ? snapshot : nearer;
        }
        LogState state = snapshot == null ? LogState.empty() : LogState.of(snapshot);
        while (state.position() < instance) {
            long next = state.position() + 1;
            Delivered delivered = log.get(next);
            if (delivered == null) {
                throw new IllegalArgumentException("instance " + next + " is not delivered yet");
            }
            state.apply(next, delivered.batch());
        }
        return state;
    }
}
