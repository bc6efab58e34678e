package io.synod.learner.storage;

import io.synod.learner.LearnerSnapshot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.retention.CheckpointCatalog.Entry;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Writes and reads the file of a checkpoint. The file's name has the instance and the checkpoint's name (in hexadecimal
 * digits, since a name may be any text).
 *
 * <p>A file holds, with sizes in bytes: format 4, instance 8, log 8, time 8, the state's length 4 and bytes
 * ({@link LearnerSnapshot}), a CRC-32C of all preceding bytes 8; then the application's bytes, their number 8, and a
 * CRC-32C of all preceding bytes 8.
 */
final class CheckpointFiles {

    /** The file can be read, but does not hold what was written. */
    static final class DamagedException extends IOException {

        private static final long serialVersionUID = 1L;

        DamagedException(String message) {
            super(message);
        }

        DamagedException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** The part of a file that precedes the application's bytes, and what the first of those bytes say. */
    record Head(Entry<Checkpoint> entry, LearnerSnapshot state) {}

    /** Writes the application's bytes, and returns their number. */
    @FunctionalInterface
    interface Application {
        long writeTo(OutputStream out) throws IOException;
    }

    static final String SUFFIX = ".checkpoint";

    private static final int FORMAT = 1;
    private static final int HEADER_BYTES = 2 * Integer.BYTES + 3 * Long.BYTES;
    private static final int CRC_BYTES = Long.BYTES;
    private static final int TRAILER_BYTES = 2 * Long.BYTES;
    private static final int INSTANCE_DIGITS = 20;
    private static final int BUFFER_BYTES = 1 << 16;

    private CheckpointFiles() {}

    static String fileName(String name, long instance) {
        String digits = HexFormat.of().formatHex(name.getBytes(StandardCharsets.UTF_8));
        return String.format("%0" + INSTANCE_DIGITS + "d%s%s%s", instance, digits.isEmpty() ? "" : "-", digits, SUFFIX);
    }

    /** Writes a file, whose contents are durable on return, and returns the number of the application's bytes. */
    static long write(Path file, LearnerSnapshot state, long timeMillis, Application application) throws IOException {
        try (FileOutputStream target = new FileOutputStream(file.toFile())) {
            CheckedOutputStream checked =
                    new CheckedOutputStream(new BufferedOutputStream(target, BUFFER_BYTES), new CRC32C());
            DataOutputStream out = new DataOutputStream(checked);
            out.writeInt(FORMAT);
            out.writeLong(state.instance());
            out.writeLong(state.logId().value());
            out.writeLong(timeMillis);
            out.writeInt(state.length());
            out.write(state.state().toByteArray());
            out.writeLong(checked.getChecksum().getValue());
            long bytes = application.writeTo(out);
            out.writeLong(bytes);
            out.writeLong(checked.getChecksum().getValue());
            out.flush();
            target.getChannel().force(true);
            return bytes;
        }
    }

    /** Reads the part of a file that precedes the application's bytes, and verifies its checksum. */
    static Head head(Path file) throws IOException {
        CRC32C crc = new CRC32C();
        try (DataInputStream in = open(file, crc)) {
            int format = in.readInt();
            long instance = in.readLong();
            LogId logId = new LogId(in.readLong());
            long time = in.readLong();
            int length = in.readInt();
            long bytes = Files.size(file) - HEADER_BYTES - length - CRC_BYTES - TRAILER_BYTES;
            if (format != FORMAT || length < 0 || bytes < 0) {
                throw new DamagedException(file + " is damaged, or of another version");
            }
            Bytes state = Bytes.wrap(in.readNBytes(length));
            requireSame(file, crc.getValue(), in.readLong());
            byte[] start = in.readNBytes((int) Math.min(bytes, ObjectLayout.START_BYTES));
            return new Head(entry(new Checkpoint(nameOf(file), instance, logId, time, bytes), start),
                    new LearnerSnapshot(instance, logId, state));
        } catch (EOFException e) {
            throw new DamagedException(file + " is cut short", e);
        }
    }

    static Entry<Checkpoint> entry(Checkpoint checkpoint, byte[] start) {
        return new Entry<>(checkpoint.name(), checkpoint.instance(), checkpoint.logId(),
                ObjectLayout.deletedBefore(checkpoint.name(), checkpoint.instance(), start), checkpoint);
    }

    private static DataInputStream open(Path file, CRC32C crc) throws IOException {
        return new DataInputStream(new CheckedInputStream(
                new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES), crc));
    }

    private static void requireSame(Path file, long number, long stored) throws IOException {
        if (number != stored) {
            throw new DamagedException(file + " is damaged");
        }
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

    /** Returns the files of all checkpoints in a directory; none if the directory is missing. */
    static List<Path> in(Path directory) throws IOException {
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

    /** Writes the application's bytes. The last bytes are written only after the checksum has matched. */
    static void writeTo(Path file, Checkpoint checkpoint, OutputStream target) throws IOException {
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
                    throw new DamagedException(file + " is cut short");
                }
                left -= held;
            }
            requireSame(file, checkpoint.bytes(), in.readLong());
            requireSame(file, crc.getValue(), in.readLong());
            target.write(buffer, 0, held);
        } catch (EOFException e) {
            throw new DamagedException(file + " is cut short", e);
        }
    }
}
