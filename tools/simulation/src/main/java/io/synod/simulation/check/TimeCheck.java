package io.synod.simulation.check;

import io.synod.protocol.Levels;
import io.synod.protocol.NodeId;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.message.Accept;
import io.synod.simulation.failure.Checks;
import java.util.function.LongSupplier;

/**
 * Checks that one incarnation of a proposer passes no old time off as the present (rules C1, C2). No acceptor's clock
 * is behind the true time in the simulation, so only a delayed reading can make it seem so.
 */
public final class TimeCheck {

    private static final long AWAITED_NANOS = 1_000_000_000L;
    private static final long NANOS_A_MILLI = 1_000_000;
    /** A slow line can delay all readings for this long. */
    private static final long DELAY_MILLIS_MAX = 3_000;

    private final NodeId self;
    private final LongSupplier trueMillis;
    private final Checks checks;
    private boolean hasReading;
    private long firstReadingNanos;
    private long lastStamp = LogEntry.Timestamp.NONE;
    private long lastStampNanos;

    /** @param trueMillis the true time, in milliseconds since 1970 */
    public TimeCheck(NodeId self, LongSupplier trueMillis, Checks checks) {
        this.self = self;
        this.trueMillis = trueMillis;
        this.checks = checks;
    }

    /** The proposer is given a reading of an acceptor's clock. */
    public void reading(long nowNanos) {
        if (!hasReading) {
            hasReading = true;
            firstReadingNanos = nowNanos;
        }
    }

    /** The proposer proposes a batch that nobody has proposed before, in an instance of the given level. */
    public void proposed(Accept accept, int level, long nowNanos) {
        long stamp = LogEntry.Timestamp.stampOf(accept.value());
        if (LogEntry.Timestamp.millisOf(stamp) != LogEntry.Timestamp.NONE) {
            checkStamp(accept.instance(), stamp, nowNanos);
        } else if (level >= Levels.TIMESTAMPS
                && new EntryReader(accept.value(), level).next() instanceof LogEntry.Values) {
            checks.that(stamp == LogEntry.Timestamp.UNKNOWN || level < Levels.BOUND, "C2",
                    "%s proposes values in instance %d without a time, and does not mark them", self,
                    accept.instance());
            checks.that(!hasReading || nowNanos - firstReadingNanos >= AWAITED_NANOS, "C2",
                    "%s proposes values in instance %d without a time, %d ms after its first reading of a clock", self,
                    accept.instance(), (nowNanos - firstReadingNanos) / NANOS_A_MILLI);
        }
    }

    /** The time goes on from the last stamp by the proposer's own clock, unless that would be ahead of the truth. */
    private void checkStamp(long instance, long stamp, long nowNanos) {
        if (lastStamp != LogEntry.Timestamp.NONE) {
            long expected = Math.min(trueMillis.getAsLong(), lastStamp + (nowNanos - lastStampNanos) / NANOS_A_MILLI);
            checks.that(stamp >= expected - DELAY_MILLIS_MAX, "C1", "%s stamps instance %d with a time %d ms ago", self,
                    instance, expected - stamp);
        }
        lastStamp = stamp;
        lastStampNanos = nowNanos;
    }
}
