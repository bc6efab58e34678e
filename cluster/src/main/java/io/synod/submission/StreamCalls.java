package io.synod.submission;

import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyFindings;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.LearnerAnswer;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;

/**
 * The calls that a client makes to one learner, about streams, keys and trimmed instances. {@code toString} names the
 * learner. An {@link IOException} means that the caller may try another learner.
 */
public interface StreamCalls {

    /** Marks a learner that runs in the caller's process. Such a learner is asked first. */
    interface InThisProcess extends StreamCalls {}

    /** Thrown when a call fails and asking another learner would not help. */
    final class ImpossibleException extends Exception {

        private final AppendOutcome.Obstacle obstacle;

        public ImpossibleException(AppendOutcome.Obstacle obstacle, String message) {
            super(message);
            this.obstacle = obstacle;
        }

        public AppendOutcome.Impossible outcome() {
            return new AppendOutcome.Impossible(obstacle, String.valueOf(getMessage()));
        }
    }

    /** Thrown when a learner refuses the caller's token, and the call must not be repeated. */
    final class DeniedException extends IOException {

        public DeniedException(Throwable refusal) {
            super(refusal.getMessage(), refusal);
        }

        public DeniedException(String message) {
            super(message);
        }
    }

    /**
     * Asks the learner to check an append against the log: the append's conditions, and the positions of the consumers
     * that the append moves.
     *
     * @param log the log that the append's positions belong to; {@link LogId#UNKNOWN} stands for the present log
     */
    AppendFindings check(LogId log, AtomicAppend append) throws IOException, InterruptedException, ImpossibleException;

    /**
     * Returns some instances of a log, without their values (rule S14). The page is empty if the learner has not
     * delivered the first instance yet.
     */
    default EnvelopePage envelopes(LogId log, long first) throws IOException {
        throw new IOException("it gives no envelopes");
    }

    /** Looks up the digests of idempotency keys in the learner's index (rule U6). */
    default KeyFindings findKeys(List<Digest> keys) throws IOException, InterruptedException {
        throw new IOException("it looks up no keys");
    }

    /** Says why a call has failed. The JDK's HTTP client gives no message for a connection that is refused. */
    static String why(Exception failure) {
        String message = failure.getMessage();
        if (message != null) {
            return message;
        }
        return failure instanceof ConnectException ? "it cannot be reached" : failure.toString();
    }

    /** Asks a learner on the calling thread, and waits for the answer. */
    static LearnerAnswer ask(SubmissionEffect.Ask question) {
        try {
            return switch (question) {
                case SubmissionEffect.AskCheck ask ->
                        new LearnerAnswer.Found(ask.learner().check(ask.log(), ask.append()));
                case SubmissionEffect.AskKeys ask -> new LearnerAnswer.Keys(ask.learner().findKeys(ask.keys()));
                case SubmissionEffect.AskEnvelopes ask ->
                        new LearnerAnswer.Fetched(ask.learner().envelopes(ask.log(), ask.first()));
            };
        } catch (DeniedException e) {
            return new LearnerAnswer.Denied(AppendOutcome.Obstacle.DENIED, why(e));
        } catch (IOException e) {
            return new LearnerAnswer.Silent(why(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new LearnerAnswer.Silent(e.toString());
        } catch (ImpossibleException e) {
            return new LearnerAnswer.Denied(e.outcome());
        } catch (RuntimeException e) {
            return new LearnerAnswer.Thrown(e);
        }
    }
}
