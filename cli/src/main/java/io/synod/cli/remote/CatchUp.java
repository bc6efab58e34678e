package io.synod.cli.remote;

import io.synod.cli.shared.CommandFailure;
import java.time.Duration;

/**
 * The outcome of having a learner deliver all that was acknowledged anywhere. A read that follows at that learner is
 * linearizable.
 *
 * @param answer what the learner has said
 */
public record CatchUp(JsonCalls.Response answer) {

    private static final String READ_INDEX = "/api/position?wait=5000";
    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

    /**
     * Waits for up to five seconds until a learner has caught up.
     *
     * @throws CommandFailure if the learner does not answer
     */
    public static CatchUp at(JsonCalls learner) {
        return new CatchUp(learner.ask(READ_INDEX, null, ANSWER_MAX));
    }

    /** Waits as {@link #at} does, but takes silence for a learner that has not caught up. */
    public static CatchUp tryAt(JsonCalls learner) {
        return new CatchUp(learner.tryGet(READ_INDEX, ANSWER_MAX));
    }

    public boolean isConfirmed() {
        return answer.isOk();
    }

    /** Returns the instance at or before which all lies that was acknowledged; 0 unless that is confirmed. */
    public long readIndex() {
        return isConfirmed() ? answer.body().path("instance").asLong(0) : 0;
    }

    /** Says why nothing is confirmed, in words that follow the learner's name. */
    public String doubt() {
        return "cannot confirm that it has all that was acknowledged: " + answer.problem();
    }
}
