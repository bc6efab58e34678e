package io.synod.simulation.disk;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The bytes of a segment or of a snapshot's file, as docs/protocol/segments.md lays them out. No code of the product
 * and no checksum takes part, so this also shows the records that the product takes for dropped, torn or damaged.
 *
 * @param rest the bytes that belong to no record
 */
public record RawSegment(List<Entry> entries, byte[] rest) {

    /**
     * A record without its checksums.
     *
     * @param offset where its first chunk begins in the file
     */
    public record Entry(int offset, StoredRecord record) {}

    static final String SEGMENT = ".segment";
    static final String SNAPSHOT = ".snapshot";
    static final int CHUNK_BYTES = 1_024;

    private static final int HEADER_BYTES = 56;
    private static final int HEAD_BYTES = 16;
    private static final int INSTANCE_DIGITS = 19;

    /** No simulated log is longer, so a higher number is not the beginning of a record. */
    private static final long INSTANCE_MAX = 1 << 24;

    /** Returns whether a file has records. */
    public static boolean is(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(SEGMENT) || name.endsWith(SNAPSHOT) || name.equals("segment.forming");
    }

    /** Returns the instance in the name of a segment or a snapshot. */
    static long firstOf(String name) {
        return Long.parseLong(name, 0, INSTANCE_DIGITS, 10);
    }

    public static RawSegment of(Path file) {
        byte[] bytes = LearnerDisk.read(() -> Files.readAllBytes(file));
        boolean isSnapshot = file.toString().endsWith(SNAPSHOT);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        List<Entry> entries = new ArrayList<>();
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        for (int at = 0; at < bytes.length;) {
            boolean hasHead = at >= HEADER_BYTES && at + HEAD_BYTES < bytes.length;
            long instance = hasHead ? in.getLong(at) : 0;
            int length = hasHead ? in.getInt(at + Long.BYTES) & Integer.MAX_VALUE : 0;
            long end = (long) at + HEAD_BYTES + length + (long) Integer.BYTES * Math.ceilDiv(length, CHUNK_BYTES);
            if (length == 0 || instance < 0 || instance > INSTANCE_MAX || end > bytes.length) {
                rest.write(bytes[at++]);
                continue;
            }
            byte[] record = new byte[length];
            for (int done = 0; done < length; done += CHUNK_BYTES) {
                in.get(at + HEAD_BYTES + done + done / CHUNK_BYTES * Integer.BYTES, record, done,
                        Math.min(CHUNK_BYTES, length - done));
            }
            entries.add(new Entry(at + HEAD_BYTES, new StoredRecord(isSnapshot, instance, record)));
            at = (int) end;
        }
        return new RawSegment(entries, rest.toByteArray());
    }
}
