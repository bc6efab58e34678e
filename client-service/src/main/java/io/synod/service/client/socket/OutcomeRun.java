package io.synod.service.client.socket;

import io.synod.boot.submit.AppendProblems;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogId;
import io.synod.response.ProblemType;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What became of values with consecutive numbers, as their submitter is told.
 *
 * @param status what became of them
 * @param number the client's number of the first
 * @param count how many, 1 or more
 * @param log the log that delivered them; {@link LogId#UNKNOWN} if none did
 * @param instance the instance that delivered them; 0 if none did
 * @param index the index of the first in its instance, the next follow it; below 0 if it is not known, or there is none
 * @param problem why an append, or values with labels, were not submitted; null for any other outcome
 */
record OutcomeRun(Status status, long number, int count, LogId log, long instance, int index,
        @Nullable ProblemException problem) {

    /** The code is that of binary frames; the word, but for the first, that of a problem's type. */
    enum Status {
        DECIDED(0),
        /** The value may be in the log, or may still get there. */
        UNKNOWN(1),
        // Certainly not submitted.
        OVERLOADED(2),
        NOT_SUBMITTED(3),
        TOO_LARGE(4),
        KEY_OF_ANOTHER_VALUE(5),
        ROLE_TOO_SMALL(6);

        private final byte code;

        Status(int code) {
            this.code = (byte) code;
        }

        byte code() {
            return code;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static OutcomeRun of(long number, int count, ValueOutcome outcome) {
        return switch (outcome) {
            case ValueOutcome.Decided decided -> new OutcomeRun(Status.DECIDED, number, count, decided.log(),
                    decided.instance(), Math.max(decided.index(), -1), null);
            case ValueOutcome.Unknown _, ValueOutcome.NodeFailed _ -> without(Status.UNKNOWN, number, count);
            case ValueOutcome.Refused refused -> without(switch (refused.reason()) {
                case OVERLOADED, QUEUE_FULL -> Status.OVERLOADED;
                case TOO_LARGE -> Status.TOO_LARGE;
                case KEY_OF_ANOTHER_VALUE -> Status.KEY_OF_ANOTHER_VALUE;
                case NO_LEADER, MALFORMED, NOT_SENT, DENIED, SESSION_ENDED, NOT_RUNNING, CONFLICT ->
                        Status.NOT_SUBMITTED;
            }, number, count);
        };
    }

    /** The outcome of an append, which has one number. */
    static OutcomeRun of(long number, AppendOutcome outcome) {
        return switch (outcome) {
            case AppendOutcome.Submitted submitted -> of(number, 1, submitted.outcome());
            case AppendOutcome.Conflicting conflicting -> refused(number, 1, AppendProblems.of(conflicting));
            case AppendOutcome.Impossible impossible -> refused(number, 1, AppendProblems.of(impossible));
        };
    }

    static OutcomeRun refused(long number, int count, ProblemException problem) {
        Status status = problem.type() == ProblemType.ROLE_TOO_SMALL ? Status.ROLE_TOO_SMALL : Status.NOT_SUBMITTED;
        return new OutcomeRun(status, number, count, LogId.UNKNOWN, 0, -1, problem);
    }

    /** Values that are not in the log, or not known to be. */
    static OutcomeRun without(Status status, long number, int count) {
        return new OutcomeRun(status, number, count, LogId.UNKNOWN, 0, -1, null);
    }

    /** Returns this run and the next as one; null if that does not follow it. */
    @Nullable
    OutcomeRun join(OutcomeRun next) {
        boolean follows = next.status == status && problem == null && next.problem == null
                && next.number == number + count
                && next.log.equals(log) && next.instance == instance
                && next.index == (index < 0 ? index : index + count);
        return follows ? new OutcomeRun(status, number, count + next.count, log, instance, index, null) : null;
    }
}
