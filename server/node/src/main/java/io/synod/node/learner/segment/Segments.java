package io.synod.node.learner.segment;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.storage.CommitTag;
import io.synod.storage.FileBudget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The segments that a log uses, by their first instances. A segment answers for all instances before the next one, and
 * those of them that it lacks are holes. Any thread may read, while one thread changes the set.
 */
final class Segments implements AutoCloseable {

    /** Reads from the segment of an instance, and returns an empty array if that segment lacks the bytes. */
    @FunctionalInterface
    interface Read {
        byte[] from(Segment segment) throws IOException;
    }

    private final Path directory;
    private final CommitTag tag;
    private final int openMax = FileBudget.ofThisProcess().segments();
    private final NavigableMap<Long, Segment> byFirst = new ConcurrentSkipListMap<>();

    /** The segments that may have their file open, in the order of their openings. */
    @GuardedBy("this")
    private final SequencedSet<Segment> open = new LinkedHashSet<>();

    Segments(Path directory, CommitTag tag) {
        this.directory = directory;
        this.tag = tag;
    }

    Path directory() {
        return directory;
    }

    CommitTag tag() {
        return tag;
    }

    /** Returns a reader of a file, which is not part of the set yet. The caller adds or {@link #retire}s it. */
    Segment of(SegmentName name) {
        return new Segment(name.in(directory), SegmentFormat.of(tag, name), this::onOpened);
    }

    private void onOpened(Segment segment) {
        Segment oldest;
        synchronized (this) {
            open.addLast(segment);
            oldest = open.size() > openMax ? open.removeFirst() : null;
        }
        if (oldest != null) {
            oldest.closeFile();
        }
    }

    /** Adds a segment in place of any with the same first instance. */
    void add(Segment segment) {
        Segment former = byFirst.put(segment.first(), segment);
        if (former != null) {
            retire(former);
        }
    }

    void remove(Segment segment) {
        byFirst.remove(segment.first());
        retire(segment);
    }

    void retire(Segment segment) {
        segment.retire();
        synchronized (this) {
            open.remove(segment);
        }
    }

    /** Returns the segments in the order of their instances. */
    List<Segment> all() {
        return List.copyOf(byFirst.values());
    }

    boolean contains(SegmentName name) {
        Segment segment = byFirst.get(name.first());
        return segment != null && segment.name().equals(name);
    }

    /** Returns the segment that answers for an instance; null if all begin later. */
    @Nullable
    Segment at(long instance) {
        Map.Entry<Long, Segment> entry = byFirst.floorEntry(instance);
        return entry == null ? null : entry.getValue();
    }

    /** Returns the last instance before the first segment that begins after an instance. */
    long endAt(long instance) {
        return Objects.requireNonNullElse(byFirst.higherKey(instance), Long.MAX_VALUE) - 1;
    }

    /** Reads as {@link LogReader#read} does. */
    byte[] read(long instance) throws IOException {
        return read(instance, segment -> segment.read(instance));
    }

    byte[] read(long instance, Read read) throws IOException {
        while (true) {
            Segment segment = at(instance);
            try {
                byte[] record = segment == null ? new byte[0] : read.from(segment);
                if (record.length > 0 || Objects.equals(segment, at(instance))) {
                    return record;
                }
            } catch (IOException e) {
                // A rewrite or a cut may have retired the segment during the read.
                if (Objects.equals(segment, at(instance))) {
                    throw e;
                }
            }
        }
    }

    /** Scans a file that is not part of the set. */
    SegmentScan scan(SegmentName name) throws IOException {
        Segment file = of(name);
        try {
            return file.scan();
        } finally {
            retire(file);
        }
    }

    @Override
    public void close() {
        byFirst.values().forEach(this::retire);
    }
}
