package io.synod.client;

import io.synod.client.pacing.ResendTimeout;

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

    /** Records that a block is decided. Call this as soon as the client learns of the decision. */
    void onDecided(Block block, long nowNanos) {
        long elapsedNanos = nowNanos - block.lastSentNanos;
        resendTimeout.onSample(nowNanos - block.timedFromNanos);
        // If the block was sent several times, the client cannot tell which copy was decided. Assume the last copy,
        // unless it was sent too recently to have made a round trip.
        boolean wasLast = block.sends == 1 || elapsedNanos >= resendTimeout.srttNanos() / 2;
        newestDecided = Math.max(newestDecided, wasLast ? block.lastAttempt : block.firstAttempt);
    }

    boolean isOvertaken(Block block) {
        return !block.buffered && !block.waiting && block.lastAttempt < newestDecided;
    }
}
