package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogReader;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import io.synod.simulation.store.MarkedBatches;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * The model of a log. It knows each record and each snapshot by the id of its {@link MarkedBatches marked batch}.
 *
 * @param records lacks the holes
 */
record Content(LogId log, long first, long last, NavigableMap<Long, Mark> marks, NavigableMap<Long, Integer> snapshots,
        NavigableMap<Long, Bytes> notes, NavigableMap<Long, Integer> records) {

    static final int SNAPSHOT_BYTES = 4_400;

    private static final int[] LENGTHS = {1_112, 752, 1_464, 48, 1_288, 400};

    Content {
        marks = new TreeMap<>(marks);
        snapshots = new TreeMap<>(snapshots);
        notes = new TreeMap<>(notes);
        records = new TreeMap<>(records);
    }

    static Content empty() {
        return new Content(LogId.UNKNOWN, 1, 0, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    /** All versions of an instance have the same length, so that only a checksum tells them apart. */
    static Delivered instance(long instance, int id) {
        return new Delivered(instance, MarkedBatches.of(id, LENGTHS[(int) (instance % LENGTHS.length)]), List.of());
    }

    /** Reads a log, in which nothing may be damaged. */
    static Content of(LogReader reader) throws IOException {
        LogReader.Loaded loaded = reader.load();
        Content found = new Content(loaded.logId(), loaded.first(), loaded.last(), loaded.marks(), new TreeMap<>(),
                loaded.erasures(), new TreeMap<>());
        for (long instance = loaded.first(); instance <= loaded.last(); instance++) {
            byte[] record = reader.read(instance);
            if (record.length > 0) {
                found.records.put(instance, idOf(instance, record));
            }
        }
        for (long instance : loaded.snapshots().keySet()) {
            Bytes state = LogRecords.snapshot(instance, reader.readSnapshot(instance)).state();
            assertThat(state).isEqualTo(MarkedBatches.of(MarkedBatches.idOf(state), SNAPSHOT_BYTES));
            assertThat(loaded.snapshots().get(instance)).isEqualTo(SNAPSHOT_BYTES);
            found.snapshots.put(instance, MarkedBatches.idOf(state));
        }
        return found;
    }

    static int idOf(long instance, byte[] record) {
        Delivered found = LogRecords.read(instance, record);
        int id = MarkedBatches.idOf(found.batch());
        assertThat(found.batch()).as("G2: the record").isEqualTo(instance(instance, id).batch());
        return id;
    }

    Delivered kept(long instance) {
        return instance(instance, Objects.requireNonNull(records.get(instance)));
    }

    InstanceRanges holes() {
        return new InstanceRanges(LongStream.rangeClosed(first, last).filter(at -> !records.containsKey(at))
                .mapToObj(at -> new Range(at, at)).toList());
    }

    /** Returns the ids of all records and snapshots. */
    Set<Integer> ids() {
        Set<Integer> ids = new TreeSet<>(records.values());
        ids.addAll(snapshots.values());
        return ids;
    }

    private Content with(LogId newLog, long newFirst, long newLast) {
        return new Content(newLog, newFirst, newLast, marks, snapshots, notes, records);
    }

    /** Returns the content with those of some records that it keeps. */
    Content with(List<Delivered> instances) {
        Content next = with(log, first, last);
        instances.stream().filter(one -> one.instance() >= first)
                .forEach(one -> next.records.put(one.instance(), MarkedBatches.idOf(one.batch())));
        return next;
    }

    Content with(LearnerSnapshot snapshot) {
        Content next = with(log, first, last);
        next.snapshots.put(snapshot.instance(), MarkedBatches.idOf(snapshot.state()));
        return next;
    }

    Content after(LogChange change) {
        Content next = with(log, first, last);
        switch (change) {
            case LogChange.Appended(var window, long instance, LogId logId) ->
                    next = with(logId, first, instance).with(List.of(Objects.requireNonNull(window.read(instance))));
            case LogChange.SnapshotTaken(var snapshot, var mark) -> {
                next = with(snapshot);
                next.marks.put(snapshot.instance(), mark);
            }
            case LogChange.SnapshotDropped(long instance) -> next.snapshots.remove(instance);
            case LogChange.Cut(long through) -> {
                next = with(log, through + 1, last);
                next.marks.headMap(through).clear();
                next.records.headMap(through + 1).clear();
            }
            case LogChange.Replaced(var snapshot, var mark) -> {
                next = empty().with(snapshot.logId(), snapshot.instance() + 1, snapshot.instance()).with(snapshot);
                next.marks.put(snapshot.instance(), mark);
                next.notes.putAll(notes);
            }
            case LogChange.Prepended(long from, long _, Mark mark) -> {
                next = with(log, from, last);
                next.marks.put(from - 1, mark);
            }
            case LogChange.Truncated(long through) -> {
                next = with(log, first, through);
                List.of(next.marks, next.snapshots, next.records).forEach(map -> map.tailMap(through + 1).clear());
            }
            case LogChange.ErasureBegun(long instance, Bytes batch) -> next.notes.put(instance, batch);
            case LogChange.ErasuresDropped(long from, long end) -> next.notes.subMap(from, end).clear();
            default -> throw new IllegalArgumentException("the model lacks " + change);
        }
        return next;
    }

    /**
     * Returns all that a crash may leave of a commit (rule G3), and the whole commit last. Instances may be ahead of
     * the snapshots and cuts among them, and notes and a log's id may be ahead of their instances, but never behind.
     */
    List<Content> outcomesOf(List<LogChange> changes) {
        List<Content> outcomes = new ArrayList<>();
        Content prefix = this;
        for (int done = 0; done < changes.size(); prefix = prefix.after(changes.get(done++))) {
            Content ahead = prefix;
            for (LogChange change : changes.subList(done, changes.size())) {
                outcomes.add(ahead);
                if (change instanceof LogChange.Appended appended) {
                    outcomes.add(ahead.with(appended.logId(), ahead.first, ahead.last));
                    ahead = ahead.after(change);
                } else if (change instanceof LogChange.ErasureBegun) {
                    ahead = ahead.after(change);
                } else if (change instanceof LogChange.Replaced || change instanceof LogChange.Truncated) {
                    break;
                }
            }
            outcomes.add(ahead);
        }
        for (LogChange note : changes) {
            if (note instanceof LogChange.ErasureBegun) {
                outcomes.addAll(outcomes.stream().map(outcome -> outcome.after(note)).toList());
            }
        }
        outcomes.add(prefix);
        return outcomes;
    }
}
