package io.synod.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The known entries of one log, with the indexes that the judges need. */
final class Content {

    /** The entries of a selection, in order. */
    static final class Selected {

        final List<Entry> entries;
        private final List<Place> places;
        /** For each index, the entry at or after it that was known first. */
        private final Entry[] firstKnown;

        private Selected(List<Entry> entries) {
            this.entries = entries;
            this.places = entries.stream().map(Entry::place).toList();
            this.firstKnown = entries.toArray(Entry[]::new);
            for (int i = firstKnown.length - 2; i >= 0; i--) {
                if (firstKnown[i + 1].known() < firstKnown[i].known()) {
                    firstKnown[i] = firstKnown[i + 1];
                }
            }
        }

        /** Returns the entries from {@code from} up to, and without, {@code next}. */
        List<Entry> between(Place from, Place next) {
            int first = indexOf(from);
            return entries.subList(first, Math.max(first, indexOf(next)));
        }

        /** Returns an entry at or after a place that was known before a tick, if there is one. */
        List<Entry> knownBefore(long tick, Place from) {
            int first = indexOf(from);
            return first < firstKnown.length && firstKnown[first].known() < tick
                    ? List.of(firstKnown[first])
                    : List.of();
        }

        private int indexOf(Place place) {
            int found = Collections.binarySearch(places, place);
            return found >= 0 ? found : -found - 1;
        }
    }

    final Log log;
    private final Map<String, List<Entry>> byStream = new HashMap<>();
    private final Map<Selection, Selected> selections = new HashMap<>();
    /** For each log that this one inherits from, the tick at which the newest inherited write began. */
    private final Map<Log, Long> inheritedUntil = new HashMap<>();

    Content(Log log, List<Entry> entries) {
        this.log = log;
        selections.put(Selection.ALL, new Selected(entries));
        for (Entry entry : entries) {
            entry.streams().forEach(stream -> byStream.computeIfAbsent(stream, _ -> new ArrayList<>()).add(entry));
            inheritedUntil.merge(log.owner(entry.place()), entry.submitted().began(), Math::max);
        }
    }

    List<Entry> entries() {
        return select(Selection.ALL).entries;
    }

    Selected select(Selection selection) {
        return selections.computeIfAbsent(selection, _ -> {
            Map<Place, Entry> selected = new TreeMap<>();
            byStream.forEach((stream, entries) -> {
                if (selection.hasStream(stream)) {
                    entries.forEach(entry -> selected.put(entry.place(), entry));
                }
            });
            return new Selected(List.copyOf(selected.values()));
        });
    }

    /**
     * Returns whether this log certainly has the effect of a call whose answer names neither a log nor a place. A call
     * of an earlier log is inherited if it was answered before an inherited write began.
     */
    boolean hasCall(Logs logs, long began, long answered) {
        return logs.during(began, answered).stream()
                .allMatch(server -> server.equals(log) || answered < inheritedUntil.getOrDefault(server, 0L));
    }
}
