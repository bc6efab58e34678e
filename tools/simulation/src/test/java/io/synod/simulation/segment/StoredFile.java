package io.synod.simulation.segment;

import io.synod.simulation.node.CheckedAcceptorStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The bytes that a sound file once had, taken apart as {@code docs/protocol/segments.md} describes them. */
final class StoredFile {

    static final int HEADER_BYTES = 56;
    static final int HEAD_BYTES = 16;
    static final int CHUNK_BYTES = 1_024;

    /** The offsets between which the record of an instance lies. */
    record Span(long instance, int start, int end) {}

    final Path path;
    final byte[] bytes;
    final List<Span> records = new ArrayList<>();

    StoredFile(Path path) throws IOException {
        this.path = path;
        this.bytes = CheckedAcceptorStore.read(path);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        boolean hasRecords = isSnapshot() || path.toString().endsWith(".segment");
        for (int at = HEADER_BYTES; hasRecords && at < bytes.length && in.getLong(at) != 0;) {
            int length = in.getInt(at + Long.BYTES) & Integer.MAX_VALUE;
            int end = at + HEAD_BYTES + length + Integer.BYTES * Math.ceilDiv(length, CHUNK_BYTES);
            records.add(new Span(in.getLong(at), at, end));
            at = end;
        }
    }

    boolean isSnapshot() {
        return path.toString().endsWith(".snapshot");
    }

    /** Returns whether a byte is neither padding nor a record's own. */
    boolean isStructure(int at) {
        if (records.isEmpty()) {
            return at < 2 * Integer.BYTES + Math.max(16, ByteBuffer.wrap(bytes).getInt(Integer.BYTES));
        }
        return records.stream().noneMatch(span -> at >= span.start + HEAD_BYTES && at < span.end - Integer.BYTES);
    }

    /** Returns the instances whose records the file no longer has as they were. */
    List<Long> touched() throws IOException {
        byte[] now = Files.exists(path) ? CheckedAcceptorStore.read(path) : new byte[0];
        return records.stream().filter(span -> span.end > now.length
                || !Arrays.equals(bytes, span.start, span.end, now, span.start, span.end)).map(Span::instance).toList();
    }

    boolean isChanged() throws IOException {
        return !Arrays.equals(bytes, CheckedAcceptorStore.read(path));
    }

    void putBack() throws IOException {
        Files.write(path, bytes);
    }

    void flip(int at) throws IOException {
        byte[] flipped = bytes.clone();
        flipped[at] = (byte) (flipped[at] ^ 1 << at % Byte.SIZE);
        Files.write(path, flipped);
    }

    void cutTo(int length) throws IOException {
        Files.write(path, Arrays.copyOf(bytes, length));
    }
}
