package io.synod.node.learner.storage;

import io.synod.storage.ListedFile;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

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
            return RocksLogTable.files(directory, identity);
        }

        @Override
        public void requireWhole(Path directory, StoreIdentity identity) throws IOException {
            RocksLogTable.requireWhole(directory, identity);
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
