package io.synod.model;

/**
 * Numbers the events of a history in the order in which they are recorded. Its monitor guards the whole history, so the
 * order of the ticks is an order in real time.
 */
final class Clock {

    /** Stands for a moment that has not come. */
    static final long NEVER = Long.MAX_VALUE;

    private long ticks;

    synchronized long tick() {
        return ++ticks;
    }
}
