package io.synod.node.learner.index;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Makes one list of streams by merging the segments of an index. The entries of a segment are sorted by name, so the
 * index needs no record for each stream, and retention has no such records to remove.
 */
final class IndexedNames {

    /**
     * The oldest segment still has the streams whose values retention has dropped. A list ends early when it has passed
     * so many of them.
     */
    static final int DROPPED_MAX = 100_000;

    private record Head(StreamEnd end, SegmentNames segment) {}

    private final IndexTable table;
    private final DeliveredLog log;
    private final long lastInstance;

    /** The next name of each segment. Of equal names, the one with the latest value comes first. */
    private final PriorityQueue<Head> heads =
            new PriorityQueue<>(Comparator.comparing((Head head) -> head.end.name(), NameRange.ORDER)
                    .thenComparingLong(head -> -head.end.instance()));

    /** @param lastInstance an instance up to which the table covers the log */
    IndexedNames(IndexTable table, DeliveredLog log, long lastInstance) {
        this.table = table;
        this.log = log;
        this.lastInstance = lastInstance;
    }

    /**
     * @throws RecordDamagedException if an instance that may have any stream cannot be read, and is not given up
     * @throws IOException if the table cannot be read, or contradicts the log
     */
    StreamList list(NameRange range, int limit) throws IOException {
        long damaged = table.lastDamagedUpTo(lastInstance);
        InstanceRanges givenUp = log.cluster().givenUp();
        while (givenUp.contains(damaged)) {
            damaged = table.lastDamagedUpTo(givenUp.around(damaged).first() - 1);
        }
        if (LogSearch.retained(log, damaged) != null) {
            throw new IOException("instance " + damaged + " could not be read when it was indexed");
        }
        List<SegmentNames> segments = table.names(range.start(), lastInstance);
        try {
            for (SegmentNames segment : segments) {
                advance(segment);
            }
            StreamList merged = merge(range, limit);
            return new StreamList(completed(merged.streams()), merged.next(), lastInstance);
        } finally {
            segments.forEach(SegmentNames::close);
        }
    }

    private StreamList merge(NameRange range, int limit) throws IOException {
        List<StreamEnd> found = new ArrayList<>();
        int dropped = 0;
        while (found.size() <= limit && !heads.isEmpty() && range.reaches(heads.element().end.name())) {
            StreamEnd last = heads.element().end;
            while (!heads.isEmpty() && heads.element().end.name().equals(last.name())) {
                advance(heads.remove().segment);
            }
            if (last.instance() >= log.first()) {
                found.add(last);
            } else if (++dropped == DROPPED_MAX) {
                return new StreamList(found, last.name(), lastInstance);
            }
        }
        return StreamList.of(found, limit, lastInstance);
    }

    private void advance(SegmentNames segment) throws IOException {
        StreamEnd next = segment.next();
        if (next != null) {
            heads.add(new Head(next, segment));
        }
    }

    /** Takes from the log what the entries of version 0.3.0 lack. Each instance is read once. */
    private List<StreamEnd> completed(List<StreamEnd> ends) throws IOException {
        List<StreamEnd> whole = new ArrayList<>();
        long read = 0;
        Map<Bytes, StreamEnd> inRead = null;
        for (StreamEnd end : ends.stream().sorted(Comparator.comparingLong(StreamEnd::instance)).toList()) {
            if (end.index() != StreamEnd.INDEX_UNKNOWN) {
                whole.add(end);
                continue;
            }
            if (end.instance() != read) {
                read = end.instance();
                Delivered delivered = LogSearch.retained(log, read);
                inRead = delivered == null ? null : StreamEnd.allIn(delivered);
            }
            if (inRead != null) {
                StreamEnd inLog = inRead.get(end.name());
                if (inLog == null) {
                    throw new IOException("instance " + read + " lacks a stream that the index names");
                }
                // The name of the entry does not keep the whole batch in memory.
                whole.add(new StreamEnd(end.name(), read, inLog.index(), inLog.millis()));
            }
        }
        whole.sort(Comparator.comparing(StreamEnd::name, NameRange.ORDER));
        return whole;
    }
}
