package io.synod.node.acceptor.wal;

import io.synod.acceptor.state.AcceptedPages;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.protocol.Ballot;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.storage.BlockFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;

/**
 * Reads and checks a write-ahead log at a start, and changes no file. It tells a torn last commit, which was never
 * reported, from damage (rule A4).
 */
final class Recovery {

    /** An accept without its batch, since a segment's batches may not fit into a small heap. */
    private record Accept(long instance, Ballot ballot, int batchBytes, int offset) {}

    /** The commits of a segment up to the first that is not whole. */
    private record Scan(long firstNumber, Commit last, List<Accept> accepts) {

        int end() {
            return last.place().offset() + last.bytes();
        }
    }

    final AcceptIndex index = new AcceptIndex();
    final AcceptedPages pages = new AcceptedPages(BlockFile.BLOCK_BYTES);
    /** The segments that the log needs, the oldest first. The next commit goes to the end of the last. */
    final Deque<Segment> segments = new ArrayDeque<>();
    /** The last whole commit. */
    final Commit last;
    final AcceptorRecovery state;
    /** The last commit that is known to have been durable. */
    final long marked;

    private final LogDirectory directory;
    private final ByteBuffer window;

    /** @throws DamagedLogException if the log may lack a commit that was reported */
    Recovery(LogDirectory directory, SmallState states, ByteBuffer window) throws IOException {
        this.directory = directory;
        this.window = window;
        Scan newest = scan(newestSegment());
        last = newest.last();
        marked = directory.readMark(window);
        requireEnd(last.isSeal() ? new Place(last.place().segment() + 1, 0)
                : new Place(last.place().segment(), newest.end()));
        if (last.isSeal()) {
            segments.add(new Segment(last.place().segment() + 1));
        }
        try {
            state = states.decode(last.state());
            index.trim(state.trimPoint());
            addBackFrom(newest);
        } catch (RuntimeException e) {
            throw new DamagedLogException(directory.segment(last.place().segment()) + " cannot be used: "
                    + (e.getMessage() == null ? e : e.getMessage()), e);
        }
    }

    /** Returns the last segment that begins with a whole commit. The files after it were prepared for later commits. */
    private long newestSegment() throws IOException {
        NavigableSet<Long> numbers = directory.segments();
        for (long number : numbers.descendingSet()) {
            try (SegmentReader reader = directory.read(number, window)) {
                if (reader.commitAt(0) != null) {
                    return number;
                }
            }
        }
        throw new DamagedLogException("no segment in " + directory.path() + " begins with a commit of the store that"
                + " identity.properties names" + (numbers.isEmpty() || numbers.first() <= 1 ? ""
                        : "; " + directory.segment(numbers.first() - 1) + " may be missing"));
    }

    private Scan scan(long segment) throws IOException {
        try (SegmentReader reader = directory.read(segment, window)) {
            Commit commit = reader.commitAt(0);
            if (commit == null) {
                throw reader.damage("has lost its first commit");
            }
            long firstNumber = commit.number();
            List<Accept> accepts = new ArrayList<>();
            while (true) {
                int offset = commit.acceptsOffset();
                for (AcceptedEntry accept : commit.accepts()) {
                    accepts.add(new Accept(accept.instance(), accept.ballot(), accept.value().length(), offset));
                    offset += Commit.bytesOf(accept.value());
                }
                Commit next = reader.commitAt(BlockFile.padded(offset));
                if (next == null) {
                    return new Scan(firstNumber, commit, accepts);
                }
                commit = next;
            }
        }
    }

    /** A commit begins only when the one before is durable, so even a torn commit proves that of all earlier ones. */
    private void requireEnd(Place end) throws IOException {
        try (SegmentReader reader = directory.read(end.segment(), window)) {
            if (marked > last.number() || reader.begunBehind(end.offset()) > 0) {
                throw lost(last, end);
            }
            if (last.isSeal()) {
                reader.requireSize(last.nextBytes());
            }
        }
    }

    private DamagedLogException lost(Commit before, Place place) {
        return new DamagedLogException("commit " + (before.number() + 1) + " was durable and cannot be read; the damage"
                + " is in " + directory.segment(place.segment()) + ", behind offset " + place.offset());
    }

    /** Goes from the newest accept to the oldest, so that the first accept of an instance that is met counts. */
    private void addBackFrom(Scan newest) throws IOException {
        for (Scan scan = newest;;) {
            Segment segment = new Segment(scan.last().place().segment());
            segment.end = scan.end();
            segments.addFirst(segment);
            for (Accept accept : scan.accepts().reversed()) {
                if (accept.instance() > state.trimPoint() && index.find(accept.instance()) == null) {
                    state.requireAcceptable(accept.instance(), accept.ballot(), state.trimPoint());
                    index.put(accept.instance(), new Place(segment.number, accept.offset()));
                    pages.add(accept.instance(), accept.batchBytes());
                    segment.add(accept.instance(), pages.cost(accept.batchBytes()));
                }
            }
            if (segment.number <= last.oldestSegment()) {
                return;
            }
            Scan before = scan(segment.number - 1);
            if (before.last().number() + 1 != scan.firstNumber()) {
                throw lost(before.last(), new Place(segment.number - 1, before.end()));
            }
            scan = before;
        }
    }
}
