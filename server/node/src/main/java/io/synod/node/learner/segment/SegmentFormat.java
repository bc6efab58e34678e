package io.synod.node.learner.segment;

import io.synod.protocol.BitMixer;
import io.synod.storage.CommitTag;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The layout of one segment or snapshot, and its checksums. Each checksum depends on the store's tag, the file's name
 * and the offset, so neither the bytes of a value nor those of another file pass for a record (rule G2).
 */
record SegmentFormat(CommitTag tag, SegmentName name, long seed) {

    static final int HEADER_BYTES = 56;

    /** A record begins with its instance (8), its length (4) and a check of both (4). */
    static final int HEAD_BYTES = 16;

    /** A checksum follows each part of this size, so that a value can be checked without the rest of its record. */
    static final int CHUNK_BYTES = 1_024;
    static final int STORED_CHUNK_BYTES = CHUNK_BYTES + Integer.BYTES;

    /** Stands in place of an instance in the last record of a full segment, which has the places of the others. */
    static final long TABLE = 0;

    /** A full segment ends with the {@link Place} of its table. */
    static final int FOOTER_BYTES = Long.BYTES;

    /** This bit of a record's length says that all earlier instances were durable when the record was written. */
    static final int FOLLOWS_DURABLE = Integer.MIN_VALUE;

    private static final long MAGIC = ByteBuffer.wrap("SYNODLOG".getBytes(StandardCharsets.US_ASCII)).getLong();
    private static final int VERSION = 3;
    private static final int TAG_AT = Long.BYTES + Integer.BYTES;

    static SegmentFormat of(CommitTag tag, SegmentName name) {
        long seed = name.isSnapshot() ? 1 : 0;
        for (long part : new long[] {tag.high(), tag.low(), name.first(), name.serial(), name.log().value()}) {
            seed = BitMixer.mix(seed ^ part);
        }
        return new SegmentFormat(tag, name, seed);
    }

    /** Returns the first bytes of the file. No read depends on them while the store knows its tag. */
    byte[] header() {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).putLong(MAGIC).putInt(VERSION).putLong(tag.high())
                .putLong(tag.low()).putLong(name.log().value()).putLong(name.first()).putLong(name.serial());
        CRC32C crc = new CRC32C();
        crc.update(header.array(), 0, header.position());
        return header.putInt((int) crc.getValue()).array();
    }

    /** Returns the tag of the store that has written a file; null if the header is damaged. */
    static @Nullable CommitTag tagIn(Path directory, SegmentName name) throws IOException {
        try (InputStream in = Files.newInputStream(name.in(directory))) {
            byte[] header = Arrays.copyOf(in.readNBytes(HEADER_BYTES), HEADER_BYTES);
            ByteBuffer named = ByteBuffer.wrap(header).position(TAG_AT);
            CommitTag tag = new CommitTag(named.getLong(), named.getLong());
            return Arrays.equals(header, of(tag, name).header()) ? tag : null;
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException unreadable) {
            return null;
        }
    }

    /** @param length with the bit {@link #FOLLOWS_DURABLE}, if the record has it */
    int headCheck(long offset, long instance, int length) {
        return (int) BitMixer.mix(BitMixer.mix(BitMixer.mix(seed + offset) ^ instance) ^ length);
    }

    int chunkCheck(long offset, CRC32C ofChunk) {
        return (int) (ofChunk.getValue() ^ BitMixer.mix(seed + offset));
    }
}
