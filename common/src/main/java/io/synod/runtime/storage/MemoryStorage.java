package io.synod.runtime.storage;

import io.synod.role.Write;
import java.util.List;

/**
 * The storage of a process that keeps everything in memory. A commit counts as durable at once. The written state
 * exists only in the role itself, and is lost with the process. A restarted acceptor has therefore forgotten its votes,
 * and must not vote again (rule S10).
 */
public class MemoryStorage implements StorageEngine {

    private CommitReports reports = new CommitReports() {
        @Override
        public void committed(long number) {
            throw new IllegalStateException("commit " + number + " came before the store was attached to a loop");
        }

        @Override
        public void commitFailed(long number, Throwable cause) {
            committed(number);
        }
    };

    @Override
    public void attach(CommitReports newReports) {
        this.reports = newReports;
    }

    @Override
    public void commit(long number, List<Write> writes) {
        reports.committed(number);
    }

    @Override
    public StorageState state() {
        return StorageState.MEMORY;
    }
}
