package io.synod.node.learner.storage;

import io.synod.node.learner.record.LogRecords;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.storage.CheckedLines;
import io.synod.storage.EngineFiles;
import io.synod.storage.ReadFailures;
import io.synod.storage.RocksEngine;
import io.synod.storage.StoreIdentity;
import io.synod.storage.WalReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.rocksdb.TableProperties;

/**
 * Reads a learner's store that RocksDB cannot open, file by file and without its MANIFEST. It changes no file.
 *
 * <p>Files do not say which of them is newer, nor which records they delete. That does little harm, since all records
 * of one instance differ only in the erasures that they lack, unless one is of a former log. Not thread-safe.
 */
final class SalvagedLog implements LogReader {

    /** An SST file, and bounds on its keys. */
    private record SstFile(Path path, long first, long last) {}

    /** The note beside the engine that repeats the id of the log. */
    static final String LOG_ID = "log-id";

    private final Options options = new Options();
    private final ReadOptions once = new ReadOptions().setFillCache(false);
    private final NavigableMap<byte[], Bytes> state = new TreeMap<>(Arrays::compareUnsigned);
    private final NavigableMap<Long, byte[]> loggedInstances = new TreeMap<>();
    private final NavigableMap<Long, byte[]> loggedSnapshots = new TreeMap<>();
    private final List<SstFile> instanceFiles = new ArrayList<>();
    private final List<SstFile> snapshotFiles = new ArrayList<>();
    private final NavigableMap<Long, Integer> snapshots = new TreeMap<>();
    /** The logs that the files name, the most reliable first. */
    private final Set<LogId> logs = new LinkedHashSet<>();
    private final LongSummaryStatistics seen = new LongSummaryStatistics();
    private final Path store;
    private final @Nullable Continuation former;
    private boolean deletesRange;
    private @Nullable Path openPath;
    private @Nullable SstFileReader open;

    /** @param former what the cluster's log takes over from former logs; null for nothing */
    SalvagedLog(Path store, @Nullable Continuation former) {
        this.store = store;
        this.former = former;
    }

    /**
     * Finds out what the files hold. It is called once, before the other methods.
     *
     * @throws IOException if a file cannot be read for another reason than damage, or no file names the log
     */
    LogTable.Loaded load() throws IOException {
        List<Path> unnamed = new ArrayList<>();
        for (Path file : files(".sst")) {
            inspect(file, unnamed);
        }
        LogTable.Loaded flushed = RocksLogContents.parse(state);
        // A truncation that no SST file has yet may lie in the damaged part of a write-ahead log.
        deletesRange |=
                former != null && former.ends(flushed.logId()) && flushed.last() > former.lastOf(flushed.logId());
        readWriteAheadLogs();
        LogTable.Loaded noted = RocksLogContents.parse(state);
        logs.add(noted.logId());
        CheckedLines.read(store.resolve(LOG_ID)).sound().forEach(line -> logs.add(LogId.parse(line)));
        logs.remove(LogId.UNKNOWN);
        for (Path file : unnamed) {
            sortIn(file);
        }
        loggedInstances.keySet().forEach(seen::accept);
        loggedSnapshots.forEach(this::noteSnapshot);
        for (SstFile file : snapshotFiles) {
            forEach(file.path, (key, record) -> noteSnapshot(LogRecords.number(key), record));
        }
        // An iterator reads ahead, and so misses the record next to a damaged block. Each snapshot has a mark.
        for (long at : noted.marks().tailMap(snapshots.isEmpty() ? 0 : snapshots.lastKey(), false).keySet()) {
            noteSnapshot(at, readSnapshot(at));
        }
        // A file that is out of date names a former log.
        LogId log = Stream.concat(logs.stream().filter(id -> former == null || !former.ends(id)), logs.stream())
                .findFirst().orElse(LogId.UNKNOWN);
        if (!log.isKnown() && seen.getCount() > 0) {
            throw new IOException("none of its files says of which log its instances are");
        }
        long last = Math.max(Math.max(noted.last(), seen.getMax()), snapshots.isEmpty() ? 0 : snapshots.lastKey());
        // A log that was never cut has no record of its first instance, but has the record of its identity.
        long first = state.containsKey(LogRecords.FIRST) || identity() != null ? noted.first()
                : Math.min(seen.getMin(), last + 1);
        return new LogTable.Loaded(0, log, first, last, noted.marks(), snapshots.tailMap(first - 1, true),
                noted.erasures());
    }

    private List<Path> files(String suffix) throws IOException {
        return EngineFiles.files(store.resolve("engine"), suffix).stream()
                .filter(file -> EngineFiles.numberOf(file) > 0).sorted(Comparator.comparingLong(EngineFiles::numberOf))
                .toList();
    }

    private void inspect(Path file, List<Path> unnamed) throws IOException {
        try {
            TableProperties properties = reader(file).getTableProperties();
            byte[] key = seek(file, SstFileReaderIterator::seekToFirst, SstFileReaderIterator::key);
            // The keys of state records are words, and the highest byte of an instance is 0.
            if (properties.getColumnFamilyId() == 0 || key != null && key[0] != 0) {
                forEach(file, (name, record) -> state.put(name, Bytes.wrap(record)));
            } else if (properties.getColumnFamilyId() == RocksLogTable.SNAPSHOTS) {
                snapshotFiles.add(new SstFile(file, 0, Long.MAX_VALUE));
            } else {
                deletesRange |= properties.getNumRangeDeletions() > 0;
                unnamed.add(file);
            }
        } catch (RocksDBException e) {
            requireDamage(e);
        }
    }

    /** A file that was added to the engine as a whole names no column family, so its records must tell. */
    private void sortIn(Path file) throws IOException {
        byte[] record = seek(file, SstFileReaderIterator::seekToFirst, SstFileReaderIterator::value);
        if (record != null && isSnapshot(record)) {
            snapshotFiles.add(new SstFile(file, 0, Long.MAX_VALUE));
            return;
        }
        byte[] first = seek(file, SstFileReaderIterator::seekToFirst, SstFileReaderIterator::key);
        byte[] last = seek(file, SstFileReaderIterator::seekToLast, SstFileReaderIterator::key);
        Stream.of(first, last).filter(key -> key != null && key[0] == 0).mapToLong(LogRecords::number).forEach(seen);
        instanceFiles.add(new SstFile(file, first == null ? 0 : LogRecords.number(first),
                last == null ? Long.MAX_VALUE : LogRecords.number(last)));
    }

    private void readWriteAheadLogs() throws IOException {
        try (WalReader commits = new WalReader() {
            @Override
            public void put(int family, byte[] key, byte[] record) {
                if (family == 0) {
                    state.put(key, Bytes.wrap(record));
                } else {
                    (family == RocksLogTable.LOG ? loggedInstances : loggedSnapshots).put(LogRecords.number(key),
                            record);
                }
            }

            @Override
            public void deleteRange(int family, byte[] first, byte[] end) {
                deletesRange |= family == RocksLogTable.LOG;
            }
        }) {
            for (Path file : files(".log")) {
                commits.read(file);
            }
        } catch (RocksDBException e) {
            throw RocksEngine.failed("cannot read a write-ahead log", e);
        }
    }

    private void noteSnapshot(long instance, byte[] record) {
        if (record.length > 0 && isCurrent(instance, record)) {
            logs.add(new LogId(LogRecords.number(record)));
            snapshots.put(instance, record.length);
        }
    }

    /** Returns whether a snapshot is not one that a new log has cut off. */
    private boolean isCurrent(long instance, byte[] snapshot) {
        LogId log = new LogId(LogRecords.number(snapshot));
        return former != null && former.ends(log) ? instance <= former.lastOf(log)
                : logs.contains(log) || logs.stream().allMatch(id -> former != null && former.ends(id));
    }

    private boolean isSnapshot(byte[] record) {
        LogId log = record.length < Long.BYTES ? LogId.UNKNOWN : new LogId(LogRecords.number(record));
        return logs.contains(log) || former != null && former.ends(log);
    }

    /** Returns whose store the engine's own record says that this is; null if that record is lost. */
    @Nullable
    StoreIdentity identity() throws IOException {
        Bytes record = state.get(RocksEngine.IDENTITY);
        return record == null ? null : StoreIdentity.parse(new String(record.toByteArray(), StandardCharsets.UTF_8));
    }

    /** Returns the instance after which the files may also have records that a new log has cut off. */
    long unambiguousThrough() {
        long through = Long.MAX_VALUE;
        for (Continuation step = former; step != null && deletesRange; step = step.earlier()) {
            through = Math.min(through, step.instance());
        }
        return through;
    }

    @Override
    public byte[] read(long instance) throws IOException {
        return find(instance, loggedInstances, instanceFiles, record -> record.length > 0 && !isSnapshot(record));
    }

    @Override
    public byte[] readSnapshot(long instance) throws IOException {
        return find(instance, loggedSnapshots, snapshotFiles, record -> isCurrent(instance, record));
    }

    private byte[] find(long instance, Map<Long, byte[]> logged, List<SstFile> files, Predicate<byte[]> isWanted)
            throws IOException {
        byte[] record = logged.get(instance);
        if (record != null && isWanted.test(record)) {
            return record;
        }
        byte[] key = LogRecords.number(instance);
        for (int at = 0; at < files.size(); at++) {
            SstFile file = files.get(at);
            if (file.first <= instance && instance <= file.last) {
                record = seek(file.path, records -> records.seek(key),
                        records -> Arrays.equals(records.key(), key) ? records.value() : new byte[0]);
                if (record != null && record.length > 0 && isWanted.test(record)) {
                    // The next read most likely needs the same file.
                    Collections.swap(files, 0, at);
                    return record;
                }
            }
        }
        return new byte[0];
    }

    /** Reads the records of a file from both its ends, up to any damage. */
    private void forEach(Path file, BiConsumer<byte[], byte[]> sink) throws IOException {
        for (boolean isForward : List.of(true, false)) {
            try (SstFileReaderIterator records = reader(file).newIterator(once)) {
                Runnable start = isForward ? records::seekToFirst : records::seekToLast;
                Runnable step = isForward ? records::next : records::prev;
                for (start.run(); records.isValid(); step.run()) {
                    sink.accept(records.key(), records.value());
                }
                records.status();
                return;
            } catch (RocksDBException e) {
                requireDamage(e);
            }
        }
    }

    /** Returns a part of the record at some place of a file; null if there is none, or it is damaged. */
    private byte @Nullable [] seek(Path file, Consumer<SstFileReaderIterator> place,
            Function<SstFileReaderIterator, byte[]> part) throws IOException {
        try (SstFileReaderIterator records = reader(file).newIterator(once)) {
            place.accept(records);
            records.status();
            return records.isValid() ? part.apply(records) : null;
        } catch (RocksDBException e) {
            requireDamage(e);
            return null;
        }
    }

    private SstFileReader reader(Path file) throws RocksDBException {
        if (open == null || !file.equals(openPath)) {
            closeFile();
            open = new SstFileReader(options);
            open.open(file.toString());
            openPath = file;
        }
        return open;
    }

    private static void requireDamage(RocksDBException failure) throws IOException {
        if (!ReadFailures.suggestsDamage(failure)) {
            throw RocksEngine.failed("cannot read a file", failure);
        }
    }

    private void closeFile() {
        openPath = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void close() {
        closeFile();
        once.close();
        options.close();
    }
}
