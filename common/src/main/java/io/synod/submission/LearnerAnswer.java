package io.synod.submission;

import io.synod.protocol.stream.AppendFindings;
import java.io.IOException;

/** The result of a question to a learner, as data. */
public sealed interface LearnerAnswer {

    /** An answer that can end a call. */
    sealed interface Conclusive extends LearnerAnswer {}

    /** The result of {@link StreamCalls#streamLevel}. */
    record Level(int level) implements LearnerAnswer {}

    /** The learner gave no answer, for the given reason. Another learner may answer. */
    record Silent(String why) implements LearnerAnswer {}

    /** The result of {@link StreamCalls#check}. */
    record Found(AppendFindings findings) implements Conclusive {}

    /** The call has failed, and asking another learner would not help. */
    record Denied(AppendOutcome.Impossible outcome) implements Conclusive {

        Denied(AppendOutcome.Obstacle obstacle, String message) {
            this(new AppendOutcome.Impossible(obstacle, message));
        }
    }

    /** Finding or asking the learner threw an unchecked exception. */
    record Thrown(RuntimeException exception) implements Conclusive {}

    /** Asks a learner on the calling thread, and waits for the answer. */
    static LearnerAnswer to(SubmissionEffect.Ask question) {
        try {
            return switch (question) {
                case SubmissionEffect.AskLevel ask -> new Level(ask.learner().streamLevel());
                case SubmissionEffect.AskCheck ask -> new Found(ask.learner().check(ask.log(), ask.append()));
            };
        } catch (IOException e) {
            return new Silent(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Silent(e.toString());
        } catch (StreamCalls.ImpossibleException e) {
            return new Denied(e.outcome());
        } catch (RuntimeException e) {
            return new Thrown(e);
        }
    }
}
