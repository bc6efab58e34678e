package io.synod.storage;

import io.synod.file.StoreFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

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

    static final int BLOCK_BYTES = 32 << 10;
    private static final int LENGTH_AT = 4;
    private static final int TYPE_AT = 6;
    private static final int HEADER_BYTES = 7;
    /** A record is whole, or the first, a middle or the last part of a longer record. Unwritten bytes have type 0. */
    private static final int PLAIN_TYPE_MAX = 4;
    private static final int WHOLE = 1;
    private static final int FIRST_PART = 2;
    private static final int MIDDLE_PART = 3;
    private static final int LAST_PART = 4;
    private static final int MASK_ROTATION = 15;
    private static final int MASK_DELTA = 0xa282ead8;
    /** The newest files may be deleted already, and a backup may still know their names. */
    private static final long NUMBERS_SKIPPED = 1_000;
    private static final Pattern NUMBERED = Pattern.compile("(?:MANIFEST-|OPTIONS-)?(\\d{1,18})(?:\\.sst|\\.log)?");
    private static final Pattern UNNUMBERED = Pattern.compile("CURRENT|IDENTITY|LOCK|LOG(\\.old\\.\\d+)?");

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
    static long soundBytes(Path manifest) throws IOException {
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

    /** Returns the records of a write-ahead log whose parts all match their checksums. The log must not be reused. */
    static List<byte[]> soundRecords(Path log) throws IOException {
        List<byte[]> records = new ArrayList<>();
        ByteArrayOutputStream record = null;
        try (InputStream in = Files.newInputStream(log)) {
            for (byte[] bytes = in.readNBytes(BLOCK_BYTES); bytes.length > 0; bytes = in.readNBytes(BLOCK_BYTES)) {
                ByteBuffer block = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
                for (int at = 0; at + HEADER_BYTES <= bytes.length; at = endOf(block, at)) {
                    int type = isSound(block, at) && hasPlainType(block, at) ? bytes[at + TYPE_AT] : 0;
                    record = type == WHOLE || type == FIRST_PART ? new ByteArrayOutputStream()
                            : type == 0 ? null : record;
                    if (record != null) {
                        record.write(bytes, at + HEADER_BYTES, endOf(block, at) - at - HEADER_BYTES);
                        if (type == WHOLE || type == LAST_PART) {
                            records.add(record.toByteArray());
                            record = null;
                        }
                    }
                }
            }
        }
        return records;
    }

    /** Returns the number in the name of one of RocksDB's files; 0 if it has none. */
    public static long numberOf(Path file) {
        Matcher name = NUMBERED.matcher(String.valueOf(file.getFileName()));
        return name.matches() ? Long.parseLong(name.group(1)) : 0;
    }

    /** Deletes RocksDB's files from a directory that others may use too. The deletion is durable on return. */
    public static void deleteIn(Path directory) throws IOException {
        for (Path file : files(directory, "")) {
            if (Files.isRegularFile(file)
                    && (numberOf(file) > 0 || UNNUMBERED.matcher(String.valueOf(file.getFileName())).matches())) {
                Files.delete(file);
            }
        }
        StoreFiles.syncDirectory(directory);
    }

    /** Returns a number that an engine has not given to any file, not even to one that it has deleted again. */
    public static long unusedNumber(Path directory) throws IOException {
        return NUMBERS_SKIPPED + files(directory, "").stream().mapToLong(EngineFiles::numberOf).max().orElse(0);
    }

    /** Appends a record to the bytes of a MANIFEST, in as many parts as its blocks require. */
    static void appendRecord(ByteArrayOutputStream manifest, byte[] payload) {
        boolean isFirst = true;
        for (int at = 0; at < payload.length;) {
            int room = BLOCK_BYTES - manifest.size() % BLOCK_BYTES;
            if (room < HEADER_BYTES) {
                manifest.writeBytes(new byte[room]);
                continue;
            }
            int length = Math.min(room - HEADER_BYTES, payload.length - at);
            boolean isLast = at + length == payload.length;
            int type = isFirst ? (isLast ? WHOLE : FIRST_PART) : (isLast ? LAST_PART : MIDDLE_PART);
            CRC32C crc = new CRC32C();
            crc.update(type);
            crc.update(payload, at, length);
            manifest.writeBytes(ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(masked(crc))
                    .putShort((short) length).put((byte) type).array());
            manifest.write(payload, at, length);
            at += length;
            isFirst = false;
        }
    }

    /** Lists the entries of a directory whose names end with a suffix, in the order of their names. */
    public static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }

    /** Other damage in a write-ahead log is left to {@link CommitMarks}, which knows whether a commit was durable. */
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

    /**
     * Returns an SST file that RocksDB cannot open; null if there is none. For some damage in such a file, RocksDB
     * names only the MANIFEST.
     */
    static @Nullable Path unreadableSortedFile(Path directory) throws IOException {
        return files(directory, ".sst").stream().filter(file -> !isOpenable(file)).findFirst().orElse(null);
    }

    /** Returns whether RocksDB can open an SST file. Single blocks of the file may still be damaged. */
    public static boolean isOpenable(Path file) {
        try (Options usual = new Options(); SstFileReader reader = new SstFileReader(usual)) {
            reader.open(file.toString());
            return true;
        } catch (RocksDBException e) {
            return false;
        }
    }

    /** Returns the last commit in the listed SST files of an engine that nobody uses; -1 if they have none. */
    static long flushedCommit(Path directory, CommitTag tag) throws IOException {
        // The parent directory has no write-ahead log, so RocksDB replays nothing.
        try (Options options = new Options().setWalDir(String.valueOf(directory.getParent()));
                RocksDB state = RocksDB.openReadOnly(options, directory.toString())) {
            byte[] mark = state.get(RocksEngine.COMMIT);
            return mark == null ? -1 : tag.numberOf(mark);
        } catch (RocksDBException e) {
            throw RocksEngine.failed("cannot be read", e);
        }
    }
}
