package io.synod;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Warns, at most once a minute, of updates that write to none of the streams that they have read. Such an update is
 * right if it only needs those streams to be unchanged, so it is not refused. Thread-safe.
 */
final class StrayUpdateWarning {

    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private long dueNanos = System.nanoTime();

    void check(List<String> read, Append<?> placed) {
        if (!placed.values.isEmpty() && placed.indexIn(read) < 0 && isDue(System.nanoTime())) {
            System.getLogger(StrayUpdateWarning.class.getName()).log(System.Logger.Level.WARNING,
                    "An update of " + read + " writes only to other streams, so the next update will not see it, and"
                            + " may decide the same again. A value with streams of its own goes only to those; name"
                            + " the stream that was read in Append.to as well");
        }
    }

    private synchronized boolean isDue(long nowNanos) {
        if (nowNanos - dueNanos < 0) {
            return false;
        }
        dueNanos = nowNanos + PAUSE_NANOS;
        return true;
    }
}
