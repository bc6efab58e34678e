package io.synod.submission;

import io.synod.protocol.LogId;
import io.synod.protocol.stream.Place;
import java.util.List;

/** The outcome of an atomic append. */
public sealed interface AppendOutcome {

    /**
     * The append ended in one of the ways in which a single value can end. Either it is in the log, beginning at the
     * position in {@code outcome}, or it was refused for a reason other than a conflict, or its outcome is unknown.
     */
    record Submitted(ValueOutcome outcome) implements AppendOutcome {}

    /**
     * A stream has changed, or a consumer is not at the expected position. No part of the append is delivered, or ever
     * will be (rule T7).
     *
     * @param conflicts the conditions and moves that failed; at least one
     */
    record Conflicting(LogId log, List<Conflict> conflicts) implements AppendOutcome {}

    /**
     * A condition that failed, or a consumer that could not be moved.
     *
     * @param actual for a stream, the position of its first value at or after the expected place; for a consumer, its
     *     position or {@link Place#NOWHERE}
     */
    record Conflict(boolean isOfConsumer, String name, Place expected, Place actual) {}

    /**
     * The append could not be checked or carried out, for the reason in {@code obstacle}. It is certainly not in the
     * log.
     */
    record Impossible(Obstacle obstacle, String message) implements AppendOutcome {}

    /** Why an append could not be checked or carried out. */
    enum Obstacle {
        /** The cluster has not been upgraded to support streams (rule T12). */
        NOT_UPGRADED,
        /** The log is no longer retained at the position that a condition names (rule T6). */
        GONE,
        /** A position in the append belongs to another log (rule T11). */
        OTHER_LOG,
        /** The append would exceed the limit on the log's number of consumers (rule T8). */
        TOO_MANY_CONSUMERS,
        /** No learner answered in time. */
        UNAVAILABLE
    }
}
