package io.synod.health;

import java.util.ArrayDeque;
import java.util.Deque;

/** Measures how long ago one rising number was where another is now. Not thread-safe. */
final class Lag {

    /** Beyond so many marks, the lag of a number that catches up again is too short for a while. */
    private static final int MARKS_MAX = 1_024;

    private record Mark(long target, long nanos) {}

    private final Deque<Mark> marks = new ArrayDeque<>();

    /** Returns the age of the oldest target that is not reached, in nanoseconds. */
    long nanos(long reached, long target, long nowNanos) {
        marks.removeIf(mark -> mark.target <= reached || mark.target > target);
        if (target > (marks.isEmpty() ? reached : marks.getLast().target) && marks.size() < MARKS_MAX) {
            marks.add(new Mark(target, nowNanos));
        }
        return marks.isEmpty() ? 0 : nowNanos - marks.getFirst().nanos;
    }
}
