package io.synod.node.oldstore;

import io.synod.storage.EngineVersion;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.rocksdb.Status;

/**
 * Reads a family whose keys are instances. The read of a single record fails only for damage that concerns it. One
 * thread uses it.
 *
 * <p>While a family has at most three files and all are in level 0, RocksDB looks for each key in each file, whatever
 * the file's range ({@code FilePicker} in its {@code db/version_set.cc}). A damaged file then fails the reads of all
 * older files, and this class reads those files itself.
 */
final class RecordReader implements AutoCloseable {

    /** An SST file as the MANIFEST lists it. Its first and last instance may be the ends of a deleted range. */
    record ListedFile(Path path, int level, long first, long last) {}

    /** RocksDB 7.9 looks for a missing file under LevelDB's suffix too, and reports that name. */
    private static final Pattern FILE = Pattern.compile("(\\d+)\\.(?:sst|ldb)");
    /** RocksDB names only the number of a file that is not the one which its MANIFEST lists under that number. */
    private static final Pattern FOREIGN_FILE = Pattern.compile("unique ID on table file (\\d{1,18})");
    /** An iterator of earlier versions frees memory twice if it cannot open a file of level 0 behind a deletion. */
    private static final EngineVersion WITH_SAFE_ITERATORS = new EngineVersion(9, 8);

    private final OldEngine engine;
    private final int family;
    /** A record that is read once is not worth keeping in memory. */
    private final ReadOptions once = new ReadOptions().setFillCache(false);
    private @Nullable List<ListedFile> listed;

    RecordReader(OldEngine engine, int family) {
        this.engine = engine;
        this.family = family;
    }

    static byte[] key(long instance) {
        return ByteBuffer.allocate(Long.BYTES).putLong(instance).array();
    }

    static long number(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }

    /** Returns whether a failure says that a file is missing, has wrong bytes or gives none. */
    static boolean isDamage(RocksDBException failure) {
        return !ReadFailures.isOfTheHost(failure)
                && (hasCode(failure, Status.Code.IOError) || hasCode(failure, Status.Code.Corruption)
                // A damaged footer may name a format or a checksum that does not exist.
                        || hasCode(failure, Status.Code.NotSupported));
    }

    /** Throws a failure unless the disk has given bytes, and they were wrong. */
    static void requireWrongBytes(RocksDBException failure) throws RocksDBException {
        if (!hasCode(failure, Status.Code.Corruption) || String.valueOf(failure.getMessage()).contains("IO error")) {
            throw failure;
        }
    }

    private static boolean hasCode(RocksDBException failure, Status.Code code) {
        return failure.getStatus() != null && failure.getStatus().getCode() == code;
    }

    /** Returns the family's files. Of two files that have the same key, the one with the newer record is first. */
    List<ListedFile> files() {
        if (listed == null) {
            listed = engine.db().getColumnFamilyMetaData(engine.family(family)).levels().stream()
                    .flatMap(level -> level.files().stream().map(file -> new ListedFile(engine.pathOf(file.fileName()),
                            level.level(), number(file.smallestKey()), number(file.largestKey()))))
                    .toList();
        }
        return listed;
    }

    /** Returns the record of an instance; null if there is none. */
    byte @Nullable [] read(long instance) throws RocksDBException {
        try {
            return engine.db().get(engine.family(family), once, key(instance));
        } catch (RocksDBException e) {
            if (!isDamage(e)) {
                throw e;
            }
            return readBehind(e, instance);
        }
    }

    private byte @Nullable [] readBehind(RocksDBException failure, long instance) throws RocksDBException {
        List<String> named = filesIn(String.valueOf(failure.getMessage()));
        Predicate<ListedFile> isNamed = file -> named.contains(String.valueOf(file.path().getFileName()));
        // RocksDB has found nothing in the files that are newer than the one it names.
        List<ListedFile> unread = named.isEmpty() ? files() : files().stream().dropWhile(isNamed.negate()).toList();
        if (unread.isEmpty() || unread.getFirst().level() > 0) {
            throw failure;
        }
        byte[] key = key(instance);
        boolean mayBeDeleted = false;
        for (ListedFile file : unread) {
            if (file.first() > instance || file.last() < instance) {
                continue;
            }
            // The reader of a single file does not show which keys the file deletes.
            if (isNamed.test(file) || mayBeDeleted) {
                throw failure;
            }
            try (Options usual = new Options(); SstFileReader reader = new SstFileReader(usual)) {
                reader.open(file.path().toString());
                try (SstFileReaderIterator iterator = reader.newIterator(once)) {
                    iterator.seek(key);
                    iterator.status();
                    if (iterator.isValid() && Arrays.equals(iterator.key(), key)) {
                        return iterator.value();
                    }
                }
                mayBeDeleted = reader.getTableProperties().getNumDeletions() > 0;
            }
        }
        return null;
    }

    private static List<String> filesIn(String message) {
        return Stream.concat(FILE.matcher(message).results().map(name -> name.group(1) + ".sst"),
                FOREIGN_FILE.matcher(message).results()
                        .map(number -> String.format(Locale.ROOT, "%06d.sst", Long.parseLong(number.group(1)))))
                .toList();
    }

    /** Returns an iterator, which damage in any file may fail. */
    RocksIterator iterator() throws RocksDBException {
        if (EngineVersion.running().isBefore(WITH_SAFE_ITERATORS)) {
            for (ListedFile file : files()) {
                if (file.level() == 0) {
                    OldEngine.tryToOpen(file.path());
                }
            }
        }
        return engine.db().newIterator(engine.family(family), once);
    }

    @Override
    public void close() {
        once.close();
    }
}
