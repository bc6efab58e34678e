package io.synod.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * RocksDB as the stores of roles use it: a column family for what is kept once, in which stand whose store it is and the mark
 * of the last commit, and others as the store wants them. A commit is one batch, synced in the log of writes; log files are
 * used again, so that a sync need not wait for a file to grow. That works only with point-in-time recovery, which cuts the
 * log at the first record that it cannot read; {@link StoreDirectory#reached} tells a torn log from a damaged one, and a file
 * beside the engine's names the last synced commit.
 *
 * <p>One thread commits; others may read {@link #db} meanwhile, and must be done before {@link #close}.
 */
public final class RocksEngine implements AutoCloseable {

    /** The record that says whose the store is, as text. */
    public static final byte[] IDENTITY = name("identity");
    /** The record that holds the mark of the last commit ({@link CommitTag#mark}). */
    public static final byte[] COMMIT = name("commit");

    /**
     * How much the engine handles at a time.
     *
     * @param blockBytes how much is read together of what is sorted. The engine holds some 20 bytes in memory for each block
     * @param memtableBytes what is kept in memory before it goes to a sorted file, and so about what a start has to replay
     * @param memtablesMax how many times that may be in memory, while it goes there
     */
    public record Sizes(int blockBytes, long memtableBytes, int memtablesMax) {

        /** Good for reading single records. */
        public static final Sizes USUAL = new Sizes(4 << 10, 16 << 20, 3);
    }

    /** What an engine is opened for. */
    private enum Purpose {
        MAKE, USE, READ
    }

    private static final int LOGS_RECYCLED = 2;
    /** Written out early while a sorted file is made, so that its end does not hold up the syncs of commits. */
    private static final long BYTES_PER_SYNC = 1 << 20;

    /** How RocksDB says what it did when a file took no more bytes. */
    private static final Pattern BEFORE_A_SYNC = Pattern.compile("[Ww]hile (appending|pwrite|fallocate|open|link)");

    private final StoreIdentity identity;
    /** Null where the engine is only read. */
    private final @Nullable SyncedMark mark;
    private final DBOptions options;
    private final ColumnFamilyOptions familyOptions;
    private final WriteOptions synced = new WriteOptions().setSync(true);
    private final SortedFiles sortedFiles;
    private final RocksDB db;
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private long begun;

    private RocksEngine(Path directory, StoreIdentity identity, Purpose purpose, Sizes sizes, List<byte[]> names)
            throws RocksDBException, IOException {
        this.identity = identity;
        boolean create = purpose == Purpose.MAKE;
        mark = purpose == Purpose.READ ? null
                : SyncedMark.open(directory.resolveSibling(SyncedMark.FILE), identity.tag());
        options = new DBOptions().setCreateIfMissing(create).setCreateMissingColumnFamilies(create)
                .setErrorIfExists(create)
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery).setRecycleLogFileNum(LOGS_RECYCLED)
                .setAtomicFlush(true).setBytesPerSync(BYTES_PER_SYNC)
                // A commit that failed is never tried again (rule S2).
                .setMaxBgErrorResumeCount(0)
                .setStatsDumpPeriodSec(0).setStatsPersistPeriodSec(0)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL).setKeepLogFileNum(2);
        // Not compressed: clients' bytes seldom are worth it, and marks of commits must be found in the files.
        familyOptions = new ColumnFamilyOptions().setCompressionType(CompressionType.NO_COMPRESSION)
                .setTableFormatConfig(new BlockBasedTableConfig().setBlockSize(sizes.blockBytes()))
                .setWriteBufferSize(sizes.memtableBytes())
                .setMaxWriteBufferNumber(sizes.memtablesMax());
        sortedFiles = new SortedFiles(directory, options, familyOptions, BYTES_PER_SYNC);
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        descriptors.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, familyOptions));
        names.forEach(family -> descriptors.add(new ColumnFamilyDescriptor(family, familyOptions)));
        try {
            db = purpose == Purpose.READ ? RocksDB.openReadOnly(options, directory.toString(), descriptors, families)
                    : RocksDB.open(options, directory.toString(), descriptors, families);
        } catch (RocksDBException e) {
            closeOptions();
            throw e;
        }
    }

    private static byte[] name(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }

    /** Makes an empty engine that knows whose it is, and closes it. */
    public static void make(Path directory, StoreIdentity identity, byte[]... families) throws IOException {
        loadLibrary(directory.resolveSibling("native"));
        try (RocksEngine engine = new RocksEngine(directory, identity, Purpose.MAKE, Sizes.USUAL, List.of(families));
                WriteBatch batch = new WriteBatch()) {
            engine.begin(0, batch);
            batch.put(engine.family(0), IDENTITY, record(identity));
            engine.commit(batch);
        } catch (RocksDBException e) {
            throw failed("cannot be made", e);
        }
    }

    private static byte[] record(StoreIdentity identity) {
        return (String.join("\n", identity.toLines()) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Opens an engine that is there.
     *
     * @param families the names of the column families beside the first, as it was made with
     */
    public static RocksEngine open(Path directory, StoreIdentity identity, Sizes sizes, byte[]... families)
            throws IOException {
        loadLibrary(directory.resolveSibling("native"));
        return open(directory, identity, Purpose.USE, sizes, families);
    }

    /** Opens an engine that nobody uses, as {@link #open} does, but changes none of its files and takes no commits. */
    public static RocksEngine openToRead(Path directory, StoreIdentity identity, byte[]... families)
            throws IOException {
        RocksDB.loadLibrary();
        return open(directory, identity, Purpose.READ, Sizes.USUAL, families);
    }

    private static RocksEngine open(Path directory, StoreIdentity identity, Purpose purpose, Sizes sizes,
            byte[]... families) throws IOException {
        try {
            RocksEngine engine = new RocksEngine(directory, identity, purpose, sizes, List.of(families));
            engine.requireIdentity();
            return engine;
        } catch (RocksDBException e) {
            throw failed("cannot be opened", e);
        }
    }

    /** Closes itself where it is another's, or cannot tell. */
    private void requireIdentity() throws IOException, RocksDBException {
        boolean own = false;
        try {
            byte[] record = db.get(family(0), IDENTITY);
            own = record != null && StoreIdentity.parse(new String(record, StandardCharsets.UTF_8)).equals(identity);
        } finally {
            if (!own) {
                close();
            }
        }
        if (!own) {
            throw new IOException("its files belong to another store than identity.properties says");
        }
    }

    /** RocksDB unpacks its native code at each start, and would leave it with the system's temporary files when killed. */
    private static void loadLibrary(Path directory) throws IOException {
        Files.createDirectories(directory);
        NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
    }

    /**
     * Says what failed; a disk that was full before anything was synced as {@link DiskFullException}. A sync may find no room either
     * (fsync(2)), and what it leaves on the disk is not known.
     */
    public static IOException failed(String what, RocksDBException cause) {
        Status status = cause.getStatus();
        if (status != null && status.getSubCode() == Status.SubCode.NoSpace
                && BEFORE_A_SYNC.matcher(String.valueOf(status.getState())).find()) {
            return new DiskFullException("the disk is full: " + cause.getMessage(), cause);
        }
        return new IOException("RocksDB " + what + ": " + cause.getMessage(), cause);
    }

    public RocksDB db() {
        return db;
    }

    /** The column families, that of what is kept once first. */
    public ColumnFamilyHandle family(int index) {
        return families.get(index);
    }

    /** Begins a commit: the batch has its mark and nothing else. What it writes comes behind the mark ({@link CommitMarks}). */
    public void begin(long commit, WriteBatch batch) throws RocksDBException {
        batch.clear();
        batch.put(family(0), COMMIT, identity.tag().mark(commit));
        begun = commit;
    }

    /** Makes the batch that was begun durable, all or nothing. */
    public void commit(WriteBatch batch) throws RocksDBException {
        db.write(synced, batch);
        Objects.requireNonNull(mark).set(begun);
    }

    /**
     * Makes many records durable by themselves, all or nothing, and writes them once ({@link SortedFiles}). What a commit says of them comes
     * after it.
     */
    public void addSorted(ColumnFamilyHandle family, SortedFiles.Records records) throws RocksDBException, IOException {
        sortedFiles.add(db, family, records);
    }

    /**
     * Copies what is durable, by links where the disk allows; commits may go on meanwhile.
     *
     * @param directory where to; made here
     */
    public void copyTo(Path directory) throws IOException {
        try (Checkpoint checkpoint = Checkpoint.create(db)) {
            checkpoint.createCheckpoint(directory.toString());
        } catch (RocksDBException e) {
            throw failed("cannot be copied", e);
        }
    }

    /**
     * Lets go of what is in memory, if that is much: what of it is not deleted goes to sorted files, in the background. That is little
     * just after much was deleted.
     *
     * @param family the column family that may have much
     * @param bytesMin how much that is
     */
    public void flushIfLarge(ColumnFamilyHandle family, long bytesMin) throws RocksDBException {
        if (db.getLongProperty(family, "rocksdb.cur-size-active-mem-table") >= bytesMin
                && db.getLongProperty(family, "rocksdb.num-immutable-mem-table") == 0) {
            try (FlushOptions background = new FlushOptions().setWaitForFlush(false)) {
                db.flush(background, families);
            }
        }
    }

    /** Writes all that is in memory to sorted files, and waits for it. */
    public void flush() {
        try (FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
            db.flush(wait, families);
        } catch (RocksDBException e) {
            // All of it is in the log.
        }
    }

    /** Prepares for the end, so that the next start has less to replay. Not to be called after a commit failed. */
    public void settle() {
        flush();
        Objects.requireNonNull(mark).force();
    }

    @Override
    public void close() {
        families.forEach(ColumnFamilyHandle::close);
        db.close();
        closeOptions();
    }

    private void closeOptions() {
        if (mark != null) {
            mark.close();
        }
        sortedFiles.close();
        synced.close();
        familyOptions.close();
        options.close();
    }
}
