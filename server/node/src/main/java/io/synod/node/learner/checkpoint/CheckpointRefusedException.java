package io.synod.node.learner.checkpoint;

import java.io.IOException;

/** A checkpoint is not stored, and nothing of it is left behind. */
public final class CheckpointRefusedException extends IOException {

    /** The reason for a refusal. */
    public enum Reason {
        /** The store has as many newer checkpoints as it keeps, or a later deletion of the same object. */
        OUTDATED,
        /** The checkpoint would leave too little room on the disk. */
        NO_ROOM
    }

    private final Reason reason;

    CheckpointRefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
