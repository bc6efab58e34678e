package io.synod.model;

import java.util.List;

/**
 * A value at a place, according to an answer.
 *
 * @param known the tick of the first answer that named this entry
 * @param witness who got that answer
 * @param read whether a reader has returned the entry; otherwise the entry follows from an acknowledgement
 */
record Entry(Place place, Submitted.Member member, long known, String witness, boolean read) {

    String id() {
        return member.value().id();
    }

    List<String> streams() {
        return member.value().streams();
    }

    Submitted submitted() {
        return member.submitted();
    }

    /** Returns whether the value is known only as erased, so that nobody can say which write it belongs to. */
    boolean isNameless() {
        return submitted().isNameless();
    }

    /** Joins two reports of this entry. */
    Entry with(Entry same) {
        Entry first = known <= same.known ? this : same;
        boolean anyRead = read || same.read;
        return first.read == anyRead ? first : new Entry(place, member, first.known, first.witness, anyRead);
    }

    @Override
    public String toString() {
        return "'" + id() + "' at " + place;
    }
}
