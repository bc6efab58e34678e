package io.synod.learner.log;

import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import org.jspecify.annotations.Nullable;

/**
 * Leaves out what comes before a time that the log has not reached yet. From the first instance at that time on it
 * leaves out nothing more, so that a clock that is set back makes no hole in what is read. One thread uses it.
 */
public final class SelectionSince implements Selection {

    private final Selection values;
    private final long sinceMillis;
    private boolean isReached;

    /** @param sinceMillis milliseconds since 1970 */
    public SelectionSince(Selection values, long sinceMillis) {
        this.values = values;
        this.sinceMillis = sinceMillis;
    }

    /** An instance without a time may lie on either side of the time, and a read by time misses nothing. */
    @Override
    public boolean admits(long millis) {
        if (millis == LogEntry.Timestamp.NONE) {
            return true;
        }
        isReached |= millis >= sinceMillis;
        return isReached;
    }

    @Override
    public boolean matches(@Nullable LabeledValue value) {
        return values.matches(value);
    }

    @Override
    public long firstFrom(long instance) {
        return values.firstFrom(instance);
    }

    @Override
    public long lastUpTo(long instance) {
        return values.lastUpTo(instance);
    }
}
