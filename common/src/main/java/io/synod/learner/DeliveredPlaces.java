package io.synod.learner;

import io.synod.protocol.SessionId;
import io.synod.protocol.message.Locate;
import io.synod.protocol.message.Located;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the index of each recently delivered value within its instance. Clients ask for an index if they cannot
 * work it out themselves ({@link io.synod.protocol.message.Locate}). The values themselves are not kept. Only a bounded
 * number of instances and of {@link Run}s is remembered.
 */
final class DeliveredPlaces {

    /** The result of a look-up whose instance is not delivered yet. */
    static final int NOT_YET = -2;

    /**
     * How many instances are remembered; a power of two. These instances cover a few seconds of deliveries. That is
     * enough, because a client asks for an index within a round trip of the delivery.
     */
    private static final int INSTANCES = 4_096;

    private static final int RUNS_MAX = 1 << 16;

    private record Place(SessionId session, long firstNumber, int count, int firstIndex) {}

    /**
     * The positions of each instance's values, indexed by instance modulo {@link #INSTANCES}. A list is empty if
     * nothing is remembered for its instance.
     */
    private final List<List<Place>> ring = new ArrayList<>(Collections.nCopies(INSTANCES, List.of()));
    private long first = 1;
    private long last;
    private int runs;

    /** Forgets all remembered indexes, and continues after the instance {@code position}. */
    void begin(long position) {
        while (first <= last) {
            forgetFirst();
        }
        first = position + 1;
        last = position;
    }

    /** Remembers the indexes of the values that the next instance delivered. */
    void delivered(long instance, List<Run> delivered) {
        List<Place> places = new ArrayList<>(delivered.size());
        for (int i = 0; i < delivered.size(); i++) {
            Run run = delivered.get(i);
            places.add(new Place(run.session(), run.firstNumber(), run.count(), run.firstIndex()));
        }
        runs += places.size();
        last = instance;
        while (last - first >= INSTANCES || runs > RUNS_MAX && first < last) {
            forgetFirst();
        }
        ring.set(slot(instance), places);
    }

    private void forgetFirst() {
        runs -= ring.set(slot(first), List.of()).size();
        first++;
    }

    /** Answers a client's question about a value's index. Returns null if the value's instance is not delivered yet. */
    @Nullable
    Located answer(Locate locate) {
        int index = find(locate.instance(), locate.session(), locate.number());
        return index == NOT_YET ? null : new Located(locate.instance(), locate.session(), locate.number(), index);
    }

    /** Returns the index of a value, {@link Located#UNKNOWN}, or {@link #NOT_YET}. */
    int find(long instance, SessionId session, long number) {
        if (instance > last) {
            return NOT_YET;
        }
        for (Place place : instance < first ? List.<Place>of() : ring.get(slot(instance))) {
            long offset = number - place.firstNumber;
            if (offset >= 0 && offset < place.count && place.session.equals(session)) {
                return place.firstIndex + (int) offset;
            }
        }
        return Located.UNKNOWN;
    }

    private static int slot(long instance) {
        return (int) (instance & (INSTANCES - 1));
    }
}
