package io.synod.storage;

import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.runtime.thread.Activities;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Wraps RocksDB for a learner's store, and reads an acceptor's store of an earlier format. The first column family
 * holds the state records, among them the store's identity and the mark of the last commit; a store adds other families
 * as it needs them. A commit is one batch, synced in the write-ahead log. Point-in-time recovery cuts the log at the
 * first unreadable record; {@link StoreDirectory#reached} tells a torn log from a damaged log, and a file beside the
 * engine's directory names the last synced commit.
 *
 * <p>An old acceptor reused its log files. RocksDB knows such a file by the types of its records, and needs no option
 * to read it but point-in-time recovery, which ends at the first record of the file's former use.
 *
 * <p>One thread commits. Other threads may read, flush, purge and delete files meanwhile, and must finish before
 * {@link #close}.
 */
public final class RocksEngine implements AutoCloseable {

    /** The key of the record that holds the store's identity, as text. */
    public static final byte[] IDENTITY = name("identity");
    /** The record that holds the mark of the last commit ({@link CommitTag#mark}). */
    public static final byte[] COMMIT = name("commit");

    /** This many bytes stay in memory before they go to an SST file, so a start replays about as many. */
    static final long MEMTABLE_BYTES = 16 << 20;

    /** The purpose for which an engine is opened. */
    enum Purpose {
        MAKE, USE, READ
    }

    /** How much damage of SST files an engine puts up with ({@link TolerantOpening}). */
    enum Checks {
        /** RocksDB's paranoid checks are on, and each file must have its size. */
        EVERY_FILE,
        /** RocksDB's paranoid checks are on. They may overlook a missing file until it is read. */
        PARANOID,
        /** Only reads fail. A failed compaction is tried again each second. */
        LENIENT
    }

    private static final Logger logger = Logger.of(RocksEngine.class);

    /** So many bytes of an SST file are read together, which suits reads of single records. */
    private static final int BLOCK_BYTES = 4 << 10;
    /** This count includes the memtables that are being written to SST files. */
    private static final int MEMTABLES_MAX = 3;
    /** The index of a file has a whole key only for one of so many blocks, and differences for the others. */
    private static final int INDEX_RESTART_INTERVAL = 16;
    /** Each flush adds to RocksDB's list of files, and a start reads the whole list. At this size it is rewritten. */
    static final long MANIFEST_BYTES_MAX = 16 << 20;
    private static final long INFO_LOG_BYTES_MAX = 16 << 20;

    /** Matches RocksDB's messages for the operations that can run out of room before a sync, also on Windows. */
    private static final Pattern BEFORE_A_SYNC = Pattern.compile("[Ww]hile (appending|pwrite|fallocate|open|link)"
            + "|WriteFile|Failed to (pre-allocate|create a NewWritableFile|link)");
    private static final Pattern TOO_MANY_FILES = Pattern.compile("[Ww]hile (re)?open.*: Too many open files");

    private final Path directory;
    private final StoreIdentity identity;
    /** The mark is null if the engine is open only for reading. */
    private final @Nullable SyncedMark mark;
    private final DBOptions options;
    private final ColumnFamilyOptions familyOptions;
    private final WriteOptions synced = new WriteOptions().setSync(true);
    private final SortedFiles sortedFiles;
    private final RocksDB db;
    private final FilePurge purge;
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    /** The watch is null if RocksDB itself stops after a failed flush. */
    private @Nullable FlushWatch flushWatch;
    private long begun;

    private RocksEngine(Path directory, StoreIdentity identity, Purpose purpose, Checks checks, List<byte[]> names)
            throws RocksDBException, IOException {
        this.directory = directory;
        this.identity = identity;
        boolean create = purpose == Purpose.MAKE;
        mark = purpose == Purpose.READ ? null
                : SyncedMark.open(directory.resolveSibling(SyncedMark.FILE), identity.tag());
        WriteSteps steps = purpose == Purpose.USE ? WriteSteps.of(directory) : WriteSteps.LARGE;
        options = new DBOptions().setCreateIfMissing(create).setCreateMissingColumnFamilies(create)
                .setErrorIfExists(create).setParanoidChecks(checks != Checks.LENIENT)
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                .setAtomicFlush(true).setMaxManifestFileSize(MANIFEST_BYTES_MAX)
                .setWritableFileMaxBufferSize(steps.bytes()).setBytesPerSync(steps.bytes())
                .setStrictBytesPerSync(steps.awaitsEach())
                // A commit that failed is never tried again (rule S2).
                .setMaxBgErrorResumeCount(0)
                .setStatsDumpPeriodSec(0).setStatsPersistPeriodSec(0)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL).setKeepLogFileNum(2);
        if (identity.role() == RoleType.LEARNER) {
            // With a bound, RocksDB opens most files only when they are read. An old acceptor has few files.
            options.setMaxOpenFiles(FileBudget.ofThisProcess().segments()).setTableCacheNumshardbits(2)
                    .setSkipStatsUpdateOnDbOpen(true);
        }
        if (Activities.areRecorded()) {
            // RocksDB's own threads flush and compact, and only its own log says when.
            options.setInfoLogLevel(InfoLogLevel.INFO_LEVEL).setMaxLogFileSize(INFO_LOG_BYTES_MAX);
        }
        // Compression is off: it slows reads (decision 43), and commit marks must be found in the files.
        familyOptions = new ColumnFamilyOptions().setCompressionType(CompressionType.NO_COMPRESSION)
                .setTableFormatConfig(EngineVersion.portableTables().setBlockSize(BLOCK_BYTES)
                        .setIndexBlockRestartInterval(INDEX_RESTART_INTERVAL))
                .setWriteBufferSize(MEMTABLE_BYTES)
                // An erasure rewrites whole files, so a merge makes none that is larger than a flush would.
                .setTargetFileSizeBase(MEMTABLE_BYTES)
                .setMaxWriteBufferNumber(MEMTABLES_MAX);
        if (checks == Checks.LENIENT) {
            // Commits must not wait for a compaction that cannot succeed.
            familyOptions.setLevel0SlowdownWritesTrigger(Integer.MAX_VALUE)
                    .setLevel0StopWritesTrigger(Integer.MAX_VALUE)
                    .setSoftPendingCompactionBytesLimit(0).setHardPendingCompactionBytesLimit(0);
            options.setMaxLogFileSize(INFO_LOG_BYTES_MAX);
        }
        sortedFiles = new SortedFiles(directory, options, familyOptions, steps, FileChannel::open);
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
        purge = new FilePurge(db, directory, families, sortedFiles);
    }

    private static byte[] name(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }

    /** Creates an empty engine that records the store's identity, and closes the engine. */
    public static void make(Path directory, StoreIdentity identity, byte[]... families) throws IOException {
        NativeCode.load(null);
        try (RocksEngine engine =
                new RocksEngine(directory, identity, Purpose.MAKE, Checks.EVERY_FILE, List.of(families));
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
     * Opens an existing engine.
     *
     * @param families the names of the column families after the first, as they were given when the engine was created
     */
    public static RocksEngine open(Path directory, StoreIdentity identity, byte[]... families) throws IOException {
        SortedFiles.deleteLeftovers(directory);
        return open(directory, identity, Purpose.USE, Checks.EVERY_FILE, List.of(families));
    }

    /** Opens an engine as {@link #open} does, but changes none of its files and takes no commits. */
    public static RocksEngine openToRead(Path directory, StoreIdentity identity, byte[]... families)
            throws IOException {
        return open(directory, identity, Purpose.READ, Checks.EVERY_FILE, List.of(families));
    }

    static RocksEngine open(Path directory, StoreIdentity identity, Purpose purpose, Checks checks,
            List<byte[]> families) throws IOException {
        NativeCode.load(null);
        EngineVersion.running().requireKnownFormats(directory);
        EngineFiles.requireOpenable(directory);
        try {
            RocksEngine engine = new RocksEngine(directory, identity, purpose, checks, families);
            engine.requireIdentity();
            if (checks == Checks.EVERY_FILE) {
                engine.requireSortedFiles();
            } else if (checks == Checks.LENIENT && purpose == Purpose.USE) {
                engine.flushWatch = new FlushWatch(engine);
            }
            return engine;
        } catch (RocksDBException e) {
            Path sorted = null;
            if (e.getStatus() != null && e.getStatus().getCode() != Status.Code.IOError) {
                EngineVersion.running().requireNoLaterWriter(directory, String.valueOf(e.getMessage()));
                sorted = EngineFiles.unreadableSortedFile(directory);
            }
            throw failed(sorted == null ? "cannot be opened" : "cannot be opened, and cannot read " + sorted, e);
        }
    }

    /**
     * Gives the copy of a store to another node. A failure may leave the copy unusable, so nobody may rely on it yet.
     *
     * @param store the directory with the store's identity and its engine
     * @param id the id of the node
     * @param storageId names the node's new store
     */
    public static void handOver(Path store, int id, StorageId storageId) throws IOException {
        Path file = store.resolve(StoreDirectory.IDENTITY);
        Path directory = store.resolve("engine");
        StoreIdentity former = StoreIdentity.read(file);
        StoreIdentity identity = new StoreIdentity(former.cluster(), former.role(), id, storageId, former.tag());
        NativeCode.load(null);
        EngineFiles.requireOpenable(directory);
        try (Options usual = new Options();
                RocksEngine engine = open(directory, former,
                        RocksDB.listColumnFamilies(usual, directory.toString()).stream()
                                .filter(name -> !Arrays.equals(name, RocksDB.DEFAULT_COLUMN_FAMILY))
                                .toArray(byte[][]::new))) {
            engine.db.put(engine.family(0), engine.synced, IDENTITY, record(identity));
            engine.flush();
        } catch (RocksDBException e) {
            throw failed("cannot be handed over", e);
        }
        StoreFiles.write(file, identity.toLines());
    }

    /** Closes the engine and throws if an SST file is missing or cut short. RocksDB has not opened them all. */
    private void requireSortedFiles() throws IOException {
        for (var file : db.getLiveFilesMetaData()) {
            Path path = directory.resolve(file.fileName().replace("/", ""));
            // A merge may have deleted the file meanwhile.
            if (path.toFile().length() != file.size()
                    && db.getLiveFilesMetaData().stream().anyMatch(live -> live.fileName().equals(file.fileName()))) {
                close();
                throw new IOException(path + " is missing, or does not have its " + file.size() + " bytes");
            }
        }
    }

    /** Closes the engine and throws if its identity record is missing, unreadable or another store's. */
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

    /**
     * Converts a failure of RocksDB. A disk that was full before anything was synced gives {@link DiskFullException}. A
     * sync that finds no room (fsync(2)) does not, because the disk's contents are then unknown. Too many open files
     * give {@link ResourceExhaustedException}.
     */
    public static IOException failed(String what, RocksDBException cause) {
        Status status = cause.getStatus();
        if (status != null && status.getSubCode() == Status.SubCode.NoSpace
                && BEFORE_A_SYNC.matcher(String.valueOf(status.getState())).find()) {
            return new DiskFullException("the disk is full: " + cause.getMessage(), cause);
        }
        if (status != null && TOO_MANY_FILES.matcher(String.valueOf(status.getState())).find()) {
            return new ResourceExhaustedException("RocksDB " + what + ": " + cause.getMessage(), cause);
        }
        return new IOException("RocksDB " + what + ": " + cause.getMessage(), cause);
    }

    public Path directory() {
        return directory;
    }

    public StoreIdentity identity() {
        return identity;
    }

    SortedFiles sortedFiles() {
        return sortedFiles;
    }

    /** @throws IOException if the engine's flushes have kept failing, and RocksDB itself does not say so */
    void requireFlushing() throws IOException {
        if (flushWatch != null) {
            flushWatch.requireFlushing();
        }
    }

    public RocksDB db() {
        return db;
    }

    /** Returns what removes dead records from this engine's files. */
    public FilePurge purge() {
        return purge;
    }

    /** Returns a column family. Index 0 is the family of the state records. */
    public ColumnFamilyHandle family(int index) {
        return families.get(index);
    }

    /** Returns the number of the last commit; -1 if its mark is missing or wrong. */
    long lastCommit() throws RocksDBException {
        byte[] last = db.get(family(0), COMMIT);
        return last == null ? -1 : identity.tag().numberOf(last);
    }

    /** Begins a commit by leaving only its mark in the batch. The writes follow the mark ({@link CommitMarks}). */
    public void begin(long commit, WriteBatch batch) throws RocksDBException {
        batch.clear();
        batch.put(family(0), COMMIT, identity.tag().mark(commit));
        begun = commit;
    }

    /** Makes the batch that was begun durable, all or nothing. */
    public void commit(WriteBatch batch) throws RocksDBException {
        long begunNanos = System.nanoTime();
        db.write(synced, batch);
        long syncedNanos = System.nanoTime();
        Activities.recordIfSlow("learner's sync", syncedNanos - begunNanos);
        Objects.requireNonNull(mark).set(begun);
        Activities.recordIfSlow("work after a sync", System.nanoTime() - syncedNanos);
    }

    /**
     * Makes many records durable outside a commit, all or none, and writes them only once ({@link SortedFiles}). A
     * commit that refers to the records must come afterwards.
     *
     * @param isUrgent whether the file is written as fast as possible, even if that delays other syncs on the disk
     */
    public void addSorted(ColumnFamilyHandle family, SortedFiles.Records records, boolean isUrgent)
            throws RocksDBException, IOException {
        long begunNanos = System.nanoTime();
        sortedFiles.add(db, family, records, isUrgent);
        Activities.record("sorted file", System.nanoTime() - begunNanos);
    }

    /**
     * Copies the durable state, by links where the disk allows, while commits may go on.
     *
     * @param directory the target directory, which this method creates
     */
    public void copyTo(Path directory) throws IOException {
        try (Checkpoint checkpoint = Checkpoint.create(db)) {
            checkpoint.createCheckpoint(directory.toString());
        } catch (RocksDBException e) {
            throw failed("cannot be copied", e);
        }
    }

    /** Writes all memtables to SST files, and waits until they are written. */
    public void flush() {
        try (FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
            db.flush(wait, families);
        } catch (RocksDBException e) {
            // The write-ahead log still holds every record.
            logger.warn("RocksDB could not write its SST files in {}: {}", db.getName(), e.toString());
        }
    }

    /** Flushes, and throws if the engine has failed in another way than by a compaction that met damage. */
    void flushUnlessStoppedByDamage() throws RocksDBException {
        try (FlushOptions wait = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            db.flush(wait, families);
        } catch (RocksDBException e) {
            if (!ReadFailures.suggestsDamage(e)) {
                throw e;
            }
        }
    }

    /** Prepares for closing, so that the next start replays less. It must not be called after a failed commit. */
    public void settle() {
        flush();
        Objects.requireNonNull(mark).force();
    }

    @Override
    public void close() {
        if (flushWatch != null) {
            flushWatch.close();
        }
        families.forEach(ColumnFamilyHandle::close);
        db.close();
        purge.close();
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
