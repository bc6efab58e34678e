package io.synod.proposer.leader;

import io.synod.protocol.Ids;
import io.synod.protocol.Quorums;
import io.synod.protocol.entry.LogEntry;
import io.synod.role.MonotonicTime;
import java.util.Arrays;

/**
 * Derives the log's time from the acceptors' wall clocks (rule C1). The log's time advances with this process's
 * monotonic clock. The time is corrected forward when a majority of the acceptors' clocks are ahead of it, and backward
 * when a majority are behind it. So while all acceptors are heard, the log's time is the median of their clocks, and a
 * minority of wrong clocks cannot move it.
 */
public final class LogClock {

    /**
     * How precise the log's time must be before it counts as known. The log's time is the median of the acceptors'
     * clocks. While some readings are missing, only a lower and an upper bound of the median are known, and the two
     * bounds may differ by at most this much.
     */
    private static final long AGREEMENT_MILLIS = 1_000;

    /** For how long an acceptor's clock reading stays valid. */
    private static final long READING_NANOS = 2_000_000_000L;

    /**
     * An acceptor's clock offset falls only to the highest offset that was measured over at least this long. A higher
     * offset counts at once. Higher offsets are preferred because delay makes a correct clock seem to be behind. The
     * readings that have waited in the socket of a proposer that hung are as old as the hang was long, but they all
     * arrive at once.
     */
    private static final long HIGHEST_NANOS = 500_000_000L;

    /**
     * For how long further readings are awaited after an acceptor's first reading. Every running acceptor sends many
     * readings in this time, so a longer wait would only make the log depend on the acceptors' clocks.
     */
    private static final long AWAITED_NANOS = 1_000_000_000L;

    private static final long NANOS_A_MILLI = 1_000_000;

    /**
     * By acceptor: how far its wall clock is ahead of this process's monotonic clock. {@link #takenNanos} holds the
     * time at which that offset was last set.
     */
    private final long[] offsetMillis = new long[Quorums.ACCEPTORS_MAX];

    private final long[] takenNanos = new long[Quorums.ACCEPTORS_MAX];

    /** By acceptor: the highest offset that was measured at {@link #takenNanos} or since. */
    private final long[] highestMillis = new long[Quorums.ACCEPTORS_MAX];

    private boolean isKnown;
    private long ownOffsetMillis;
    private long awaitedUntilNanos = MonotonicTime.NEVER;
    /** When the log's time was last compared with the readings of a majority. */
    private long confirmedNanos = MonotonicTime.NEVER;

    public LogClock() {
        Arrays.fill(takenNanos, MonotonicTime.NEVER);
    }

    /**
     * Records a reading of an acceptor's wall clock, and corrects the log's time if necessary.
     *
     * @param members the acceptors whose clocks count
     */
    public void onReading(int acceptor, long millis, Ids members, long nowNanos) {
        boolean isFirst = takenNanos[acceptor] == MonotonicTime.NEVER;
        if (isFirst) {
            awaitedUntilNanos = nowNanos + AWAITED_NANOS;
        }
        long offset = millis - Math.floorDiv(nowNanos, NANOS_A_MILLI);
        highestMillis[acceptor] = isFirst ? offset : Math.max(highestMillis[acceptor], offset);
        if (offset >= offsetMillis[acceptor] || !MonotonicTime.within(takenNanos[acceptor], nowNanos, HIGHEST_NANOS)) {
            offsetMillis[acceptor] = highestMillis[acceptor];
            highestMillis[acceptor] = offset;
            takenNanos[acceptor] = nowNanos;
            follow(members, nowNanos);
        }
    }

    /**
     * Begins the wait for readings, unless it has begun before. A reading does not count before its acceptor's beacon
     * has named the log, but it shows that further readings will come.
     */
    public void expectReadings(long nowNanos) {
        if (awaitedUntilNanos == MonotonicTime.NEVER) {
            awaitedUntilNanos = nowNanos + AWAITED_NANOS;
        }
    }

    private void follow(Ids members, long nowNanos) {
        long[] heard = new long[members.count()];
        int count = 0;
        for (int acceptor = 0; acceptor < members.end(); acceptor++) {
            if (members.contains(acceptor) && MonotonicTime.within(takenNanos[acceptor], nowNanos, READING_NANOS)) {
                heard[count++] = offsetMillis[acceptor];
            }
        }
        int majority = members.count() / 2 + 1;
        if (count < majority) {
            return;
        }
        confirmedNanos = nowNanos;
        Arrays.sort(heard, 0, count);
        long atLeast = heard[count - majority];
        long atMost = heard[majority - 1];
        if (isKnown) {
            ownOffsetMillis = Math.clamp(ownOffsetMillis, atLeast, atMost);
        } else if (atMost - atLeast <= AGREEMENT_MILLIS) {
            isKnown = true;
            ownOffsetMillis = atLeast;
        }
    }

    /**
     * Returns until when it is worth waiting for the readings that determine the log's time (rule C2). The result is
     * {@link MonotonicTime#NEVER} if the time is known, or if no acceptor has sent a reading.
     */
    public long awaitedUntilNanos() {
        return isKnown ? MonotonicTime.NEVER : awaitedUntilNanos;
    }

    /**
     * Returns the log's time in milliseconds since 1970. The result is {@link LogEntry.Timestamp#NONE} until a majority
     * of the acceptors have sent readings that determine the time to within {@link #AGREEMENT_MILLIS}.
     */
    long millis(long nowNanos) {
        return isKnown ? Math.max(1, ownOffsetMillis + Math.floorDiv(nowNanos, NANOS_A_MILLI))
                : LogEntry.Timestamp.NONE;
    }

    /**
     * Returns the log's time in milliseconds since 1970 while a majority of the acceptors send readings, and otherwise
     * {@link LogEntry.Timestamp#NONE}. A proposer that is cut off would not hear that the time was corrected.
     */
    public long confirmedMillis(long nowNanos) {
        return MonotonicTime.within(confirmedNanos, nowNanos, READING_NANOS) ? millis(nowNanos)
                : LogEntry.Timestamp.NONE;
    }
}
