package io.synod.node.acceptor.wal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.storage.BlockFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the last accepts of instances from durable commits. A segment leaves the index under the lock that reads hold,
 * so no read meets a file that is used again or deleted. Thread-safe.
 */
final class AcceptReader implements AutoCloseable {

    private final LogDirectory directory;
    @GuardedBy("this")
    private final AcceptIndex index;
    @GuardedBy("this")
    private final ByteBuffer window;
    /** The segment that was read last. The next read is mostly of the same one. */
    @GuardedBy("this")
    private @Nullable SegmentReader open;

    AcceptReader(LogDirectory directory, AcceptIndex index, ByteBuffer window) {
        this.directory = directory;
        this.index = index;
        this.window = window;
    }

    /** Takes note of a commit that has become durable. */
    synchronized void add(Commit commit, long trimPoint) {
        int offset = commit.acceptsOffset();
        for (AcceptedEntry accept : commit.accepts()) {
            index.put(accept.instance(), new Place(commit.place().segment(), offset));
            offset += Commit.bytesOf(accept.value());
        }
        index.trim(trimPoint);
        if (open != null && open.segment() < commit.oldestSegment()) {
            close();
        }
    }

    /** Does what {@link AcceptorTable#read} promises, up to an instance, and only from the segments below one. */
    synchronized List<AcceptedEntry> read(long first, long last, long segmentEnd, int bytesMax) throws IOException {
        if (open != null) {
            open.refresh();
        }
        List<AcceptedEntry> accepts = new ArrayList<>();
        long bytes = 0;
        for (long instance = index.after(first - 1); instance != 0 && instance <= last && bytes < bytesMax; instance =
                index.after(instance)) {
            Place place = Objects.requireNonNull(index.find(instance));
            if (place.segment() < segmentEnd) {
                AcceptedEntry accept = reader(place.segment()).acceptAt(place.offset(), instance);
                accepts.add(accept);
                bytes += BlockFile.padded(Commit.bytesOf(accept.value()));
            }
        }
        return accepts;
    }

    @GuardedBy("this")
    private SegmentReader reader(long segment) throws IOException {
        if (open == null || open.segment() != segment) {
            close();
            open = directory.read(segment, window);
        }
        return open;
    }

    @Override
    public synchronized void close() {
        if (open != null) {
            open.close();
            open = null;
        }
    }
}
