package io.synod.node.acceptor.storage;

import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.role.Write;
import io.synod.runtime.storage.CommitReports;
import io.synod.runtime.storage.StorageState;
import java.io.IOException;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Measures the time from handing a commit to a store until the store reports the commit durable. */
public final class TimedAcceptorStore implements AcceptorStore {

    private final AcceptorStore store;
    private final LongSupplier nanoClock;
    private final LongConsumer commitNanos;
    /** One field is enough, since only one commit is in flight at a time. */
    private volatile long handedOverNanos;

    /**
     * @param commitNanos receives each commit's duration, on the thread that reports the commit
     */
    public TimedAcceptorStore(AcceptorStore store, LongSupplier nanoClock, LongConsumer commitNanos) {
        this.store = store;
        this.nanoClock = nanoClock;
        this.commitNanos = commitNanos;
    }

    @Override
    public AcceptorRecovery recover() {
        return store.recover();
    }

    @Override
    public void attach(CommitReports reports) {
        store.attach(new CommitReports() {
            @Override
            public void committed(long number) {
                commitNanos.accept(nanoClock.getAsLong() - handedOverNanos);
                reports.committed(number);
            }

            @Override
            public void commitFailed(long number, Throwable cause) {
                reports.commitFailed(number, cause);
            }
        });
    }

    @Override
    public void commit(long number, List<Write> writes) {
        handedOverNanos = nanoClock.getAsLong();
        store.commit(number, writes);
    }

    @Override
    public boolean leavesCommit() {
        return store.leavesCommit();
    }

    @Override
    public void commitHere() {
        store.commitHere();
    }

    @Override
    public StorageState state() {
        return store.state();
    }

    @Override
    public long freeBytes() {
        return store.freeBytes();
    }

    @Override
    public void purge(long trimPoint) throws IOException, InterruptedException {
        store.purge(trimPoint);
    }

    @Override
    public void scrub() throws IOException, InterruptedException {
        store.scrub();
    }

    @Override
    public void close() {
        store.close();
    }
}
