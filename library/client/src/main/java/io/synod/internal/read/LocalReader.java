package io.synod.internal.read;

import io.synod.learner.Run;
import io.synod.protocol.LogId;
import io.synod.runtime.SideTask;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Carries the instances that are delivered in this process to one reader. One thread adds, and one thread reads. While
 * the reader waits, the adding thread may read in its place, which saves waking the reader.
 */
final class LocalReader implements SideTask {

    private static final long UNREAD_BYTES_MAX = 32L << 20;

    /**
     * The values that one instance delivers.
     *
     * @param stamp the log's time, 0 for none, or {@code LogEntry.Timestamp.UNKNOWN}
     * @param bytes how much memory the part counts
     */
    record Part(long instance, List<Run> runs, long stamp, int bytes) {

        /** Returns whether the local log ends here. The reader continues at a learner then. */
        boolean isEnd() {
            return instance == 0;
        }
    }

    private static final Part END = new Part(0, List.of(), 0, 0);

    private final ConcurrentLinkedQueue<Part> parts = new ConcurrentLinkedQueue<>();
    private final Consumer<SideTask> starter;
    /** Guards the next two fields, and is held while the adding thread reads in the reader's place. */
    private final ReentrantLock lent = new ReentrantLock();
    private @Nullable Predicate<Part> inPlace;
    private @Nullable Throwable failure;
    private volatile @Nullable Thread waiting;
    private final AtomicLong unreadBytes = new AtomicLong();
    private volatile LogId log = LogId.UNKNOWN;
    private volatile long first = Long.MAX_VALUE;
    private volatile boolean ended;

    /** @param starter runs this task or wakes the reader, whenever a part was added */
    LocalReader(Consumer<SideTask> starter) {
        this.starter = starter;
    }

    /** Says which log is added, and from which instance on. */
    void begin(LogId begun, long instance) {
        log = begun;
        first = instance;
    }

    /** Returns false if the reader is too far behind. */
    boolean add(Part part) {
        parts.add(part);
        starter.accept(this);
        return unreadBytes.addAndGet(part.bytes()) <= UNREAD_BYTES_MAX;
    }

    void end() {
        parts.add(END);
        ended = true;
        wake();
    }

    /** Returns whether everything from an instance on can be read here. */
    boolean has(long instance) {
        return instance >= first;
    }

    /** Returns whether no more parts are added. */
    boolean isEnded() {
        return ended;
    }

    /** Returns the log that is read; unknown before the reader has begun. */
    LogId log() {
        return log;
    }

    /**
     * Waits for the next instance. Returns null if there is none, which may happen before the time is over.
     *
     * @param meanwhile is offered instances on another thread during this call, and returns whether it took each. This
     *     method throws what it throws
     */
    @Nullable
    Part take(long nanos, Predicate<Part> meanwhile) throws InterruptedException {
        if (parts.isEmpty()) {
            waiting = Thread.currentThread();
            lend(meanwhile);
            if (parts.isEmpty()) {
                LockSupport.parkNanos(this, nanos);
            }
            waiting = null;
            lend(null);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return poll();
    }

    private void lend(@Nullable Predicate<Part> reader) {
        lent.lock();
        try {
            inPlace = reader;
            if (failure instanceof RuntimeException e) {
                throw e;
            }
            if (failure instanceof Error e) {
                throw e;
            }
        } finally {
            lent.unlock();
        }
    }

    @Override
    public void runHere() {
        if (!lent.tryLock()) {
            wake();
            return;
        }
        try {
            // Each run reads only one part, so that the loop is not kept for long.
            Part next = parts.peek();
            if (next != null && inPlace != null && inPlace.test(next)) {
                var unused = poll();
            } else if (next != null) {
                wake();
            }
        } catch (RuntimeException | Error e) {
            failure = e;
            inPlace = null;
            wake();
        } finally {
            lent.unlock();
        }
    }

    @Override
    public void wake() {
        LockSupport.unpark(waiting);
    }

    /** Returns the next instance; null if there is none yet. */
    @Nullable
    Part poll() {
        return read(parts.poll());
    }

    private @Nullable Part read(@Nullable Part part) {
        if (part != null) {
            unreadBytes.addAndGet(-part.bytes());
        }
        return part;
    }
}
