package io.synod;

import io.synod.learner.output.ReadIndex;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The place of a value in a log. A value has the same position on every node of the cluster. To resume reading later,
 * call {@link #next} on the position of the last value that you have handled, and store the result.
 *
 * @param log the id of the log, 16 hexadecimal digits
 * @param instance the number of the consensus instance, counted from 1. An instance is one slot of the log, and can
 *     hold several values
 * @param index the index among the values of that instance, counted from 0; -1 if it is {@linkplain #hasIndex unknown}
 */
public record Position(String log, long instance, int index) {

    private static final int UNKNOWN = -1;
    private static final Pattern TEXT = Pattern.compile("([0-9a-f]{16})/(\\d{1,18}):(\\d{1,9}|-)");

    public Position {
        if (instance < 1 || index < UNKNOWN) {
            throw new IllegalArgumentException(
                    "no position: " + instance + ":" + index + "; instances count from 1, indexes from 0");
        }
    }

    static Position of(LogId log, long instance, int index) {
        return new Position(log.toString(), instance, index);
    }

    /**
     * Returns the first position after a read index. A read index is the last instance that a linearizable read is
     * required to see.
     */
    static Position after(ReadIndex readIndex) {
        return of(readIndex.logId(), readIndex.instance() + 1, 0);
    }

    /**
     * Returns false for the position of an append whose index no learner has reported in time. Its text ends in
     * {@code :-}, and it is its own {@link #next}. Reads, conditions, moves and {@link #isBefore} take it for the start
     * of its instance, so they miss no value. {@link Log#erase(String, Position)} refuses it.
     */
    public boolean hasIndex() {
        return index != UNKNOWN;
    }

    /** Returns the following position. A reader that has handled the value at this position continues there. */
    public Position next() {
        return hasIndex() ? new Position(log, instance, index + 1) : this;
    }

    /**
     * Returns whether this position comes before another position of the same log.
     *
     * @throws IllegalArgumentException if the other position belongs to a different log
     */
    public boolean isBefore(Position other) {
        if (!log.equals(other.log)) {
            throw new IllegalArgumentException(this + " and " + other + " are positions of two different logs");
        }
        return place().isBefore(other.place());
    }

    /**
     * Parses a position in the format of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is not a position
     */
    public static Position parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("'" + text + "' is no position, such as 0a0b0c0d0e0f1011/42:7");
        }
        return new Position(matcher.group(1), Long.parseLong(matcher.group(2)),
                matcher.group(3).equals("-") ? UNKNOWN : Integer.parseInt(matcher.group(3)));
    }

    /** Returns the position as text, such as {@code 0a0b0c0d0e0f1011/42:7}. */
    @Override
    public String toString() {
        return log + "/" + instance + ":" + (hasIndex() ? Integer.toString(index) : "-");
    }

    /** Returns the earliest place that this position can mean. */
    LogPosition place() {
        return new LogPosition(instance, hasIndex() ? index : 0);
    }

    LogId logId() {
        return LogId.parse(log);
    }
}
