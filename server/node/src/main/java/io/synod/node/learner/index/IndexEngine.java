package io.synod.node.learner.index;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The sorted keys and values of an {@link IndexTable} or a {@link KeyTable}. Keys are in the order of their
 * unsigned bytes. No commit is synced: after a crash the engine is at an earlier commit. One thread writes, and any may
 * read until it is closed.
 */
public interface IndexEngine extends AutoCloseable {

    /** Opens an engine, or creates one if the directory has none. The simulation has an engine of its own. */
    @FunctionalInterface
    interface Opener {

        /** The engine of production. */
        Opener ROCKS = RocksIndexEngine::open;

        /** The engine of a {@link KeyTable} at a learner without a disk. Nothing may touch its directory. */
        Opener MEMORY = directory -> new MemoryKeyEngine();

        IndexEngine open(Path directory) throws IOException;
    }

    /** Stands at one key, or beyond the keys. Not thread-safe. */
    interface Cursor extends AutoCloseable {

        /** Moves to the first key from one on. */
        void seek(byte[] key);

        /** Moves to the last key up to one. */
        void seekForPrev(byte[] key);

        /** Moves from a key to the next one. */
        void next();

        /** Moves from a key to the previous one. */
        void prev();

        /**
         * Returns the key at which the cursor stands; null beyond the keys.
         *
         * @throws IOException if the last move could not read the engine
         */
        byte @Nullable [] key() throws IOException;

        /** Returns the value of the key at which the cursor stands. */
        byte[] value();

        @Override
        void close();
    }

    /** Returns the committed value of a key; null if there is none. */
    byte @Nullable [] get(byte[] key) throws IOException;

    /** Returns a cursor over the committed keys. The caller closes it. */
    Cursor cursor();

    /** Adds a record to the next commit. */
    void put(byte[] key, byte[] value) throws IOException;

    /** Writes the records that were added, all or none. */
    void commit() throws IOException;

    /** Deletes the keys from one on and below an end, at once. */
    void deleteRange(byte[] from, byte[] end) throws IOException;

    /** Frees the disk space of a deleted range where that is cheap. */
    void reclaim(byte[] from, byte[] end) throws IOException;

    /** Makes all commits and deletions durable. */
    void flush() throws IOException;

    @Override
    void close();
}
