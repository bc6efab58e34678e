package io.synod.node.learner.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Reads records from a file through one buffer, and checks them. One thread uses it. */
final class RecordInput {

    /** Gives the bytes of a file. */
    @FunctionalInterface
    interface Source {

        /** Fills the rest of a buffer with the bytes from an offset on, or throws. */
        void read(ByteBuffer target, long offset) throws IOException;
    }

    /** The JDK reads through direct memory of the same size, of which a learner has little to spare. */
    private static final int BUFFER_BYTES_MAX = 64 << 10;

    private final SegmentFormat format;
    private final Source source;
    private final long end;
    private final ByteBuffer buffer;
    private final CRC32C crc = new CRC32C();
    private long bufferOffset;

    /** Reads the part of a file between two offsets. */
    RecordInput(SegmentFormat format, Source source, long start, long end) {
        this(format, source, start, end, BUFFER_BYTES_MAX);
    }

    /** @param bufferBytes how many bytes are read at once at most; at least a chunk with its checksum */
    RecordInput(SegmentFormat format, Source source, long start, long end, int bufferBytes) {
        this.format = format;
        this.source = source;
        this.end = end;
        this.buffer = ByteBuffer.allocate(Math.clamp(end - start, 0, bufferBytes)).limit(0);
    }

    /** Returns the index in the buffer of some bytes, which must lie before the end. */
    private int load(long offset, int length) throws IOException {
        if (offset < bufferOffset || offset + length > bufferOffset + buffer.limit()) {
            bufferOffset = offset;
            source.read(buffer.clear().limit((int) Math.min(buffer.capacity(), end - offset)), offset);
        }
        return (int) (offset - bufferOffset);
    }

    /** Returns whether the file has certain bytes at an offset. */
    boolean has(long offset, byte[] bytes) throws IOException {
        return offset + bytes.length <= end
                && buffer.slice(load(offset, bytes.length), bytes.length).equals(ByteBuffer.wrap(bytes));
    }

    /** The beginning of a record, and whether it has the bit {@link SegmentFormat#FOLLOWS_DURABLE}. */
    record Head(long instance, Place place, boolean followsDurable) {}

    /** Returns null if no record begins at an offset. The record may reach beyond the end. */
    @Nullable
    Head headAt(long offset) throws IOException {
        if (offset + SegmentFormat.HEAD_BYTES > end) {
            return null;
        }
        int at = load(offset, SegmentFormat.HEAD_BYTES);
        long instance = buffer.getLong(at);
        int length = buffer.getInt(at + Long.BYTES);
        return buffer.getInt(at + Long.BYTES + Integer.BYTES) != format.headCheck(offset, instance, length) ? null
                : new Head(instance, new Place((int) offset, length & ~SegmentFormat.FOLLOWS_DURABLE), length < 0);
    }

    /** Returns whether all chunks of a record match their checksums. */
    boolean isSound(Place place) throws IOException {
        for (int at = 0; at < place.length(); at += SegmentFormat.CHUNK_BYTES) {
            if (chunk(place, at) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the whole record of an instance; null if it is damaged. */
    byte @Nullable [] read(long instance, Place place) throws IOException {
        Head head = headAt(place.offset());
        return head != null && head.instance == instance ? read(place, 0, place.length()) : null;
    }

    /** Returns some bytes of a record; null if a chunk that has any of them is damaged. */
    byte @Nullable [] read(Place place, int from, int length) throws IOException {
        byte[] part = new byte[length];
        for (int done = 0; done < length;) {
            int skipped = (from + done) % SegmentFormat.CHUNK_BYTES;
            int at = chunk(place, from + done - skipped);
            if (at < 0) {
                return null;
            }
            int count = Math.min(length - done, SegmentFormat.CHUNK_BYTES - skipped);
            buffer.get(at + skipped, part, done, count);
            done += count;
        }
        return part;
    }

    /** Returns the index in the buffer of the chunk that begins with a byte of a record; -1 if it is damaged. */
    private int chunk(Place place, int from) throws IOException {
        long offset = place.chunkOf(from);
        int length = Math.min(SegmentFormat.CHUNK_BYTES, place.length() - from);
        if (offset + length + Integer.BYTES > end) {
            return -1;
        }
        int at = load(offset, length + Integer.BYTES);
        crc.reset();
        crc.update(buffer.array(), at, length);
        return buffer.getInt(at + length) == format.chunkCheck(offset, crc) ? at : -1;
    }
}
