package io.synod.storage;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/**
 * Reads a family whose keys are instances. The read of a single record fails only for damage that concerns it.
 *
 * <p>While a family has at most three files and all are in level 0, RocksDB looks for each key in each file, whatever
 * the file's range ({@code FilePicker} in its {@code db/version_set.cc}). A damaged file then fails the reads of all
 * older files, and this class reads those files itself.
 */
public final class RecordReader implements AutoCloseable {

    private final RocksEngine engine;
    private final int family;
    private final ReadOptions options;
    private final Map<Path, SstFileReader> opened = new HashMap<>();
    private List<ListedFile> files = List.of();

    public RecordReader(RocksEngine engine, int family, ReadOptions options) {
        this.engine = engine;
        this.family = family;
        this.options = options;
    }

    /** Returns the record of an instance; null if there is none. */
    public byte @Nullable [] read(long instance) throws RocksDBException {
        try {
            return engine.db().get(engine.family(family), options, FileSpan.key(instance));
        } catch (RocksDBException e) {
            return readBehind(e, instance);
        }
    }

    private byte @Nullable [] readBehind(RocksDBException failure, long instance) throws RocksDBException {
        List<String> named = ReadFailures.filesIn(ReadFailures.damageIn(failure));
        Predicate<ListedFile> isNamed = file -> named.contains(file.name());
        if (files.stream().noneMatch(isNamed)) {
            files = ListedFile.of(engine, family);
        }
        // RocksDB has found nothing in the files that are newer than the one it names.
        List<ListedFile> unread = named.isEmpty() ? files : files.stream().dropWhile(isNamed.negate()).toList();
        if (unread.isEmpty() || unread.getFirst().level() > 0) {
            throw failure;
        }
        byte[] key = FileSpan.key(instance);
        boolean mayBeDeleted = false;
        for (ListedFile file : unread) {
            if (file.first() > instance || file.last() < instance) {
                continue;
            }
            // The reader of a single file does not show which keys the file deletes.
            if (isNamed.test(file) || mayBeDeleted) {
                throw failure;
            }
            SstFileReader reader = open(file.path());
            try (SstFileReaderIterator iterator = reader.newIterator(options)) {
                iterator.seek(key);
                iterator.status();
                if (iterator.isValid() && Arrays.equals(iterator.key(), key)) {
                    return iterator.value();
                }
            }
            mayBeDeleted = reader.getTableProperties().getNumDeletions() > 0;
        }
        return null;
    }

    /** Returns an iterator, which damage in any file may fail. */
    public RocksIterator iterator() throws RocksDBException {
        if (EngineVersion.running().mayCrashOnUnopenableFile() && options.readTier() != ReadTier.MEMTABLE_TIER) {
            for (ListedFile file : ListedFile.of(engine, family).stream().filter(each -> each.level() == 0).toList()) {
                try (SstFileReader reader = engine.sortedFiles().reader()) {
                    reader.open(file.path().toString());
                } catch (RocksDBException e) {
                    // A merge may have deleted the file meanwhile.
                    if (ListedFile.of(engine, family).contains(file)) {
                        throw e;
                    }
                }
            }
        }
        return engine.db().newIterator(engine.family(family), options);
    }

    private SstFileReader open(Path file) throws RocksDBException {
        SstFileReader reader = opened.get(file);
        if (reader == null) {
            reader = engine.sortedFiles().reader();
            try {
                reader.open(file.toString());
            } catch (RocksDBException e) {
                reader.close();
                throw e;
            }
            opened.put(file, reader);
        }
        return reader;
    }

    @Override
    public void close() {
        opened.values().forEach(SstFileReader::close);
    }
}
