package io.synod.node.learner.segment;

import io.synod.logging.Logger;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.storage.BlockFile;
import io.synod.storage.ResourceExhaustedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The files of an open log, and what all changes of them share. Only the holder of the log's lock changes them. */
final class LogFiles {

    private static final Logger logger = Logger.of(SegmentedLog.class);
    private static final int BUFFER_BYTES_MAX = 256 << 10;

    /** The segment to which commits append. */
    record Tail(Segment segment, SegmentWriter writer) {}

    final Segments segments;
    final Snapshots snapshots;
    final Strays strays;
    final StateFiles stateFiles;
    final LogOwner owner;
    final int segmentBytes;

    /** Is empty between two changes. */
    final ByteBuffer buffer;

    /** The state that was written last. */
    volatile StoreState state;

    /** The instance up to which the log is durable. */
    volatile long last;

    @Nullable
    Tail tail;

    private long serial;
    private @Nullable String failure;

    /** @param serial no segment has ever had a higher serial number */
    LogFiles(FoundLog found, StateFiles stateFiles, LogOwner owner, int segmentBytes, long serial) {
        this.segments = found.segments();
        this.snapshots = new Snapshots(segments);
        this.strays = new Strays(segments, owner);
        this.stateFiles = stateFiles;
        this.owner = owner;
        this.segmentBytes = segmentBytes;
        this.buffer = BlockFile.newBuffer(segments.directory(),
                BlockFile.padded(Math.min(segmentBytes, BUFFER_BYTES_MAX)));
        this.state = found.state();
        this.last = found.last();
        this.serial = serial;
    }

    /** Returns the instances that are kept, among them the holes. */
    InstanceRanges kept() {
        return InstanceRanges.of(state.first, last);
    }

    /** Returns the reader of a segment that has no file yet. */
    Segment newSegment(long first, LogId log) {
        return segments.of(new SegmentName(false, first, ++serial, log));
    }

    boolean isTail(Segment segment) {
        return tail != null && tail.segment.equals(segment);
    }

    /** Has commits append to a segment from an offset on. */
    void resume(Segment segment, Places places, long offset) throws IOException {
        segment.use(places);
        tail = new Tail(segment, new SegmentWriter(segment.path(), segment.format(), buffer, places, offset));
    }

    /** Has the next commit begin a segment. */
    void closeTail() {
        if (tail != null) {
            tail.writer.close();
            tail = null;
        }
    }

    private long growing() {
        return tail == null ? 0 : tail.segment.name().serial();
    }

    /** Returns whether the state that was written last has the present end and the present segments. */
    boolean isPublished() {
        return state.last == last && state.highest == serial && state.growing == growing();
    }

    /** Returns a state with the present end, and with all segments but some. */
    StoreState completed(StoreState next, long through, Collection<Segment> dropped) {
        next.last = through;
        next.highest = serial;
        next.growing = growing();
        next.use(segments.all().stream().filter(one -> !dropped.contains(one)).map(Segment::name).toList());
        return next;
    }

    /** Makes a state durable, and only then deletes the files that it no longer uses (rule G3). */
    void publish(StoreState next, long through, Collection<Segment> dropped) throws IOException {
        next.number = state.number + 1;
        try {
            stateFiles.write(completed(next, through, dropped));
        } catch (ResourceExhaustedException e) {
            throw e;
        } catch (IOException e) {
            fail(e);
            throw e;
        }
        StoreState former = state;
        state = next;
        last = through;
        dropped.forEach(segments::remove);
        dropped.forEach(segment -> delete(segment.name()));
        former.snapshots.values().stream().filter(snapshot -> !next.snapshots.containsValue(snapshot))
                .forEach(snapshot -> delete(snapshot.name()));
    }

    /** Writes the present state anew. */
    void publish() throws IOException {
        publish(state.copy(), last, Set.of());
    }

    /** A file that stays is a stray, and the next purge, scrub or start deletes it. */
    void delete(SegmentName name) {
        try {
            Files.deleteIfExists(name.in(segments.directory()));
        } catch (IOException e) {
            logger.warn("A file that is no longer needed cannot be deleted, and takes room for now: {}", e.toString());
        }
    }

    /** Ends all changes, since the system may show bytes that the disk lacks (rule S2). */
    void fail(Throwable cause) {
        failure = failure == null ? cause.toString() : failure;
    }

    boolean hasFailed() {
        return failure != null;
    }

    void requireSound() throws IOException {
        if (failure != null) {
            throw new IOException("the log takes no more changes after this failure: " + failure);
        }
    }
}
