package io.synod.lock;

import io.synod.Replicated;
import io.synod.lock.internal.LeaseTerm;
import io.synod.lock.internal.LockTable;
import io.synod.lock.internal.OpenWork;
import io.synod.lock.internal.ProcessNames;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Keeps this process's name in the table, as {@link ProcessNames} describes. Thread-safe. */
final class OwnName {

    /** Makes a lease that is renewed and released like the application's. */
    @FunctionalInterface
    interface Leases {
        Lease hold(String key, long fence, LeaseTerm term);
    }

    private final Replicated<LockTable> replicated;
    private final long process;
    private final String name;
    private final Leases leases;
    private final OpenWork work;

    /** Keeps a request of another thread from overtaking the name. */
    private final ReentrantLock sending = new ReentrantLock();

    private long attempts;
    private volatile @Nullable CompletableFuture<Lease> published;

    OwnName(Replicated<LockTable> replicated, long process, String name, Leases leases, OpenWork work) {
        this.replicated = replicated;
        this.process = process;
        this.name = name;
        this.leases = leases;
        this.work = work;
    }

    /** Sends the name unless the table has it, and does not wait for the outcome. */
    void publish() throws InterruptedException {
        if (isPublished()) {
            return;
        }
        sending.lockInterruptibly();
        try {
            if (!isPublished()) {
                String key = ProcessNames.key(process, ++attempts, name);
                LeaseTerm term = new LeaseTerm(System.nanoTime(), ProcessNames.LEASE_MILLIS);
                CompletableFuture<Long> granted =
                        replicated.async(table -> table.acquire(key, process, 0, ProcessNames.LEASE_MILLIS, false));
                work.begin();
                published = granted.thenApply(fence -> leases.hold(key, fence, term))
                        .whenComplete((lease, failure) -> work.end());
            }
        } finally {
            sending.unlock();
        }
    }

    private boolean isPublished() {
        CompletableFuture<Lease> last = published;
        return last != null && (!last.isDone() || !last.isCompletedExceptionally() && !last.join().isOver());
    }

    /** Removes the names of processes that have died. */
    void removeLapsed() {
        for (LockTable.Lapsed lapsed : replicated.local().lapsedNames()) {
            var unused = replicated.async(table -> table.expire(lapsed.key(), lapsed.fence(), lapsed.renewals()));
        }
    }
}
