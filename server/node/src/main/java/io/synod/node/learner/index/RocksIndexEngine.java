package io.synod.node.learner.index;

import io.synod.file.StoreFiles;
import io.synod.storage.EngineFiles;
import io.synod.storage.EngineVersion;
import io.synod.storage.ResourceExhaustedException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.CompressionType;
import org.rocksdb.Filter;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Keeps the records of an index in RocksDB, without a write-ahead log. */
final class RocksIndexEngine implements IndexEngine {

    private static final long MEMTABLE_BYTES = 16L << 20;
    private static final long CACHE_BYTES = 16L << 20;
    /** Blocks of data are seldom read twice, and would otherwise push out the indexes that every seek needs. */
    private static final double INDEXES_SHARE = 0.75;

    private static final double FILTER_SHARE = 0.05;

    private record RocksCursor(RocksIterator iterator) implements Cursor {

        @Override
        public void seek(byte[] key) {
            iterator.seek(key);
        }

        @Override
        public void seekForPrev(byte[] key) {
            iterator.seekForPrev(key);
        }

        @Override
        public void next() {
            iterator.next();
        }

        @Override
        public void prev() {
            iterator.prev();
        }

        /** RocksDB also makes an iterator invalid when a block cannot be read, and only the status tells that. */
        @Override
        public byte @Nullable [] key() throws IOException {
            if (iterator.isValid()) {
                return iterator.key();
            }
            run(iterator::status);
            return null;
        }

        @Override
        public byte[] value() {
            return iterator.value();
        }

        @Override
        public void close() {
            iterator.close();
        }
    }

    private final Cache cache = new LRUCache(CACHE_BYTES, 2, false, INDEXES_SHARE);
    private final Filter filter = new BloomFilter();
    private final Options options;
    private final WriteOptions writing = new WriteOptions().setDisableWAL(true);
    private final WriteBatch batch = new WriteBatch();
    private final RocksDB db;

    private RocksIndexEngine(Path directory) throws IOException {
        // The blocks of the files' indexes live in the cache too, so memory does not grow with the number of streams.
        // They are partitioned, or each seek in a large table would load the whole index of a file again.
        options = new Options().setCreateIfMissing(true).setWriteBufferSize(MEMTABLE_BYTES).setMaxOpenFiles(128)
                .setKeepLogFileNum(1)
                .setInfoLogLevel(InfoLogLevel.ERROR_LEVEL).setStatsDumpPeriodSec(0)
                .setTargetFileSizeBase(2 * MEMTABLE_BYTES).setTableCacheNumshardbits(0)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setTableFormatConfig(
                        EngineVersion.portableTables().setBlockCache(cache).setCacheIndexAndFilterBlocks(true)
                                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                                .setIndexType(IndexType.kTwoLevelIndexSearch).setPinTopLevelIndexAndFilter(true));
        if (directory.endsWith(KeyIndex.DIRECTORY)) {
            // Nearly every lookup is of a new key, which the filters answer.
            options.setMemtablePrefixBloomSizeRatio(FILTER_SHARE).setMemtableWholeKeyFiltering(true)
                    .setTableFormatConfig(((BlockBasedTableConfig) options.tableFormatConfig())
                            .setFilterPolicy(filter).setPartitionFilters(true));
        }
        try {
            db = RocksDB.open(options, directory.toString());
        } catch (RocksDBException e) {
            release();
            throw failed(e);
        }
    }

    static IndexEngine open(Path directory) throws IOException {
        if (Files.exists(directory.resolve("CURRENT"))) {
            EngineFiles.requireOpenable(directory);
            // Some versions of RocksDB report a file that they may not open as corruption.
            for (Path file : StoreFiles.list(directory)) {
                if (file.toString().endsWith(".sst")) {
                    FileChannel.open(file).close();
                }
            }
        }
        // RocksDB would make the directory open to all users.
        return new RocksIndexEngine(StoreFiles.createUnsyncedDirectories(directory));
    }

    private interface Call {
        void run() throws RocksDBException;
    }

    private static void run(Call call) throws IOException {
        try {
            call.run();
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /** An I/O error may also be a bad sector or a missing file. {@link LogFollower} finds out which it is. */
    static IOException failed(RocksDBException cause) {
        Status status = cause.getStatus();
        return status != null && status.getCode() == Status.Code.IOError
                ? new ResourceExhaustedException(String.valueOf(cause.getMessage()), cause)
                : new IOException(cause.getMessage(), cause);
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        try {
            return db.get(key);
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    @Override
    public Cursor cursor() {
        return new RocksCursor(db.newIterator());
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        run(() -> batch.put(key, value));
    }

    @Override
    public void commit() throws IOException {
        run(() -> db.write(writing, batch));
        batch.clear();
    }

    @Override
    public void deleteRange(byte[] from, byte[] end) throws IOException {
        run(() -> db.deleteRange(writing, from, end));
    }

    @Override
    public void reclaim(byte[] from, byte[] end) throws IOException {
        run(() -> db.deleteFilesInRanges(db.getDefaultColumnFamily(), List.of(from, end), false));
    }

    @Override
    public void flush() throws IOException {
        try (FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
            run(() -> db.flush(wait));
        }
    }

    @Override
    public void close() {
        db.close();
        release();
    }

    private void release() {
        batch.close();
        writing.close();
        options.close();
        filter.close();
        cache.close();
    }
}
