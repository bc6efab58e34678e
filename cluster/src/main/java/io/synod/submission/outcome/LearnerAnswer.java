package io.synod.submission.outcome;

import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.KeyFindings;

/** The result of a question to a learner, as data. */
public sealed interface LearnerAnswer {

    /** An answer that can end a call. */
    sealed interface Conclusive extends LearnerAnswer {}

    /** The result of {@link io.synod.submission.StreamCalls#envelopes}. */
    record Fetched(EnvelopePage page) implements LearnerAnswer {}

    /** The result of {@link io.synod.submission.StreamCalls#findKeys}. */
    record Keys(KeyFindings findings) implements LearnerAnswer {}

    /** The learner gave no answer, for the given reason. Another learner may answer. */
    record Silent(String why) implements LearnerAnswer {}

    /** The result of {@link io.synod.submission.StreamCalls#check}. */
    record Found(AppendFindings findings) implements Conclusive {}

    /** The call has failed, and asking another learner would not help. */
    record Denied(AppendOutcome.Impossible outcome) implements Conclusive {

        public Denied(AppendOutcome.Obstacle obstacle, String message) {
            this(new AppendOutcome.Impossible(obstacle, message));
        }
    }

    /** Finding or asking the learner threw an unchecked exception. */
    record Thrown(RuntimeException exception) implements Conclusive {}
}
