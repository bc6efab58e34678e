package io.synod.storage;

import io.synod.file.StoreFiles;
import io.synod.protocol.InstanceRanges.Range;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.Lock;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;
import org.rocksdb.WriteOptions;

/**
 * Removes replaced and deleted records from an engine's files, in column families whose keys are instances.
 *
 * <p>No store takes a snapshot of RocksDB, so an SST file has at most one version of a key, and none that the same
 * file deletes. A dead record can therefore lie only in a write-ahead log, in an SST file that overlaps another, or in
 * a file that RocksDB has not deleted yet. The files themselves thus say what is left to do, also after a crash.
 *
 * <p>A flush or a compaction that fails can stop the engine. So each step first makes sure that it has room, can
 * open files and can read its input, and otherwise throws an {@link IOException} that leaves the engine as it was.
 *
 * <p>One thread purges, while another commits. Any thread may call {@link #stop}.
 */
public final class FilePurge {

    /** A step leaves this much of the disk to the commits that go on meanwhile. */
    private static final long SPARE_BYTES = 16 << 20;
    /** The process must be able to open this many files, for a flush and a compaction that may follow. */
    private static final int SPARE_DESCRIPTORS = 32;
    private static final long POLL_MILLIS = 10;
    /** No store has a record of this name. Its deletion gives a flush something to write. */
    private static final byte[] NO_RECORD = "purge".getBytes(StandardCharsets.US_ASCII);

    private final RocksDB db;
    private final Path directory;
    private final List<ColumnFamilyHandle> families;
    private final SortedFiles sortedFiles;
    private volatile LongSupplier freeBytes;
    private final CompactRangeOptions merging = new CompactRangeOptions().setExclusiveManualCompaction(false);
    private final CompactRangeOptions joining = new CompactRangeOptions().setExclusiveManualCompaction(false)
            .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce);
    private volatile boolean stopped;
    private long rewrittenBytes;

    FilePurge(RocksDB db, Path directory, List<ColumnFamilyHandle> families, SortedFiles sortedFiles) {
        this.db = db;
        this.directory = directory;
        this.families = families;
        this.sortedFiles = sortedFiles;
        this.freeBytes = directory.toFile()::getUsableSpace;
        // A compaction can be canceled only if its options had the flag when it began.
        cancelCompactions(false);
    }

    /**
     * Replaces records. It rewrites only the files that hold them, one file at a time. In a memtable, records that are
     * far apart would become one file, and its merge would rewrite everything between them.
     *
     * @param instances the keys of committed records
     * @param record returns the new record of a key
     * @param commits is held by whoever commits
     * @param isKept says under that lock whether a key is still kept; the records of a file are replaced only if the
     *     highest of them is
     * @return the kept keys that lie in no file, and so were not replaced
     */
    public List<Long> replace(ColumnFamilyHandle family, NavigableSet<Long> instances, LongFunction<byte[]> record,
            Lock commits, LongPredicate isKept) throws RocksDBException, IOException, InterruptedException {
        List<FileSpan> spans = flatten(family);
        if (spans.isEmpty() || spans.getLast().last() < instances.last()) {
            flush();
            spans = flatten(family);
        }
        NavigableSet<Long> inNoFile = new TreeSet<>(instances);
        for (FileSpan span : spans.reversed()) {
            NavigableSet<Long> inSpan = instances.subSet(span.first(), true, span.last(), true);
            if (inSpan.isEmpty()) {
                continue;
            }
            inNoFile.subSet(span.first(), true, span.last(), true).clear();
            requireRewritable(span);
            try (SortedFiles.Patch patch = sortedFiles.patch()) {
                for (long instance : inSpan) {
                    patch.put(FileSpan.key(instance), record.apply(instance));
                }
                patch.finish();
                commits.lockInterruptibly();
                try {
                    if (!isKept.test(inSpan.last())) {
                        continue;
                    }
                    patch.addTo(db, family);
                } finally {
                    commits.unlock();
                }
            }
            rewrite(family, span, merging);
        }
        commits.lockInterruptibly();
        try {
            return inNoFile.stream().filter(isKept::test).toList();
        } finally {
            commits.unlock();
        }
    }

    /**
     * Durably adds records as a file of their own, and merges it with the files that it overlaps. In level 0 it would
     * be joined with files that are far away.
     */
    public void add(ColumnFamilyHandle family, Range instances, LongFunction<byte[]> record)
            throws RocksDBException, IOException, InterruptedException {
        // RocksDB flushes the memtables first if they overlap the file.
        requireRoom(SPARE_BYTES + db.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables"));
        try (SortedFiles.Patch patch = sortedFiles.patch()) {
            for (long instance = instances.first(); instance <= instances.last(); instance++) {
                patch.put(FileSpan.key(instance), record.apply(instance));
            }
            patch.finish();
            var unused = flatten(family);
            patch.addTo(db, family);
        }
        var unused = flatten(family);
    }

    /** Deletes the records below a key, which rewrites the file that holds that key. */
    public void deleteBelow(ColumnFamilyHandle family, long first)
            throws RocksDBException, IOException, InterruptedException {
        for (FileSpan span : flatten(family)) {
            if (span.first() < first && addDeletions(family, span, first)) {
                rewrite(family, span, merging);
            }
        }
    }

    /** Returns whether the span had a record to delete. Java's writer of SST files cannot delete a range. */
    private boolean addDeletions(ColumnFamilyHandle family, FileSpan span, long first)
            throws RocksDBException, IOException, InterruptedException {
        long last = Math.min(span.last(), first - 1);
        try (ReadOptions once = new ReadOptions().setFillCache(false);
                RocksIterator iterator = db.newIterator(family, once)) {
            iterator.seek(FileSpan.key(span.first()));
            if (!isAtMost(iterator, last)) {
                return false;
            }
            requireRewritable(span);
            try (SortedFiles.Patch patch = sortedFiles.patch()) {
                for (; isAtMost(iterator, last); iterator.next()) {
                    patch.delete(iterator.key());
                }
                patch.finish();
                patch.addTo(db, family);
            }
            return true;
        }
    }

    private static boolean isAtMost(RocksIterator iterator, long last) throws RocksDBException {
        if (iterator.isValid()) {
            return FileSpan.instance(iterator.key()) <= last;
        }
        iterator.status();
        return false;
    }

    /** Merges the files that overlap, and joins the small files that earlier purges have flushed. */
    public void merge(ColumnFamilyHandle family) throws RocksDBException, IOException, InterruptedException {
        for (FileSpan run : FileSpan.smallRuns(flatten(family))) {
            requireRewritable(run);
            rewrite(family, run, joining);
        }
    }

    /**
     * Merges the files that overlap, and returns the spans after that. It also moves the other files out of level 0,
     * where RocksDB would join them with a patch that is far away.
     */
    private List<FileSpan> flatten(ColumnFamilyHandle family)
            throws RocksDBException, IOException, InterruptedException {
        List<FileSpan> spans = FileSpan.of(db, family);
        boolean hasMerged = false;
        for (FileSpan span : spans) {
            if (span.files().size() > 1) {
                requireRewritable(span);
                rewrite(family, span, merging);
                // RocksDB only moves two files of level 0 if the newer one ends with the first key of the older one.
                if (FileSpan.of(db, family).stream()
                        .anyMatch(left -> left.files().stream().filter(span.files()::contains).count() > 1)) {
                    db.compactRange(family, FileSpan.key(span.first()), FileSpan.key(span.last()), joining);
                }
                hasMerged = true;
            } else if (span.hasLevelZero()) {
                requireRoom(0);
                db.compactRange(family, FileSpan.key(span.first()), FileSpan.key(span.last()), merging);
            }
        }
        return hasMerged ? FileSpan.of(db, family) : spans;
    }

    private void rewrite(ColumnFamilyHandle family, FileSpan span, CompactRangeOptions options)
            throws RocksDBException {
        db.compactRange(family, FileSpan.key(span.first()), FileSpan.key(span.last()), options);
        rewrittenBytes += span.bytes();
    }

    /** Moves all records to SST files, and returns when no write-ahead log has a byte of an earlier commit. */
    public void retireLogs() throws RocksDBException, IOException, InterruptedException {
        List<Path> logs = ownFiles(".log");
        beginNextLog();
        while (logs.stream().anyMatch(Files::exists)) {
            awaitDeletion();
        }
    }

    void beginNextLog() throws RocksDBException, IOException, InterruptedException {
        requireRoom(0);
        try (WriteOptions synced = new WriteOptions().setSync(true)) {
            db.delete(families.getFirst(), synced, NO_RECORD);
        }
        flush();
    }

    private void flush() throws RocksDBException, IOException, InterruptedException {
        requireRoom(db.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables"));
        try (FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
            db.flush(wait, families);
        }
    }

    /**
     * Ends a purge. It waits until the files that were merged are deleted, which a reader or a backup may delay.
     *
     * @return how many bytes of SST files were rewritten since the end of the previous purge
     */
    public long finish() throws RocksDBException, IOException, InterruptedException {
        List<Path> strays = new ArrayList<>(ownFiles(".sst"));
        while (true) {
            Set<Path> live = db.getLiveFilesMetaData().stream()
                    .map(file -> directory.resolve(file.fileName().replace("/", ""))).collect(Collectors.toSet());
            // A file that is being written is not live yet, but will be.
            strays.removeIf(file -> live.contains(file) || Files.notExists(file));
            if (strays.isEmpty()) {
                break;
            }
            awaitDeletion();
        }
        StoreFiles.syncDirectory(directory);
        long bytes = rewrittenBytes;
        rewrittenBytes = 0;
        return bytes;
    }

    /** RocksDB numbers its files, and never deletes a file that someone else has put beside them. */
    private List<Path> ownFiles(String suffix) throws IOException {
        return EngineFiles.files(directory, suffix).stream().filter(file -> EngineFiles.numberOf(file) > 0).toList();
    }

    private void awaitDeletion() throws RocksDBException, IOException, InterruptedException {
        requireRunning();
        deleteUnlisted();
        Thread.sleep(POLL_MILLIS);
    }

    /** RocksDB looks for obsolete files only after other work, or when their deletion is allowed again. */
    public void deleteUnlisted() throws RocksDBException {
        db.disableFileDeletions();
        enableFileDeletions();
    }

    void enableFileDeletions() throws RocksDBException {
        try {
            db.enableFileDeletions();
        } catch (NoSuchMethodError e) {
            enableFileDeletionsOfEarlierVersion();
        }
    }

    /** Before RocksDB 9, the method asks whether to overrule a running backup. */
    private void enableFileDeletionsOfEarlierVersion() {
        try {
            RocksDB.class.getMethod("enableFileDeletions", boolean.class).invoke(db, false);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("RocksDB cannot be told to delete files again", e);
        }
    }

    private void requireRewritable(FileSpan span) throws IOException, InterruptedException {
        // A patch and the merged file are each at most as large as the span.
        requireRoom(2 * span.bytes());
        for (String name : span.files()) {
            requireRunning();
            try (SstFileReader reader = sortedFiles.reader()) {
                reader.open(directory.resolve(name).toString());
                reader.verifyChecksum();
            } catch (RocksDBException e) {
                // RocksDB may have merged or deleted the file meanwhile.
                Status status = e.getStatus();
                if (Files.exists(directory.resolve(name))
                        || status != null && status.getCode() == Status.Code.Corruption) {
                    throw RocksEngine.failed("cannot read " + directory.resolve(name), e);
                }
            }
        }
    }

    /** Replaces the source of the disk's free bytes. Tests substitute a full disk. */
    public void measureRoomBy(LongSupplier source) {
        freeBytes = source;
    }

    void requireRoom(long bytes) throws IOException, InterruptedException {
        requireRunning();
        long free = freeBytes.getAsLong();
        if (free < bytes + SPARE_BYTES) {
            throw new IOException("the disk of " + directory + " has " + free + " bytes free, and the next step of"
                    + " the erasure or repair needs " + (bytes + SPARE_BYTES));
        }
        if (!hasSpareDescriptors()) {
            throw new IOException("the process cannot open enough files in " + directory + " for an erasure or repair");
        }
    }

    private boolean hasSpareDescriptors() {
        return canOpen(directory.resolve("CURRENT"), SPARE_DESCRIPTORS)
                // The scrub needs a flush to bring back a CURRENT that is missing.
                || canOpen(directory.resolve("IDENTITY"), SPARE_DESCRIPTORS);
    }

    /** Returns whether a file can be open this many times at once. */
    private static boolean canOpen(Path file, int times) {
        try (FileChannel channel = FileChannel.open(file)) {
            return channel.isOpen() && (times == 1 || canOpen(file, times - 1));
        } catch (IOException e) {
            return false;
        }
    }

    void requireRunning() throws IOException, InterruptedException {
        if (stopped) {
            throw new IOException("the store is closed");
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Makes the running call and all later calls fail soon, so that the engine can be closed. */
    public synchronized void stop() {
        if (!stopped) {
            stopped = true;
            cancelCompactions(true);
        }
    }

    private void cancelCompactions(boolean canceled) {
        try {
            merging.setCanceled(canceled);
            joining.setCanceled(canceled);
        } catch (NoSuchMethodError e) {
            // RocksDB 7.9 finishes the running step.
        }
    }

    synchronized void close() {
        stopped = true;
        merging.close();
        joining.close();
    }
}
