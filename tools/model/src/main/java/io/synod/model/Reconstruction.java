package io.synod.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Puts the logs together from all answers, and reports answers that contradict each other. An acknowledgement counts as
 * an entry, so a reader that passes over a lost value is found incomplete.
 */
final class Reconstruction {

    private final Logs logs;
    private final Violations violations;
    /** The entries that were decided in each log. */
    private final Map<Log, NavigableMap<Place, Entry>> decided = new HashMap<>();
    /** The ranges of each log that readers of the whole log have covered, from first place to next, and disjoint. */
    private final Map<Log, NavigableMap<Place, Place>> covered = new HashMap<>();
    /** For each log, the acknowledgements without an index whose values no reader has returned. */
    private final Map<Log, List<WriteCall>> unplaced = new HashMap<>();
    /** For entries that are known only as erased, the write whose vague acknowledgement each of them explains. */
    private final Map<Submitted, Submitted> explained = new HashMap<>();

    Reconstruction(Logs logs, Answers answers, Violations violations) {
        this.logs = logs;
        this.violations = violations;
        answers.returned.forEach((id, entries) -> {
            Log log = named(id, "a reader");
            if (log != null) {
                entries.values().forEach(entry -> add(log, entry));
            }
        });
        answers.reads.stream().filter(read -> read.selection.equals(Selection.ALL)).forEach(this::cover);
        // An erased value tells no name. So exact acknowledgements name it first, and vague ones get what is left.
        List<Runnable> vague = new ArrayList<>();
        for (Submitted submitted : answers.writes) {
            submitted.calls.stream().filter(call -> call.answer == WriteCall.Answer.ACKNOWLEDGED)
                    .forEach(call -> addAcknowledged(submitted, call, vague));
        }
        answers.erased.forEach((id, values) -> {
            Log log = named(id, "a reader");
            if (log != null) {
                values.values().forEach(erased -> addErased(log, erased));
            }
        });
        vague.forEach(Runnable::run);
    }

    /** Returns the known entries of a log in order, including the inherited ones. */
    List<Entry> entries(Log log) {
        List<Entry> entries = new ArrayList<>();
        for (Log.Part part : log.parts(Place.FIRST, Place.END)) {
            entries.addAll(decidedIn(part.owner()).subMap(part.from(), part.next()).values());
        }
        return entries;
    }

    /** Names the values that were acknowledged in a log without an index, and that no reader has returned. */
    List<String> unplaced(Log log) {
        return logs.all().stream().flatMap(owner -> unplaced.getOrDefault(owner, List.of()).stream()
                .filter(call -> log.owner(call.place).equals(owner)))
                .map(call -> "'" + call.write.name() + "' at " + call.place).toList();
    }

    /** Returns whether every entry of a range of a log is known. */
    boolean isCovered(Log log, Place from, Place next) {
        return log.parts(from, next).stream().allMatch(part -> {
            Map.Entry<Place, Place> range = coveredIn(part.owner()).floorEntry(part.from());
            return range != null && !range.getValue().isBefore(part.next());
        });
    }

    private @Nullable Log named(String id, String witness) {
        Log log = logs.find(id);
        if (log == null) {
            violations.add(Promise.ONE_LOG, "%s was answered by the log %s, which no operator began", witness, id);
        }
        return log;
    }

    /** Adds an entry, and with it the other values of its write, since a write is taken whole. */
    private void add(Log log, Entry entry) {
        NavigableMap<Place, Entry> entries = decidedIn(log.owner(entry.place()));
        Place first = entry.place().plus(-entry.member().index());
        if (first.index() < 0) {
            violations.add(Promise.ACKNOWLEDGED, "%s lacks the values before it in its write", entry);
            return;
        }
        for (int index = 0; index < entry.submitted().write.values().size(); index++) {
            Answers.merge(entries, index == entry.member().index()
                    ? entry
                    : new Entry(first.plus(index), new Submitted.Member(entry.submitted(), index), entry.known(),
                            entry.witness(), false),
                    violations);
        }
    }

    private void addErased(Log log, Answers.Erased erased) {
        NavigableMap<Place, Entry> entries = decidedIn(log.owner(erased.place()));
        Entry there = entries.get(erased.place());
        if (there != null && !erased.hasStreams(there.streams())) {
            violations.add(Promise.ERASURE, "%s is told of an erased value of the streams %s, where %s was told %s",
                    erased.witness(), erased.streams(), there.witness(), there);
            return;
        }
        Submitted.Member member = there != null ? there.member()
                : new Submitted.Member(Submitted.nameless(erased.place(), erased.streams()), 0);
        Answers.merge(entries, new Entry(erased.place(), member, erased.known(), erased.witness(), true), violations);
    }

    private void cover(Read read) {
        Log log = logs.find(read.log);
        if (log == null) {
            return;
        }
        for (Log.Part part : log.parts(read.ranges().getFirst().from, read.next())) {
            NavigableMap<Place, Place> ranges = coveredIn(part.owner());
            Map.Entry<Place, Place> before = ranges.floorEntry(part.from());
            Place from = before == null || before.getValue().isBefore(part.from()) ? part.from() : before.getKey();
            NavigableMap<Place, Place> met = ranges.subMap(from, true, part.next(), true);
            Place next = met.values().stream().reduce(part.next(), (a, b) -> a.isBefore(b) ? b : a);
            met.clear();
            ranges.put(from, next);
        }
    }

    private void addAcknowledged(Submitted submitted, WriteCall call, List<Runnable> vague) {
        List<Log> owners;
        if (call.log == null) {
            owners = logs.during(call.began, call.answered).stream().map(log -> log.owner(call.place)).distinct()
                    .toList();
        } else {
            Log log = named(call.log, call.caller);
            if (log == null) {
                return;
            }
            owners = List.of(log.owner(call.place));
        }
        Submitted.Member first = new Submitted.Member(submitted, 0);
        if (owners.size() == 1 && call.place.index() >= 0) {
            add(owners.getFirst(), new Entry(call.place, first, call.answered, call.caller, false));
        } else {
            vague.add(() -> addVague(first, call, owners));
        }
    }

    /** An acknowledgement that leaves the index or the log open is right if one of its readings can be right. */
    private void addVague(Submitted.Member first, WriteCall call, List<Log> owners) {
        boolean hasIndex = call.place.index() >= 0;
        Place from = hasIndex ? call.place : new Place(call.place.instance(), 0);
        Place next = hasIndex ? from.plus(1) : new Place(from.instance() + 1, 0);
        for (Log owner : owners) {
            Entry found = decidedIn(owner).subMap(from, next).values().stream()
                    .filter(entry -> entry.member().equals(first)).findFirst().orElse(null);
            if (found != null) {
                if (owners.size() == 1) {
                    // The entry was known from the acknowledgement on, even if a reader has told its index later.
                    add(owner, new Entry(found.place(), first, call.answered, call.caller, false));
                }
                return;
            }
        }
        for (Log owner : owners) {
            for (Entry entry : decidedIn(owner).subMap(from, next).values()) {
                if (entry.isNameless() && Set.copyOf(entry.streams()).equals(Set.copyOf(first.value().streams()))
                        && explained.computeIfAbsent(entry.submitted(), _ -> first.submitted())
                                .equals(first.submitted())) {
                    return;
                }
            }
        }
        if (owners.size() == 1) {
            unplaced.computeIfAbsent(owners.getFirst(), _ -> new ArrayList<>()).add(call);
        }
        if (owners.stream().allMatch(owner -> isCovered(owner, from, next))) {
            violations.add(Promise.ACKNOWLEDGED, "%s was acknowledged at %s, and is not there", call, call.place);
        }
    }

    private NavigableMap<Place, Entry> decidedIn(Log log) {
        return decided.computeIfAbsent(log, _ -> new TreeMap<>());
    }

    private NavigableMap<Place, Place> coveredIn(Log log) {
        return covered.computeIfAbsent(log, _ -> new TreeMap<>());
    }
}
