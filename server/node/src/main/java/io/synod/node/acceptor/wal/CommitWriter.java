package io.synod.node.acceptor.wal;

import static io.synod.storage.BlockFile.BLOCK_BYTES;

import io.synod.file.StoreFiles;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.runtime.thread.Activities;
import io.synod.storage.BlockFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/**
 * Appends commits to the newest segment, each by one write to blocks that no earlier commit has (rule A1). One thread
 * at a time uses it, but any thread may call the methods that say so.
 */
final class CommitWriter implements AutoCloseable {

    private final LogDirectory directory;
    private final SegmentPool pool;
    private final AcceptReader reader;
    private final Deque<Segment> segments;
    private BlockFile file;
    private int fileBytes;
    private ByteBuffer buffer;
    /** The state and the trim point of the last durable commit. */
    private byte[] state;
    private long trimPoint;
    private boolean hasFailed;
    private volatile long lastCommit;
    private volatile long oldestSegment;
    private volatile long written;

    /** Continues a log behind its last whole commit. */
    CommitWriter(LogDirectory directory, Recovery recovered, SegmentPool pool, AcceptReader reader)
            throws IOException {
        this.directory = directory;
        this.pool = pool;
        this.reader = reader;
        segments = recovered.segments;
        state = recovered.last.state();
        trimPoint = recovered.state.trimPoint();
        lastCommit = recovered.last.number();
        oldestSegment = recovered.last.oldestSegment();
        written = segments.stream().mapToLong(segment -> segment.end).sum();
        buffer = BlockFile.newBuffer(directory.path(), BLOCK_BYTES);
        if (recovered.marked < lastCommit) {
            writeAnew(recovered.last);
        }
        deleteSpares();
        file = directory.open(directory.segment(segments.getLast().number));
        try {
            fileBytes = (int) file.size() & -BLOCK_BYTES;
            cutTornCommit();
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** After a kill or a failed sync, the system's cache may show a commit that the disk lacks (rule A5). */
    private void writeAnew(Commit doubtful) throws IOException {
        try (BlockFile its = directory.open(directory.segment(doubtful.place().segment()))) {
            its.write(encoded(doubtful), doubtful.place().offset());
        }
    }

    /** The name of a spare may not be durable, and its file may have trimmed batches that no purge knows of. */
    private void deleteSpares() throws IOException {
        for (long spare : directory.segments().tailSet(segments.getLast().number, false)) {
            Files.delete(directory.segment(spare));
        }
        StoreFiles.syncDirectory(directory.path());
    }

    /** Otherwise the sectors of a later torn commit could complete this one (rule A2). */
    private void cutTornCommit() throws IOException {
        file.write(BlockFile.newBuffer(directory.path(), BLOCK_BYTES), segments.getLast().end);
    }

    /** Returns the segments that a start needs, the oldest first. */
    Collection<Segment> segments() {
        return segments;
    }

    Segment oldest() {
        return segments.getFirst();
    }

    Segment newest() {
        return segments.getLast();
    }

    /** Returns the number of the last durable commit. Any thread may call it. */
    long lastCommit() {
        return lastCommit;
    }

    /** Returns the oldest segment that the last durable commit names. Any thread may call it. */
    long oldestSegment() {
        return oldestSegment;
    }

    /** Returns how many bytes were written since {@link #forgetWritten}. Any thread may call it. */
    long written() {
        return written;
    }

    void forgetWritten() {
        written = 0;
    }

    /** Makes a new state durable, with the accepts that have led to it. */
    void append(byte[] newState, long newTrimPoint, List<AcceptedEntry> accepts) throws IOException {
        // The room for a seal always stays free.
        int needed = Commit.bytesOf(newState, accepts) + Commit.bytesOf(newState, List.of());
        while (needed > fileBytes - newest().end) {
            roll(needed);
        }
        write(newState, newTrimPoint, accepts, 0);
    }

    /** Writes accepts that the log has, or had before a conversion, and leaves the state as it is. */
    void copy(List<AcceptedEntry> accepts) throws IOException {
        append(state, trimPoint, accepts);
    }

    /**
     * Continues in the next segment. The seal comes first, so that a start notices if that segment is missing or
     * cut short.
     *
     * @param bytesMin the least size of the segment if none is ready
     */
    void roll(int bytesMin) throws IOException {
        SegmentPool.Spare spare = pool.peek(bytesMin);
        write(state, trimPoint, List.of(), spare.bytes());
        pool.remove();
        file.close();
        file = spare.file();
        fileBytes = spare.bytes();
        segments.add(new Segment(spare.number()));
    }

    private void write(byte[] newState, long newTrimPoint, List<AcceptedEntry> accepts, int nextBytes)
            throws IOException {
        if (hasFailed) {
            throw new IOException("an earlier commit failed");
        }
        // Whatever goes wrong from here on, the commit is in doubt, and none may follow it (rule S2).
        hasFailed = true;
        Segment newest = newest();
        Commit commit = new Commit(new Place(newest.number, newest.end), fileBytes, lastCommit + 1,
                oldestAbove(newTrimPoint), nextBytes, newState, accepts);
        ByteBuffer bytes = encoded(commit);
        long begunNanos = System.nanoTime();
        file.write(bytes, newest.end);
        Activities.recordIfSlow("acceptor's sync", System.nanoTime() - begunNanos);
        newest.end += bytes.limit();
        for (AcceptedEntry accept : accepts) {
            newest.add(accept.instance(), BlockFile.padded(Commit.bytesOf(accept.value())));
        }
        while (oldest().number < commit.oldestSegment()) {
            segments.removeFirst();
        }
        reader.add(commit, newTrimPoint);
        state = newState;
        trimPoint = newTrimPoint;
        countDurable(commit, bytes.limit());
        hasFailed = false;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread at a time writes
    private void countDurable(Commit commit, int bytes) {
        lastCommit = commit.number();
        oldestSegment = commit.oldestSegment();
        written += bytes;
    }

    /** Refuses all further commits. */
    void fail() {
        hasFailed = true;
    }

    /** Returns the oldest segment that has an accept above a trim point, or else the newest segment (rule A3). */
    private long oldestAbove(long point) {
        for (Segment segment : segments) {
            if (segment.highest > point) {
                return segment.number;
            }
        }
        return newest().number;
    }

    private ByteBuffer encoded(Commit commit) {
        int bytes = commit.bytes();
        if (buffer.capacity() < bytes) {
            // Only a collection frees the former buffer, so the buffer grows in few steps.
            buffer = BlockFile.newBuffer(directory.path(), Math.max(bytes, buffer.capacity() * 2));
        }
        commit.encode(directory.tag(), buffer);
        return buffer;
    }

    @Override
    public void close() {
        file.close();
    }
}
