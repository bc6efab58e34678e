package io.synod.retention;

import io.synod.protocol.ChosenLimits;
import io.synod.protocol.entry.LogEntry;
import io.synod.role.Deterministic;
import java.util.Map;
import java.util.NavigableMap;

/**
 * Limits how much of the delivered log is kept, snapshots included. The log is cut only at marks, which stand where
 * snapshots were taken.
 *
 * @param instancesMax how many instances are kept at most
 * @param bytesMax how many bytes of instances and snapshots are kept at most; the newest snapshot and the log after it
 *     always stay
 * @param ageMillisMax how old an instance becomes before it is dropped
 * @param droppedThrough the instance up to which an operator has dropped the log; 0 if none has
 */
@Deterministic
public record Retention(long instancesMax, long bytesMax, long ageMillisMax, long droppedThrough) {

    /** Keeps the whole log. */
    public static final Retention ALL = new Retention(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    public Retention {
        if (instancesMax < 1 || bytesMax < 1 || ageMillisMax < 1) {
            throw new IllegalArgumentException("retention is " + instancesMax + " instances, " + bytesMax + " bytes, "
                    + ageMillisMax + " ms; each must be 1 or more");
        }
    }

    /** Makes limits for a log of which no operator has dropped anything. */
    public Retention(long instancesMax, long bytesMax, long ageMillisMax) {
        this(instancesMax, bytesMax, ageMillisMax, 0);
    }

    /** Returns these limits with the log dropped at least up to an instance. */
    public Retention drop(long through) {
        return new Retention(instancesMax, bytesMax, ageMillisMax, Math.max(droppedThrough, through));
    }

    /** @param limits none of them is open */
    public static Retention of(ChosenLimits limits) {
        return new Retention(limits.instances(), limits.bytes(), limits.ageMillis());
    }

    /** Returns one limit, in milliseconds, bytes or instances. */
    public long get(ChosenLimits.Kind kind) {
        return toLimits().get(kind);
    }

    public ChosenLimits toLimits() {
        return new ChosenLimits(ageMillisMax, bytesMax, instancesMax);
    }

    /**
     * A place where the log can be cut.
     *
     * @param timeMillis the log's time when the log up to the mark had been handed over, in milliseconds since 1970, or
     *     {@link #UNDATED}. Versions before 0.8.0 have stored their wall clock's time
     * @param bytes how many bytes were handed over up to the mark, since the store was formed
     */
    public record Mark(long timeMillis, long bytes) {

        /** The time of a mark whose age is unknown. It never gets too old, and goes with a later mark that does. */
        public static final long UNDATED = Long.MAX_VALUE;

        /** Returns the time for a mark, given a time of the log that may be {@link LogEntry.Timestamp#NONE}. */
        public static long timeOf(long logMillis) {
            return logMillis == LogEntry.Timestamp.NONE ? UNDATED : logMillis;
        }
    }

    /**
     * Returns the mark up to which the log is dropped: the lowest mark that leaves the log within its limits, or the
     * newest mark that is too old or dropped if that mark is higher.
     *
     * @param marks the marks by instance; the first mark is where the log is cut now
     * @param last the last instance kept
     * @param bytes the bytes handed over up to the last instance, plus the bytes that are kept beside the log
     * @param nowMillis the log's time; nothing is too old if it is {@link LogEntry.Timestamp#NONE}
     * @return the mark's instance, which is the first mark's instance if nothing is dropped
     */
    public long cut(NavigableMap<Long, Mark> marks, long last, long bytes, long nowMillis) {
        long fitting = marks.lastKey();
        for (Map.Entry<Long, Mark> entry : marks.descendingMap().entrySet()) {
            if (last - entry.getKey() <= instancesMax && bytes - entry.getValue().bytes() <= bytesMax) {
                fitting = entry.getKey();
            }
        }
        long old = marks.firstKey();
        for (Map.Entry<Long, Mark> entry : marks.entrySet()) {
            if (nowMillis - entry.getValue().timeMillis() > ageMillisMax || entry.getKey() <= droppedThrough) {
                old = entry.getKey();
            }
        }
        return Math.max(fitting, old);
    }
}
