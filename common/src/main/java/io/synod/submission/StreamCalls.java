package io.synod.submission;

import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import java.io.IOException;

/**
 * The calls that a client makes to one learner about streams. {@code toString} names the learner. An
 * {@link IOException} means that the caller may try another learner.
 */
public interface StreamCalls {

    /** The learner refuses for a reason that holds at every learner. */
    final class ImpossibleException extends Exception {

        private static final long serialVersionUID = 1L;

        private final AppendOutcome.Obstacle obstacle;

        public ImpossibleException(AppendOutcome.Obstacle obstacle, String message) {
            super(message);
            this.obstacle = obstacle;
        }

        public AppendOutcome.Impossible outcome() {
            return new AppendOutcome.Impossible(obstacle, String.valueOf(getMessage()));
        }
    }

    /** Returns the protocol level at which the learner reads the log; 0 if its version has no streams. */
    int streamLevel() throws IOException, InterruptedException;

    /**
     * Has the learner check an append's conditions and moves against the log.
     *
     * @param log the log that the append's positions belong to; unknown for the present log
     */
    AppendFindings check(LogId log, AtomicAppend append) throws IOException, InterruptedException, ImpossibleException;
}
