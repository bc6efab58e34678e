package io.synod.learner.state;

import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.PseudoConsumers;
import io.synod.protocol.stream.StreamLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the log says about its erasure mark, and what follows from that for a learner (rule E13).
 *
 * @param at {@link LogPosition#NOWHERE} if there is no mark
 * @param position the last instance that this state includes
 * @param isPossible whether the log has the protocol level and the room for a mark
 * @param isWanted whether an append has asked for a mark
 */
public record ErasureMark(LogPosition at, long lastErasure, long position, boolean isPossible, boolean isWanted) {

    public static final ErasureMark UNKNOWN = new ErasureMark(LogPosition.NOWHERE, 0, 0, false, false);

    /** From so many consumers on, the mark gives its place up, so that users can have them all. */
    static final int CONSUMERS_MAX = StreamLimits.CONSUMERS_MAX - 96;

    /** Returns what a page gives its reader as {@link AtomicAppend#mark}. */
    public long offered() {
        return !isPossible ? AtomicAppend.NO_MARK : isBefore(lastErasure) ? 0 : at.instance();
    }

    /** Returns whether a guard still holds that was offered before an instance. */
    public boolean isBefore(long instance) {
        return !at.isNowhere() && at.instance() < instance;
    }

    /**
     * Returns whether an erasure in an instance must wait for the mark. A mark that is wanted may be created by a move
     * from before the erasure.
     */
    public boolean holdsUp(long instance) {
        return isBefore(instance) || isPossible && isWanted;
    }

    /** Returns the instance up to which no erasure waits for the mark. */
    public long passed() {
        return isBefore(lastErasure) ? at.instance() : Long.MAX_VALUE;
    }

    /** Returns the append that every learner submits until one has succeeded; null if the mark is as it should be. */
    public @Nullable AtomicAppend dueMove() {
        boolean isDue = isPossible ? isWanted || isBefore(lastErasure) : !at.isNowhere();
        return !isDue ? null : new AtomicAppend(false, List.of(), List.of(new AtomicAppend.Move(
                PseudoConsumers.ERASURE_MARK, at, new LogPosition(isPossible ? position : 0, 0))), List.of());
    }
}
