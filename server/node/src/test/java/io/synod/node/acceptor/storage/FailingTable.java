package io.synod.node.acceptor.storage;

import io.synod.acceptor.state.AcceptorWrite;
import io.synod.node.acceptor.wal.AcceptorTable;
import io.synod.protocol.message.AcceptedEntry;
import java.io.IOException;
import java.util.List;

/** A table whose disk fails at one commit. */
class FailingTable implements AcceptorTable {

    private final AcceptorTable table;
    private final int failAt;
    private final IOException failure;
    volatile int tries;

    FailingTable(AcceptorTable table, int failAt, IOException failure) {
        this.table = table;
        this.failAt = failAt;
        this.failure = failure;
    }

    @Override
    public Loaded loaded() {
        return table.loaded();
    }

    @Override
    public List<AcceptedEntry> read(long first, int bytesMax) throws IOException {
        return table.read(first, bytesMax);
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread commits, another looks
    public void commit(List<AcceptorWrite> writes) throws IOException {
        tries++;
        if (tries == failAt) {
            throw failure;
        }
        table.commit(writes);
    }

    @Override
    public boolean isMaintenanceDue() {
        return table.isMaintenanceDue();
    }

    @Override
    public void maintain() throws IOException {
        table.maintain();
    }

    @Override
    public boolean isFull() {
        return table.isFull();
    }

    @Override
    public void purge(Pause pause) throws IOException, InterruptedException {
        table.purge(pause);
    }

    @Override
    public String scrub(Pause pause) throws IOException, InterruptedException {
        return table.scrub(pause);
    }

    @Override
    public void close() {
        table.close();
    }
}
