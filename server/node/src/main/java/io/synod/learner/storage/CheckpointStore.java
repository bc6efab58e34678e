package io.synod.learner.storage;

import io.synod.learner.LearnerSnapshot;
import io.synod.learner.storage.CheckpointRefusedException.Reason;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.CheckpointCatalog;
import io.synod.retention.CheckpointCatalog.Entry;
import io.synod.retention.ObjectTails;
import io.synod.runtime.StoreUnusableException;
import io.synod.storage.StoreFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the checkpoints that a {@link CheckpointCatalog} accepts. Each checkpoint is one file, which appears whole or
 * not at all. The file's name has the instance and the checkpoint's name (in hexadecimal digits, since a name may be
 * any text).
 *
 * <p>A file holds, with sizes in bytes: format 4, instance 8, log 8, time 8, the state's length 4 and bytes
 * ({@link LearnerSnapshot}), a CRC-32C of all preceding bytes 8; then the application's bytes, their number 8, and a
 * CRC-32C of all preceding bytes 8.
 *
 * <p>Thread-safe.
 */
public final class CheckpointStore {

    /** The name of the checkpoints' directory in a learner's data directory. */
    public static final String DIRECTORY = "checkpoints";

    private static final int FORMAT = 1;
    private static final int HEADER_BYTES = 2 * Integer.BYTES + 3 * Long.BYTES;
    private static final int CRC_BYTES = Long.BYTES;
    private static final int TRAILER_BYTES = 2 * Long.BYTES;
    private static final String SUFFIX = ".checkpoint";
    private static final int INSTANCE_DIGITS = 20;
    private static final int BUFFER_BYTES = 1 << 16;
    /** The store checks for room before each stretch of this many bytes. */
    private static final int ROOM_BYTES = 1 << 20;

    /** The part of a file that precedes the application's bytes, and what the first of those bytes say. */
    private record Head(Entry<Checkpoint> entry, LearnerSnapshot state) {}

    private final Path directory;
    private final Supplier<LogId> logId;
    private final LongSupplier room;
    private final LongSupplier wallMillis;
    /** Numbers the files of checkpoints that are being written. */
    private final AtomicLong forming = new AtomicLong();
    private volatile CheckpointCatalog<Checkpoint> catalog;

    /**
     * Opens a directory, creating it if it is missing, and deletes the files that an earlier process did not finish.
     *
     * @param kept how many checkpoints of each name are kept
     * @param logId supplies the id of this learner's log; {@link LogId#UNKNOWN} while the learner knows none
     * @param room how many bytes may still be written to the disk
     * @param wallMillis the time in milliseconds since 1970
     * @param continuation the parts of former logs that this log takes over, within which checkpoints stay valid; null
     *     if there are none
     * @throws StoreUnusableException if the directory cannot be used, or a checkpoint in it is damaged
     */
    public CheckpointStore(Path directory, int kept, Supplier<LogId> logId, LongSupplier room,
            LongSupplier wallMillis, @Nullable Continuation continuation) {
        this.directory = directory;
        this.logId = logId;
        this.room = room;
        this.wallMillis = wallMillis;
        List<Entry<Checkpoint>> found = new ArrayList<>();
        try {
            Files.createDirectories(directory);
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.toList()) {
                    if (file.toString().endsWith(SUFFIX)) {
                        found.add(head(file).entry());
                    } else {
                        Files.delete(file);
                    }
                }
            }
        } catch (IOException e) {
            throw new StoreUnusableException("the checkpoints in " + directory + " cannot be used: " + e.getMessage()
                    + "; move what is damaged elsewhere", e);
        }
        catalog = new CheckpointCatalog<>(kept, continuation, found);
    }

    /** Reads the part of a file that precedes the application's bytes, and verifies its checksum. */
    private static Head head(Path file) throws IOException {
        CRC32C crc = new CRC32C();
        try (DataInputStream in = open(file, crc)) {
            int format = in.readInt();
            long instance = in.readLong();
            LogId logId = new LogId(in.readLong());
            long time = in.readLong();
            int length = in.readInt();
            long bytes = Files.size(file) - HEADER_BYTES - length - CRC_BYTES - TRAILER_BYTES;
            if (format != FORMAT || length < 0 || bytes < 0) {
                throw new IOException(file + " is damaged, or of another version");
            }
            Bytes state = Bytes.wrap(in.readNBytes(length));
            requireSame(file, crc.getValue(), in.readLong());
            byte[] start = in.readNBytes((int) Math.min(bytes, ObjectLayout.START_BYTES));
            return new Head(entry(new Checkpoint(nameOf(file), instance, logId, time, bytes), start),
                    new LearnerSnapshot(instance, logId, state));
        } catch (EOFException e) {
            throw new IOException(file + " is cut short", e);
        }
    }

    private static Entry<Checkpoint> entry(Checkpoint checkpoint, byte[] start) {
        return new Entry<>(checkpoint.name(), checkpoint.instance(), checkpoint.logId(),
                ObjectLayout.deletedBefore(checkpoint.name(), checkpoint.instance(), start), checkpoint);
    }

    private static DataInputStream open(Path file, CRC32C crc) throws IOException {
        return new DataInputStream(new CheckedInputStream(
                new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES), crc));
    }

    private static void requireSame(Path file, long number, long stored) throws IOException {
        if (number != stored) {
            throw new IOException(file + " is damaged");
        }
    }

    private Path file(String name, long instance) {
        String digits = HexFormat.of().formatHex(name.getBytes(StandardCharsets.UTF_8));
        return directory.resolve(String.format("%0" + INSTANCE_DIGITS + "d%s%s%s", instance,
                digits.isEmpty() ? "" : "-", digits, SUFFIX));
    }

    /** Returns the checkpoint name in a file's name. A file from before checkpoints had names has only the instance. */
    private static String nameOf(Path file) throws IOException {
        String text = file.getFileName().toString();
        int end = text.length() - SUFFIX.length();
        if (end <= INSTANCE_DIGITS) {
            return "";
        }
        try {
            return new String(HexFormat.of().parseHex(text, INSTANCE_DIGITS + 1, end), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " does not have the name of a checkpoint file", e);
        }
    }

    /**
     * Stores a checkpoint, replacing any checkpoint of the same name and instance. On return the checkpoint is durable,
     * and the oldest checkpoints of its name are deleted if there are too many.
     *
     * @param name a name that {@link Checkpoint#isName} allows; empty for none
     * @throws CheckpointRefusedException if the checkpoint would be deleted first, or there is no room for it
     * @throws IOException if the checkpoint cannot be read or written
     */
    public Checkpoint put(String name, LearnerSnapshot state, InputStream application) throws IOException {
        requireKept(name, state.instance());
        Path file = directory.resolve("forming-" + forming.incrementAndGet());
        try {
            PushbackInputStream in = new PushbackInputStream(application, ObjectLayout.START_BYTES);
            byte[] start = in.readNBytes(ObjectLayout.START_BYTES);
            in.unread(start);
            Checkpoint stored = write(file, name, state, in);
            place(file, entry(stored, start));
            return stored;
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /**
     * Stores the next checkpoint of an object. Does nothing if a newer checkpoint has taken the place of the tail's
     * base meanwhile.
     *
     * @param state the log's state at the last instance that the tail includes
     * @throws IOException if the base is damaged, or the new checkpoint cannot be written
     */
    public void append(ObjectTails.Tail tail, LearnerSnapshot state) throws IOException {
        Checkpoint base = newest(tail.base().name());
        if (base == null || base.instance() != tail.base().instance()) {
            return;
        }
        if (tail.keepsBase()) {
            extend(base, state, tail.bytes().toByteArray());
        } else {
            put(base.name(), state, new ByteArrayInputStream(tail.bytes().toByteArray()));
        }
    }

    private void extend(Checkpoint earlier, LearnerSnapshot state, byte[] more) throws IOException {
        Path copy = directory.resolve("forming-" + forming.incrementAndGet());
        try {
            requireRoom(2 * earlier.bytes() + more.length);
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(copy), BUFFER_BYTES)) {
                writeTo(earlier, out);
                out.write(more);
            }
            try (InputStream in = Files.newInputStream(copy)) {
                put(earlier.name(), state, in);
            }
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /**
     * Checks that a new checkpoint would be kept.
     *
     * @throws CheckpointRefusedException if there are already as many newer checkpoints of the name as are kept, or if
     *     the name's object was deleted later
     */
    public void requireKept(String name, long instance) throws CheckpointRefusedException {
        String refusal = catalog.refusal(logId.get(), name, instance);
        if (refusal != null) {
            throw new CheckpointRefusedException(Reason.OUTDATED, refusal);
        }
    }

    private Checkpoint write(Path file, String name, LearnerSnapshot state, InputStream application)
            throws IOException {
        // Checkpoints of one name and instance are told apart by their time, so a replacement gets a later time.
        Entry<Checkpoint> replaced = catalog.replacedBy(name, state.instance());
        long time = Math.max(wallMillis.getAsLong(), replaced == null ? 0 : replaced.contents().timeMillis() + 1);
        requireRoom(state.length());
        try (FileOutputStream target = new FileOutputStream(file.toFile())) {
            CheckedOutputStream checked =
                    new CheckedOutputStream(new BufferedOutputStream(target, BUFFER_BYTES), new CRC32C());
            DataOutputStream out = new DataOutputStream(checked);
            out.writeInt(FORMAT);
            out.writeLong(state.instance());
            out.writeLong(state.logId().value());
            out.writeLong(time);
            out.writeInt(state.length());
            out.write(state.state().toByteArray());
            out.writeLong(checked.getChecksum().getValue());
            long bytes = copy(application, out);
            out.writeLong(bytes);
            out.writeLong(checked.getChecksum().getValue());
            out.flush();
            target.getChannel().force(true);
            return new Checkpoint(name, state.instance(), state.logId(), time, bytes);
        }
    }

    private long copy(InputStream from, OutputStream to) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long bytes = 0;
        long fits = 0;
        for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
            if (bytes + read > fits) {
                requireRoom(ROOM_BYTES);
                fits = bytes + ROOM_BYTES;
            }
            to.write(buffer, 0, read);
            bytes += read;
        }
        return bytes;
    }

    private void requireRoom(long bytes) throws CheckpointRefusedException {
        if (room.getAsLong() < bytes) {
            throw new CheckpointRefusedException(Reason.NO_ROOM,
                    "with this checkpoint less than paxos.learner.free-bytes-min would be left on the disk");
        }
    }

    private synchronized void place(Path file, Entry<Checkpoint> stored) throws IOException {
        // Newer checkpoints may have been stored while this one was written.
        requireKept(stored.name(), stored.instance());
        StoreFiles.move(file, file(stored.name(), stored.instance()));
        CheckpointCatalog.Added<Checkpoint> added = catalog.add(stored);
        catalog = added.catalog();
        for (Entry<Checkpoint> gone : added.dropped()) {
            Files.deleteIfExists(file(gone.name(), gone.instance()));
        }
    }

    private Stream<Checkpoint> ofLog() {
        return catalog.all(logId.get()).stream().map(Entry::contents);
    }

    private Stream<Checkpoint> of(String name) {
        return catalog.all(logId.get(), name).stream().map(Entry::contents);
    }

    /** The checkpoints of all names, the oldest first. */
    public List<Checkpoint> all() {
        return ofLog().toList();
    }

    /** Returns the checkpoints of a name, the oldest first. The empty name selects the checkpoints without a name. */
    public List<Checkpoint> all(String name) {
        return of(name).toList();
    }

    /** The newest checkpoint of a name; null if there is none. */
    public @Nullable Checkpoint newest(String name) {
        return of(name).reduce((earlier, later) -> later).orElse(null);
    }

    /** The newest checkpoint of each name, the oldest first. */
    public List<Checkpoint> newestOfEach() {
        return catalog.newestOfEach(logId.get()).stream().map(Entry::contents).toList();
    }

    /**
     * Creates hard links in a directory to the checkpoints that belong in a backup. These are the newest checkpoint of
     * each name, and the earlier checkpoints from which objects begin if the backup is restored only in part.
     *
     * @param first the first instance of the log in the backup
     */
    public synchronized void linkForBackup(Path target, long first) throws IOException {
        Set<Checkpoint> linked = new HashSet<>(newestOfEach());
        ofLog().filter(checkpoint -> checkpoint.name().startsWith(ObjectLayout.SKIPS)
                || checkpoint.name().startsWith(ObjectLayout.SNAPSHOTS) && checkpoint.instance() + 1 >= first)
                .forEach(linked::add);
        for (Checkpoint checkpoint : linked) {
            Path file = file(checkpoint.name(), checkpoint.instance());
            Files.createLink(target.resolve(file.getFileName()), file);
        }
    }

    /** The newest checkpoint of any name at or below an instance; null if there is none. */
    public @Nullable Checkpoint atOrBelow(long instance) {
        return ofLog().filter(checkpoint -> checkpoint.instance() <= instance)
                .reduce((earlier, later) -> later)
                .orElse(null);
    }

    /** The checkpoint of a name at an instance; null if there is none. */
    public @Nullable Checkpoint at(String name, long instance) {
        return of(name).filter(checkpoint -> checkpoint.instance() == instance).findFirst().orElse(null);
    }

    /**
     * Writes the application's bytes of a checkpoint. The last bytes are written only after the checksum has matched.
     *
     * @throws NoSuchFileException if the checkpoint no longer exists
     * @throws IOException if the checkpoint cannot be read, or is damaged
     */
    public void writeTo(Checkpoint checkpoint, OutputStream target) throws IOException {
        writeTo(file(checkpoint.name(), checkpoint.instance()), checkpoint, target);
    }

    /** Returns the files of all checkpoints in a directory; none if the directory is missing. */
    static List<Path> filesIn(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX)).sorted().toList();
        }
    }

    /**
     * Reads the whole file of a checkpoint.
     *
     * @throws IOException if the file cannot be read, or is damaged
     */
    static void requireReadable(Path file) throws IOException {
        writeTo(file, head(file).entry().contents(), OutputStream.nullOutputStream());
    }

    private static void writeTo(Path file, Checkpoint checkpoint, OutputStream target) throws IOException {
        CRC32C crc = new CRC32C();
        try (DataInputStream in = open(file, crc)) {
            in.skipNBytes(HEADER_BYTES - Integer.BYTES);
            in.skipNBytes(in.readInt() + (long) CRC_BYTES);
            byte[] buffer = new byte[BUFFER_BYTES];
            long left = checkpoint.bytes();
            int held = 0;
            while (left > 0) {
                target.write(buffer, 0, held);
                held = in.readNBytes(buffer, 0, (int) Math.min(buffer.length, left));
                if (held == 0) {
                    throw new IOException(file + " is cut short");
                }
                left -= held;
            }
            requireSame(file, checkpoint.bytes(), in.readLong());
            requireSame(file, crc.getValue(), in.readLong());
            target.write(buffer, 0, held);
        }
    }

    /**
     * Returns the log's state at a checkpoint.
     *
     * @throws NoSuchFileException if the checkpoint no longer exists
     * @throws IOException if the checkpoint cannot be read, or is damaged
     */
    public LearnerSnapshot state(Checkpoint checkpoint) throws IOException {
        return head(file(checkpoint.name(), checkpoint.instance())).state();
    }
}
