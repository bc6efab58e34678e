package io.synod.node.learner.storage;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.logging.Logger;
import io.synod.node.learner.record.LogRecords;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import io.synod.runtime.thread.Activities;
import io.synod.storage.FilePurge;
import io.synod.storage.RocksEngine;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * Keeps a learner's log in RocksDB. One column family has a record for each instance, one has the snapshots, and one
 * has the rest ({@link LogRecords}).
 */
final class RocksLogTable implements LogTable {

    private static final Logger logger = Logger.of(RocksLogTable.class);

    private static final byte[] LOG_FAMILY = "log".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] SNAPSHOTS_FAMILY = "snapshots".getBytes(StandardCharsets.US_ASCII);
    private static final int VALUE_BUFFER_BYTES = 1 << 16;
    private static final byte[] NONE = {};
    /** A commit that appends at least this many bytes writes them to a sorted file of their own. */
    private static final long SORTED_BYTES_MIN = 2 << 20;
    /** So many bytes gather only if the disk cannot keep up. The file is then written without regard for acceptors. */
    private static final long URGENT_BYTES_MIN = CommitPacing.HURRY_BYTES * 3 / 2;

    private final StoreIdentity identity;
    private final RocksEngine engine;
    private final RocksDB db;
    private final ColumnFamilyHandle state;
    private final ColumnFamilyHandle log;
    private final ColumnFamilyHandle snapshots;
    private final WriteBatch batch = new WriteBatch();
    /** Reads bypass the cache, because a record that is read once is not worth keeping in memory. */
    private final ReadOptions once = new ReadOptions().setFillCache(false);
    private final ByteBuffer key = ByteBuffer.allocateDirect(Long.BYTES);
    private ByteBuffer value = ByteBuffer.allocateDirect(VALUE_BUFFER_BYTES);
    private ByteBuffer snapshotRecord = ByteBuffer.allocateDirect(0);
    private LogId logId = LogId.UNKNOWN;
    /** The first instance that went to the log of writes since the last sorted file was added; 0 if none did. */
    private long firstInMemtable;
    /** A rewrite holds this lock while it adds a record, so that no commit drops the record just before. */
    private final ReentrantLock commits = new ReentrantLock(true);
    /** The instances of the committed snapshots. The lock guards them. */
    private final NavigableSet<Long> keptSnapshots = new TreeSet<>();
    /** The first instance that is kept, as far as that is durable. */
    private volatile long firstKept = 1;
    private volatile BiConsumer<InstanceRanges, String> listener = (instances, what) -> {};

    private RocksLogTable(StoreIdentity identity, RocksEngine engine) {
        this.identity = identity;
        this.engine = engine;
        db = engine.db();
        state = engine.family(0);
        log = engine.family(1);
        snapshots = engine.family(2);
    }

    /** Creates an empty engine that records the store's identity. */
    static void make(Path directory, StoreIdentity identity) throws IOException {
        RocksEngine.make(directory, identity, LOG_FAMILY, SNAPSHOTS_FAMILY);
    }

    /** Opens an existing engine. */
    static RocksLogTable open(Path directory, StoreIdentity identity) throws IOException {
        return new RocksLogTable(identity,
                RocksEngine.open(directory, identity, RocksEngine.Sizes.USUAL, LOG_FAMILY, SNAPSHOTS_FAMILY));
    }

    /** Opens an engine that nobody uses, and changes none of its files. */
    static RocksLogTable openToRead(Path directory, StoreIdentity identity) throws IOException {
        return new RocksLogTable(identity, RocksEngine.openToRead(directory, identity, LOG_FAMILY, SNAPSHOTS_FAMILY));
    }

    @Override
    public void requireReadable(long first, long last) throws IOException {
        try (RocksIterator iterator = db.newIterator(log, once)) {
            iterator.seek(LogRecords.number(first));
            for (long instance = first; instance <= last; instance++) {
                if (!iterator.isValid() || LogRecords.number(iterator.key()) != instance) {
                    iterator.status();
                    throw new IOException("instance " + instance + " is missing in its log");
                }
                iterator.next();
            }
        } catch (RocksDBException e) {
            throw RocksEngine.failed("cannot be read", e);
        }
    }

    @Override
    public Loaded load() throws IOException {
        try {
            long commit = -1;
            long first = 1;
            long sorted = 0;
            NavigableMap<Long, Mark> marks = new TreeMap<>();
            NavigableMap<Long, Bytes> erasures = new TreeMap<>();
            try (RocksIterator iterator = db.newIterator(state, once)) {
                for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
                    byte[] name = iterator.key();
                    if (Arrays.equals(name, RocksEngine.COMMIT)) {
                        commit = identity.tag().numberOf(iterator.value());
                    } else if (Arrays.equals(name, LogRecords.FIRST)) {
                        first = LogRecords.number(iterator.value());
                    } else if (Arrays.equals(name, LogRecords.SORTED)) {
                        sorted = LogRecords.number(iterator.value());
                    } else if (Arrays.equals(name, LogRecords.LOG)) {
                        logId = new LogId(LogRecords.number(iterator.value()));
                    } else if (LogRecords.markOf(name) >= 0) {
                        marks.put(LogRecords.markOf(name), LogRecords.mark(iterator.value()));
                    } else if (LogRecords.erasureOf(name) >= 0) {
                        erasures.put(LogRecords.erasureOf(name), Bytes.wrap(iterator.value()));
                    } else if (!Arrays.equals(name, RocksEngine.IDENTITY)) {
                        throw new IOException("it holds a record of unknown name '"
                                + new String(name, StandardCharsets.UTF_8) + "', of a later version perhaps");
                    }
                }
                iterator.status();
            }
            if (commit < 0) {
                throw new IOException("it does not say which commit was the last");
            }
            long last = last(first);
            if (last < sorted) {
                throw new IOException("its log ends with instance " + last + ", and was durable up to " + sorted);
            }
            NavigableMap<Long, Integer> snapshotBytes = snapshotBytes();
            firstKept = first;
            keptSnapshots.addAll(snapshotBytes.keySet());
            return new Loaded(commit, logId, first, last, marks, snapshotBytes, erasures);
        } catch (RocksDBException e) {
            throw RocksEngine.failed("cannot be read", e);
        }
    }

    private long last(long first) throws RocksDBException, IOException {
        try (RocksIterator iterator = db.newIterator(log, once)) {
            // Cut instances stay in the engine until a whole file of them can be deleted.
            iterator.seek(LogRecords.number(first));
            // If the seek fails, the start goes on, because the rest of the log may be readable. The first instance
            // still counts as kept, so whoever reads it is told of the damage.
            if (iterator.isValid() && LogRecords.number(iterator.key()) != first) {
                throw new IOException("its log begins with instance " + LogRecords.number(iterator.key()) + ", not "
                        + first);
            }
            iterator.seekToLast();
            iterator.status();
            return iterator.isValid() ? Math.max(LogRecords.number(iterator.key()), first - 1) : first - 1;
        }
    }

    private NavigableMap<Long, Integer> snapshotBytes() throws RocksDBException {
        NavigableMap<Long, Integer> bytes = new TreeMap<>();
        try (RocksIterator iterator = db.newIterator(snapshots, once)) {
            for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
                bytes.put(LogRecords.number(iterator.key()), iterator.value().length);
            }
            iterator.status();
        }
        return bytes;
    }

    @Override
    public void commit(long commit, List<LogChange> changes) throws IOException {
        commits.lock();
        try {
            long bytes = bytesForAFile(changes);
            boolean sorted = bytes >= SORTED_BYTES_MIN;
            long through = sorted ? addSorted(changes, bytes >= URGENT_BYTES_MIN) : 0;
            engine.begin(commit, batch);
            if (sorted) {
                batch.put(state, LogRecords.SORTED, LogRecords.number(through));
            }
            for (LogChange change : changes) {
                if (!sorted || !(change instanceof LogChange.Appended)) {
                    put(change);
                }
            }
            engine.commit(batch);
            for (LogChange change : changes) {
                change.applyTo(keptSnapshots);
                if (change instanceof LogChange.Cut(long cut)) {
                    firstKept = cut + 1;
                } else if (change instanceof LogChange.Prepended prepended) {
                    firstKept = prepended.first();
                } else if (change instanceof LogChange.Replaced replaced) {
                    firstKept = replaced.snapshot().instance() + 1;
                }
            }
        } catch (RocksDBException e) {
            throw RocksEngine.failed("cannot commit", e);
        } finally {
            commits.unlock();
        }
    }

    /** Returns how many bytes the changes append; 0 unless those bytes may be durable before the other changes. */
    private long bytesForAFile(List<LogChange> changes) {
        long bytes = 0;
        for (LogChange change : changes) {
            switch (change) {
                case LogChange.Appended appended -> {
                    if (!appended.logId().equals(logId)) {
                        return 0;
                    }
                    bytes += appended.length();
                }
                case LogChange.Replaced unused -> {
                    return 0;
                }
                case LogChange.Truncated unused -> {
                    return 0;
                }
                case LogChange.ErasureBegun unused -> {
                    return 0;
                }
                case LogChange.ErasuresDropped unused -> {}
                case LogChange.Awaited unused -> {}
                case LogChange.SnapshotTaken unused -> {}
                case LogChange.SnapshotDropped unused -> {}
                case LogChange.Cut unused -> {}
                case LogChange.Prepended unused -> {}
            }
        }
        return bytes;
    }

    /**
     * Appends the instances as a sorted file before the commit. If the commit never follows, the log holds more
     * instances than its records say, and none is missing.
     *
     * @return the last instance
     */
    private long addSorted(List<LogChange> changes, boolean isUrgent) throws RocksDBException, IOException {
        if (firstInMemtable > 0) {
            // Otherwise the memtable would later become a file that spans the files added now, and the merge would
            // rewrite them all.
            engine.flush();
            db.compactRange(log, LogRecords.number(firstInMemtable), LogRecords.number(Long.MAX_VALUE));
            firstInMemtable = 0;
        }
        engine.addSorted(log, writer -> {
            for (LogChange change : changes) {
                if (change instanceof LogChange.Appended appended) {
                    writer.put(keyOf(appended.instance()), recordOf(appended));
                }
            }
        }, isUrgent);
        return key.getLong(0);
    }

    private void put(LogChange change) throws RocksDBException {
        switch (change) {
            case LogChange.Appended appended -> {
                name(appended.logId());
                append(appended);
            }
            case LogChange.SnapshotTaken(var snapshot, var mark) -> put(snapshot, mark);
            case LogChange.Replaced(var snapshot, var mark) -> {
                name(snapshot.logId());
                cut(snapshot.instance());
                batch.deleteRange(log, LogRecords.number(0), LogRecords.number(snapshot.instance() + 1));
                batch.delete(state, LogRecords.SORTED);
                batch.deleteRange(snapshots, LogRecords.number(0), LogRecords.number(snapshot.instance()));
                put(snapshot, mark);
            }
            case LogChange.SnapshotDropped(long instance) -> batch.delete(snapshots, LogRecords.number(instance));
            case LogChange.Cut(long through) -> cut(through);
            case LogChange.Prepended(long first, long unused, Mark mark) -> {
                batch.put(state, LogRecords.FIRST, LogRecords.number(first));
                batch.put(state, LogRecords.markKey(first - 1), LogRecords.mark(mark));
            }
            case LogChange.Truncated(long last) -> {
                batch.delete(state, LogRecords.SORTED);
                batch.deleteRange(log, LogRecords.number(last + 1), LogRecords.number(Long.MAX_VALUE));
                batch.deleteRange(snapshots, LogRecords.number(last + 1), LogRecords.number(Long.MAX_VALUE));
                batch.deleteRange(state, LogRecords.markKey(last + 1), LogRecords.markKey(Long.MAX_VALUE));
            }
            case LogChange.ErasureBegun(long instance, Bytes erasures) ->
                    batch.put(state, LogRecords.erasureKey(instance), erasures.toByteArray());
            case LogChange.ErasuresDropped(long first, long end) ->
                    batch.deleteRange(state, LogRecords.erasureKey(first), LogRecords.erasureKey(end));
            case LogChange.Awaited unused -> {}
        }
    }

    private void put(LearnerSnapshot snapshot, Mark mark) throws RocksDBException {
        int length = LogRecords.length(snapshot);
        if (makeRoomForSnapshot(length)) {
            LogRecords.write(snapshot, snapshotRecord.clear().limit(length));
            batch.put(snapshots, keyOf(snapshot.instance()), snapshotRecord.flip());
        } else {
            batch.put(snapshots, LogRecords.number(snapshot.instance()), LogRecords.record(snapshot));
        }
        batch.put(state, LogRecords.markKey(snapshot.instance()), LogRecords.mark(mark));
    }

    /** Prefers direct memory, since an array of this size would make the collector pause all threads for long. */
    private boolean makeRoomForSnapshot(int length) {
        if (snapshotRecord.capacity() < length) {
            try {
                snapshotRecord = ByteBuffer.allocateDirect(Math.addExact(length, length / 4));
            } catch (OutOfMemoryError e) {
                logger.warn("A snapshot goes through the heap; raise -XX:MaxDirectMemorySize: {}", e.toString());
                return false;
            }
        }
        return true;
    }

    private void name(LogId named) throws RocksDBException {
        if (!named.equals(logId)) {
            logId = named;
            batch.put(state, LogRecords.LOG, LogRecords.number(named.value()));
        }
    }

    private void append(LogChange.Appended appended) throws RocksDBException {
        batch.put(log, keyOf(appended.instance()), recordOf(appended));
        firstInMemtable = firstInMemtable == 0 ? appended.instance() : firstInMemtable;
    }

    private ByteBuffer keyOf(long instance) {
        return key.clear().putLong(instance).flip();
    }

    private ByteBuffer recordOf(LogChange.Appended appended) {
        int length = appended.length();
        if (value.capacity() < length) {
            value = ByteBuffer.allocateDirect(Integer.highestOneBit(length) << 1);
        }
        return appended.record(value);
    }

    /**
     * Marks the instances up to {@code through} as cut without deleting their records; {@link #reclaim} frees the
     * space. A deletion would be sorted into one file with new records. That file would span the whole log, and the
     * merge would rewrite the whole log.
     */
    private void cut(long through) throws RocksDBException {
        batch.put(state, LogRecords.FIRST, LogRecords.number(through + 1));
        batch.deleteRange(state, LogRecords.markKey(0), LogRecords.markKey(through));
    }

    @Override
    public byte[] read(long instance) throws IOException {
        return get(log, instance);
    }

    @Override
    public byte[] readSnapshot(long instance) throws IOException {
        return get(snapshots, instance);
    }

    private byte[] get(ColumnFamilyHandle family, long instance) throws IOException {
        try {
            byte[] record = db.get(family, once, LogRecords.number(instance));
            return record == null ? NONE : record;
        } catch (RocksDBException e) {
            throw RocksEngine.failed("cannot be read", e);
        }
    }

    @Override
    public void copyTo(Path directory) throws IOException {
        engine.copyTo(directory);
    }

    @Override
    public Checked check(long instance) {
        engine.flush();
        var covered = db.getColumnFamilyMetaData(log).levels().stream().flatMap(level -> level.files().stream())
                .map(file -> new InstanceRanges.Range(Math.max(1, LogRecords.number(file.smallestKey())),
                        LogRecords.number(file.largestKey())))
                .filter(range -> range.contains(instance) && range.last() < Long.MAX_VALUE).findFirst()
                .orElse(new InstanceRanges.Range(instance, instance));
        InstanceRanges unreadable = InstanceRanges.NONE;
        long bytes = 0;
        String what = "";
        for (long at = Math.max(covered.first(), firstKept); at <= covered.last(); at++) {
            try {
                requireReadable(at, at);
                bytes += read(at).length;
            } catch (IOException e) {
                unreadable = unreadable.union(InstanceRanges.of(at, at));
                what = what.isEmpty() ? String.valueOf(e.getMessage()) : what;
            }
        }
        return new Checked(covered, bytes, unreadable, what);
    }

    @Override
    public long mendOtherFiles() throws IOException {
        try {
            return snapshotBytes().values().stream().mapToLong(Integer::longValue).sum();
        } catch (RocksDBException e) {
            throw RocksEngine.failed("cannot be read", e);
        }
    }

    @Override
    public void mend(InstanceRanges.Range instances) throws IOException {
        for (long next = instances.first(); next <= instances.last();) {
            Checked checked = check(next);
            next = checked.covered().last() + 1;
            if (checked.what().startsWith("RocksDB")) {
                listener.accept(checked.unreadable(), checked.what());
                TreeMap<Long, byte[]> sound = new TreeMap<>();
                for (long at = Math.max(checked.covered().first(), firstKept); at < next; at++) {
                    if (!checked.unreadable().contains(at)) {
                        sound.put(at, read(at));
                    }
                }
                var ends = List.of(LogRecords.number(checked.covered().first()), LogRecords.number(next - 1));
                try {
                    db.compactRange(log, ends.getFirst(), ends.getLast());
                    db.deleteFilesInRanges(log, ends, true);
                } catch (RocksDBException e) {
                    throw RocksEngine.failed("cannot mend a file", e);
                }
                add(sound);
            }
        }
    }

    @Override
    public void fill(List<Delivered> instances) throws IOException {
        mend(new InstanceRanges.Range(instances.getFirst().instance(), instances.getLast().instance()));
        TreeMap<Long, byte[]> records = new TreeMap<>();
        instances.forEach(delivered -> records.put(delivered.instance(), LogRecords.record(delivered)));
        add(records);
    }

    private void add(NavigableMap<Long, byte[]> records) throws IOException {
        commits.lock();
        try {
            for (var record : records.entrySet()) {
                db.put(log, LogRecords.number(record.getKey()), record.getValue());
            }
            engine.flush();
        } catch (RocksDBException e) {
            throw RocksEngine.failed("cannot add records", e);
        } finally {
            commits.unlock();
        }
    }

    @Override
    public void whenUnreadable(BiConsumer<InstanceRanges, String> told) {
        listener = told;
    }

    @Override
    public void reclaim(long first) {
        long begunNanos = System.nanoTime();
        try {
            db.deleteFilesInRanges(log, List.of(LogRecords.number(0), LogRecords.number(first)), false);
        } catch (RocksDBException e) {
            // The cut instances are no longer read, and the reclaim after the next cut covers their files again.
            logger.warn("The files of the log before instance {} could not be deleted: {}", first, e.toString());
        }
        Activities.record("retention", System.nanoTime() - begunNanos);
    }

    @Override
    public void rewrite(List<Delivered> instances) throws IOException, InterruptedException {
        TreeMap<Long, Delivered> kept = new TreeMap<>();
        instances.forEach(delivered -> kept.put(delivered.instance(), delivered));
        kept.headMap(firstKept).clear();
        if (!kept.isEmpty()) {
            // A record that is cut from now on is never read again, and the next purge removes it.
            replace(log, kept.navigableKeySet(), at -> LogRecords.record(Objects.requireNonNull(kept.get(at))),
                    at -> at >= firstKept);
        }
    }

    @Override
    public void rewrite(LearnerSnapshot snapshot) throws IOException, InterruptedException {
        replace(snapshots, new TreeSet<>(List.of(snapshot.instance())), at -> LogRecords.record(snapshot),
                keptSnapshots::contains);
    }

    private void replace(ColumnFamilyHandle family, NavigableSet<Long> instances, LongFunction<byte[]> record,
            LongPredicate isKept) throws IOException, InterruptedException {
        try {
            engine.purge().replace(family, instances, record, commits, isKept);
        } catch (RocksDBException e) {
            throw RocksEngine.failed("cannot rewrite a record", e);
        }
    }

    @Override
    public long purge() throws IOException, InterruptedException {
        FilePurge purge = engine.purge();
        try {
            // Whole files go first, so that no merge reads them.
            reclaim(firstKept);
            purge.retireLogs();
            purge.merge(snapshots);
            purge.merge(log);
            // This comes last, since a cut during the merge may have deleted a new record and left the old one.
            long first = firstKept;
            reclaim(first);
            purge.deleteBelow(log, first);
            return purge.finish();
        } catch (RocksDBException e) {
            throw RocksEngine.failed("cannot purge its files", e);
        }
    }

    @Override
    public void stopErasing() {
        engine.purge().stop();
    }

    /** Replaces the source from which a purge learns the disk's free bytes. Tests substitute a full disk. */
    void measureRoomBy(LongSupplier freeBytes) {
        engine.measureRoomBy(freeBytes);
    }

    @Override
    public void settle() {
        engine.settle();
    }

    @Override
    public void close() {
        once.close();
        batch.close();
        engine.close();
    }
}
