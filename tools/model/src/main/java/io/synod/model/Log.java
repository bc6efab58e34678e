package io.synod.model;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One of a cluster's logs. A log inherits the beginning of the log that it continues, and has its own places after. */
final class Log {

    /** The places from {@code from} up to, and without, {@code next}, which were all decided in one log. */
    record Part(Log owner, Place from, Place next) {}

    final String id;
    /** No answer comes from this log before this tick. */
    final long began;
    /** A call that begins after this tick is not served by this log. */
    long ended = Clock.NEVER;
    private final @Nullable Log continued;
    private final Place firstOwn;

    Log(String id, long began, @Nullable Log continued, long instancesInherited) {
        this.id = id;
        this.began = began;
        this.continued = continued;
        this.firstOwn = new Place(instancesInherited + 1, 0);
    }

    /** Returns the log in which a place of this log was decided. */
    Log owner(Place place) {
        return continued != null && place.instance() < firstOwn.instance() ? continued.owner(place) : this;
    }

    /** Returns whether all that lies before a place was decided in the same logs for this log and for another. */
    boolean agreesBefore(Place place, Log other) {
        Place before = new Place(place.index() > 0 ? place.instance() : place.instance() - 1, 0);
        return before.isBefore(Place.FIRST) || owner(before).equals(other.owner(before));
    }

    /** Divides a range of this log by the logs in which its places were decided, in order. */
    List<Part> parts(Place from, Place next) {
        List<Part> parts = new ArrayList<>();
        if (continued != null && from.isBefore(firstOwn)) {
            parts.addAll(continued.parts(from, next.isBefore(firstOwn) ? next : firstOwn));
        }
        Place own = continued != null && from.isBefore(firstOwn) ? firstOwn : from;
        if (own.isBefore(next)) {
            parts.add(new Part(this, own, next));
        }
        return parts;
    }

    /** Returns whether this log can have served a call that lasted from one tick to another. */
    boolean livedDuring(long from, long until) {
        return began < until && from < ended;
    }
}
