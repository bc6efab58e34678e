package io.synod.learner;

import io.synod.protocol.Digest;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.LogEntry;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the log says about one open session. */
final class Session {

    /**
     * Values decided before their turn.
     *
     * @param values a part of a block, which does not share the batch's array, so that it does not keep that in memory
     * @param key the digest of the idempotency key of a single value; null if it has none
     */
    record Buffered(LogEntry.Values values, @Nullable Digest key) {}

    /** The numbers of a block, from {@code first} to before {@code end}. */
    private record Numbers(long first, long end) {}

    final SessionId id;
    final long nonceHigh;
    final long nonceLow;
    final int window;

    /** The number of the value delivered next. */
    long next = 1;

    /** The instance in which an entry last named the session. */
    long used;

    /** How many other sessions were used since; counted only inside a client. */
    int othersUsed;

    /** How many openings the log had since; counted only inside a client. */
    int openedSince;

    boolean renewalAsked;

    /** The instance since which values are buffered; of no meaning while there are none. */
    long bufferedSince;

    /** What all sessions had been given up to then ({@link SessionTable}); counted only inside a client. */
    long sessionsCostThen;

    /** How many bytes envelopes left out of each block that came too early; only inside a client. */
    private @Nullable TreeMap<Numbers, Integer> leftOut;

    private long leftOutBytes;
    private @Nullable TreeMap<Long, Buffered> buffered;
    private long bufferedBytes;

    Session(SessionId id, long nonceHigh, long nonceLow, int window, long used) {
        this.id = id;
        this.nonceHigh = nonceHigh;
        this.nonceLow = nonceLow;
        this.window = window;
        this.used = used;
    }

    /** Returns the buffered values, by rising number. */
    Collection<Buffered> buffered() {
        return buffered == null ? List.of() : buffered.values();
    }

    /** Returns the buffered values of the lowest number, or null. */
    @Nullable
    Buffered firstBuffered() {
        Map.Entry<Long, Buffered> first = buffered == null ? null : buffered.firstEntry();
        return first == null ? null : first.getValue();
    }

    void removeFirstBuffered() {
        Map.Entry<Long, Buffered> first = buffered == null ? null : buffered.pollFirstEntry();
        if (first != null) {
            bufferedBytes -= first.getValue().values().body().length();
        }
    }

    /** Returns the buffered values that end above {@code number} and begin lowest, or null. */
    @Nullable
    Buffered bufferedAbove(long number) {
        if (buffered == null) {
            return null;
        }
        Map.Entry<Long, Buffered> before = buffered.floorEntry(number);
        if (before != null && before.getValue().values().endNumber() > number) {
            return before.getValue();
        }
        Map.Entry<Long, Buffered> after = buffered.higherEntry(number);
        return after == null ? null : after.getValue();
    }

    /** Keeps values, of which none is buffered, until their turn. */
    void buffer(Buffered values) {
        if (buffered == null) {
            buffered = new TreeMap<>();
        }
        buffered.put(values.values().firstNumber(), values);
        bufferedBytes += values.values().body().length();
    }

    /** Returns what the buffered values count against the bound over all sessions. */
    long bufferedCost() {
        return buffered == null ? 0 : bufferedBytes + (long) SessionLimits.BUFFERED_OVERHEAD_BYTES * buffered.size();
    }

    /** Returns how many bytes of values are buffered, their lengths included. */
    long bufferedBytes() {
        return bufferedBytes;
    }

    /** Notes how many bytes the envelope of a block that came too early has left out. The same block counts once. */
    void leaveOut(LogEntry.Values block, int bytes) {
        if (bytes == 0) {
            return;
        }
        if (leftOut == null) {
            leftOut = new TreeMap<>(Comparator.comparingLong(Numbers::end).thenComparingLong(Numbers::first));
        }
        Integer before = leftOut.put(new Numbers(block.firstNumber(), block.endNumber()), bytes);
        leftOutBytes += before == null ? bytes : bytes - before;
    }

    /** Returns how many bytes at most were left out of the values that are buffered. */
    long leftOutBytes() {
        while (leftOut != null && !leftOut.isEmpty() && leftOut.firstKey().end() <= next) {
            leftOutBytes -= leftOut.pollFirstEntry().getValue();
        }
        return leftOutBytes;
    }
}
