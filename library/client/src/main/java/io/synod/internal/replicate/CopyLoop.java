package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.read.Learners;
import io.synod.internal.read.LocalLog;
import io.synod.internal.read.LogFeed;
import io.synod.internal.state.StateReader;
import io.synod.internal.state.StateWriter;
import io.synod.runtime.Threads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Brings one copy up to date on a thread of its own. It restores the newest snapshot and runs the commands of the log after it. Now and then it
 * gives learners a new snapshot. While the thread waits at the end of the log, the client's loop may run commands in its place.
 */
final class CopyLoop implements LogFeed.Consumer, AutoCloseable {

    private static final System.Logger log = System.getLogger(CopyLoop.class.getName());

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long START_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);

    private final String name;
    private final ObjectCopy<?> copy;
    private final MachineEntry entries;
    private final Learners learners;
    private final LocalLog local;
    private final SnapshotStore snapshots;
    private final long caller;
    private final ConcurrentHashMap<Long, Call> calls;
    private final CopyProgress progress = new CopyProgress();
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private final SnapshotSchedule schedule;
    private final Thread thread;

    private volatile @Nullable LogFeed feed;
    private volatile @Nullable RuntimeException failure;
    private volatile long restored;
    private volatile boolean closed;

    /**
     * Makes a loop that is not started.
     *
     * @param local the log that is read once the copy has caught up
     * @param caller the number that this process's calls have in the log
     * @param calls the calls that wait for their result, by their numbers
     */
    CopyLoop(String name, ObjectCopy<?> copy, Learners learners, LocalLog local, long caller,
            ConcurrentHashMap<Long, Call> calls) {
        this.name = name;
        this.copy = copy;
        this.entries = new MachineEntry(name);
        this.learners = learners;
        this.local = local;
        this.snapshots = new SnapshotStore(learners, name);
        this.schedule = new SnapshotSchedule(name, snapshots, System::nanoTime);
        this.caller = caller;
        this.calls = calls;
        this.thread = Thread.ofPlatform().name("synod-" + name).daemon().unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    CopyProgress progress() {
        return progress;
    }

    /** Returns the lock of the copy. Queries hold its read lock, and commands hold its write lock. */
    ReentrantReadWriteLock lock() {
        return lock;
    }

    /** Returns whether the calling thread brings the copy up to date now. */
    boolean isThisThread() {
        return Thread.currentThread() == thread || lock.isWriteLockedByCurrentThread();
    }

    /** Returns why this copy has stopped, in one line; null while it runs. */
    @Nullable
    String whyStopped() {
        RuntimeException why = failure;
        return why == null ? null : "this copy of '" + name + "' has stopped: " + why.getMessage();
    }

    boolean isClosed() {
        return closed;
    }

    /** Throws why this copy has stopped, if it has. */
    void requireRunning() {
        String why = whyStopped();
        if (why != null) {
            throw new Failure(why, failure);
        }
    }

    private void run() {
        try {
            while (!closed) {
                try (LogFeed open = begin()) {
                    feed = open;
                    while (!closed && !(open.isLacking() && hasNewerSnapshot())) {
                        open.read(WAIT_NANOS, this);
                    }
                } catch (Failure.LogGone e) {
                    // The copy is too far behind, but a newer snapshot may have what is gone.
                    if (!hasNewerSnapshot()) {
                        throw e;
                    }
                }
            }
            stop(new Failure("it was closed"));
        } catch (InterruptedException e) {
            stop(new Failure(closed ? "it was closed" : "it was interrupted"));
        } catch (RuntimeException e) {
            stop(e);
        } catch (Error e) {
            stop(new Failure(e.toString(), e));
            throw e;
        }
    }

    private boolean hasNewerSnapshot() throws InterruptedException {
        SnapshotStore.Newest newest = snapshots.askNewest();
        return newest != null && newest.instance() > progress.applied();
    }

    private void stop(RuntimeException why) {
        failure = why;
        if (!closed) {
            log.log(System.Logger.Level.ERROR,
                    () -> "This copy of '" + name + "' has stopped, and answers no call: " + why.getMessage());
        }
        progress.fail(new Failure("this copy of '" + name + "' has stopped: " + why.getMessage(), why));
        failCalls(new Failure.OutcomeUnknown(
                "the copy of '" + name + "' here stopped before it saw the command's outcome: "
                        + why.getMessage()),
                call -> true);
    }

    /** Returns the failure of a call whose command ran at other copies, but came to this copy within a snapshot. */
    static Failure.OutcomeUnknown missed() {
        return new Failure.OutcomeUnknown("this copy was too far behind to see the command's outcome");
    }

    /** Returns the instance of the snapshot that this copy restored last; 0 for none. */
    long restored() {
        return restored;
    }

    private void failCalls(Failure.OutcomeUnknown why, Predicate<Call> which) {
        calls.forEach((number, call) -> {
            if (which.test(call) && calls.remove(number, call)) {
                call.completeExceptionally(why);
            }
        });
    }

    /** Takes the newest snapshot, and begins to read after it. */
    private LogFeed begin() throws InterruptedException {
        long deadline = System.nanoTime() + START_NANOS_MAX;
        while (true) {
            try {
                SnapshotStore.Snapshot newest = snapshots.newest();
                if (feed != null && (newest == null || newest.instance() <= progress.applied())) {
                    // Commands have run here, and after an older snapshot they would run again.
                    throw new IOException("the learner that has the newest snapshot does not answer");
                }
                if (newest == null) {
                    schedule.requireFirst();
                    // "earliest" would skip commands at a learner that has dropped the beginning of the log.
                    return LogFeed.at(learners, local, "1");
                }
                restore(newest);
                restored = newest.instance();
                failCalls(missed(), call -> call.isWithin(newest.instance()));
                schedule.restored(newest.instance());
                progress.reach(newest.log(), newest.instance());
                return LogFeed.at(learners, local, newest.log(), newest.instance() + 1, 0);
            } catch (IOException e) {
                if (closed || System.nanoTime() > deadline) {
                    throw new Failure(String.valueOf(e.getMessage()), e);
                }
                TimeUnit.MILLISECONDS.sleep(200);
            }
        }
    }

    private void restore(SnapshotStore.Snapshot snapshot) {
        if (snapshot.isOfNewObject()) {
            if (feed != null) {
                throw new Failure("it was declared new at instance " + snapshot.instance());
            }
            return;
        }
        lock.writeLock().lock();
        try {
            copy.restore(snapshot.state(), null);
        } catch (IllegalArgumentException e) {
            throw new Failure(
                    "the snapshot at instance " + snapshot.instance() + " does not fit: " + e.getMessage(), e);
        } finally {
            lock.writeLock().unlock();
        }
    }

    @Override
    public void value(long instance, int index, ByteBuffer value) {
        if (index == 0) {
            complete(instance);
        }
        schedule.read(value.remaining());
        StateReader command = entries.read(value);
        if (command == null) {
            return;
        }
        boolean own = command.readLong() == caller;
        long number = command.readLong();
        CallResult outcome;
        lock.writeLock().lock();
        try {
            outcome = copy.apply(command);
        } catch (IllegalArgumentException e) {
            throw new Failure("the command at " + instance + ":" + index + " cannot be read: " + e.getMessage(),
                    e);
        } finally {
            lock.writeLock().unlock();
        }
        Call call = own ? calls.remove(number) : null;
        if (call != null) {
            call.complete(outcome);
        }
    }

    @Override
    public void complete(long next) {
        long last = next - 1;
        LogFeed open = feed;
        if (open == null) {
            return;
        }
        boolean isNew = last > progress.applied();
        progress.reach(open.log(), last);
        if (isNew) {
            schedule.complete(open.log(), last, () -> copy.save(new StateWriter()));
        }
    }

    @Override
    public void close() {
        closed = true;
        LogFeed open = feed;
        if (open != null) {
            open.close();
        }
        thread.interrupt();
        if (!isThisThread()) {
            Threads.awaitEnd(thread);
            schedule.close();
        }
    }
}
