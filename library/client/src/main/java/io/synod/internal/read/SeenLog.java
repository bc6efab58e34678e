package io.synod.internal.read;

import io.synod.protocol.LogId;
import io.synod.read.LogEnd;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** How far one client has seen the log, by its writes, reads and erasures. Thread-safe. */
public final class SeenLog {

    private final AtomicReference<@Nullable LogEnd> seen = new AtomicReference<>();

    /** Notes that an instance is decided. Logs have no order, so the log that was named last counts. */
    public void note(LogId log, long instance) {
        LogEnd known = seen.get();
        while (log.isKnown() && instance > 0
                && (known == null || known.instance() < instance || !known.log().equals(log))
                && !seen.compareAndSet(known, new LogEnd(log, instance))) {
            known = seen.get();
        }
    }

    /** Returns null if the client has seen nothing yet. */
    public @Nullable LogEnd end() {
        return seen.get();
    }
}
