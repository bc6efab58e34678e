package io.synod.node.acceptor.storage;

import io.synod.acceptor.state.AcceptedPages;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptedEntry;
import java.io.IOException;
import java.util.List;

/** The engine operations that an acceptor's store needs. A table is not thread-safe, and takes one commit at a time. */
public interface AcceptorTable extends AutoCloseable {

    /**
     * The contents of an engine.
     *
     * @param commit the number of the last commit, which {@code recovery} includes
     * @param recovery the state after all commits, without the accepted batches
     * @param accepted the instances above the trim point that have an accepted batch
     * @param inEarlierRejoin whether an earlier build left the store in the middle of a rejoin
     */
    record Loaded(long commit, AcceptorRecovery recovery, AcceptedPages accepted, boolean inEarlierRejoin) {}

    /**
     * Reads and checks all records.
     *
     * @throws IOException if anything cannot be read or understood
     */
    Loaded load() throws IOException;

    /** Returns the number of the last commit, which a table may know without reading all records. */
    default long lastCommit() throws IOException {
        return load().commit();
    }

    /**
     * Makes writes durable, all or none.
     *
     * @param commit the commit's number, one above the last
     * @throws IOException if the writes are not known to be durable
     */
    void commit(long commit, List<AcceptorWrite> writes) throws IOException;

    /**
     * Empties the store in one commit, gives the store another id, and records that it was told to rejoin.
     *
     * @param commit the commit's number, one above the last
     * @throws IOException if the commit is not known to be durable
     */
    void rejoinAnew(long commit, StorageId storageId) throws IOException;

    /**
     * Reads accepted entries from an instance on, until they add up to {@code bytesMax}. It returns at least one entry
     * if there is any. A thread other than the committing thread may call it.
     *
     * @throws IOException if an entry cannot be read or understood
     */
    List<AcceptedEntry> read(long first, int bytesMax) throws IOException;

    /**
     * Frees the disk space of trimmed instances where that is cheap. A failed attempt is repeated later. Another thread
     * may commit meanwhile.
     */
    void reclaim(long trimPoint);

    /**
     * Removes from the files each batch that was overwritten before the call, and each batch up to a trim point that is
     * durable. Another thread may commit meanwhile.
     *
     * @throws IOException if the purge is not complete; it may be repeated
     */
    void purge(long trimPoint) throws IOException, InterruptedException;

    /** Does what {@link AcceptorStore#scrub} promises. Another thread may commit meanwhile, but none may purge. */
    default void scrub() throws IOException, InterruptedException {}

    /** Makes a running purge, and each later one, fail soon. Any thread may call it. */
    void stopPurging();

    /** Prepares for closing, so that the next start replays less. It must not be called after a failed commit. */
    void settle();

    @Override
    void close();
}
