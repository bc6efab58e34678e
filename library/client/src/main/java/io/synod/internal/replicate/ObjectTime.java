package io.synod.internal.replicate;

import io.synod.internal.state.StateReader;
import io.synod.internal.state.StateWriter;

/** The log's time as an object has it, with the object's timers. It moves with the object's own entries. Not thread-safe. */
final class ObjectTime {

    /** A time that is earlier by no more than this comes from another leader or from a clock's slight adjustment, and is ignored. */
    private static final long CORRECTION_MILLIS_MIN = 60_000;

    private final Timers timers = new Timers();
    private long millis;

    Timers timers() {
        return timers;
    }

    /** Returns the time in milliseconds since 1970; 0 while no entry of the object has had one. */
    long millis() {
        return millis;
    }

    /** Takes the time of the next entry's instance, which is 0 if that instance has none. */
    void advance(long next) {

        if (next > millis) {
            millis = next;
        } else if (next != 0 && millis - next > CORRECTION_MILLIS_MIN) {
            timers.setBack(millis, next);
            millis = next;
        }
    }

    void clear() {
        timers.clear();
        millis = 0;

    }

    void write(StateWriter out) {
        out.writeNumber(millis);

        timers.write(out);
    }

    void read(StateReader in) {
        millis = in.readNumber();

        timers.read(in);
    }
}
