package io.synod.node.acceptor.storage;

import io.synod.acceptor.state.AcceptedPages;
import io.synod.acceptor.state.AcceptorProgress;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.acceptor.state.StoredBatches;
import io.synod.acceptor.state.UnreadableBatchException;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.role.Write;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Commits an acceptor's writes to a loaded table, and purges the table. The class has no thread and no directory, so
 * the simulation runs it too. One thread at a time commits, and another thread may purge meanwhile. The acceptor
 * reads its batches back on the loop's thread, also during a commit.
 */
public final class AcceptorRecords implements StoredBatches {

    private final AcceptorTable table;
    private final AcceptedPages atStart;
    private final AcceptorRecovery recovery;
    private final AcceptorProgress progress;
    private long lastCommit;
    /** The number of batches that have become durable since the start. */
    private final AtomicLong durable = new AtomicLong();
    private boolean closed;

    /** @param loaded what the table has returned last */
    public AcceptorRecords(AcceptorTable table, AcceptorTable.Loaded loaded) {
        this.table = table;
        this.atStart = loaded.accepted();
        this.recovery = loaded.recovery().withStored(this);
        this.progress = new AcceptorProgress(recovery);
        this.lastCommit = loaded.commit();
    }

    /** Returns the state that the acceptor starts with. It reads its batches back from the table. */
    public AcceptorRecovery recovery() {
        return recovery;
    }

    /**
     * Makes the acceptor's writes of a group durable, after checking that no monotonic value falls.
     *
     * @return false if the group has only writes of other roles
     * @throws IOException if the writes are not known to be durable
     */
    public boolean commit(List<Write> writes) throws IOException {
        List<AcceptorWrite> own = new ArrayList<>(writes.size());
        long accepted = 0;
        for (int i = 0; i < writes.size(); i++) {
            if (writes.get(i) instanceof AcceptorWrite write) {
                progress.apply(write);
                own.add(write);
                accepted += write instanceof AcceptorWrite.BatchAccepted ? 1 : 0;
            }
        }
        if (own.isEmpty()) {
            return false;
        }
        table.commit(lastCommit + 1, own);
        lastCommit++;
        durable.addAndGet(accepted);
        return true;
    }

    /** Does what {@link AcceptorStore#purge} promises. */
    public void purge(long trimPoint) throws IOException, InterruptedException {
        table.purge(trimPoint);
    }

    @Override
    public AcceptedPages atStart() {
        return atStart;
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
