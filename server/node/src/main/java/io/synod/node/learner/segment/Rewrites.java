package io.synod.node.learner.segment;

import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.logging.Logger;
import io.synod.node.learner.record.LogRecords;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;

/**
 * The one way to change the past: write a new segment, sync it, give it its name, and delete the old one (rule G5).
 * Only the holder of the log's lock uses it.
 */
record Rewrites(LogFiles files) {

    private static final Logger logger = Logger.of(SegmentedLog.class);

    /** Reads a segment anew. One that no longer grows counts as damaged unless it is full. */
    SegmentScan scan(Segment segment) throws IOException {
        LogFiles.Tail tail = files.tail;
        if (tail == null || !files.isTail(segment)) {
            return scanFull(segment);
        }
        return isDetached(tail)
                ? SegmentScan.of(segment.path(), segment.format(), tail.writer().source(), tail.writer().bytes())
                        .with("was deleted or changed while it was written")
                : segment.scanGrowing();
    }

    /** As {@link #scan}, for a segment that no longer grows. It needs no lock. */
    static SegmentScan scanFull(Segment segment) throws IOException {
        SegmentScan scan = segment.scan();
        return scan.isFull() ? scan : scan.with("is cut short");
    }

    /** Returns whether appends would go to a file that the next start does not find. */
    static boolean isDetached(LogFiles.Tail tail) throws IOException {
        return !tail.writer().isAt(tail.segment().path());
    }

    /** Returns the kept instances for which a segment answers. */
    InstanceRanges keptIn(Segment segment) {
        return files.kept().intersection(InstanceRanges.of(segment.first(), files.segments.endAt(segment.first())));
    }

    /** Rewrites a segment if it is damaged. */
    void rewriteDamaged(Segment segment) throws IOException {
        SegmentScan scan = scan(segment);
        if (!scan.damage().isEmpty()) {
            logger.warn("A file is replaced by its readable records: {}", scan.damage());
            replace(segment, scan, Collections.emptyNavigableMap());
        }
    }

    /** Rewrites a segment without the instances that are no longer kept. */
    void trim(Segment segment) throws IOException {
        replace(segment, scan(segment), Collections.emptyNavigableMap());
    }

    /** Stores records that lie before the same segment, in place of any that their instances have. */
    void put(NavigableMap<Long, Delivered> records) throws IOException {
        long first = records.firstKey();
        Segment old = files.segments.at(first);
        if (old != null && !files.isTail(old) && !old.hasTable()) {
            SegmentScan scan = scan(old);
            // A segment that has lost its end gets those records back, and is not stretched across a larger hole.
            boolean adjoins = first <= scan.places().last() + 1;
            replace(old, scan, adjoins ? records : Collections.emptyNavigableMap());
            if (!adjoins) {
                write(first, records);
            }
        } else if (old != null && (files.isTail(old) || first <= old.last())) {
            replace(old, scan(old), records);
        } else {
            write(first, records);
        }
    }

    private void write(long first, NavigableMap<Long, Delivered> records) throws IOException {
        write(first, false, writer -> {
            for (Delivered record : records.values()) {
                writer.add(record.instance(), true, LogRecords.parts(record));
            }
        });
    }

    /** Replaces a segment by one with its sound records that are kept, and with some others in place of its own. */
    void replace(Segment old, SegmentScan scan, NavigableMap<Long, Delivered> records) throws IOException {
        InstanceRanges given = new InstanceRanges(records.keySet().stream().map(at -> new Range(at, at)).toList());
        InstanceRanges wanted = keptIn(old).minus(given);
        InstanceRanges lost = wanted.minus(scan.places().instances());
        if (!lost.isEmpty() && !scan.damage().isEmpty()) {
            files.owner.onUnreadable(lost, scan.damage());
        }
        InstanceRanges instances = wanted.minus(lost).union(given);
        LogFiles.Tail tail = files.isTail(old) ? files.tail : null;
        if (instances.isEmpty()) {
            if (tail != null) {
                files.closeTail();
            }
            files.segments.remove(old);
        } else {
            RecordInput.Source source = tail != null && isDetached(tail) ? tail.writer().source() : old.source();
            RecordInput input = new RecordInput(old.format(), scan.aroundBadBlocks(source), 0, scan.bytes());
            write(old.first(), tail != null, writer -> {
                for (Range range : instances.ranges()) {
                    for (long at = range.first(); at <= range.last(); at++) {
                        Delivered other = records.get(at);
                        writer.add(at, true, other != null ? LogRecords.parts(other)
                                : List.of(ByteBuffer.wrap(reread(old, scan, input, at))));
                    }
                }
            });
        }
        // The damaged bytes may be the last copy of their instances, and a failed read may succeed later (rule K13).
        if (!scan.damage().isEmpty() && (!lost.isEmpty() || scan.hasFailedRead()) && StoreFiles.exists(old.path())) {
            files.strays.keepDamaged(old.name(), lost, !scan.places().instances().isEmpty(), files.state, files.last);
        }
        StoreFiles.delete(old.path());
    }

    private static byte[] reread(Segment old, SegmentScan scan, RecordInput input, long instance) throws IOException {
        byte[] record = input.read(instance, Objects.requireNonNull(scan.places().of(instance)));
        if (record == null) {
            throw new IOException("instance " + instance + " in " + old.path() + " was just readable, and is not now");
        }
        return record;
    }

    @FunctionalInterface
    private interface Records {
        void writeTo(SegmentWriter writer) throws IOException;
    }

    /** Adds a segment in place of any with the same first instance. It appears whole or not at all. */
    private void write(long first, boolean grows, Records records) throws IOException {
        Segment segment = files.newSegment(first, files.state.log);
        Path forming = segment.path().resolveSibling(Strays.FORMING);
        Places places;
        long bytes;
        try (SegmentWriter writer = SegmentWriter.create(forming, segment.format(), files.buffer)) {
            records.writeTo(writer);
            if (!grows) {
                writer.finish();
            }
            writer.sync();
            places = writer.places();
            bytes = writer.bytes();
        } catch (IOException e) {
            Files.deleteIfExists(forming);
            throw e;
        }
        try {
            StoreFiles.move(forming, segment.path());
            if (grows) {
                files.closeTail();
                files.resume(segment, places, bytes);
            }
        } catch (IOException e) {
            // Only the next start knows which of the two segments counts.
            files.fail(e);
            throw e;
        }
        files.segments.add(segment);
    }
}
