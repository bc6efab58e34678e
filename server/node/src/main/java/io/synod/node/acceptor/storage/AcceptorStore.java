package io.synod.node.acceptor.storage;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.runtime.storage.StorageEngine;
import java.io.IOException;

/**
 * Stores an acceptor's state. A commit holds {@link io.synod.acceptor.state.AcceptorWrite}s, and may hold writes of
 * other roles of the node. The store may commit on its own thread, one group at a time.
 */
public interface AcceptorStore extends StorageEngine, AutoCloseable {

    /**
     * Opens the store and returns the durable state. It is called once, before the first commit.
     *
     * @throws io.synod.storage.StoreUnusableException if the acceptor must not or cannot start on this store
     */
    AcceptorRecovery recover();

    /**
     * Removes every trace of the durably trimmed batches from the store's files, also of those that were replaced or
     * trimmed before a crash (rule E5). One thread calls this, which is not the loop's, and commits go on meanwhile.
     * The call ends before {@link #close}.
     *
     * @throws IOException if a file may still hold such a batch; a later call tries again
     */
    void purge() throws IOException, InterruptedException;

    /**
     * Reads all files that the next start needs, and replaces those whose damage is in dead bytes. Commits go on.
     *
     * @throws io.synod.storage.DamagedStoreException if a file stays damaged
     */
    default void scrub() throws IOException, InterruptedException {}

    /** Finishes any commit in flight and releases all resources. It may be called after {@link #recover} threw. */
    @Override
    void close();
}
