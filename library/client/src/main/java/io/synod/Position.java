package io.synod;

import io.synod.learner.ReadPoint;
import io.synod.protocol.LogId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A place in a log, the same at every learner. An application that keeps the position after the last value it has dealt with goes on there.
 *
 * @param log the id of the log, 16 hexadecimal digits
 * @param instance the instance, from 1
 * @param index the index among the values delivered at the instance, from 0
 */
public record Position(String log, long instance, int index) {

    private static final Pattern TEXT = Pattern.compile("([0-9a-f]{16})/(\\d{1,18}):(\\d{1,9})");

    public Position {
        if (instance < 1 || index < 0) {
            throw new IllegalArgumentException(
                    "no position: " + instance + ":" + index + "; instances count from 1, indexes from 0");
        }
    }

    static Position of(LogId log, long instance, int index) {
        return new Position(log.toString(), instance, index);
    }

    /** Returns the first position behind a read point. */
    static Position after(ReadPoint point) {
        return of(point.logId(), point.instance() + 1, 0);
    }

    /** The position after this one: where to read on. */
    public Position next() {
        return new Position(log, instance, index + 1);
    }

    /**
     * Whether this position comes before another of the same log.
     *
     * @throws IllegalArgumentException if the other is one of another log
     */
    public boolean isBefore(Position other) {
        if (!log.equals(other.log)) {
            throw new IllegalArgumentException(this + " and " + other + " are positions of two logs");
        }
        return instance < other.instance || instance == other.instance && index < other.index;
    }

    /**
     * Reads what {@link #toString} wrote.
     *
     * @throws IllegalArgumentException if it is no position
     */
    public static Position parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("'" + text + "' is no position, such as 0a0b0c0d0e0f1011/42:7");
        }
        return new Position(matcher.group(1), Long.parseLong(matcher.group(2)), Integer.parseInt(matcher.group(3)));
    }

    /** Such as {@code 0a0b0c0d0e0f1011/42:7}. */
    @Override
    public String toString() {
        return log + "/" + instance + ":" + index;
    }

    LogId logId() {
        return LogId.parse(log);
    }
}
