package io.synod.acceptor.storage;

import io.synod.acceptor.AcceptedPages;
import io.synod.acceptor.AcceptorRecovery;
import io.synod.acceptor.AcceptorWrite;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptedEntry;
import java.io.IOException;
import java.util.List;

/** What a store's thread needs of an engine. Not thread-safe, and one commit at a time. */
interface AcceptorTable extends AutoCloseable {

    /**
     * What an engine holds.
     *
     * @param commit the number of the last commit, which {@code recovery} includes
     * @param recovery what its commits amount to, without what was accepted
     * @param accepted where something was accepted above the trim point
     * @param inEarlierRejoin whether an earlier build left it in the middle of a rejoin
     */
    record Loaded(long commit, AcceptorRecovery recovery, AcceptedPages accepted, boolean inEarlierRejoin) {}

    /**
     * Reads and checks everything; called before the first commit of writes.
     *
     * @throws IOException if anything cannot be read or understood
     */
    Loaded load() throws IOException;

    /**
     * Makes writes durable, all or none.
     *
     * @param commit the commit's number, one above the last
     * @throws IOException if they are not known to be durable
     */
    void commit(long commit, List<AcceptorWrite> writes) throws IOException;

    /**
     * Makes it, in one commit, an empty store of another id that was told to rejoin.
     *
     * @param commit the commit's number, one above the last
     * @throws IOException if that is not known to be durable
     */
    void rejoinAnew(long commit, StorageId storageId) throws IOException;

    /**
     * Reads what was accepted, from an instance on, until it comes to so many bytes; at least one if there is any. May be called by
     * another thread than the one that commits.
     *
     * @throws IOException if it cannot be read or understood
     */
    List<AcceptedEntry> read(long first, int bytesMax) throws IOException;

    /** Gives back the room of what is trimmed, as far as that costs little; what fails here is tried again later. */
    void reclaim(long trimPoint);

    /** Prepares for the end, so that the next start has less to replay. Not to be called after a commit failed. */
    void settle();

    @Override
    void close();
}
