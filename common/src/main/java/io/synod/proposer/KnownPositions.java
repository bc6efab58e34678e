package io.synod.proposer;

import io.synod.protocol.ProtocolLimits;
import java.util.Arrays;

/**
 * Remembers what other nodes have reported about the log: how far it is decided (the watermark), and each acceptor's
 * trim point. Most messages do not name their log, so {@link Proposer} checks {@link Election#isOfLog} before it
 * records a fact here.
 */
final class KnownPositions {

    private final long[] trimPoints;
    private long watermark;

    KnownPositions(int acceptors) {
        this.trimPoints = new long[acceptors];
    }

    /** The highest instance up to which all instances are known to be decided. */
    long watermark() {
        return watermark;
    }

    /**
     * Records a watermark. A watermark at the highest possible instance is ignored, because nothing could be proposed
     * above it.
     */
    void noteWatermark(long named) {
        if (named < ProtocolLimits.INSTANCE_MAX) {
            watermark = Math.max(watermark, named);
        }
    }

    /** Records an acceptor's trim point, and returns whether the trim point has risen. */
    boolean noteTrimPoint(int acceptor, long named) {
        boolean risen = named > trimPoints[acceptor];
        trimPoints[acceptor] = Math.max(trimPoints[acceptor], named);
        return risen;
    }

    /**
     * The highest instance that any acceptor has trimmed. The instances up to that point may now exist only on
     * learners.
     */
    long trimmed() {
        return Arrays.stream(trimPoints).max().orElse(0);
    }

    /** Forgets all positions, because the proposer has changed to another log. */
    void forget() {
        watermark = 0;
        Arrays.fill(trimPoints, 0);
    }
}
