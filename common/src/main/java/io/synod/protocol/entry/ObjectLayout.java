package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The byte formats that learners need in order to handle the client library's replicated objects. The formats say which
 * values of the log belong to an object, and how an object's checkpoint is laid out. A checkpoint consists of a format
 * number (1 byte), the length of a snapshot (4 bytes) and the snapshot. Later values of the object may follow, each as
 * instance (8 bytes), index (4), time (8), length (4) and contents.
 */
public final class ObjectLayout {

    /** The name prefix of the checkpoints that hold snapshots of objects. */
    public static final String SNAPSHOTS = "synod-object/";

    /**
     * The name prefix of the checkpoints that list skipped commands. An operator chooses which of a replicated object's
     * commands to skip.
     */
    public static final String SKIPS = "synod-skips/";

    /** The longest name of an object or of a checkpoint, in bytes of UTF-8. */
    public static final int NAME_BYTES_MAX = 100;

    /** The size of a checkpoint's header. A checkpoint that has only the header says that the object was deleted. */
    public static final int HEADER_BYTES = 1 + Integer.BYTES;

    /** How many of a checkpoint's first bytes {@link #deletedBefore} needs. */
    public static final int START_BYTES = HEADER_BYTES + Long.BYTES;

    /**
     * The prefix of every log value that belongs to a replicated object. The prefix was drawn at random, so that no
     * value of an application begins with it by accident. Its last byte is the version of the format that follows.
     */
    private static final Bytes MARK =
            Bytes.wrap(new byte[] {(byte) 0xB3, 0x1E, (byte) 0x97, 0x5C, 0x08, (byte) 0xE4, 0x62, 1});

    /**
     * The flag that tells old client libraries to skip a value. It is meant for libraries that predate versioned
     * objects. The flag is set in the byte that holds the length of the object's name.
     */
    private static final int QUIET = 0x80;

    /**
     * The bytes that follow the sender in the notice that deletes an object: the call number -1, the reserved name of a
     * command, and the kind of the notice.
     */
    private static final Bytes DELETION = Bytes.wrap(new byte[] {-1, -1, -1, -1, -1, -1, -1, -1, 2, '#', 12});

    private static final byte FORMAT = 3;
    private static final int VALUE_HEADER_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;
    private static final int SHORTENED_CHARS = 20;

    /**
     * One of an object's values, as a checkpoint stores it.
     *
     * @param millis the {@linkplain LogEntry.Timestamp#stampOf stamp} of the value's batch
     */
    public record Value(long instance, int index, long millis, Bytes bytes) {

        /** Encodes the value in the format in which it is appended to a checkpoint. */
        public byte[] toRecord() {
            ByteBuffer out = ByteBuffer.allocate(VALUE_HEADER_BYTES + bytes.length());
            bytes.writeTo(out.putLong(instance).putInt(index).putLong(millis).putInt(bytes.length()));
            return out.array();
        }
    }

    /** The contents of an object's checkpoint: a snapshot, and the object's values that came after the snapshot. */
    public record Contents(byte[] snapshot, List<Value> later) {}

    private ObjectLayout() {}

    /**
     * Returns the bytes with which an object's values begin.
     *
     * @param isQuiet whether client libraries that predate versioned objects are to skip the value
     * @throws IllegalArgumentException if the name is empty or too long
     */
    public static byte[] head(String name, boolean isQuiet) {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        if (text.length == 0 || text.length > NAME_BYTES_MAX) {
            throw new IllegalArgumentException("the name '" + name + "' must have 1 to " + NAME_BYTES_MAX + " bytes");
        }
        ByteBuffer head = ByteBuffer.allocate(MARK.length() + 1 + text.length);
        MARK.writeTo(head);
        return head.put((byte) (text.length | (isQuiet ? QUIET : 0))).put(text).array();
    }

    /** Returns whether a value of the log belongs to a replicated object. */
    public static boolean isOfObject(ByteBuffer value) {
        boolean same = value.remaining() >= MARK.length();
        for (int i = 0; same && i < MARK.length(); i++) {
            same = value.get(value.position() + i) == MARK.at(i);
        }
        return same;
    }

    /** Returns the name of the object that a value belongs to, or null if the value belongs to no object. */
    public static @Nullable String objectOf(Bytes value) {
        if (value.length() <= MARK.length() || value.at(0) != MARK.at(0) || !isOfObject(value.buffer())) {
            return null;
        }
        int length = value.at(MARK.length()) & QUIET - 1;
        return value.length() > MARK.length() + length ? value.slice(MARK.length() + 1, length).utf8() : null;
    }

    /** Returns the name of the snapshots of the object that a value belongs to; null if it belongs to no object. */
    public static @Nullable String snapshotsOf(Bytes value) {
        String object = objectOf(value);
        return object == null ? null : checkpointName(SNAPSHOTS, object);
    }

    /** Returns whether a value that belongs to an object deletes that object. */
    public static boolean isDeletion(Bytes value) {
        int start = MARK.length() + 1 + (value.at(MARK.length()) & QUIET - 1) + Long.BYTES;
        return value.length() == start + DELETION.length() && value.slice(start, DELETION.length()).equals(DELETION);
    }

    /** Returns whether the checkpoints of a name hold the snapshots or the skipped commands of an object. */
    public static boolean isCheckpointOfObject(String name) {
        return name.startsWith(SNAPSHOTS) || name.startsWith(SKIPS);
    }

    /**
     * Returns the name of an object's checkpoints. A name that would be too long is cut short, and a digest of the full
     * name is appended to keep it unique.
     *
     * @param kind {@link #SNAPSHOTS} or {@link #SKIPS}
     */
    public static String checkpointName(String kind, String object) {
        Bytes whole = Bytes.ofUtf8(kind + object);
        if (whole.length() <= NAME_BYTES_MAX) {
            return kind + object;
        }
        int end = Character.isHighSurrogate(object.charAt(SHORTENED_CHARS - 1)) ? SHORTENED_CHARS - 1 : SHORTENED_CHARS;
        return kind + object.substring(0, end) + "~" + HexFormat.of().toHexDigits(Digest.of(whole).high());
    }

    /** Returns a checkpoint that holds a snapshot; an empty snapshot says that the object was deleted. */
    public static byte[] checkpointOf(byte[] snapshot) {
        return ByteBuffer.allocate(HEADER_BYTES + snapshot.length).put(FORMAT).putInt(snapshot.length).put(snapshot)
                .array();
    }

    /**
     * Returns the instance before which a checkpoint declares all states of its object deleted; 0 unless the checkpoint
     * holds an empty snapshot. Values after an empty snapshot belong to a new object of the same name.
     *
     * @param instance the checkpoint's instance
     * @param start the checkpoint's first {@link #START_BYTES} bytes, or all of its bytes if it is shorter
     */
    public static long deletedBefore(String name, long instance, byte[] start) {
        ByteBuffer in = ByteBuffer.wrap(start);
        if (!name.startsWith(SNAPSHOTS) || start.length < HEADER_BYTES || in.get() != FORMAT || in.getInt() != 0) {
            return 0;
        }
        return in.remaining() < Long.BYTES ? instance : Math.min(instance, in.getLong());
    }

    /**
     * Reads an object's checkpoint.
     *
     * @throws IllegalArgumentException if the bytes are not such a checkpoint, or have a later format
     */
    public static Contents read(byte[] checkpoint) {
        ByteBuffer in = ByteBuffer.wrap(checkpoint);
        if (checkpoint.length < HEADER_BYTES || in.get() != FORMAT) {
            throw new IllegalArgumentException(
                    "it is not a snapshot of an object, or a later version of this library wrote it");
        }
        byte[] snapshot = readBytes(in).toByteArray();
        List<Value> later = new ArrayList<>();
        while (in.hasRemaining()) {
            require(in, VALUE_HEADER_BYTES);
            later.add(new Value(in.getLong(), in.getInt(), in.getLong(), readBytes(in)));
        }
        return new Contents(snapshot, later);
    }

    private static Bytes readBytes(ByteBuffer in) {
        int length = in.getInt();
        require(in, length);
        in.position(in.position() + length);
        return Bytes.wrap(in.array(), in.arrayOffset() + in.position() - length, length);
    }

    private static void require(ByteBuffer in, int bytes) {
        if (bytes < 0 || bytes > in.remaining()) {
            throw new IllegalArgumentException("it is cut short");
        }
    }
}
