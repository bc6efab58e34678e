package io.synod.checkpoint;

import io.synod.file.StoreFiles;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.retention.CheckpointCatalog.Entry;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the file of a checkpoint. The file's name has the instance and the checkpoint's name (in hexadecimal
 * digits, since a name may be any text).
 *
 * <p>A file holds, with sizes in bytes: format 4, instance 8, log 8, time 8, the state's length 4 and bytes
 * ({@link LearnerSnapshot}), a CRC-32C of all preceding bytes 8; then the application's bytes, their number 8, and a
 * CRC-32C of all preceding bytes 8. In a bare checkpoint (rule O7), the state's length is 0.
 */
public final class CheckpointFiles {

    /** The file can be read, but does not hold what was written. */
    public static final class DamagedException extends IOException {

        DamagedException(String message) {
            super(message);
        }

        DamagedException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** The part of a file that precedes the application's bytes, and what the first of those bytes say. */
    public record Head(Entry<Checkpoint> entry, LearnerSnapshot state) {}

    /** What a file's name says. The checkpoint's name is empty if it has none. */
    public record FileName(String name, long instance) {}

    /** The first fields of a file. */
    public record Header(int format, long instance, LogId logId) {}

    /** Writes the application's bytes, and returns their number. */
    @FunctionalInterface
    public interface Application {
        long writeTo(OutputStream out) throws IOException;
    }

    public static final String SUFFIX = ".checkpoint";

    private static final int FORMAT = 1;
    private static final int HEADER_BYTES = 2 * Integer.BYTES + 3 * Long.BYTES;
    private static final int CRC_BYTES = Long.BYTES;
    private static final int TRAILER_BYTES = 2 * Long.BYTES;
    private static final int INSTANCE_DIGITS = 20;
    private static final int BUFFER_BYTES = 1 << 16;
    /** A file from before checkpoints had names has only the instance in its name. */
    private static final Pattern FILE_NAME =
            Pattern.compile("(\\d{" + INSTANCE_DIGITS + "})(?:-((?:\\p{XDigit}{2})*))?" + Pattern.quote(SUFFIX));

    private CheckpointFiles() {}

    public static String fileName(String name, long instance) {
        String digits = HexFormat.of().formatHex(name.getBytes(StandardCharsets.UTF_8));
        return String.format("%0" + INSTANCE_DIGITS + "d%s%s%s", instance, digits.isEmpty() ? "" : "-", digits, SUFFIX);
    }

    /** Reads a name that {@link #fileName} made; returns null for any other text. */
    public static @Nullable FileName parseFileName(String text) {
        Matcher parts = FILE_NAME.matcher(text);
        try {
            return !parts.matches() ? null : new FileName(
                    new String(HexFormat.of().parseHex(Objects.toString(parts.group(2), "")), StandardCharsets.UTF_8),
                    Long.parseLong(parts.group(1)));
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Returns whether a file stands for a list of skipped commands that is lost. Such a file is empty. */
    public static boolean isLostList(Path file) throws IOException {
        FileName parsed = parseFileName(file.getFileName().toString());
        return parsed != null && parsed.name().startsWith(ObjectLayout.SKIPS) && Files.size(file) == 0;
    }

    /** Writes a file, whose contents are durable on return, and returns the number of the application's bytes. */
    public static long write(Path file, LearnerSnapshot state, long timeMillis, Application application)
            throws IOException {
        try (FileChannel target = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING)) {
            CheckedOutputStream checked = new CheckedOutputStream(
                    new BufferedOutputStream(Channels.newOutputStream(target), BUFFER_BYTES), new CRC32C());
            DataOutputStream out = new DataOutputStream(checked);
            out.writeInt(FORMAT);
            out.writeLong(state.instance());
            out.writeLong(state.logId().value());
            out.writeLong(timeMillis);
            out.writeInt(state.length());
            writeInParts(state.state().toByteArray(), out);
            out.writeLong(checked.getChecksum().getValue());
            long bytes = application.writeTo(out);
            out.writeLong(bytes);
            out.writeLong(checked.getChecksum().getValue());
            out.flush();
            StoreFiles.sync(target);
            return bytes;
        }
    }

    /** A channel copies each write into direct memory of the same size, and the thread keeps that memory. */
    private static void writeInParts(byte[] bytes, OutputStream out) throws IOException {
        for (int left = bytes.length; left > 0; left -= BUFFER_BYTES) {
            out.write(bytes, bytes.length - left, Math.min(left, BUFFER_BYTES));
        }
    }

    /** Reads the first fields of a file, and verifies nothing. */
    public static Header header(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            return header(in);
        }
    }

    private static Header header(DataInputStream in) throws IOException {
        return new Header(in.readInt(), in.readLong(), new LogId(in.readLong()));
    }

    /** Reads the part of a file that precedes the application's bytes, and verifies its checksum. */
    public static Head head(Path file) throws IOException {
        CRC32C crc = new CRC32C();
        try (DataInputStream in = open(file, crc)) {
            Header header = header(in);
            long time = in.readLong();
            int length = in.readInt();
            long bytes = Files.size(file) - HEADER_BYTES - length - CRC_BYTES - TRAILER_BYTES;
            if (header.format() != FORMAT || length < 0 || bytes < 0) {
                throw new DamagedException(file + " is damaged, or of another version");
            }
            Bytes state = Bytes.wrap(in.readNBytes(length));
            requireSame(file, crc.getValue(), in.readLong());
            byte[] start = in.readNBytes((int) Math.min(bytes, ObjectLayout.START_BYTES));
            Checkpoint checkpoint = new Checkpoint(nameOf(file), header.instance(), header.logId(), time, bytes);
            return new Head(entry(checkpoint, start), new LearnerSnapshot(header.instance(), header.logId(), state));
        } catch (EOFException e) {
            throw new DamagedException(file + " is cut short", e);
        }
    }

    public static Entry<Checkpoint> entry(Checkpoint checkpoint, byte[] start) {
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

    private static String nameOf(Path file) throws IOException {
        FileName parsed = parseFileName(file.getFileName().toString());
        if (parsed == null) {
            throw new IOException(file + " does not have the name of a checkpoint file");
        }
        return parsed.name();
    }

    /** Returns the files of all checkpoints in a directory, and no files of others; none if it is missing. */
    public static List<Path> in(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        return StoreFiles.list(directory).stream()
                .filter(file -> parseFileName(String.valueOf(file.getFileName())) != null).toList();
    }

    /**
     * Reads the whole file of a checkpoint.
     *
     * @throws IOException if the file cannot be read, or is damaged
     */
    public static void requireReadable(Path file) throws IOException {
        writeTo(file, head(file).entry().contents(), OutputStream.nullOutputStream());
    }

    /** Writes the application's bytes. The last bytes are written only after the checksum has matched. */
    public static void writeTo(Path file, Checkpoint checkpoint, OutputStream target) throws IOException {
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
