package io.synod.internal.read.learner;

import io.synod.answer.Problem;

/**
 * Says why a connection to a learner ended, or was not made.
 *
 * @param code the close code of the WebSocket, or the HTTP status that refused the handshake; 1006 if the learner gave
 *     neither
 * @param reason what the learner says, or why it could not be reached
 */
public record Disconnection(int code, String reason) {

    /** Stands for the close code of a connection that broke without one. */
    public static final int BROKEN = 1_006;

    /** Returns whether the learner names a range of the log that no learner has, so that asking on is in vain. */
    public boolean isLoss() {
        return (code == 500 || code == 4_500) && reason.contains(Problem.LOST);
    }
}
