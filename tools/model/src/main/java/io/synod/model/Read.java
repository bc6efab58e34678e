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

    /** What the reader got from {@code from} up to, and without, {@code next}. */
    static final class Range {

        final Place from;
        /** The learner had delivered this instance before it was asked. */
        final long delivered;
        /** The places of the values that came with their bytes, in order. */
        final List<Place> whole = new ArrayList<>(0);
        final List<Place> erased = new ArrayList<>(0);
        Place next;
        /** The tick at which the reader reached {@code next}. */
        long ended;

        private Range(Place from, long delivered) {
            this.from = from;
            this.next = from;
            this.delivered = delivered;
        }

        int count() {
            return whole.size() + erased.size();
        }

        private void extend(Place reached, long now) {
            next = reached;
            ended = now;
        }
    }

    /** A short range points closely at the value that it lacks. */
    private static final int RANGE_VALUES_MAX = 64;

    final String reader;
    final Selection selection;
    final long began;
    String log = "";
    @Nullable
    String namedLog;
    /** The place that a list of streams gave for the last value of the selection; null for any other read. */
    @Nullable
    Place listed;
    /** The reader was told that no selected value lies before this place. */
    Place beginning = Place.FIRST;
    boolean isUnerased;
    boolean isLinearizable;
    /** The call of the update whose function got these values; null for any other read. */
    @Nullable
    Read update;
    private final Clock clock;
    private final Answers answers;
    private final List<Range> ranges = new ArrayList<>(List.of(new Range(Place.FIRST, 0)));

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
            ranges.set(0, new Range(from, 0));
            return this;
        }
    }

    /**
     * A list of this log's streams gives this place for the selection's last value, which may be erased. Record this in
     * place of {@link #from}.
     *
     * @return this read
     */
    public Read listed(String logId, Place last) {
        synchronized (clock) {
            listed = last;
            return from(logId, last.plus(1));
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

    /**
     * The values that are recorded from now on come from a learner that had delivered this instance before it was asked
     * for them. So they must not be those of an erasure up to that instance.
     *
     * @param instance 0 if nothing is known, as at the beginning of a read
     */
    public void servedAfter(long instance) {
        synchronized (clock) {
            requireBegun();
            if (open().delivered != instance) {
                ranges.add(new Range(next(), instance));
            }
        }
    }

    /** The reader was given the value with this id. */
    public void returned(Place place, String id) {
        synchronized (clock) {
            if (isInOrder(place, "'" + id + "'")) {
                take(answers.returned(this, place, id, clock.tick()), false);
            }
        }
    }

    /** The reader was told that the value at a place is erased, and was given neither bytes nor headers. */
    public void returnedErased(Place place, List<String> streams) {
        synchronized (clock) {
            if (isInOrder(place, "an erased value")) {
                take(answers.returnedErased(this, place, streams, clock.tick()), true);
            }
        }
    }

    private boolean isInOrder(Place place, String value) {
        requireBegun();
        if (place.isBefore(next())) {
            answers.broken.add(Promise.COMPLETE_READ, "%s returns %s at %s after it has reached %s", this, value, place,
                    next());
            return false;
        }
        return true;
    }

    private void take(@Nullable Place place, boolean isErased) {
        if (place == null) {
            return;
        }
        Range open = open();
        (isErased ? open.erased : open.whole).add(place);
        open.extend(place.plus(1), clock.tick());
        if (open.count() == RANGE_VALUES_MAX) {
            ranges.add(new Range(open.next, open.delivered));
        }
    }

    /** The reader was told that it has all selected values before this place. */
    public void reached(Place next) {
        synchronized (clock) {
            requireBegun();
            if (next().isBefore(next)) {
                open().extend(next, clock.tick());
            }
        }
    }

    /** The reader was told that retention has dropped no selected value, by a learner whose log begins here. */
    public void toldComplete(Place firstRetained) {
        synchronized (clock) {
            requireBegun();
            beginning = firstRetained;
        }
    }

    /** The reader was told that no erased value was left out of this read. */
    public void toldUnerased() {
        synchronized (clock) {
            requireBegun();
            isUnerased = true;
        }
    }

    /** The read has ended, and its interface promises that it has returned everything that was known when it began. */
    public void endedLinearizable() {
        synchronized (clock) {
            requireBegun();
            isLinearizable = true;
        }
    }

    /**
     * The function of an update was given these values. So none of them may have an erasure that was acknowledged
     * before the update was called, however long ago the values were fetched.
     *
     * @param call a read that was begun just before the update was called
     */
    public void decidedOnIn(Read call) {
        synchronized (clock) {
            requireBegun();
            update = call;
        }
    }

    List<Range> ranges() {
        return ranges;
    }

    private Range open() {
        return ranges.getLast();
    }

    Place next() {
        return open().next;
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
