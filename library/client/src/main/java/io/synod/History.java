package io.synod;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The values that the selected streams had when they were read, oldest first. A history records whether you have asked
 * {@link #hasErased} and {@link #isComplete}, because the library refuses a decision that overlooks a loss.
 * Thread-safe.
 */
public final class History<T> {

    private final List<String> streams;
    private final List<StreamEntry<T>> entries;
    private final Position next;
    private final boolean isComplete;
    private final boolean hasErased;
    private volatile boolean isCutAccepted;
    private volatile boolean isErasureAccepted;

    /**
     * Creates a history, for example to test a function that decides. The methods of the same names describe the
     * arguments.
     */
    public History(List<String> streams, List<StreamEntry<T>> entries, Position next, boolean isComplete,
            boolean hasErased) {
        this.streams = List.copyOf(streams);
        this.entries = List.copyOf(entries);
        this.next = Objects.requireNonNull(next, "next");
        this.isComplete = isComplete;
        this.hasErased = hasErased || entries.stream().anyMatch(StreamEntry::isErased);
    }

    /** Returns the names of the streams that were read. A prefix ends in an asterisk, as in {@code booking-*}. */
    public List<String> streams() {
        return streams;
    }

    /** Returns all retained values of the streams, from the start of the read up to {@link #next}. */
    public List<StreamEntry<T>> entries() {
        return entries;
    }

    /** Returns the values without their positions, times, streams and headers. Erased values are left out. */
    public List<T> values() {
        return entries.stream().filter(entry -> !entry.isErased()).map(StreamEntry::value).toList();
    }

    /** Returns the position up to which the log was searched. A later read can continue from here. */
    public Position next() {
        return next;
    }

    /**
     * Returns false if retention may have dropped earlier values of these streams. True is certain, and false is not: a
     * learner that does not know which streams it has dropped says false.
     */
    public boolean isComplete() {
        acceptCut();
        return isComplete;
    }

    /**
     * Returns whether a value of these streams is erased in the part of the log that was read, also by the erasure of
     * another stream that had the value. False is certain.
     *
     * <p>{@link LogStream#update} and {@link Append#ifUnchanged(History)} refuse a history with an erased value unless
     * this method was called on it. So put the call first in a condition, where no other operand can skip it.
     */
    public boolean hasErased() {
        acceptErasure();
        return hasErased;
    }

    void acceptCut() {
        isCutAccepted = true;
    }

    void acceptErasure() {
        isErasureAccepted = true;
    }

    /** Returns whether the history has a loss that the application has neither asked about nor accepted by its call. */
    boolean hasOverlookedLoss() {
        return isCutOverlooked() || (hasErased && !isErasureAccepted);
    }

    private boolean isCutOverlooked() {
        return !isComplete && !isCutAccepted;
    }

    /** Returns the exception that refuses a decision on a history that {@link #hasOverlookedLoss}. */
    LogGoneException refusal() {
        return new LogGoneException(isCutOverlooked()
                ? "retention may have dropped values of " + streams + ", so nothing is written. Ask"
                        + " History.isComplete() before you decide, or read by readRetained()"
                : "a value of " + streams + " is erased, and the decision has not asked about that, so nothing is"
                        + " written. Ask History.hasErased() first, or use updateRetained to decide on what is left");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof History<?> that && streams.equals(that.streams) && entries.equals(that.entries)
                && next.equals(that.next) && isComplete == that.isComplete && hasErased == that.hasErased;
    }

    @Override
    public int hashCode() {
        return Objects.hash(streams, entries, next, isComplete, hasErased);
    }

    @Override
    public String toString() {
        return "History[streams=" + streams + ", entries=" + entries + ", next=" + next + ", isComplete=" + isComplete
                + ", hasErased=" + hasErased + "]";
    }
}
