package io.synod.node;

import io.synod.logging.Logger;
import io.synod.role.Write;
import io.synod.runtime.storage.CommitReports;
import io.synod.runtime.storage.Storage;
import io.synod.runtime.storage.StorageEngine;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Stands between a node and its store. It measures the time from handing a commit to the store until the store reports
 * the commit durable, and writes to the log why a commit failed, which happens at most once to a node.
 */
final class LoggedCommits implements Storage {

    private static final Logger log = Logger.of(LoggedCommits.class);

    private final StorageEngine store;
    private final LongSupplier nanoClock;
    /** One field is enough, since only one commit is in flight at a time. */
    private volatile long handedOverNanos;

    LoggedCommits(StorageEngine store, LongSupplier nanoClock) {
        this.store = store;
        this.nanoClock = nanoClock;
    }

    /** @param commitNanos receives each commit's duration, on the thread that reports the commit */
    void attach(CommitReports reports, LongConsumer commitNanos) {
        store.attach(new CommitReports() {
            @Override
            public void committed(long number) {
                commitNanos.accept(nanoClock.getAsLong() - handedOverNanos);
                reports.committed(number);
            }

            @Override
            public void commitFailed(long number, Throwable cause) {
                log.error("Commit {} failed: this node sends no more messages that "
                        + "report what it has promised or accepted (rule S2)", number, cause);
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
}
