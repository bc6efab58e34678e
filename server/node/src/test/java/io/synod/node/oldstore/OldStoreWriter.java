package io.synod.node.oldstore;

import io.synod.file.StoreFiles;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import io.synod.storage.EngineVersion;
import io.synod.storage.NativeCode;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Writes a learner's store as release 0.7.0 did, for tests that need a certain content or damage. It syncs nothing, and
 * leaves what was not flushed in the write-ahead log, as a kill does. {@code ReleasedDataIT} has the releases' own
 * files.
 */
public final class OldStoreWriter implements AutoCloseable {

    private final Path store;
    private final StoreIdentity identity;
    private final DBOptions options;
    private final ColumnFamilyOptions familyOptions;
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private final RocksDB db;
    private long commit;

    /** @param isPortable whether the SST files have the format of releases from 0.4.0 on */
    public OldStoreWriter(Path store, StoreIdentity identity, LogId log, boolean isPortable)
            throws IOException, RocksDBException {
        this.store = Files.createDirectories(store);
        this.identity = identity;
        NativeCode.load(null);
        options = new DBOptions().setCreateIfMissing(true).setCreateMissingColumnFamilies(true).setAtomicFlush(true);
        familyOptions = new ColumnFamilyOptions().setCompressionType(CompressionType.NO_COMPRESSION)
                .setDisableAutoCompactions(true)
                .setTableFormatConfig(isPortable ? EngineVersion.portableTables() : new BlockBasedTableConfig());
        db = RocksDB.open(options, store.resolve("engine").toString(), Stream.of("default", "log", "snapshots")
                .map(name -> new ColumnFamilyDescriptor(ascii(name), familyOptions)).toList(), families);
        Path file = Files.write(store.resolve(StoreDirectory.IDENTITY), identity.toLines());
        new OldFiles(store).restoreFormat();
        put(0, ascii("identity"), ascii(StoreFiles.read(file)));
        put(0, ascii("log"), RecordReader.key(log.value()));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] key(String prefix, long instance) {
        return ByteBuffer.allocate(prefix.length() + Long.BYTES).put(ascii(prefix)).putLong(instance).array();
    }

    private void put(int family, byte[] key, byte[] value) throws IOException, RocksDBException {
        try (WriteBatch batch = new WriteBatch(); WriteOptions unsynced = new WriteOptions()) {
            batch.put(ascii("commit"), identity.tag().mark(commit));
            batch.put(families.get(family), key, value);
            db.write(unsynced, batch);
        }
        Files.write(store.resolve("synced"), identity.tag().mark(commit++));
    }

    /** Stores the record of an instance, in place of any that it has. */
    public void put(long instance, byte[] record) throws IOException, RocksDBException {
        put(OldLearnerStore.LOG, RecordReader.key(instance), record);
    }

    public void snapshot(long instance, byte[] record, Mark mark) throws IOException, RocksDBException {
        put(OldLearnerStore.SNAPSHOTS, RecordReader.key(instance), record);
        put(0, key("mark/", instance),
                ByteBuffer.allocate(2 * Long.BYTES).putLong(mark.timeMillis()).putLong(mark.bytes()).array());
    }

    public void beginErasure(long instance, byte[] batch) throws IOException, RocksDBException {
        put(0, key("erasure/", instance), batch);
    }

    /** Notes which instances are kept. The records of earlier ones stay in the files. */
    public void keep(long first, long last) throws IOException, RocksDBException {
        put(0, ascii("first"), RecordReader.key(first));
        put(0, ascii("sorted"), RecordReader.key(last));
    }

    /** Moves the records so far into SST files. */
    public void flush() throws RocksDBException {
        try (FlushOptions wait = new FlushOptions().setWaitForFlush(true)) {
            db.flush(wait, families);
        }
    }

    @Override
    public void close() {
        families.forEach(ColumnFamilyHandle::close);
        db.close();
        familyOptions.close();
        options.close();
    }
}
