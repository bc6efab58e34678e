package io.synod.torture.workload.read;

import io.synod.model.Place;
import io.synod.torture.application.Mark;
import io.synod.torture.workload.user.ObjectValues;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the rules S7 and S8 where the history cannot. The history knows neither the numbers that values have in their
 * sessions, nor the values that the library submits for replicated objects. Not thread-safe.
 */
final class Deliveries {

    /** The values of replicated objects in one log. */
    private static final class OfObjects {
        final NavigableMap<Place, String> byPlace = new TreeMap<>();
        final Map<String, Place> byId = new HashMap<>();
    }

    private final Consumer<String> violations;
    private final Map<String, OfObjects> logs = new HashMap<>();

    Deliveries(Consumer<String> violations) {
        this.violations = violations;
    }

    /** Checks all values that one learner delivers from the start of an instance on. */
    final class Sequence {

        private final String learner;
        private final Map<String, Long> numbers = new HashMap<>();
        private Place next;
        private @Nullable String lastSession;

        Sequence(String learner, long firstInstance) {
            this.learner = learner;
            this.next = new Place(firstInstance, 0);
        }

        /** @param value the text of the value, or its bytes in Base64 */
        void delivered(Mark at, String session, long number, String value) {
            Place place = at.place();
            if (!place.equals(next) && (place.instance() <= next.instance() || place.index() != 0)) {
                report("S7", "delivers a value at " + place + ", where " + next + " or a later instance is next");
                return;
            }
            Long before = numbers.put(session, number);
            // The values of an append share their number.
            boolean continuesAppend = place.index() > 0 && session.equals(lastSession);
            if (before != null && (before > number || (before == number && !continuesAppend))) {
                report("S8", "delivers number " + number + " of the session " + session + " at " + place
                        + ", after number " + before);
            }
            checkObjects(logs.computeIfAbsent(at.log(), _ -> new OfObjects()), place,
                    ObjectValues.isOfObject(value) ? ObjectValues.idOf(value, session, number) : null);
            lastSession = session;
            next = place.plus(1);
        }

        private void checkObjects(OfObjects known, Place place, @Nullable String id) {
            known.byPlace.subMap(next, true, place, id == null).keySet().stream().findFirst()
                    .ifPresent(missed -> report("S7", "leaves out the value of an object at " + missed));
            if (id == null) {
                return;
            }
            String other = known.byPlace.putIfAbsent(place, id);
            Place first = known.byId.putIfAbsent(id, place);
            if (other != null && !other.equals(id)) {
                report("S7", "delivers '" + id + "' at " + place + ", where '" + other + "' was delivered");
            } else if (first != null && !first.equals(place)) {
                report("S8", "delivers '" + id + "' at " + place + ", which was delivered at " + first);
            }
        }

        private void report(String rule, String what) {
            violations.accept(rule + ": " + learner + " " + what);
        }
    }
}
