package io.synod.cluster;

import io.synod.read.ReadStart;
import org.jspecify.annotations.Nullable;

/**
 * Keeps from a reader what comes before the time at which it was to begin. From the first instance at that time on it
 * lets everything pass, so that a clock that is set back makes no hole in what is read. One thread uses it.
 */
public final class TimeGate {

    private final long sinceMillis;
    private boolean isOpen;

    public TimeGate(long sinceMillis) {
        this.sinceMillis = sinceMillis;
    }

    /** Returns the gate of a read that begins where {@code from} says; null if that is no time. */
    public static @Nullable TimeGate at(String from) {
        return ReadStart.parse(from) instanceof ReadStart.Since(long millis) ? new TimeGate(millis) : null;
    }

    /**
     * Returns whether the next values pass. Values without a time do, because they may lie on either side of the time.
     *
     * @param millis their time in milliseconds since 1970; 0 if they have none
     */
    public boolean admits(long millis) {
        if (millis == 0) {
            return true;
        }
        isOpen |= millis >= sinceMillis;
        return isOpen;
    }
}
