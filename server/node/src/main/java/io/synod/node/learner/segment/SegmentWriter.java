package io.synod.node.learner.segment;

import io.synod.file.StoreFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Appends records to one file. One thread at a time uses it, and an interrupt of that thread closes the file. */
final class SegmentWriter implements AutoCloseable {

    private final SegmentFormat format;
    private final FileChannel channel;

    /** Tells the open file from a copy of it, where the system can. */
    private final @Nullable Object fileKey;
    private final ByteBuffer buffer;
    private final Places places;
    private final CRC32C crc = new CRC32C();
    private long written;

    /**
     * Continues a file at an offset.
     *
     * @param buffer an empty buffer with room for a head and a chunk. Writers may share it, as each empties it in
     *     {@link #sync} and {@link #finish}
     */
    SegmentWriter(Path path, SegmentFormat format, ByteBuffer buffer, Places places, long offset) throws IOException {
        this.format = format;
        this.channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        try {
            this.fileKey = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        } catch (IOException e) {
            Segment.close(channel);
            throw e;
        }
        this.buffer = buffer;
        this.places = places;
        this.written = offset;
    }

    /** Begins a file in place of any that has its path. */
    static SegmentWriter create(Path path, SegmentFormat format, ByteBuffer buffer) throws IOException {
        Files.deleteIfExists(path);
        SegmentWriter writer = new SegmentWriter(path, format, buffer, new Places(format.name().first()), 0);
        buffer.clear().put(format.header());
        return writer;
    }

    Places places() {
        return places;
    }

    /** Returns whether a path names the open file, and nobody else has changed that file's size. */
    boolean isAt(Path path) throws IOException {
        try {
            BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
            return found.size() == bytes() && Objects.equals(found.fileKey(), fileKey);
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Returns the size that the file has after the next sync. */
    long bytes() {
        return written + buffer.position();
    }

    /**
     * Adds the record of an instance after the last one.
     *
     * @param followsDurable whether all earlier instances are durable by the time that a start can find this record
     * @param parts the record; the call consumes them
     */
    void add(long instance, boolean followsDurable, List<ByteBuffer> parts) throws IOException {
        places.add(instance, write(instance, followsDurable, parts));
    }

    private Place write(long instance, boolean followsDurable, List<ByteBuffer> parts) throws IOException {
        int length = 0;
        for (ByteBuffer part : parts) {
            length += part.remaining();
        }
        Place place = new Place(Math.toIntExact(bytes()), length);
        int flagged = followsDurable ? length | SegmentFormat.FOLLOWS_DURABLE : length;
        makeRoom(SegmentFormat.HEAD_BYTES);
        buffer.putLong(instance).putInt(flagged).putInt(format.headCheck(place.offset(), instance, flagged));
        Iterator<ByteBuffer> next = parts.iterator();
        ByteBuffer part = next.hasNext() ? next.next() : buffer;
        for (int left = length; left > 0; left -= SegmentFormat.CHUNK_BYTES) {
            int chunkBytes = Math.min(left, SegmentFormat.CHUNK_BYTES);
            makeRoom(chunkBytes + Integer.BYTES);
            int start = buffer.position();
            for (int done = 0, count; done < chunkBytes; done += count) {
                part = part.hasRemaining() ? part : next.next();
                count = Math.min(chunkBytes - done, part.remaining());
                buffer.put(start + done, part, part.position(), count);
                part.position(part.position() + count);
            }
            crc.reset();
            crc.update(buffer.limit(start + chunkBytes));
            buffer.limit(buffer.capacity()).putInt(format.chunkCheck(written + start, crc));
        }
        return place;
    }

    private void makeRoom(int bytes) throws IOException {
        if (buffer.remaining() < bytes) {
            flush();
        }
    }

    private void flush() throws IOException {
        try {
            for (buffer.flip(); buffer.hasRemaining();) {
                written += channel.write(buffer, written);
            }
        } finally {
            buffer.clear();
        }
    }

    /** Ends the file with its table, which is not durable yet. */
    void finish() throws IOException {
        Place table = write(SegmentFormat.TABLE, false, List.of(places.table()));
        makeRoom(SegmentFormat.FOOTER_BYTES);
        buffer.putLong(table.packed());
        flush();
    }

    /** Makes the file's bytes durable, but not its name. */
    void sync() throws IOException {
        flush();
        StoreFiles.syncData(channel);
    }

    /** Returns the synced bytes, which stay readable here even if somebody deletes the file. */
    RecordInput.Source source() {
        return (target, offset) -> Segment.readFully(channel, target, offset);
    }

    @Override
    public void close() {
        buffer.clear();
        Segment.close(channel);
    }
}
