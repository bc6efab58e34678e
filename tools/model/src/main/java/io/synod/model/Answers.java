package io.synod.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What writers and readers of values asked and were told. An entry is kept once, however many readers return it. */
final class Answers {

    /** The first answer that gave the value at a place as erased, with the tick and the reader of that answer. */
    record Erased(Place place, List<String> streams, long known, String witness) {

        boolean hasStreams(List<String> others) {
            return Set.copyOf(streams).equals(Set.copyOf(others));
        }
    }

    final List<Submitted> writes = new ArrayList<>();
    final List<Read> reads = new ArrayList<>();
    /** What readers returned, by the id of the log that they read. */
    final Map<String, NavigableMap<Place, Entry>> returned = new LinkedHashMap<>();
    /** What readers were given as erased, by the id of the log that they read. */
    final Map<String, Map<Place, Erased>> erased = new LinkedHashMap<>();
    /** The attempts to erase, by their stream. */
    final Map<String, List<ErasureCall>> erasures = new LinkedHashMap<>();
    /** These violations showed while the answers were recorded. */
    final Violations broken = new Violations();
    private final Map<String, Submitted.Member> values = new LinkedHashMap<>();

    void add(WriteCall call) {
        Submitted.Member first = values.get(call.write.name());
        Submitted submitted = first == null ? register(call.write) : first.submitted();
        Write earlier = submitted.write;
        if (!call.write.equals(new Write(earlier.values(), earlier.conditions(), earlier.key(),
                call.write.sequence()))) {
            throw new IllegalArgumentException("two different writes have the value '" + call.write.name() + "'");
        }
        submitted.calls.add(call);
    }

    /** Returns whether a value was submitted, and not refused. */
    boolean mayExist(String id) {
        Submitted.Member member = values.get(id);
        return member != null && member.submitted().copiesMax() > 0;
    }

    private Submitted register(Write write) {
        Submitted submitted = new Submitted(write);
        for (int index = 0; index < write.values().size(); index++) {
            String id = write.values().get(index).id();
            if (values.putIfAbsent(id, new Submitted.Member(submitted, index)) != null) {
                throw new IllegalArgumentException("two different writes have the value '" + id + "'");
            }
        }
        writes.add(submitted);
        return submitted;
    }

    /**
     * Takes note of a value that a reader returned.
     *
     * @return the place, as an object that all readers share; null if the reader was wrong to return such a value
     */
    @Nullable
    Place returned(Read read, Place place, String id, long now) {
        Submitted.Member member = values.get(id);
        if (member == null) {
            broken.add(Promise.REFUSED, "%s returns '%s' at %s, which nobody has submitted", read, id, place);
            return null;
        }
        if (!read.selection.hasValueOf(member.value().streams())) {
            broken.add(Promise.COMPLETE_READ, "%s returns '%s' of the streams %s", read, id, member.value().streams());
            return null;
        }
        NavigableMap<Place, Entry> entries = returned.computeIfAbsent(read.log, _ -> new TreeMap<>());
        merge(entries, new Entry(place, member, now, read.reader, true), broken);
        return entries.floorKey(place);
    }

    /** Takes note of a value that a reader was given as erased, and returns as {@link #returned} does. */
    @Nullable
    Place returnedErased(Read read, Place place, List<String> streams, long now) {
        if (!read.selection.equals(Selection.ALL)) {
            broken.add(Promise.ERASURE, "%s returns the erased value at %s", read, place);
            return null;
        }
        Erased first = erased.computeIfAbsent(read.log, _ -> new TreeMap<>()).computeIfAbsent(place,
                _ -> new Erased(place, List.copyOf(streams), now, read.reader));
        if (!first.hasStreams(streams)) {
            broken.add(Promise.ERASURE, "the erased value at %s has the streams %s for %s, and %s for %s", place,
                    first.streams, first.witness, streams, read.reader);
        }
        return first.place;
    }

    /** Adds an entry to those of one log, unless another value has its place. */
    static void merge(NavigableMap<Place, Entry> entries, Entry entry, Violations violations) {
        Entry there = entries.putIfAbsent(entry.place(), entry);
        if (there == null) {
            return;
        }
        if (there.member().equals(entry.member())) {
            entries.put(entry.place(), there.with(entry));
        } else {
            violations.add(there.read() && entry.read() ? Promise.ONE_LOG : Promise.ACKNOWLEDGED,
                    "%s was told %s, and %s was told %s", there.witness(), there, entry.witness(), entry);
        }
    }
}
