package io.synod.node.oldstore;

import io.synod.protocol.Bytes;
import io.synod.storage.EngineFiles;
import io.synod.storage.EngineVersion;
import io.synod.storage.FileBudget;
import io.synod.storage.NativeCode;
import io.synod.storage.ResourceExhaustedException;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;

/**
 * The RocksDB of a store that nobody uses, open only for reading. The first column family has the state records, among
 * them the store's identity and the mark of the last commit. Thread-safe until it is closed.
 *
 * <p>Point-in-time recovery ends a write-ahead log at its first unreadable record, and a reused log at the first record
 * of its former use. {@link CommitMarks} tells a torn log from a damaged one.
 */
final class OldEngine implements AutoCloseable {

    /** The key of the record that has the store's identity, as text. */
    static final Bytes IDENTITY = Bytes.ofUtf8("identity");
    /** The key of the record that has the mark of the last commit. */
    static final Bytes COMMIT = Bytes.ofUtf8("commit");

    private final Path directory;
    private final StoreIdentity identity;
    private final DBOptions options;
    private final ColumnFamilyOptions familyOptions = new ColumnFamilyOptions();
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private final RocksDB db;
    private final Map<Bytes, Bytes> state = new LinkedHashMap<>();

    private OldEngine(Path directory, StoreIdentity identity, boolean isParanoid, List<String> names)
            throws RocksDBException {
        this.directory = directory;
        this.identity = identity;
        // With a bound, RocksDB opens most files only when they are read.
        options = new DBOptions().setParanoidChecks(isParanoid).setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                .setAtomicFlush(true).setMaxOpenFiles(FileBudget.ofThisProcess().segments())
                .setTableCacheNumshardbits(2).setSkipStatsUpdateOnDbOpen(true);
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        descriptors.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, familyOptions));
        names.forEach(name -> descriptors
                .add(new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.US_ASCII), familyOptions)));
        try {
            db = RocksDB.openReadOnly(options, directory.toString(), descriptors, families);
        } catch (RocksDBException e) {
            familyOptions.close();
            options.close();
            throw e;
        }
    }

    /**
     * Opens an engine that has all its files. Single blocks of them may be damaged.
     *
     * @param families the names of the column families after the first
     */
    static OldEngine open(Path directory, StoreIdentity identity, List<String> families) throws IOException {
        OldEngine engine = open(directory, identity, true, families);
        try {
            engine.requireAllFiles();
            return engine;
        } catch (IOException e) {
            engine.close();
            throw e;
        }
    }

    /**
     * Opens an engine although SST files outside its first column family are damaged or missing. That may need
     * RocksDB's paranoid checks off, and then RocksDB also skips bad records in its write-ahead log. So the log must
     * give the same state with and without those checks.
     */
    static OldEngine openDespiteDamage(Path directory, StoreIdentity identity, List<String> families)
            throws IOException {
        Path manifest = EngineFiles.manifest(directory);
        if (EngineFiles.soundBytes(manifest) < Files.size(manifest)) {
            // If a file is missing, the last record was not torn: it had replaced that file, and is damaged.
            return open(directory, identity, families);
        }
        try {
            return open(directory, identity, true, families);
        } catch (IOException e) {
            if (!(e.getCause() instanceof RocksDBException failure && RecordReader.isDamage(failure))) {
                throw e;
            }
            try (OldEngine strict = open(directory, identity, List.of())) {
                OldEngine lenient = open(directory, identity, false, families);
                if (lenient.state.equals(strict.state)) {
                    return lenient;
                }
                lenient.close();
                throw new IOException("a write-ahead log (*.log) in " + directory + " is damaged", e);
            }
        }
    }

    private static OldEngine open(Path directory, StoreIdentity identity, boolean isParanoid, List<String> families)
            throws IOException {
        NativeCode.load(null);
        EngineFormats formats = new EngineFormats(EngineVersion.running(), directory);
        formats.requireKnown();
        EngineFiles.requireOpenable(directory);
        try {
            OldEngine engine = new OldEngine(directory, identity, isParanoid, families);
            try {
                engine.readState();
                return engine;
            } catch (IOException | RocksDBException e) {
                engine.close();
                throw e;
            }
        } catch (RocksDBException e) {
            String what = "cannot be opened";
            if (e.getStatus() != null && e.getStatus().getCode() != Status.Code.IOError) {
                formats.requireNoLaterWriter(String.valueOf(e.getMessage()));
                // For some damage in an SST file, RocksDB names only the MANIFEST.
                what += EngineFiles.files(directory, ".sst").stream().filter(file -> !isOpenable(file)).findFirst()
                        .map(file -> ", and cannot read " + file).orElse("");
            }
            throw failed(what, e);
        }
    }

    private static boolean isOpenable(Path file) {
        try {
            tryToOpen(file);
            return true;
        } catch (RocksDBException e) {
            return false;
        }
    }

    /** Throws if RocksDB cannot open an SST file. */
    static void tryToOpen(Path file) throws RocksDBException {
        try (Options usual = new Options(); SstFileReader reader = new SstFileReader(usual)) {
            reader.open(file.toString());
        }
    }

    private void readState() throws IOException, RocksDBException {
        try (RocksIterator iterator = db.newIterator(family(0))) {
            for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
                state.put(Bytes.wrap(iterator.key()), Bytes.wrap(iterator.value()));
            }
            iterator.status();
        }
        Bytes named = state.remove(IDENTITY);
        if (named == null || !StoreIdentity.parse(named.utf8()).equals(identity)) {
            throw new IOException("its files belong to another store than identity.properties says");
        }
    }

    /** Throws if an SST file is missing, is cut short or cannot be opened. RocksDB has not opened them all. */
    private void requireAllFiles() throws IOException {
        for (var file : db.getLiveFilesMetaData()) {
            Path path = pathOf(file.fileName());
            if (Files.notExists(path) || Files.size(path) != file.size()) {
                throw new IOException(path + " is missing, or does not have its " + file.size() + " bytes");
            }
            try {
                tryToOpen(path);
            } catch (RocksDBException e) {
                throw failed("cannot read " + path, e);
            }
        }
    }

    /** Converts a failure of RocksDB. An error of the host gives {@link ResourceExhaustedException}. */
    static IOException failed(String what, RocksDBException cause) {
        String message = "RocksDB " + what + ": " + cause.getMessage();
        return ReadFailures.isOfTheHost(cause) ? new ResourceExhaustedException(message, cause)
                : new IOException(message, cause);
    }

    /** Returns the path of a file that RocksDB's metadata names. */
    Path pathOf(String name) {
        return directory.resolve(name.replace("/", ""));
    }

    RocksDB db() {
        return db;
    }

    /** Returns a column family. Index 0 is the family of the state records. */
    ColumnFamilyHandle family(int index) {
        return families.get(index);
    }

    /** Returns the state records, without the identity and the mark of the last commit. */
    Map<Bytes, Bytes> state() {
        Map<Bytes, Bytes> records = new LinkedHashMap<>(state);
        records.remove(COMMIT);
        return records;
    }

    /** @throws IOException if a commit that was durable cannot be read */
    void requireAllCommits() throws IOException {
        long last = identity.tag().numberOf(state.getOrDefault(COMMIT, Bytes.EMPTY).toByteArray());
        if (last < 0) {
            throw new IOException("it does not say which commit was the last");
        }
        new CommitCheck(directory, identity.tag()).requireAllThrough(last);
    }

    @Override
    public void close() {
        families.forEach(ColumnFamilyHandle::close);
        db.close();
        familyOptions.close();
        options.close();
    }
}
