package io.synod.node.learner.index;

import io.synod.protocol.LogId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an {@link ExcerptTable} covers. Retention drops whole segments, and a read seeks once in each.
 *
 * @param erasedThrough the instance up to which all erasures are carried out in the table
 * @param first the first instance that was copied and is not dropped
 * @param next the instance that is copied next
 * @param segments in ascending order. The instances between two of them could not be read
 */
record ExcerptExtent(LogId log, long erasedThrough, long first, long next, List<Segment> segments) {

    /** A segment has so many bytes, times its number. */
    private static final long SEGMENT_BYTES = 512L << 20;

    /** A log that is being cut has about so many segments, and one more that is partly dropped. */
    private static final int SEGMENTS_OF_A_CUT_LOG = 4;

    /** @param retainedFrom the log's first instance when the segment was begun */
    record Segment(long first, long last, long bytes, long retainedFrom) {

        boolean covers(long instance) {
            return instance >= first && instance <= last;
        }
    }

    static ExcerptExtent of(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        List<Segment> segments = new ArrayList<>();
        while (in.remaining() > 4 * Long.BYTES) {
            segments.add(new Segment(in.getLong(), in.getLong(), in.getLong(), in.getLong()));
        }
        return new ExcerptExtent(new LogId(in.getLong()), in.getLong(), in.getLong(), in.getLong(), segments);
    }

    byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(4 * Long.BYTES * (1 + segments.size()));
        segments.forEach(one -> out.putLong(one.first).putLong(one.last).putLong(one.bytes).putLong(one.retainedFrom));
        return out.putLong(log.value()).putLong(erasedThrough).putLong(first).putLong(next).array();
    }

    @Nullable
    Segment segmentOf(long instance) {
        for (Segment segment : segments) {
            if (segment.covers(instance)) {
                return segment;
            }
        }
        return null;
    }

    /** Returns the segment for the next instance of a log that retains some instances. It may be a new one. */
    Segment openSegment(long logFirst, long logLast) {
        Segment newest = segments.isEmpty() ? null : segments.getLast();
        return newest == null || newest.last + 1 < next || newest.bytes >= SEGMENT_BYTES * segments.size()
                || logFirst > newest.retainedFrom && next - newest.first > (logLast - logFirst) / SEGMENTS_OF_A_CUT_LOG
                        ? new Segment(next, next - 1, 0, logFirst)
                        : newest;
    }

    /** Returns the extent after the open segment has got so many bytes of the instances before an end. */
    ExcerptExtent extended(Segment open, long end, long bytes) {
        List<Segment> all = new ArrayList<>(segments);
        all.remove(open);
        all.add(new Segment(open.first, end - 1, open.bytes + bytes, open.retainedFrom));
        return end == next ? this : new ExcerptExtent(log, erasedThrough, first, end, all);
    }

    /** Returns the extent after the next instance has turned out to be unreadable. */
    ExcerptExtent afterHole() {
        return new ExcerptExtent(log, erasedThrough, first, next + 1, segments);
    }

    ExcerptExtent erased(long through) {
        return new ExcerptExtent(log, Math.max(erasedThrough, through), first, next, segments);
    }

    /** Returns the extent without the first segment if that lies before an instance, and otherwise this extent. */
    ExcerptExtent cut(long instance) {
        return segments.isEmpty() || segments.getFirst().last >= instance ? this
                : new ExcerptExtent(log, erasedThrough, segments.getFirst().last + 1, next,
                        List.copyOf(segments.subList(1, segments.size())));
    }

    long bytes() {
        return segments.stream().mapToLong(Segment::bytes).sum();
    }
}
