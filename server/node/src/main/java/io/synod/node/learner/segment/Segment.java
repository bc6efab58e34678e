package io.synod.node.learner.segment;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.storage.ResourceExhaustedException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads single records of one file, which it opens on demand. Any thread may read. An interrupt closes a channel for
 * all threads, so a read opens the file again, and neither fails nor loses the interrupt (rule G7).
 */
final class Segment {

    private static final int PLACES_A_CHUNK = SegmentFormat.CHUNK_BYTES / Long.BYTES;

    /** So many chunks of a table stay in memory. They have all places of a segment whose records have 16 KiB. */
    private static final int TABLE_CHUNKS_KEPT = 8;

    /** A reader of consecutive records reads so many bytes at once, if the records are much smaller. */
    private static final int AHEAD_BYTES = 16 << 10;

    /** One chunk of a full segment's table, and the place of that table. */
    private record Table(Place place, int chunk, ByteBuffer entries) {}

    /**
     * What the last read of a small record leaves to the next one.
     *
     * @param input has the bytes after that record; null unless that read followed its predecessor too
     */
    private record Ahead(long instance, @Nullable RecordInput input) {}

    @FunctionalInterface
    private interface Operation {
        long on(FileChannel channel) throws IOException;
    }

    private final Path path;
    private final SegmentFormat format;
    private final Consumer<Segment> onOpened;
    private volatile @Nullable FileChannel channel;
    private volatile @Nullable Place tablePlace;
    private final AtomicReferenceArray<@Nullable Table> tableChunks = new AtomicReferenceArray<>(TABLE_CHUNKS_KEPT);
    private final AtomicReference<@Nullable Ahead> ahead = new AtomicReference<>();

    /** Is set while the file grows, and after its table has proved unusable. */
    private volatile @Nullable Places places;

    /** The damage that the last scan has found; empty for none. */
    private volatile String damage = "";

    @GuardedBy("this")
    private boolean isRetired;

    /** @param onOpened is told whenever the file was opened, so that it can bound the open files */
    Segment(Path path, SegmentFormat format, Consumer<Segment> onOpened) {
        this.path = path;
        this.format = format;
        this.onOpened = onOpened;
    }

    Path path() {
        return path;
    }

    SegmentFormat format() {
        return format;
    }

    SegmentName name() {
        return format.name();
    }

    long first() {
        return format.name().first();
    }

    /** Sets the places that reads use; null for those in the file's table. */
    void use(@Nullable Places known) {
        places = known;
    }

    /** Reads as {@link LogReader#read} does. */
    byte[] read(long instance) throws IOException {
        Place place = placeOf(instance);
        if (place == null && !damage.isEmpty()) {
            // The file may still have the record's bytes, so it must be rewritten before an erasure is complete.
            throw new IOException(damage);
        }
        if (place == null) {
            return new byte[0];
        }
        byte[] record = place.length() < AHEAD_BYTES / 4 ? readAhead(instance, place) : null;
        return record != null ? record
                : sound(new RecordInput(format, this::read, place.offset(), place.end()).read(instance, place), place);
    }

    /** Returns a record of a full segment if its predecessor was read last; null if it must be read alone. */
    private byte @Nullable [] readAhead(long instance, Place place) {
        Ahead former = ahead.getAndSet(null);
        Place table = tablePlace;
        if (former == null || former.instance + 1 != instance || table == null) {
            ahead.set(new Ahead(instance, null));
            return null;
        }
        RecordInput input = former.input != null ? former.input
                : new RecordInput(format, this::read, place.offset(), table.offset(), AHEAD_BYTES);
        try {
            byte[] record = input.read(instance, place);
            ahead.set(record == null || place.end() == table.offset() ? null : new Ahead(instance, input));
            if (channel == null) {
                // An erasure may have retired the file meanwhile, and its values must leave memory too.
                ahead.set(null);
            }
            return record;
        } catch (IOException e) {
            // The sector that cannot be read may belong to a later record.
            return null;
        }
    }

    /** Reads as {@link LogTable#readPart} does. */
    byte[] readPart(long instance, int fromEnd, int length) throws IOException {
        Place place = placeOf(instance);
        if (place == null || length <= 0 || length > fromEnd || fromEnd > place.length()) {
            return new byte[0];
        }
        return sound(readPart(place, place.length() - fromEnd, length), place);
    }

    private byte[] sound(byte @Nullable [] bytes, Place place) throws IOException {
        if (bytes == null) {
            throw new IOException(path + " is damaged in the record at offset " + place.offset());
        }
        return bytes;
    }

    private @Nullable Place placeOf(long instance) throws IOException {
        Places known = places;
        if (known != null) {
            return known.of(instance);
        }
        long index = instance - first();
        Table found = tableAt(index);
        if (found == null) {
            return scanned().of(instance);
        }
        return index >= found.place.length() / Long.BYTES ? null
                : Place.of(found.entries.getLong((int) (index % PLACES_A_CHUNK) * Long.BYTES));
    }

    /** Returns the last instance that has had a record, as far as the file shows that. */
    long last() throws IOException {
        Places known = places;
        Table found = known == null ? tableAt(0) : null;
        return found != null ? first() + found.place.length() / Long.BYTES - 1
                : (known != null ? known : scanned()).last();
    }

    /** Returns whether the record of an instance is the first thing in the file, so that no earlier record is left. */
    boolean beginsWith(long instance) throws ResourceExhaustedException {
        try {
            Place place = placeOf(instance);
            return place != null && place.offset() == SegmentFormat.HEADER_BYTES;
        } catch (ResourceExhaustedException e) {
            throw e;
        } catch (IOException missing) {
            return false;
        }
    }

    /** Returns whether reads find the records by a table that has been sound so far. */
    boolean hasTable() throws IOException {
        return places == null && tableAt(0) != null;
    }

    private Places scanned() throws IOException {
        SegmentScan scan = scan();
        if (scan.isMissing()) {
            throw new IOException(scan.damage());
        }
        return scan.places();
    }

    /** Returns the table with the chunk of an entry, or with its last chunk; null if the table cannot be read. */
    private @Nullable Table tableAt(long index) throws ResourceExhaustedException {
        try {
            Place found = tablePlace;
            Place place = found == null ? findTable() : found;
            if (place == null) {
                return null;
            }
            int chunk = (int) Math.min(index / PLACES_A_CHUNK, (place.length() - 1) / SegmentFormat.CHUNK_BYTES);
            Table known = tableChunks.get(chunk % TABLE_CHUNKS_KEPT);
            if (found == null || known == null || known.chunk != chunk) {
                int from = chunk * SegmentFormat.CHUNK_BYTES;
                byte[] entries = readPart(place, from, Math.min(SegmentFormat.CHUNK_BYTES, place.length() - from));
                known = entries == null ? null : new Table(place, chunk, ByteBuffer.wrap(entries));
                tableChunks.set(chunk % TABLE_CHUNKS_KEPT, known);
                tablePlace = known == null ? null : place;
            }
            return known;
        } catch (ResourceExhaustedException e) {
            throw e;
        } catch (IOException e) {
            // A scan gets around the damage, and names it.
            return null;
        }
    }

    private @Nullable Place findTable() throws IOException {
        long end = size() - SegmentFormat.FOOTER_BYTES;
        ByteBuffer footer = ByteBuffer.allocate(SegmentFormat.FOOTER_BYTES);
        read(footer, Math.max(0, end));
        Place place = Place.of(footer.getLong(0));
        if (place == null || place.offset() < 0 || place.length() < 0 || place.end() != end) {
            return null;
        }
        // The last bytes of a segment that is not full are those of a value, which may look like a footer.
        RecordInput.Head head =
                new RecordInput(format, this::read, place.offset(), place.chunkOf(0)).headAt(place.offset());
        return head != null && head.instance() == SegmentFormat.TABLE && head.place().equals(place) ? place : null;
    }

    /** Returns some bytes of a record, and reads only their chunks; null if one of those is damaged. */
    private byte @Nullable [] readPart(Place place, int from, int length) throws IOException {
        long end = Math.min(place.end(), place.chunkOf(from + length - 1) + SegmentFormat.STORED_CHUNK_BYTES);
        return new RecordInput(format, this::read, place.chunkOf(from), end).read(place, from, length);
    }

    /** Opens and reads a file that no longer grows anew. Later reads use what the scan has found. */
    SegmentScan scan() throws IOException {
        SegmentScan scan = scanGrowing();
        damage = scan.damage();
        places = scan.isFull() && scan.damage().isEmpty() || scan.isMissing() ? null : scan.places();
        return scan;
    }

    /** As {@link #scan}, for the file to which commits append. No commit may run meanwhile. */
    SegmentScan scanGrowing() throws IOException {
        closeFile();
        try {
            return SegmentScan.of(path, format, this::read, size());
        } catch (MissingException e) {
            return SegmentScan.ofMissing(path, name());
        }
    }

    /** Returns the bytes of the file. */
    RecordInput.Source source() {
        return this::read;
    }

    private long size() throws IOException {
        return uninterrupted(FileChannel::size);
    }

    private void read(ByteBuffer target, long offset) throws IOException {
        int start = target.position();
        var unused = uninterrupted(open -> {
            readFully(open, target.position(start), offset);
            return 0;
        });
    }

    static void readFully(FileChannel file, ByteBuffer target, long offset) throws IOException {
        for (int start = target.position(); target.hasRemaining();) {
            if (file.read(target, offset + target.position() - start) < 0) {
                throw new EOFException("it is cut short");
            }
        }
    }

    private long uninterrupted(Operation operation) throws IOException {
        boolean wasInterrupted = Thread.interrupted();
        try {
            while (true) {
                FileChannel open = open();
                try {
                    return operation.on(open);
                } catch (ClosedChannelException e) {
                    wasInterrupted |= Thread.interrupted();
                } catch (IOException e) {
                    throw new IOException(path + " cannot be read: " + e.getMessage(), e);
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private FileChannel open() throws IOException {
        FileChannel open = channel;
        if (open == null || !open.isOpen()) {
            open = reopen();
            onOpened.accept(this);
        }
        return open;
    }

    private synchronized FileChannel reopen() throws IOException {
        FileChannel open = channel;
        if (isRetired) {
            throw new MissingException(path);
        }
        try {
            open = open != null && open.isOpen() ? open : FileChannel.open(path);
        } catch (NoSuchFileException e) {
            throw new MissingException(path);
        } catch (IOException e) {
            throw new ResourceExhaustedException(path + " cannot be opened: " + e, e);
        }
        channel = open;
        return open;
    }

    /** Closes the file until the next read. */
    void closeFile() {
        FileChannel open;
        synchronized (this) {
            open = channel;
            channel = null;
        }
        tablePlace = null;
        ahead.set(null);
        for (int i = 0; i < TABLE_CHUNKS_KEPT; i++) {
            tableChunks.set(i, null);
        }
        if (open != null) {
            close(open);
        }
    }

    /** Closes the file for good. */
    void retire() {
        synchronized (this) {
            isRetired = true;
        }
        closeFile();
    }

    static void close(FileChannel file) {
        try {
            file.close();
        } catch (IOException e) {
            // Whatever was reported has been synced, so a failed close loses nothing.
        }
    }

    private static final class MissingException extends IOException {

        MissingException(Path path) {
            super(path + " is missing");
        }
    }
}
