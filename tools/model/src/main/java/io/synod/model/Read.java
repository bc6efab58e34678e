package io.synod.model;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One read of a log, oldest value first: a page, a series of pages, or a subscription. Record what the reader was
 * given, in order, after it has arrived. Leave out only values that are no part of the history, such as the commands of
 * objects. Where the reader is told that values are gone, record a new read from the place at which it goes on.
 * Thread-safe.
 */
public final class Read {

    /** The reader got {@code count} values from {@code from} up to, and without, {@code next}. */
    record Range(Place from, Place next, int count) {}

    /** A short range points closely at the value that it lacks. */
    private static final int RANGE_VALUES_MAX = 64;

    final String reader;
    final Selection selection;
    final long began;
    String log = "";
    @Nullable
    String namedLog;
    boolean isLinearizable;
    private final Clock clock;
    private final Answers answers;
    private final List<Range> ranges = new ArrayList<>(0);
    private Range open = new Range(Place.FIRST, Place.FIRST, 0);

    Read(Clock clock, Answers answers, String reader, Selection selection) {
        this.clock = clock;
        this.answers = answers;
        this.reader = reader;
        this.selection = selection;
        this.began = clock.tick();
    }

    /**
     * The answer is from this log, and has all selected values from this place on. Record this first, and once.
     *
     * @return this read
     */
    public Read from(String logId, Place from) {
        synchronized (clock) {
            if (!log.isEmpty()) {
                throw new IllegalStateException(this + " has already begun");
            }
            log = logId;
            open = new Range(from, from, 0);
            return this;
        }
    }

    /**
     * The reader said that the place at which the read begins belongs to this log. Another log may answer only if it
     * has the same instances before that place.
     *
     * @return this read
     */
    public Read naming(String logId) {
        synchronized (clock) {
            namedLog = logId;
            return this;
        }
    }

    /** The reader was given the value with this id. */
    public void returned(Place place, String id) {
        synchronized (clock) {
            requireBegun();
            if (place.isBefore(open.next)) {
                answers.broken.add(Promise.COMPLETE_READ, "%s returns '%s' at %s after it has reached %s", this, id,
                        place, open.next);
            } else if (answers.returned(this, place, id, clock.tick())) {
                open = new Range(open.from, place.plus(1), open.count + 1);
                if (open.count == RANGE_VALUES_MAX) {
                    ranges.add(open);
                    open = new Range(open.next, open.next, 0);
                }
            }
        }
    }

    /** The reader was told that it has all selected values before this place. */
    public void reached(Place next) {
        synchronized (clock) {
            requireBegun();
            if (open.next.isBefore(next)) {
                open = new Range(open.from, next, open.count);
            }
        }
    }

    /** The read has ended, and its door promises that it has returned everything that was known when it began. */
    public void endedLinearizable() {
        synchronized (clock) {
            requireBegun();
            isLinearizable = true;
        }
    }

    List<Range> ranges() {
        List<Range> all = new ArrayList<>(ranges);
        all.add(open);
        return all;
    }

    Place next() {
        return open.next;
    }

    private void requireBegun() {
        if (log.isEmpty()) {
            throw new IllegalStateException(this + " has not named its log");
        }
    }

    @Override
    public String toString() {
        return reader + ", which reads " + selection + ",";
    }
}
