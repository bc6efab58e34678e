package io.synod.udp;

import java.util.concurrent.TimeUnit;

/**
 * Detects a flood of refused datagrams, and limits the time that the node spends on it. A datagram counts as refused if
 * the node does not act on it.
 *
 * <p>A flood begins when many datagrams are refused. At first the node still reads everything, and gives each source of
 * valid datagrams its own socket ({@link SourceSockets}). All other sources are called <em>unknown</em>. After this
 * first phase, the node spends only a small share of its time on reading from unknown sources. The flood ends once the
 * node has kept up with the unknown sources for a while, despite this limit. Reads no clock. Not thread-safe.
 */
final class FloodControl {

    /**
     * A flood begins when this many datagrams are refused within {@link #WINDOW_NANOS}, which is a rate of five
     * thousand a second.
     */
    static final int REFUSED_MIN = 500;

    static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * The length of the first phase of a flood. In that phase all datagrams are still read, to find the sources of
     * valid datagrams. The phase lasts ten heartbeat intervals.
     */
    static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** During a flood, the node spends {@code 1 / SHARE} of its time on datagrams from unknown sources. */
    static final int SHARE = 50;

    /** A flood ends once the node has kept up with the datagrams of unknown sources for this long. */
    static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);

    private boolean flooded;
    private boolean begun;
    private long windowNanos;
    private int refusedInWindow;
    private long limitedFromNanos;
    private long nextReadNanos;
    private long quietSinceNanos;

    /** Whether a flood is in progress. */
    boolean isFlooded() {
        return flooded;
    }

    /** Whether the node currently limits the time that it spends on datagrams from unknown sources. */
    boolean isLimited(long nowNanos) {
        return flooded && nowNanos - limitedFromNanos >= 0;
    }

    /** Ends a flood, even if refused datagrams keep arriving. */
    void end() {
        flooded = false;
        refusedInWindow = 0;
    }

    /**
     * Returns when the node may next read datagrams from unknown sources. The time applies only while
     * {@link #isLimited} is true.
     */
    long nextReadNanos() {
        return nextReadNanos;
    }

    /**
     * Records the result of one read, which may begin or end a flood. During a flood, the counts must cover only the
     * datagrams of unknown sources.
     *
     * @param read how many datagrams were read
     * @param refused how many of them were not acted on
     * @param all whether the read emptied the socket
     * @param spentNanos how long it took to receive and to check the datagrams
     */
    void judged(int read, int refused, boolean all, long spentNanos, long nowNanos) {
        if (!begun || nowNanos - windowNanos > WINDOW_NANOS) {
            begun = true;
            windowNanos = nowNanos;
            refusedInWindow = 0;
        }
        refusedInWindow += refused;
        boolean many = refusedInWindow >= REFUSED_MIN;
        if (!flooded) {
            if (many) {
                flooded = true;
                limitedFromNanos = nowNanos + GATHER_NANOS;
                nextReadNanos = nowNanos;
                quietSinceNanos = nowNanos;
            }
            return;
        }
        nextReadNanos = nowNanos + Math.max(PAUSE_NANOS_MIN, (SHARE - 1) * spentNanos);
        // A backlog in the socket prolongs the flood only if most datagrams of this read were refused. If most were
        // valid, the backlog comes from real load.
        if (many || (!all && 2 * refused > read)) {
            quietSinceNanos = nowNanos;
        } else if (nowNanos - quietSinceNanos > QUIET_NANOS) {
            end();
        }
    }
}
