package io.synod.node.acceptor.storage;

import io.synod.logging.Logger;
import io.synod.node.acceptor.wal.AcceptorTable;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Maintains a table beside its commits. Thread-safe. */
final class TableMaintenance implements AutoCloseable {

    private static final Logger log = Logger.of(TableMaintenance.class);
    /** For this long after a commit, a crash lets damage to that commit pass for a torn write (rule A4). */
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final AcceptorTable table;
    private final ScheduledThread task = Scheduler.SYSTEM.newTask("paxos-segments", this::step);
    private volatile boolean isFailing;
    private volatile boolean isRunning;
    private volatile boolean isClosed;

    TableMaintenance(AcceptorTable table) {
        this.table = table;
    }

    void start() {
        task.start();
    }

    /** Under a heavy load, a segment is full before the interval is over. */
    void afterCommit() {
        if (!isRunning && !isFailing && table.isMaintenanceDue()) {
            task.unpark();
        }
    }

    private long step() {
        if (isClosed) {
            return Scheduler.END;
        }
        isRunning = true;
        try {
            table.maintain();
            if (isFailing) {
                log.info("The acceptor's write-ahead log has room again");
            }
            isFailing = false;
            return INTERVAL_NANOS;
        } catch (IOException | RuntimeException e) {
            if (!isFailing) {
                log.warn("The acceptor's write-ahead log cannot be maintained. Without a spare segment, the acceptor"
                        + " refuses new instances until this is mended: {}", e.getMessage());
            }
            isFailing = true;
            return RETRY_NANOS;
        } finally {
            isRunning = false;
        }
    }

    /** Waits for a running step. */
    @Override
    public void close() {
        isClosed = true;
        task.unpark();
        task.awaitEnd();
    }
}
