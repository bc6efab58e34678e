package io.synod.acceptor.storage;

import io.synod.acceptor.AcceptorRecovery;
import io.synod.runtime.StorageEngine;

/**
 * Stores an acceptor's state. A commit holds {@link io.synod.acceptor.AcceptorWrite}s, and may hold writes of other
 * roles of the node. The store may commit on its own thread, one group at a time.
 */
public interface AcceptorStore extends StorageEngine, AutoCloseable {

    /**
     * Opens the store and returns the durable state. It is called once, before the first commit.
     *
     * @throws io.synod.runtime.StoreUnusableException if the acceptor must not or cannot start on this store
     */
    AcceptorRecovery recover();

    /** Finishes any commit in flight and releases all resources. It may be called after {@link #recover} threw. */
    @Override
    void close();
}
