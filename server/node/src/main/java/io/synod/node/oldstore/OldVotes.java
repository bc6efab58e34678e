package io.synod.node.oldstore;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.protocol.message.AcceptedEntry;
import java.io.IOException;
import java.util.List;

/** All that an acceptor's store of an earlier format holds. One thread uses it. */
public interface OldVotes extends AutoCloseable {

    /** Returns the state without the accepted batches. */
    AcceptorRecovery state();

    /** Returns how many bytes the batches above the trim point have, with their instances and ballots. */
    long bytes();

    /**
     * Reads the batches after an instance, until they add up to {@code bytesMax}.
     *
     * @param instance at or above the trim point
     * @return at least one batch if there is any
     */
    List<AcceptedEntry> readAfter(long instance, int bytesMax) throws IOException;

    @Override
    void close();
}
