package io.synod.acceptor;

import io.synod.protocol.message.AcceptedEntry;
import java.util.List;

/**
 * The accepted batches in an acceptor's store. The role keeps only the newest batches in memory, and reads the others
 * back through this interface. Called by the role's thread.
 */
public interface StoredBatches {

    /**
     * Returns the index of the batches that were stored at the start. The role takes ownership of it, and changes it.
     */
    AcceptedPages atStart();

    /**
     * Returns how many {@link AcceptorWrite.BatchAccepted} writes have become durable since the start. They become
     * durable in the order in which they were written.
     */
    long durable();

    /**
     * Reads what was accepted.
     *
     * @param first the instance to begin with
     * @param bytesMax reading ends when the batches come to so many bytes; at least one is returned if there is any
     * @return what is there, by rising instance
     * @throws UnreadableBatchException if it cannot be read
     */
    List<AcceptedEntry> read(long first, int bytesMax);
}
