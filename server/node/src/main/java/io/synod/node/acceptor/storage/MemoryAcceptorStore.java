package io.synod.node.acceptor.storage;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.protocol.StorageId;
import io.synod.runtime.storage.MemoryStorage;

/**
 * Keeps nothing beyond the process. Each start makes a new store with a new id, so a restarted acceptor stays out of a
 * log in which it had voted (rule S10).
 */
public final class MemoryAcceptorStore extends MemoryStorage implements AcceptorStore {

    private final StorageId storageId;

    public MemoryAcceptorStore(StorageId storageId) {
        this.storageId = storageId;
    }

    @Override
    public AcceptorRecovery recover() {
        return AcceptorRecovery.empty(storageId);
    }

    /** There are no files, and the acceptor has dropped the trimmed batches from its memory. */
    @Override
    public void purge() {}

    @Override
    public void close() {}
}
