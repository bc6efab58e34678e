package io.synod.submission.outcome;

import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import java.util.List;

/** The outcome of an atomic append. */
public sealed interface AppendOutcome {

    /**
     * The append has one of the outcomes that a single value can have: decided, refused or unknown. If it was decided,
     * {@code outcome} gives the position at which it begins. A conflict is reported as {@link Conflicting} instead.
     */
    record Submitted(ValueOutcome outcome) implements AppendOutcome {}

    /**
     * A stream has changed, or a consumer is not at the expected position. No part of the append is delivered, or ever
     * will be (rule T7).
     *
     * @param conflicts the conditions that failed, and the consumers whose positions could not be moved; at least one
     *     entry
     */
    record Conflicting(LogId log, List<Conflict> conflicts) implements AppendOutcome {}

    /**
     * A condition that failed, or a consumer whose stored position could not be updated.
     *
     * @param actual for a stream, the position of the stream's first value at or after {@code expected}. For a
     *     consumer, the consumer's position, or {@link LogPosition#NOWHERE} if the consumer does not exist
     * @param isFenced whether the move lacks the epoch of the consumer's owner, or has an epoch that has ended
     */
    record Conflict(boolean isOfConsumer, String name, LogPosition expected, LogPosition actual, boolean isFenced) {

        public Conflict(boolean isOfConsumer, String name, LogPosition expected, LogPosition actual) {
            this(isOfConsumer, name, expected, actual, false);
        }
    }

    /**
     * The append could not be checked or carried out, for the reason in {@code obstacle}. The append is certainly not
     * in the log.
     */
    record Impossible(Obstacle obstacle, String message) implements AppendOutcome {}

    /** Why an append could not be checked or carried out. */
    enum Obstacle {
        /** A condition names a position that the log no longer retains (rule T6). */
        GONE,
        /** A position in the append belongs to another log (rule T11). */
        OTHER_LOG,
        /** A position in the append lies beyond the end of the log (rule T13). */
        BEYOND_THE_END,
        /** The append would exceed the limit on the log's number of consumers (rule T8). */
        TOO_MANY_CONSUMERS,
        /** A learner has refused the application's token. */
        DENIED,
        /** No learner answered in time. */
        UNAVAILABLE
    }
}
