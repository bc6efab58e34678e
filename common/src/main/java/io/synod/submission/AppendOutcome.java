package io.synod.submission;

import io.synod.protocol.LogId;
import io.synod.protocol.stream.Place;
import java.util.List;

/** What became of an append. */
public sealed interface AppendOutcome {

    /**
     * The append has the same kind of outcome as a single value. It is in the log from the given position on, or it was
     * refused for a reason other than a condition, or its outcome is unknown.
     */
    record Submitted(ValueOutcome outcome) implements AppendOutcome {}

    /**
     * A stream has changed, or a consumer is not at the expected position. No part of the append is delivered, or ever
     * will be (rule T7).
     *
     * @param conflicts at least one
     */
    record Conflicting(LogId log, List<Conflict> conflicts) implements AppendOutcome {}

    /**
     * A condition that failed, or a move that could not be made.
     *
     * @param actual for a stream, the position of its first value at or after the expected place; for a consumer, its
     *     position or {@link Place#NOWHERE}
     */
    record Conflict(boolean isOfConsumer, String name, Place expected, Place actual) {}

    /** The append cannot be judged, and is certainly not in the log. */
    record Impossible(Obstacle obstacle, String message) implements AppendOutcome {}

    /** Why an append cannot be judged. */
    enum Obstacle {
        /** The cluster has no streams yet (rule T12). */
        NOT_UPGRADED,
        /** Retention has dropped the position of a condition (rule T6). */
        GONE,
        /** A position belongs to another log (rule T11). */
        OTHER_LOG,
        /** The log has as many consumers as it may have (rule T8). */
        TOO_MANY_CONSUMERS,
        /** No learner answered in time. */
        UNAVAILABLE
    }
}
