package io.synod.storage;

import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Gives a subclass the puts and the range deletions in a write-ahead log, also those behind a damaged commit. */
public abstract class WalReader extends WriteBatch.Handler {

    /** Reads the commits that match their checksums, in their order. */
    public final void read(Path file) throws IOException, RocksDBException {
        for (byte[] commit : EngineFiles.soundRecords(file)) {
            try (WriteBatch batch = new WriteBatch(commit)) {
                batch.iterate(this);
            }
        }
    }

    @Override
    public void put(byte[] key, byte[] value) {}

    @Override
    public void merge(int family, byte[] key, byte[] value) {}

    @Override
    public void merge(byte[] key, byte[] value) {}

    @Override
    public void delete(int family, byte[] key) {}

    @Override
    public void delete(byte[] key) {}

    @Override
    public void singleDelete(int family, byte[] key) {}

    @Override
    public void singleDelete(byte[] key) {}

    @Override
    public void deleteRange(byte[] first, byte[] end) {}

    @Override
    public void logData(byte[] blob) {}

    @Override
    public void putBlobIndex(int family, byte[] key, byte[] value) {}

    @Override
    public void markBeginPrepare() {}

    @Override
    public void markEndPrepare(byte[] id) {}

    @Override
    public void markNoop(boolean isEmpty) {}

    @Override
    public void markRollback(byte[] id) {}

    @Override
    public void markCommit(byte[] id) {}

    @Override
    public void markCommitWithTimestamp(byte[] id, byte[] time) {}
}
