package io.synod.node.learner.segment;

import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes and reads the files of snapshots. Each is a segment with one record. Thread-safe. */
record Snapshots(Segments segments) {

    /**
     * A snapshot as the state lists it.
     *
     * @param length how many bytes its state has
     */
    record Listed(SegmentName name, int length) {}

    /** Writes a file whose bytes are durable on return, but not its name. */
    Listed write(LearnerSnapshot snapshot, long serial, ByteBuffer buffer) throws IOException {
        SegmentName name = new SegmentName(true, snapshot.instance(), serial, snapshot.logId());
        try (SegmentWriter writer = SegmentWriter.create(name.in(segments.directory()),
                SegmentFormat.of(segments.tag(), name), buffer)) {
            writer.add(snapshot.instance(), false, LogRecords.parts(snapshot));
            writer.finish();
            writer.sync();
        }
        return new Listed(name, snapshot.length());
    }

    /** Reads as {@link LogReader#readSnapshot} does. */
    byte[] read(@Nullable Listed snapshot) throws IOException {
        if (snapshot == null) {
            return new byte[0];
        }
        Segment file = segments.of(snapshot.name);
        try {
            byte[] record = file.read(snapshot.name.first());
            if (record.length == 0) {
                throw new IOException(file.path() + " is damaged");
            }
            return record;
        } finally {
            segments.retire(file);
        }
    }

    /** Reads a file, and returns the snapshot that it has; null if that is damaged. */
    @Nullable
    Listed check(SegmentName name) throws IOException {
        Place place = segments.scan(name).places().of(name.first());
        return place == null ? null : new Listed(name, place.length() - Long.BYTES);
    }

    /** Returns what a state has, with a log that ends at an instance. See {@link LogReader#load}. */
    LogReader.Loaded load(StoreState state, long last) throws IOException {
        NavigableMap<Long, Integer> lengths = new TreeMap<>();
        for (Listed snapshot : state.snapshots.descendingMap().values()) {
            if (!lengths.isEmpty() || check(snapshot.name) != null) {
                lengths.put(snapshot.name.first(), snapshot.length);
            }
        }
        return new LogReader.Loaded(state.log, state.first, last, new TreeMap<>(state.marks), lengths,
                new TreeMap<>(state.erasures));
    }
}
