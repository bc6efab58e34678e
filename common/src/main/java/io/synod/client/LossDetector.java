package io.synod.client;

/**
 * Finds lost blocks without waiting for a timeout. A block is <i>overtaken</i>, and taken as lost, if a block that was
 * sent later is already decided. This is the idea of RACK (RFC 8985), with send numbers instead of times. The detector
 * also measures the round trip.
 */
final class LossDetector {

    private final ResendTimeout resendTimeout;
    private long newestDecided;

    LossDetector(ResendTimeout resendTimeout) {
        this.resendTimeout = resendTimeout;
    }

    /** Records that a block is decided, at the moment when the client first learns of the decision. */
    void onDecided(Block block, long nowNanos) {
        long elapsedNanos = nowNanos - block.lastSentNanos;
        if (block.sends == 1) {
            resendTimeout.onSample(elapsedNanos);
        }
        // The client cannot tell which of several sends was decided. If the last send is too recent to have made a
        // round trip, an earlier send was decided.
        boolean wasLast = block.sends == 1 || elapsedNanos >= resendTimeout.srttNanos() / 2;
        newestDecided = Math.max(newestDecided, wasLast ? block.lastAttempt : block.firstAttempt);
    }

    boolean isOvertaken(Block block) {
        return !block.buffered && !block.waiting && block.lastAttempt < newestDecided;
    }
}
