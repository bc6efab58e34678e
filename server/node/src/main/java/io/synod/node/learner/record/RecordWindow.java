package io.synod.node.learner.record;

import io.synod.learner.output.Delivered;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.LogEntry;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Holds the newest instances of the delivered log outside the heap, as the records that a store writes
 * ({@link LogRecords}). Readers copy instances out of the window, and the store commits from it. One thread appends,
 * without a lock and without waiting, and any thread may read.
 *
 * <p>The records follow each other without gaps in an endless sequence of bytes, which is cut into
 * {@link ChunkAllocator}. A record may span chunks. One ring has the offset of each record in that sequence, and
 * another ring has the chunks. Both rings grow as the window fills, and the heap has no object for an instance.
 *
 * <p>The window <i>retains</i> the instances within its bounds. It also <i>keeps</i> older instances until the store
 * has made them durable; the learner bounds those (rule L2).
 *
 * <p>Reads are optimistic, as those of a sequence lock. The writer raises {@link #kept}, passes a fence, and only then
 * reuses a slot or a chunk. A reader copies, passes a fence, and then reads {@code kept}. So a reader that has copied
 * anything of a later instance also sees that its own instance is gone, and discards the copy.
 */
public final class RecordWindow {

    private static final int FIRST_SLOTS = 16;

    private final int instancesMax;
    private final long bytesMax;
    private final ChunkAllocator supply;
    private final int chunkBytes;

    /** Is replaced whenever a record is, so that a late reader puts the former record into a cache that nobody uses. */
    private volatile DecodedInstances decoded = new DecodedInstances();

    /** The first bytes of each record that has grown by being replaced. Its other bytes fill its former place. */
    private final NavigableMap<Long, Bytes> overhangs = new ConcurrentSkipListMap<>();

    /** Is odd while a record is being replaced, and rises before and after. */
    private final AtomicLong replacements = new AtomicLong();
    /** Set during an append, and for good by {@link #release}, which another thread than the writer may call. */
    private final AtomicBoolean busy = new AtomicBoolean();

    /** The offset at which each record begins, by instance, from {@link #kept} to the instance after {@link #last}. */
    private volatile AtomicLongArray offsets = new AtomicLongArray(FIRST_SLOTS);
    /** The chunks by their number, from {@link #firstChunk} on and before {@link #endChunk}. */
    private volatile AtomicReferenceArray<@Nullable ByteBuffer> chunks = new AtomicReferenceArray<>(FIRST_SLOTS);
    private volatile long kept;
    private volatile long first;
    private volatile long last;
    private volatile long retainedBytes;
    private volatile long lastMillis = LogEntry.Timestamp.NONE;

    // Only the thread that has set busy uses these fields.
    private long firstChunk;
    private long endChunk;
    private long endOffset;

    /**
     * @param next the instance that will be appended first
     * @param instancesMax how many instances are retained at most, 1 or more
     * @param bytesMax how many bytes are retained at most, the newest instance aside
     */
    public RecordWindow(long next, int instancesMax, long bytesMax) {
        this(next, instancesMax, bytesMax, ChunkAllocator.SHARED);
    }

    RecordWindow(long next, int instancesMax, long bytesMax, ChunkAllocator supply) {
        this.instancesMax = instancesMax;
        this.bytesMax = bytesMax;
        this.supply = supply;
        this.chunkBytes = supply.bytes();
        this.kept = next;
        this.first = next;
        this.last = next - 1;
    }

    /** Returns the first retained instance, which is above {@link #last} while no instance is retained. */
    public long first() {
        return first;
    }

    /** Returns the instance that was appended last. */
    public long last() {
        return last;
    }

    /** Returns the {@linkplain LogEntry.Timestamp#of time} of the instance that was appended last. */
    public long lastMillis() {
        return lastMillis;
    }

    /** Returns how many bytes the retained instances take. */
    public long retainedBytes() {
        return retainedBytes;
    }

    /**
     * Appends the instance after the last one, and drops the oldest instances to make room.
     *
     * @param stored the instance up to which the store no longer needs the records
     * @throws IllegalStateException if the instance is not the next one, or the window was released
     */
    public void append(Delivered delivered, long stored) {
        long instance = delivered.instance();
        if (instance != last + 1) {
            throw new IllegalStateException("instance " + instance + " was delivered after instance " + last);
        }
        if (!busy.compareAndSet(false, true)) {
            throw new IllegalStateException("instance " + instance + " was delivered after the store was closed");
        }
        Bytes head = LogRecords.head(delivered);
        int length = head.length() + delivered.batch().length();
        long retained = first;
        while (retained < instance
                && (instance - retained >= instancesMax || bytesWith(length, retained) > bytesMax)) {
            retained++;
        }
        retainedBytes = bytesWith(length, retained);
        first = retained;
        keepFrom(Math.min(retained, stored + 1));
        write(head);
        write(delivered.batch());
        endRecord(instance);
        decoded.put(delivered, length);
        lastMillis = LogEntry.Timestamp.of(delivered.batch());
        last = instance;
        busy.set(false);
    }

    /**
     * Overwrites the record of an instance whose values were erased, if the window has it. Only the thread that
     * appends may call this, and only once the store no longer needs the record.
     *
     * @param rewritten has a record that is at least as long as the former record
     */
    public void replace(Delivered rewritten) {
        long instance = rewritten.instance();
        if (instance < kept || instance > last || !busy.compareAndSet(false, true)) {
            return;
        }
        ByteBuffer record = ByteBuffer.wrap(LogRecords.record(rewritten));
        int overhang = record.capacity() - length(instance);
        replacements.incrementAndGet();
        VarHandle.storeStoreFence();
        overhangs.put(instance, Bytes.wrap(Arrays.copyOf(record.array(), overhang)));
        long offset = offsetOf(instance);
        for (int done = overhang; done < record.capacity();) {
            int at = (int) (offset % chunkBytes);
            int count = Math.min(record.capacity() - done, chunkBytes - at);
            Objects.requireNonNull(chunk(offset / chunkBytes)).put(at, record, done, count);
            done += count;
            offset += count;
        }
        replacements.incrementAndGet();
        decoded = new DecodedInstances();
        busy.set(false);
    }

    /**
     * Drops the instances before one, which the store no longer needs. Only the thread that appends may call this.
     *
     * @param instance at most the instance after the last
     */
    public void dropBefore(long instance) {
        if (instance > first && busy.compareAndSet(false, true)) {
            retainedBytes = endOffset - offsetOf(instance) + (last + 1 - instance) * Long.BYTES;
            first = instance;
            keepFrom(instance);
            decoded = new DecodedInstances();
            busy.set(false);
        }
    }

    /** Returns how many bytes the records from an instance on take with their offsets, once a record is appended. */
    private long bytesWith(int length, long from) {
        return endOffset + length - offsetOf(from) + (last + 2 - from) * Long.BYTES;
    }

    /**
     * Drops all instances that the store no longer needs, and gives their memory back. Nothing may be appended
     * afterwards. If an append is still under way, the memory is left to the collector.
     *
     * @param stored the instance up to which the store no longer needs the records
     */
    public void release(long stored) {
        if (busy.compareAndSet(false, true)) {
            retainedBytes = 0;
            keepFrom(Math.min(last, stored) + 1);
            if (kept > last) {
                giveBackBefore(endChunk);
            }
        }
    }

    private void keepFrom(long instance) {
        if (instance > kept) {
            kept = instance;
            // A volatile write does not keep later plain writes behind it.
            VarHandle.storeStoreFence();
            giveBackBefore(offsetOf(instance) / chunkBytes);
            if (!overhangs.isEmpty()) {
                overhangs.headMap(instance).clear();
            }
        }
    }

    private void giveBackBefore(long number) {
        for (; firstChunk < number; firstChunk++) {
            supply.giveBack(Objects.requireNonNull(chunks.getAndSet(slot(firstChunk, chunks.length()), null)));
        }
    }

    private void write(Bytes bytes) {
        for (int done = 0; done < bytes.length();) {
            long number = endOffset / chunkBytes;
            if (number == endChunk) {
                addChunk();
            }
            int at = (int) (endOffset % chunkBytes);
            int count = Math.min(bytes.length() - done, chunkBytes - at);
            // Readers use only absolute positions, so the writer may move the chunk's position.
            bytes.writeTo(Objects.requireNonNull(chunk(number)).position(at), done, count);
            done += count;
            endOffset += count;
        }
    }

    private void addChunk() {
        if (endChunk - firstChunk == chunks.length()) {
            AtomicReferenceArray<@Nullable ByteBuffer> larger = new AtomicReferenceArray<>(2 * chunks.length());
            for (long number = firstChunk; number < endChunk; number++) {
                larger.setPlain(slot(number, larger.length()), chunk(number));
            }
            chunks = larger;
        }
        // A log that stays within one chunk, as that of most tests of applications does, takes no direct memory.
        chunks.set(slot(endChunk, chunks.length()), endChunk == 0 ? ByteBuffer.allocate(chunkBytes) : supply.take());
        endChunk++;
    }

    private void endRecord(long instance) {
        if (instance + 1 - kept == offsets.length()) {
            AtomicLongArray larger = new AtomicLongArray(2 * offsets.length());
            for (long each = kept; each <= instance; each++) {
                larger.setPlain(slot(each, larger.length()), offsetOf(each));
            }
            offsets = larger;
        }
        offsets.setRelease(slot(instance + 1, offsets.length()), endOffset);
    }

    /** Returns an instance that is retained or kept; null otherwise. Its bytes are never overwritten. */
    public @Nullable Delivered read(long instance) {
        if (instance > last || instance < kept) {
            return null;
        }
        DecodedInstances cache = decoded;
        Delivered cached = cache.get(instance);
        if (cached != null) {
            return cached;
        }
        long offset = offsetOf(instance);
        long end = offsetOf(instance + 1);
        // The offsets may be those of later instances, and must not decide the size of an array then.
        if (isGone(instance)) {
            return null;
        }
        byte[] record = copyOf(instance, offset, (int) (end - offset));
        if (isGone(instance)) {
            return null;
        }
        Delivered delivered = LogRecords.read(instance, record);
        // A reader that is far behind must not displace the instances that many readers want.
        long newest = last;
        if (newest - instance < DecodedInstances.INSTANCES_MAX
                && offsetOf(newest + 1) - end < DecodedInstances.BYTES_MAX) {
            cache.put(delivered, record.length);
        }
        return delivered;
    }

    /**
     * Returns some bytes of the record of an instance that is retained or kept.
     *
     * @param fromEnd how many bytes before the record's end the first wanted byte lies
     * @return an empty array if the window lacks the bytes, or if any record was replaced meanwhile
     */
    public byte[] readPart(long instance, int fromEnd, int length) {
        if (instance > last || instance < kept) {
            return new byte[0];
        }
        long before = replacements.get();
        long end = offsetOf(instance + 1);
        if (length > fromEnd || fromEnd > end - offsetOf(instance) || isGone(instance)) {
            return new byte[0];
        }
        byte[] part = new byte[length];
        copy(end - fromEnd, ByteBuffer.wrap(part));
        return isGone(instance) || before % 2 != 0 || before != replacements.get() ? new byte[0] : part;
    }

    /** Copies a record, and copies it again if any record was replaced meanwhile. */
    private byte[] copyOf(long instance, long offset, int length) {
        while (true) {
            long before = replacements.get();
            Bytes overhang = before == 0 ? Bytes.EMPTY : overhangs.getOrDefault(instance, Bytes.EMPTY);
            byte[] record = new byte[overhang.length() + length];
            overhang.copyTo(record, 0);
            copy(offset, ByteBuffer.wrap(record).slice(overhang.length(), length));
            VarHandle.acquireFence();
            if (before % 2 == 0 && before == replacements.get()) {
                return record;
            }
            Thread.onSpinWait();
        }
    }

    /** Returns whether anything that this thread has read of an instance so far may have been overwritten. */
    private boolean isGone(long instance) {
        VarHandle.acquireFence();
        return instance < kept;
    }

    /** Returns the length of the record of an instance that the store still needs. */
    public int length(long instance) {
        long length = offsetOf(instance + 1) - offsetOf(instance);
        if (instance > last || isGone(instance)) {
            throw new IllegalStateException("instance " + instance + " is not among " + kept + " to " + last);
        }
        return (int) length;
    }

    /**
     * Returns the record of an instance that the store still needs, as views of the chunks that have it. They are valid
     * until the store reports the instance as stored.
     */
    public List<ByteBuffer> parts(long instance) {
        List<ByteBuffer> parts = new ArrayList<>(2);
        long offset = offsetOf(instance);
        for (long end = offset + length(instance); offset < end; offset += parts.getLast().capacity()) {
            int at = (int) (offset % chunkBytes);
            parts.add(Objects.requireNonNull(chunk(offset / chunkBytes))
                    .slice(at, (int) Math.min(end - offset, chunkBytes - at)));
        }
        return parts;
    }

    /** Fills a buffer up to its limit with the bytes from an offset on. It stops at a chunk that was given back. */
    private void copy(long offset, ByteBuffer target) {
        for (int done = 0; done < target.limit();) {
            ByteBuffer chunk = chunk((offset + done) / chunkBytes);
            if (chunk == null) {
                return;
            }
            int at = (int) ((offset + done) % chunkBytes);
            int count = Math.min(target.limit() - done, chunkBytes - at);
            target.put(done, chunk, at, count);
            done += count;
        }
    }

    private long offsetOf(long instance) {
        AtomicLongArray ring = offsets;
        return ring.get(slot(instance, ring.length()));
    }

    private @Nullable ByteBuffer chunk(long number) {
        AtomicReferenceArray<@Nullable ByteBuffer> ring = chunks;
        return ring.get(slot(number, ring.length()));
    }

    private static int slot(long number, int slots) {
        return (int) (number & (slots - 1));
    }
}
