package io.synod.node.learner.storage;

import io.synod.storage.ListedFile;
import io.synod.storage.MendableEngine;
import io.synod.storage.RocksEngine;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.rocksdb.RocksDBException;

/** Makes and opens the {@link LogTable} of a learner's store. Tests and the simulation have engines of their own. */
public interface LogEngine {

    /** The engine of production. */
    LogEngine ROCKS = new LogEngine() {

        @Override
        public void make(Path directory, StoreIdentity identity) throws IOException {
            RocksLogTable.make(directory, identity);
        }

        @Override
        public LogTable open(Path directory, StoreIdentity identity) throws IOException {
            return RocksLogTable.open(directory, identity);
        }

        @Override
        public LogTable openToRead(Path directory, StoreIdentity identity) throws IOException {
            return RocksLogTable.openToRead(directory, identity);
        }

        @Override
        public List<ListedFile> files(Path directory, StoreIdentity identity) throws IOException {
            try (MendableEngine engine = MendableEngine.openToRead(directory, identity, RocksLogTable.LOG_FAMILY)) {
                return engine.use("cannot list its files", open -> ListedFile.of(open, RocksLogTable.LOG)).stream()
                        .sorted(Comparator.comparingLong(ListedFile::first)).toList();
            }
        }

        @Override
        public void requireWhole(Path directory, StoreIdentity identity) throws IOException {
            try (RocksEngine strict = RocksEngine.openToRead(directory, identity, RocksLogTable.LOG_FAMILY,
                    RocksLogTable.SNAPSHOTS_FAMILY);
                    RocksLogContents contents = new RocksLogContents(strict)) {
                contents.readSnapshots(new TreeMap<>());
            } catch (RocksDBException e) {
                throw RocksEngine.failed("cannot be read", e);
            }
        }
    };

    /** Creates an empty table in a directory that does not exist. */
    void make(Path directory, StoreIdentity identity) throws IOException;

    /** Opens an existing table. */
    LogTable open(Path directory, StoreIdentity identity) throws IOException;

    /** Opens a table that nobody uses, and changes none of its files. */
    LogTable openToRead(Path directory, StoreIdentity identity) throws IOException;

    /**
     * Lists the files of a table that nobody uses, in the order of their first instances. Each backup checks the
     * instances that no listed file has.
     */
    default List<ListedFile> files(Path directory, StoreIdentity identity) throws IOException {
        return List.of();
    }

    /**
     * Finds the damage that an opening and a load put up with, in a table that nobody uses.
     *
     * @throws IOException if a file is missing or cut short, or a snapshot cannot be read
     */
    default void requireWhole(Path directory, StoreIdentity identity) throws IOException {}

    /** Returns the free bytes on the disk of a directory, which need not exist yet. */
    default long freeBytes(Path directory) throws IOException {
        return StoreDirectory.freeBytes(directory);
    }
}
