package io.synod.proposer;

import io.synod.protocol.SessionId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers, by session and number, which values the leader has taken in the last few seconds. A value that a client
 * sends again too early then need not be proposed twice. Forgetting a value is harmless, because it is merely proposed
 * twice and learners deliver it once, so the memory can be bounded. Values also must be forgotten after a while.
 * Learners may have had no room for a value that was decided before its turn (rule S8), and then only the client's
 * repeat can get it delivered.
 */
final class TakenNumbers {

    /**
     * A number is remembered at least this long, and at most twice as long. A client waits at most a second before it
     * sends a value again.
     */
    static final long REMEMBERED_NANOS = 2_000_000_000L;

    private final int sessionsMax;
    private Map<SessionId, NumberRanges> newer;
    private Map<SessionId, NumberRanges> older;
    private long turnNanos = Long.MIN_VALUE;

    /**
     * @param sessionsMax for how many of the most recently used sessions numbers are remembered
     */
    TakenNumbers(int sessionsMax) {
        this.sessionsMax = sessionsMax;
        this.newer = newMap();
        this.older = newMap();
    }

    private Map<SessionId, NumberRanges> newMap() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<SessionId, NumberRanges> eldest) {
                return size() > sessionsMax;
            }
        };
    }

    /** Forgets what is too old. */
    void advance(long nowNanos) {
        if (turnNanos != Long.MIN_VALUE && nowNanos - turnNanos < REMEMBERED_NANOS) {
            return;
        }
        boolean oldToo = turnNanos == Long.MIN_VALUE || nowNanos - turnNanos >= 2 * REMEMBERED_NANOS;
        older = oldToo ? newMap() : newer;
        newer = newMap();
        turnNanos = nowNanos;
    }

    void add(SessionId session, long first, long end) {
        newer.computeIfAbsent(session, absent -> new NumberRanges()).add(first, end);
    }

    /** Returns the lowest free number in {@code [first, end)}, or {@code end} if all are taken. */
    long firstFree(SessionId session, long first, long end) {
        long free = first;
        NumberRanges before = older.get(session);
        if (before != null) {
            free = before.firstFree(free, end);
        }
        NumberRanges now = newer.get(session);
        if (now != null && free < end) {
            free = now.firstFree(free, end);
        }
        return free;
    }

    /** Returns one more than the highest free number in {@code [first, end)}, or {@code first} if all are taken. */
    long freeEnd(SessionId session, long first, long end) {
        long free = end;
        NumberRanges now = newer.get(session);
        if (now != null) {
            free = now.freeEnd(first, free);
        }
        NumberRanges before = older.get(session);
        if (before != null && first < free) {
            free = before.freeEnd(first, free);
        }
        return free;
    }

    void clear() {
        newer.clear();
        older.clear();
    }
}
