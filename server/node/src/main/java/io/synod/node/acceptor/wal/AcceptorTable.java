package io.synod.node.acceptor.wal;

import io.synod.acceptor.state.AcceptedPages;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.protocol.message.AcceptedEntry;
import java.io.IOException;
import java.util.List;

/**
 * The operations on an acceptor's stored state. One thread at a time commits, one reads, one maintains, and one purges
 * or scrubs; these may all work at once.
 */
public interface AcceptorTable extends AutoCloseable {

    /**
     * What a table held when it was opened.
     *
     * @param recovery the state after all commits, without the accepted batches
     * @param accepted the instances above the trim point that have an accepted batch
     */
    record Loaded(AcceptorRecovery recovery, AcceptedPages accepted) {}

    /** Is called between the steps of long work, while the table holds no lock. It ends the work by throwing. */
    @FunctionalInterface
    interface Pause {
        void take() throws IOException, InterruptedException;
    }

    Loaded loaded();

    /**
     * Makes writes durable, after checking that no monotonic value falls. A crash or a failure leaves a prefix of them.
     *
     * @throws IOException if the writes are not known to be durable; the table then commits no more (rule S2)
     */
    void commit(List<AcceptorWrite> writes) throws IOException;

    /**
     * Reads accepted entries from an instance on, until they add up to {@code bytesMax} with their padding. It returns
     * at least one entry if there is any.
     *
     * @throws IOException if an entry cannot be read
     */
    List<AcceptedEntry> read(long first, int bytesMax) throws IOException;

    /** Returns whether commits may soon have to wait unless {@link #maintain} is called. Any thread may ask. */
    boolean isMaintenanceDue();

    /**
     * Notes which commits are durable, frees the room of trimmed instances, and sets room aside for later commits.
     *
     * @throws IOException if some of that has failed; commits go on, and a later call tries again
     */
    void maintain() throws IOException;

    /** Returns whether no room could be set aside beyond the file in use. Any thread may ask. */
    boolean isFull();

    /**
     * Removes from the files each batch that was overwritten or durably trimmed before the call (rule E5).
     *
     * @throws IOException if the purge is not complete; it may be repeated
     */
    void purge(Pause pause) throws IOException, InterruptedException;

    /**
     * Reads all that the next start needs. It replaces the files that are damaged, or that hold mostly dead bytes.
     *
     * @return the damage that was repaired, in words; empty for none
     * @throws DamagedLogException if a batch that is not trimmed is damaged
     */
    String scrub(Pause pause) throws IOException, InterruptedException;

    /** Notes which commits are durable, and releases the files. No other call may be running. */
    @Override
    void close();
}
