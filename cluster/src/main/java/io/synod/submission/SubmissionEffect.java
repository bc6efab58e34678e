package io.synod.submission;

import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.LearnerAnswer;
import io.synod.submission.outcome.ValueOutcome;
import java.util.List;

/**
 * Something that the host of a {@link SubmissionMachine} must do: tell a caller a result, ask a learner, or set a
 * timer. The {@code caller} of an effect is the object that the host passed with the call.
 */
public sealed interface SubmissionEffect {

    /**
     * Consecutive values of one call have their outcomes.
     *
     * @param first the index of the first of these values in the submitted list, from 0
     * @param outcome the outcome of the first value; {@link ValueOutcome#further} gives the outcomes of the others
     */
    record ValuesEnded(Object caller, int first, int count, ValueOutcome outcome) implements SubmissionEffect {}

    /** An append has its final outcome. */
    record AppendEnded(Object caller, AppendOutcome outcome) implements SubmissionEffect {}

    /**
     * A call of {@link SubmissionMachine#validate} has succeeded, so the caller may submit.
     *
     * @param log the log in which the append's positions are valid, for {@link EncodedAppend#in}; unknown if the caller
     *     has named no log
     */
    record Validated(Object caller, LogId log) implements SubmissionEffect {}

    /**
     * A call of {@link SubmissionMachine#check} has ended, or a call of {@link SubmissionMachine#validate} has failed.
     */
    record Answered(Object caller, LearnerAnswer.Conclusive answer) implements SubmissionEffect {}

    /** The host must pass the number to {@link SubmissionMachine#onReminder} once, after the given time. */
    record Remind(long number, long afterNanos) implements SubmissionEffect {}

    /** A question to a learner. The host must pass exactly one answer to {@link SubmissionMachine#onAnswer}. */
    sealed interface Ask extends SubmissionEffect {

        /** Returns the number that identifies the question. */
        long number();

        StreamCalls learner();
    }

    /** The host must call {@link StreamCalls#check}. */
    record AskCheck(long number, StreamCalls learner, LogId log, AtomicAppend append) implements Ask {}

    /** The host must call {@link StreamCalls#findKeys}. */
    record AskKeys(long number, StreamCalls learner, List<Digest> keys) implements Ask {}

    /** The host must call {@link StreamCalls#envelopes}. */
    record AskEnvelopes(long number, StreamCalls learner, LogId log, long first) implements Ask {}
}
