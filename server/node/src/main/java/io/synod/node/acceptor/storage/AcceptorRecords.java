package io.synod.node.acceptor.storage;

import io.synod.acceptor.state.AcceptedPages;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.state.StoredBatches;
import io.synod.acceptor.state.UnreadableBatchException;
import io.synod.node.acceptor.wal.AcceptorTable;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.role.Write;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Commits an acceptor's writes to a table, and reads its batches back. The class has no thread and no directory, so the
 * simulation runs it too. One thread at a time commits. The acceptor reads on the loop's thread, also during a commit.
 */
public final class AcceptorRecords implements StoredBatches {

    private final AcceptorTable table;
    /** The number of batches that have become durable since the start. */
    private final AtomicLong durable = new AtomicLong();
    private boolean closed;

    public AcceptorRecords(AcceptorTable table) {
        this.table = table;
    }

    /** Returns the state that the acceptor starts with. It reads its batches back from the table. */
    public AcceptorRecovery recovery() {
        return table.loaded().recovery().withStored(this);
    }

    /**
     * Makes the acceptor's writes of a group durable.
     *
     * @return false if the group has only writes of other roles
     * @throws IOException if the writes are not known to be durable
     */
    public boolean commit(List<Write> writes) throws IOException {
        List<AcceptorWrite> own = new ArrayList<>(writes.size());
        long accepted = 0;
        for (int i = 0; i < writes.size(); i++) {
            if (writes.get(i) instanceof AcceptorWrite write) {
                own.add(write);
                accepted += write instanceof AcceptorWrite.BatchAccepted ? 1 : 0;
            }
        }
        if (own.isEmpty()) {
            return false;
        }
        table.commit(own);
        durable.addAndGet(accepted);
        return true;
    }

    @Override
    public boolean isFull() {
        return table.isFull();
    }

    @Override
    public AcceptedPages atStart() {
        return table.loaded().accepted();
    }

    @Override
    public long durable() {
        return durable.get();
    }

    @Override
    public synchronized List<AcceptedEntry> read(long first, int bytesMax) {
        if (closed) {
            throw new UnreadableBatchException("the store is closed");
        }
        try {
            return table.read(first, bytesMax);
        } catch (IOException e) {
            throw new UnreadableBatchException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Waits for a running read and refuses later reads, so that the table can be closed. */
    synchronized void endReads() {
        closed = true;
    }
}
