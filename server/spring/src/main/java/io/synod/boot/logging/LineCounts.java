package io.synod.boot.logging;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.boot.observability.Meters;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the lines that have not reached an output, as {@code paxos.logging.waiting.lines} and
 * {@code paxos.logging.dropped.lines}. A line counts once for each output that lacks it. Thread-safe.
 */
public final class LineCounts implements MeterBinder {

    /** The outputs belong to the process, and outlive a service that restarts within the process. */
    public static final LineCounts OF_PROCESS = new LineCounts();

    final AtomicLong waiting = new AtomicLong();
    final AtomicLong droppedAudit = new AtomicLong();
    final AtomicLong droppedOther = new AtomicLong();

    LineCounts() {}

    @Override
    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry);
        meters.gauge("paxos.logging.waiting.lines", waiting::get);
        meters.counter("paxos.logging.dropped.lines", droppedAudit::get, "kind", "audit");
        meters.counter("paxos.logging.dropped.lines", droppedOther::get, "kind", "other");
    }
}
