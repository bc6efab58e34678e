package io.synod.learner.log;

import io.synod.learner.storage.RecordDamagedException;
import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Wakes the followers of the delivered log. One thread waits for the log on behalf of all followers, so the loop wakes
 * only that thread. The thread also scans new values once for all followers of single sessions, so that a thousand idle
 * followers cost as much as one.
 *
 * <p>After a round of wake-ups the thread rests for a time that grows with their number. Without the rest, a hundred
 * followers of a busy log would wake for each instance, and each would send a frame of only a datagram's size.
 */
public final class LogWatch implements AutoCloseable {

    /** The rest grows by this much for each woken follower: about the cost of a wake-up and one small send. */
    private static final long REST_NANOS_EACH = TimeUnit.MICROSECONDS.toNanos(50);

    private static final long REST_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);
    /** The thread does not rest after waking fewer followers than this, so a single follower is woken at once. */
    private static final int REST_FROM_FOLLOWERS = 4;

    private static final long AWAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int VALUES_A_SCAN = 8_192;
    private static final long BYTES_A_SCAN = 16L << 20;

    private final DeliveredLog log;
    private final ThreadFactory threads;
    private final ReentrantLock lock = new ReentrantLock();
    /** The idle followers of all values, ordered by the instance that they wait for. The lock guards this queue. */
    private final PriorityQueue<Follower> waiting =
            new PriorityQueue<>((one, other) -> Long.compare(one.wanted, other.wanted));
    /** The followers that want only one session's values. The lock guards this map. */
    private final Map<SessionId, Set<Follower>> bySession = new HashMap<>();
    /** The thread starts with the first follower, because many embedded nodes never have one. */
    private volatile @Nullable Thread thread;

    /** The position up to which the log was scanned for {@link #bySession}. The lock guards it. */
    private LogPosition scanned = LogPosition.atStartOf(1);

    private volatile boolean closed;

    public LogWatch(DeliveredLog log) {
        this(log, task -> Thread.ofVirtual().name("log-watch").unstarted(task));
    }

    LogWatch(DeliveredLog log, ThreadFactory threads) {
        this.log = log;
        this.threads = threads;
    }

    /** A follower of the log. One thread waits on it, and any thread may call {@link #release}. */
    public final class Follower implements AutoCloseable {

        private final @Nullable SessionId only;
        private final AtomicLong found = new AtomicLong();
        private volatile @Nullable Thread waiter;
        private volatile boolean released;
        /** The instance that the queued follower waits for. The lock guards it. */
        private long wanted;

        private Follower(@Nullable SessionId only) {
            this.only = only;
        }

        /**
         * Waits until there may be a value to read. The caller must first have read all delivered values.
         *
         * @param from the position of the follower's next read
         * @return the position to read from: {@code from}, or a later position if no value in between is for this
         *     follower; null if the time is over, the follower was released, or the log ended
         */
        @Nullable
        public LogPosition await(LogPosition from, long timeoutNanos) throws InterruptedException {
            long deadline = System.nanoTime() + timeoutNanos;
            waiter = Thread.currentThread();
            if (only == null) {
                enqueue(from.instance());
            }
            long instance = found.get();
            while (instance == 0 && !isOver()) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    break;
                }
                LockSupport.parkNanos(this, left);
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                instance = found.get();
            }
            if (instance == 0 && only == null) {
                dequeue();
            }
            long first = found.getAndSet(0);
            return first == 0 ? null : first > from.instance() ? LogPosition.atStartOf(first) : from;
        }

        private void enqueue(long instance) {
            lock.lock();
            try {
                wanted = instance;
                found.set(0);
                waiting.add(this);
            } finally {
                lock.unlock();
            }
            // An instance that was delivered before the follower was queued does not wake the follower.
            if (log.last() >= instance) {
                dequeue();
                found.set(instance);
            } else {
                LockSupport.unpark(thread);
            }
        }

        private void dequeue() {
            lock.lock();
            try {
                waiting.remove(this);
            } finally {
                lock.unlock();
            }
        }

        private boolean isOver() {
            return released || closed || log.stopped() != null;
        }

        private void wake(long instance) {
            found.compareAndSet(0, instance);
            LockSupport.unpark(waiter);
        }

        /** Ends the follower's current wait and all later waits. */
        public void release() {
            released = true;
            LockSupport.unpark(waiter);
        }

        public boolean isReleased() {
            return released || closed;
        }

        /** Removes the follower from the watch. */
        @Override
        public void close() {
            if (only == null) {
                dequeue();
                return;
            }
            lock.lock();
            try {
                Set<Follower> others = bySession.get(only);
                if (others != null && others.remove(this) && others.isEmpty()) {
                    bySession.remove(only);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /**
     * Registers a new follower.
     *
     * @param only the session whose values are wanted, or null for all
     */
    public Follower follow(@Nullable SessionId only) {
        startThread();
        Follower follower = new Follower(only);
        if (only != null) {
            lock.lock();
            try {
                if (bySession.isEmpty()) {
                    scanned = LogPosition.atStartOf(log.last() + 1);
                }
                bySession.computeIfAbsent(only, session -> new HashSet<>()).add(follower);
            } finally {
                lock.unlock();
            }
            LockSupport.unpark(thread);
        }
        return follower;
    }

    private synchronized void startThread() {
        if (thread == null) {
            Thread watcher = threads.newThread(this::run);
            thread = watcher;
            watcher.start();
        }
    }

    /** Ends the watch's thread and the waits of all followers. */
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        wakeEverybody();
    }

    /** Lets other readers have their turn: a virtual thread that never waits would keep its place on a processor. */
    @SuppressWarnings("ThreadPriorityCheck") // Virtual threads are not preempted, so they must yield.
    public static void letOthersRead() {
        Thread.yield();
    }

    private void run() {
        try {
            while (!closed) {
                long last = log.last();
                int woken = wakeReached(last) + lookForSessions(last);
                if (woken >= REST_FROM_FOLLOWERS) {
                    TimeUnit.NANOSECONDS.sleep(Math.min(REST_NANOS_MAX, woken * REST_NANOS_EACH));
                }
                awaitMore(last);
            }
        } catch (InterruptedException e) {
            closed = true;
        }
        wakeEverybody();
    }

    private void awaitMore(long last) throws InterruptedException {
        if (log.stopped() != null) {
            wakeEverybody();
            LockSupport.parkNanos(this, AWAIT_NANOS);
        } else if (isNobodyThere()) {
            LockSupport.parkNanos(this, AWAIT_NANOS);
        } else {
            log.await(last + 1, AWAIT_NANOS);
        }
    }

    private boolean isNobodyThere() {
        lock.lock();
        try {
            return waiting.isEmpty() && bySession.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the followers whose instance was delivered, and returns their number. */
    private int wakeReached(long last) {
        int woken = 0;
        lock.lock();
        try {
            for (Follower next = waiting.peek(); next != null && next.wanted <= last; next = waiting.peek()) {
                waiting.poll();
                next.wake(next.wanted);
                woken++;
            }
        } finally {
            lock.unlock();
        }
        return woken;
    }

    /** Scans new values for the followers of single sessions, and returns how many followers it woke. */
    private int lookForSessions(long last) {
        int woken = 0;
        lock.lock();
        try {
            while (!closed && !bySession.isEmpty() && scanned.instance() <= last) {
                SessionScan scan = new SessionScan();
                try {
                    scanned = log.read(scanned, VALUES_A_SCAN, BYTES_A_SCAN, scan);
                } catch (PositionGoneException e) {
                    woken += wakeAllOfSessions(scanned.instance());
                    scanned = LogPosition.atStartOf(Math.max(e.firstInstance(), scanned.instance() + 1));
                } catch (RecordDamagedException e) {
                    woken += wakeAllOfSessions(scanned.instance());
                    scanned = LogPosition.atStartOf(e.instance() + 1);
                }
                woken += scan.woken;
            }
        } finally {
            lock.unlock();
        }
        return woken;
    }

    /** Wakes all followers of single sessions, because the scan may have missed their values. */
    private int wakeAllOfSessions(long instance) {
        int woken = 0;
        for (Set<Follower> followers : bySession.values()) {
            for (Follower follower : followers) {
                follower.wake(instance);
                woken++;
            }
        }
        return woken;
    }

    private void wakeEverybody() {
        lock.lock();
        try {
            waiting.forEach(follower -> LockSupport.unpark(follower.waiter));
            bySession.values().forEach(followers -> followers.forEach(f -> LockSupport.unpark(f.waiter)));
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the followers of each session that has a value. */
    private final class SessionScan implements DeliveredLog.ValueConsumer {

        private @Nullable SessionId session;
        private long instance;
        private int woken;

        @Override
        public void accept(long valueInstance, int index, SessionId valueSession, long number,
                Bytes value) {
            if (valueInstance == instance && valueSession.equals(session)) {
                return;
            }
            instance = valueInstance;
            session = valueSession;
            Set<Follower> followers = bySession.get(valueSession);
            if (followers != null) {
                for (Follower follower : followers) {
                    follower.wake(valueInstance);
                    woken++;
                }
            }
        }
    }
}
