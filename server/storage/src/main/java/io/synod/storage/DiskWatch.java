package io.synod.storage;

import io.synod.logging.Logger;
import io.synod.runtime.thread.PeriodicTask;
import io.synod.runtime.thread.Scheduler;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Polls the free space on a store's disk, and tells a role when the space becomes too small and when it is enough
 * again. A commit that finds no room would be the store's last, so the role must act earlier.
 */
public final class DiskWatch implements AutoCloseable {

    private static final Logger log = Logger.of(DiskWatch.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private final String property;
    private final String consequence;
    private final LongSupplier freeBytes;
    private final long freeBytesMin;
    private final Predicate<Boolean> tell;
    private final PeriodicTask timer;
    private boolean nearlyFull;

    /**
     * @param property the name of the property that sets the minimum, for the log
     * @param consequence the role's reaction to a nearly full disk, for the log
     * @param freeBytes supplies the free bytes; {@link Long#MAX_VALUE} if the store writes nothing
     * @param freeBytesMin the disk is nearly full below this many free bytes, until an eighth more than this is free
     * @param tell receives whether the disk is nearly full, on a worker; returns whether the role took the
     *     report
     */
    public DiskWatch(String property, String consequence, LongSupplier freeBytes, long freeBytesMin,
            Scheduler scheduler, Predicate<Boolean> tell) {
        this.timer = new PeriodicTask("paxos-disk-watch", scheduler);
        this.property = property;
        this.consequence = consequence;
        this.freeBytes = freeBytes;
        this.freeBytesMin = freeBytesMin;
        this.tell = tell;
    }

    /** Checks the free space once. The next check repeats a report that the role did not take. */
    void look() {
        long free = freeBytes.getAsLong();
        boolean now = free < (nearlyFull ? freeBytesMin + freeBytesMin / 8 : freeBytesMin);
        if (now == nearlyFull || !tell.test(now)) {
            return;
        }
        nearlyFull = now;
        if (now) {
            log.warn("The disk is nearly full: {} bytes are left, {} are needed ({}); until there is more room, {}",
                    free, freeBytesMin, property, consequence);
        } else {
            log.info("There is room on the disk again: {} bytes", free);
        }
    }

    /** Starts the checks, unless the store writes nothing. */
    public void start() {
        if (freeBytes.getAsLong() != Long.MAX_VALUE) {
            timer.start(this::look, Duration.ZERO, BETWEEN_LOOKS);
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
