package io.synod.node.learner.log;

import io.synod.checkpoint.Checkpoint;
import io.synod.protocol.LogPosition;
import org.jspecify.annotations.Nullable;

/** Reports that a position of the delivered log is not retained any more (rule S12). */
public final class PositionGoneException extends RuntimeException {

    private final long firstInstance;
    private final @Nullable Long checkpoint;
    private final boolean isElsewhere;

    PositionGoneException(LogPosition position, long firstInstance, @Nullable Checkpoint newest, boolean isElsewhere) {
        super("what was delivered at " + position + " is not retained any more; the first retained instance is "
                + firstInstance);
        this.firstInstance = firstInstance;
        this.checkpoint = newest == null ? null : newest.instance();
        this.isElsewhere = isElsewhere;
    }

    /** Returns whether the cluster may keep the position at another learner. */
    public boolean isElsewhere() {
        return isElsewhere;
    }

    /** The first instance that is retained. */
    public long firstInstance() {
        return firstInstance;
    }

    /** The instance of the newest checkpoint; null if there is none. */
    public @Nullable Long checkpoint() {
        return checkpoint;
    }
}
