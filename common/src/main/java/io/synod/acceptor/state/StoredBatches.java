package io.synod.acceptor.state;

import io.synod.protocol.message.AcceptedEntry;
import java.util.List;

/**
 * The accepted batches in an acceptor's store. The acceptor keeps only the newest batches in memory, and reads the
 * others back through this interface. Only the acceptor's thread calls these methods.
 */
public interface StoredBatches {

    /**
     * Returns the index of the batches that were in the store at the start. The acceptor takes ownership of the index
     * and modifies it.
     */
    AcceptedPages atStart();

    /**
     * Returns how many {@link AcceptorWrite.BatchAccepted} writes have become durable since the start. They become
     * durable in the order in which they were written.
     */
    long durable();

    /** Returns whether the store could not set more room aside, so that it takes only a few more writes. */
    default boolean isFull() {
        return false;
    }

    /**
     * Reads accepted batches from the store.
     *
     * @param first the instance to begin with
     * @param bytesMax reading ends once the batches, with the store's padding, total this many bytes; the first batch
     *     is returned whatever its size
     * @return the stored batches, by rising instance
     * @throws UnreadableBatchException if a batch cannot be read
     */
    List<AcceptedEntry> read(long first, int bytesMax);
}
