package io.synod.storage;

import io.synod.file.StoreFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Finds the damage in RocksDB's files that RocksDB overlooks, hangs on, or blames on another file.
 *
 * <p>The MANIFEST (the list of SST files) and the write-ahead log are series of 32 KB blocks. A block has whole
 * records, and each record has this layout, with sizes in bytes:
 *
 * <pre>
 *   a masked CRC-32C of the type and the payload 4, the payload's length 2, the type 1, the payload
 * </pre>
 *
 * <p>If a damaged length reaches beyond the end of the MANIFEST, RocksDB takes the record for a torn record. It then
 * forgets and deletes all SST files that were added from there on, but still replays its write-ahead log. So the store
 * would have its last commit, and lack earlier commits. If a damaged type is a type of reused files, RocksDB reads the
 * same record for ever.
 */
public final class EngineFiles {

    public static final int BLOCK_BYTES = 32 << 10;
    private static final int LENGTH_AT = 4;
    private static final int TYPE_AT = 6;
    private static final int HEADER_BYTES = 7;
    /** A record is whole, or the first, a middle or the last part of a longer record. Unwritten bytes have type 0. */
    private static final int PLAIN_TYPE_MAX = 4;
    private static final int MASK_ROTATION = 15;
    private static final int MASK_DELTA = 0xa282ead8;

    private EngineFiles() {}

    /**
     * Checks an engine's files before RocksDB opens them. A torn last record is no damage.
     *
     * @param directory the directory of an existing engine
     * @throws IOException if a file cannot be read or is damaged; the message names the file
     */
    public static void requireOpenable(Path directory) throws IOException {
        requireSoundRecords(manifest(directory), true);
        for (Path log : files(directory, ".log")) {
            requireSoundRecords(log, false);
        }
    }

    /** Returns the MANIFEST that an opening would read. */
    public static Path manifest(Path directory) throws IOException {
        Path current = directory.resolve("CURRENT");
        if (!Files.exists(current)) {
            throw new IOException(current + " is missing");
        }
        String named = StoreFiles.read(current);
        if (!named.matches("MANIFEST-\\d+\n") || !Files.exists(directory.resolve(named.strip()))) {
            throw new IOException(current + " is damaged, or the MANIFEST that it names is missing");
        }
        return directory.resolve(named.strip());
    }

    /** Returns how many bytes of a MANIFEST come before its first bad record. */
    public static long soundBytes(Path manifest) throws IOException {
        try (InputStream in = Files.newInputStream(manifest)) {
            for (long offset = 0;; offset += BLOCK_BYTES) {
                ByteBuffer block = ByteBuffer.wrap(in.readNBytes(BLOCK_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
                int at = firstBadRecord(block);
                if (at >= 0 || block.limit() < BLOCK_BYTES) {
                    return offset + (at >= 0 ? at : block.limit());
                }
            }
        } catch (IOException e) {
            throw new IOException(manifest + " cannot be read: " + e, e);
        }
    }

    /** Lists the entries of a directory whose names end with a suffix, in the order of their names. */
    public static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }

    /** Other damage in a write-ahead log is left to the caller, which may know whether a commit was durable. */
    private static void requireSoundRecords(Path file, boolean isManifest) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            for (long offset = 0;; offset += BLOCK_BYTES) {
                ByteBuffer block = ByteBuffer.wrap(in.readNBytes(BLOCK_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
                if (block.limit() < HEADER_BYTES || !isManifest && offset == 0 && mayBeReused(block)) {
                    return;
                }
                int at = firstBadRecord(block);
                if (at >= 0 && (!hasPlainType(block, at) || isManifest && !mayBeTorn(block, at))) {
                    throw new IOException(file + " is damaged in the record at offset " + (offset + at));
                }
                if (block.limit() < BLOCK_BYTES) {
                    // What an open engine has appended meanwhile would not begin at the border of a block.
                    return;
                }
            }
        }
    }

    /**
     * An old acceptor's log is reused: it has other headers, and RocksDB stops at its first bad record. A log whose
     * first page never reached the disk does not show which headers it has.
     */
    private static boolean mayBeReused(ByteBuffer firstBlock) {
        return firstBlock.get(TYPE_AT) == 0 || !hasPlainType(firstBlock, 0);
    }

    /** Returns the offset of the first record that differs from its checksum; -1 if the block has none. */
    private static int firstBadRecord(ByteBuffer block) {
        for (int at = 0; at + HEADER_BYTES <= block.limit(); at = endOf(block, at)) {
            if (!isSound(block, at)) {
                return at;
            }
        }
        return -1;
    }

    private static boolean isSound(ByteBuffer block, int at) {
        if (endOf(block, at) > block.limit()) {
            return false;
        }
        CRC32C crc = new CRC32C();
        crc.update(block.slice(at + TYPE_AT, endOf(block, at) - at - TYPE_AT));
        return masked(crc) == block.getInt(at);
    }

    /** Nothing is written after a torn record, and a torn record is not whole at another length either. */
    private static boolean mayBeTorn(ByteBuffer block, int at) {
        CRC32C crc = new CRC32C();
        for (int next = at + TYPE_AT; next < block.limit(); next++) {
            crc.update(block.get(next));
            if (masked(crc) == block.getInt(at) || next >= endOf(block, at) && block.get(next) != 0) {
                return false;
            }
        }
        return true;
    }

    private static int endOf(ByteBuffer block, int at) {
        return at + HEADER_BYTES + Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
    }

    private static boolean hasPlainType(ByteBuffer block, int at) {
        return Byte.toUnsignedInt(block.get(at + TYPE_AT)) <= PLAIN_TYPE_MAX;
    }

    private static int masked(CRC32C crc) {
        return Integer.rotateRight((int) crc.getValue(), MASK_ROTATION) + MASK_DELTA;
    }
}
