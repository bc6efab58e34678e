package io.synod.benchmarks.stalls;

import java.time.Duration;
import java.time.Instant;

/**
 * Something that a process did, or waited for.
 *
 * @param process the name of the process, such as {@code replica-0}
 * @param kind the name under which activities are counted
 * @param detail what tells this activity from others of its kind, such as its thread; may be empty
 */
record Activity(String process, String kind, String detail, Instant begin, Instant end) {

    double millis() {
        return Duration.between(begin, end).toNanos() / 1e6;
    }

    boolean overlaps(Activity other) {
        return !begin.isAfter(other.end) && !other.begin.isAfter(end);
    }
}
