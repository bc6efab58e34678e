package io.synod.node.acceptor.storage;

import io.synod.logging.Logger;
import io.synod.node.acceptor.wal.AcceptorTable;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Maintains a table beside its commits. Thread-safe. */
final class TableMaintenance {

    private static final Logger log = Logger.of(TableMaintenance.class);
    /** For this long after a commit, a crash lets damage to that commit pass for a torn write (rule A4). */
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final AcceptorTable table;
    private final ScheduledThread task = Scheduler.SYSTEM.newTask("paxos-segments", this::step);
    private final ReentrantLock running = new ReentrantLock();
    private volatile boolean isFailing;
    private volatile boolean isClosed;

    TableMaintenance(AcceptorTable table) {
        this.table = table;
    }

    void start() {
        task.start();
    }

    /** Under a heavy load, a segment is full before the interval is over. */
    void afterCommit() {
        if (!running.isLocked() && !isFailing && table.isMaintenanceDue()) {
            task.unpark();
        }
    }

    private long step() {
        running.lock();
        try {
            if (isClosed) {
                return Scheduler.END;
            }
            table.maintain();
            if (isFailing) {
                log.info("The acceptor's write-ahead log has room again");
            }
            isFailing = false;
            return INTERVAL_NANOS;
        } catch (IOException | RuntimeException e) {
            if (!isFailing) {
                log.warn("The acceptor's write-ahead log cannot be maintained. Without a spare segment, the acceptor"
                        + " refuses new instances until that has ended: {}", e.getMessage());
            }
            isFailing = true;
            return RETRY_NANOS;
        } finally {
            running.unlock();
        }
    }

    /** Begins no further step, and returns whether a running step has ended in time. */
    boolean end(long timeoutNanos) throws InterruptedException {
        isClosed = true;
        task.unpark();
        if (!running.tryLock(timeoutNanos, TimeUnit.NANOSECONDS)) {
            return false;
        }
        running.unlock();
        task.awaitEnd();
        return true;
    }
}
