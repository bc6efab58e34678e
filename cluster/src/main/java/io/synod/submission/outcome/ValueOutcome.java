package io.synod.submission.outcome;

import io.synod.client.output.RefusalReason;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.AppendFindings;
import org.jspecify.annotations.Nullable;

/** The outcome of one submitted value. */
public sealed interface ValueOutcome {

    /**
     * The value was delivered.
     *
     * @param log the log
     * @param instance the instance
     * @param index the value's index among the values delivered in the instance; negative if no learner reported the
     *     index in time
     */
    record Decided(LogId log, long instance, int index) implements ValueOutcome {}

    /**
     * The value was definitely not delivered, and never will be.
     *
     * @param detail the cause in words, where the reason alone does not tell it; otherwise empty
     * @param proof what the relaying learner has found against the conditions of an append (rule U7); otherwise null
     */
    record Refused(RefusalReason reason, String detail, @Nullable AppendFindings proof) implements ValueOutcome {

        public Refused(RefusalReason reason, String detail) {
            this(reason, detail, null);
        }

        public Refused(RefusalReason reason) {
            this(reason, "");
        }
    }

    /** The value may be in the log, or may still be decided. The session and the number identify it in the log. */
    record Unknown(SessionId session, long number) implements ValueOutcome {}

    /** The node failed before it knew the outcome. The value may be in the log, or may still be decided. */
    record NodeFailed(String why) implements ValueOutcome {}

    /**
     * Returns the outcome of a later value in the same range of consecutive values. For example, {@code further(2)}
     * turns a decided outcome with index 5 into one with index 7. Within a range, outcomes differ only in their index
     * or number.
     */
    default ValueOutcome further(int values) {
        if (this instanceof Decided(LogId log, long instance, int index) && index >= 0) {
            return new Decided(log, instance, index + values);
        }
        return this instanceof Unknown(SessionId session, long number) ? new Unknown(session, number + values) : this;
    }
}
