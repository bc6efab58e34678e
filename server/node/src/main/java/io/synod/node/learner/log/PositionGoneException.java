package io.synod.node.learner.log;

import io.synod.checkpoint.Checkpoint;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.ObjectLayout;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports that a position of the delivered log is not retained any more (rule S12). */
public final class PositionGoneException extends RuntimeException {

    private final long firstInstance;
    private final @Nullable Long checkpoint;
    private final @Nullable Long namedCheckpoint;
    private final boolean isElsewhere;

    PositionGoneException(LogPosition position, long firstInstance, List<Checkpoint> newest, boolean isElsewhere) {
        super("what was delivered at " + position + " is not retained any more; the first retained instance is "
                + firstInstance);
        this.firstInstance = firstInstance;
        this.checkpoint = newest.stream().filter(one -> one.name().isEmpty()).map(Checkpoint::instance).findFirst()
                .orElse(null);
        this.namedCheckpoint = newest.stream()
                .filter(one -> !one.name().isEmpty() && !ObjectLayout.isCheckpointOfObject(one.name()))
                .map(Checkpoint::instance).max(Long::compare).orElse(null);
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

    /**
     * The instance of the newest checkpoint of an application that has a name; null if there is none. The name is not
     * told, since the reader may have no right to it.
     */
    public @Nullable Long namedCheckpoint() {
        return namedCheckpoint;
    }

    /** The instance of the newest checkpoint without a name; null if there is none. */
    public @Nullable Long checkpoint() {
        return checkpoint;
    }
}
