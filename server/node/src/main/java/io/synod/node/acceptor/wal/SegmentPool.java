package io.synod.node.acceptor.wal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.file.StoreFiles;
import io.synod.storage.BlockFile;
import io.synod.storage.ResourceExhaustedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Has the next segments ready before commits need them, and takes back those that the log needs no more. A spare
 * segment has its blocks, its durable name and an open file, so a lack of any of these shows before a commit fails
 * (rule A7). Thread-safe.
 */
final class SegmentPool implements AutoCloseable {

    /** A segment that has no commit yet. */
    record Spare(long number, BlockFile file, int bytes) {}

    /** One trim frees about two segments. More than this many are deleted, and give their room back. */
    private static final int SPARES_MAX = 3;

    private final LogDirectory directory;
    private final SegmentSizes sizes;
    /** A commit takes from this queue without the lock, which is held while zeros are written. */
    private final Queue<Spare> spares = new ConcurrentLinkedQueue<>();
    private volatile boolean hasFailed;
    /** No segment below this one has a file. */
    private volatile long released;
    @GuardedBy("this")
    private long next;
    /** The segments below this one may have bytes that a purge removes, and are not used again. */
    @GuardedBy("this")
    private long cleanFrom;
    @GuardedBy("this")
    private ByteBuffer zeros = ByteBuffer.allocate(0);

    /** @param next the number of the first spare; no file has that number or a higher one */
    SegmentPool(LogDirectory directory, SegmentSizes sizes, long next) {
        this.directory = directory;
        this.sizes = sizes;
        this.next = next;
    }

    /** Returns the next segment, which stays in the pool. If none is ready, it makes one of at least a size. */
    Spare peek(int bytesMin) throws IOException {
        Spare ready = spares.peek();
        return ready != null ? ready : prepareIfEmpty(bytesMin);
    }

    private synchronized Spare prepareIfEmpty(int bytesMin) throws IOException {
        if (spares.isEmpty()) {
            prepare(Math.max(bytesMin, sizes.first()));
        }
        return spares.element();
    }

    /** Gives away the segment that {@link #peek} has returned. */
    void remove() {
        spares.remove();
    }

    /** Returns whether {@link #release} or {@link #reserve} has work. */
    boolean isBehind(long oldestNeeded, long written) {
        return released < oldestNeeded || lacksRoom(written);
    }

    boolean isExhausted() {
        return hasFailed && spares.isEmpty();
    }

    /** Keeps as many bytes ready as were written lately, so that a small log has small files. */
    synchronized void reserve(long written) throws IOException {
        if (lacksRoom(written)) {
            prepare(sizeAfter(written));
        }
    }

    private boolean lacksRoom(long written) {
        long ready = 0;
        for (Spare spare : spares) {
            ready += spare.bytes();
        }
        return ready < Math.clamp(written, 1, sizes.largest());
    }

    private int sizeAfter(long written) {
        return Math.clamp(2 * written, sizes.first(), sizes.largest());
    }

    /**
     * Makes a segment of zeros, and returns its number. No file that exists now will be used again after it.
     *
     * @param written how many bytes were written lately
     */
    synchronized long beginClean(long written) throws IOException {
        cleanFrom = next;
        prepare(sizeAfter(written));
        return cleanFrom;
    }

    @GuardedBy("this")
    private void prepare(int bytes) throws IOException {
        try {
            zeros = directory.zerosFor(bytes, zeros);
            directory.makeSegment(next, bytes, zeros);
            offer(bytes);
        } catch (IOException e) {
            hasFailed = true;
            throw new ResourceExhaustedException("a segment of " + bytes + " bytes cannot be made in "
                    + directory.path() + ": " + e.getMessage(), e);
        }
    }

    @GuardedBy("this")
    private void offer(int bytes) throws IOException {
        spares.add(new Spare(next, directory.open(directory.segment(next)), bytes));
        next++;
        hasFailed = false;
    }

    /** Takes back the files below the oldest segment that a durable commit names. They are gone durably on return. */
    synchronized void release(long oldestNeeded) throws IOException {
        if (released >= oldestNeeded) {
            return;
        }
        for (long number : directory.segments().headSet(oldestNeeded)) {
            Path file = directory.segment(number);
            if (number >= cleanFrom && Files.size(file) == sizes.largest() && spares.size() < SPARES_MAX) {
                StoreFiles.move(file, directory.segment(next));
                offer(sizes.largest());
            } else {
                Files.delete(file);
            }
        }
        StoreFiles.syncDirectory(directory.path());
        released = oldestNeeded;
    }

    @Override
    public void close() {
        spares.forEach(spare -> spare.file().close());
    }
}
