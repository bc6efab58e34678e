package io.synod.node.learner.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.logging.Logger;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.protocol.LogPosition;
import io.synod.runtime.thread.Threads;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Wakes the followers of the delivered log. One thread waits for the log on behalf of all followers, so the loop wakes
 * only that thread. The thread also scans new values once for all followers that have a filter. It wakes only those
 * whose values it finds, and they continue at those values. So a thousand idle followers cost as much as one.
 *
 * <p>After a round of wake-ups the thread rests for a time that grows with their number. Without the rest, a hundred
 * followers of a busy log would wake for each instance, and each would send a frame of only a datagram's size.
 */
public final class LogWatch implements AutoCloseable {

    private static final Logger LOG = Logger.of(LogWatch.class);

    /** The rest grows by this much for each woken follower: about the cost of a wake-up and one small send. */
    private static final long REST_NANOS_EACH = TimeUnit.MICROSECONDS.toNanos(50);

    private static final long REST_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);
    /** The thread does not rest after waking fewer followers than this, so a single follower is woken at once. */
    private static final int REST_FROM_FOLLOWERS = 4;

    /** Only one follower is woken for mere progress in this time, so the cost does not grow with their number. */
    private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /**
     * How long a follower of a paused log waits at most. It is soon told, so that it can turn to another learner, but
     * one that has no other learner does not come back at once.
     */
    private static final long PAUSED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int VALUES_A_SCAN = 8_192;
    private static final long BYTES_A_SCAN = 16L << 20;

    /** The fractional parts of this number's multiples lie evenly between 0 and 1, however many are taken. */
    private static final double GOLDEN_RATIO = 0.618_033_988_749_895;

    private final DeliveredLog log;
    private final ThreadFactory threads;
    private final AtomicLong serials = new AtomicLong();
    /**
     * Also guards the writes to {@link #scanned} and to {@link #thread}. It is a monitor, because in the
     * queue of a lock a virtual thread without a carrier would hold up all threads behind it.
     */
    private final Object lock = new Object();
    /** The idle followers that a certain instance wakes, ordered by that instance. */
    @GuardedBy("lock")
    private final TreeSet<Follower> waiting =
            new TreeSet<>(Comparator.comparingLong(Follower::alarm).thenComparingLong(follower -> follower.serial));
    /** The idle followers that have a filter and want progress. The one that is furthest behind is the first. */
    @GuardedBy("lock")
    private final TreeSet<Follower> untold = new TreeSet<>(Comparator
            .<Follower>comparingLong(follower -> follower.wanted).thenComparingLong(follower -> follower.serial));
    /** All followers that have a filter, whether they are idle or not. */
    @GuardedBy("lock")
    private final FollowerIndex<Follower> filtered = new FollowerIndex<>();
    /** The thread starts with the first follower, because many embedded nodes never have one. */
    private volatile @Nullable Thread thread;

    /** The followers in {@link #filtered} have been woken for their values before this position. */
    private volatile LogPosition scanned = LogPosition.atStartOf(1);

    private volatile boolean closed;
    /** How many followers the present round has woken. Only the watch's thread uses this field and the next. */
    private int woken;
    private long progressDueNanos = System.nanoTime();

    public LogWatch(DeliveredLog log) {
        // The loop wakes this thread for every instance, and a virtual thread's timed wait involves two more threads.
        this(log, task -> Thread.ofPlatform().name("log-watch").daemon().unstarted(task));
    }

    LogWatch(DeliveredLog log, ThreadFactory threads) {
        this.log = log;
        this.threads = threads;
    }

    /** A follower of the log. One thread waits on it, and any thread may call {@link #release}. */
    public final class Follower implements AutoCloseable {

        private final Interest interest;
        private final long serial = serials.getAndIncrement();
        /** No instance before this one has an unread value for the follower; 0 while the follower is not woken. */
        private final AtomicLong found = new AtomicLong();
        private volatile @Nullable Thread waiter;
        private volatile boolean released;
        /** The instance of the follower's next read. The lock guards it, and it is constant while it orders a set. */
        private long wanted;

        private Follower(Interest interest) {
            this.interest = interest;
        }

        /**
         * Waits until there may be a value to read. The caller must first have read all values that were delivered when
         * it began to follow, and when its last wait ended.
         *
         * @param from the position of the follower's next read
         * @return the position to read from: {@code from}, or a later position if no value in between is for this
         *     follower; null if the time is over, the follower was released, the log ended, or it is paused
         */
        @Nullable
        public LogPosition await(LogPosition from, long timeoutNanos) throws InterruptedException {
            long begun = System.nanoTime();
            waiter = Thread.currentThread();
            try {
                // An instance that was delivered before the follower was queued does not wake the follower.
                if (enqueue(from.instance()) <= log.last()) {
                    return passed(from);
                }
                while (found.get() == 0 && !isOver()) {
                    long left =
                            (log.availability().paused() == null ? timeoutNanos : Math.min(timeoutNanos, PAUSED_NANOS))
                                    - (System.nanoTime() - begun);
                    if (left <= 0) {
                        break;
                    }
                    LockSupport.parkNanos(this, left);
                    if (Thread.interrupted()) {
                        throw new InterruptedException();
                    }
                }
            } finally {
                dequeue();
            }
            long first = found.getAndSet(0);
            return first == 0 ? null : later(from, first);
        }

        /**
         * Returns where to continue after {@link #await} has returned null. The position lies after the values that
         * were scanned meanwhile, so the follower need not read them, and retention may drop them.
         */
        public LogPosition passed(LogPosition from) {
            // The scan wakes followers before it publishes its position, so the position must be read first.
            long end = scanned.instance();
            long first = found.get();
            return interest.isFiltered() ? later(from, first == 0 ? end : Math.min(first, end)) : from;
        }

        /**
         * Returns a time between half of a period and the whole period, which differs from follower to follower.
         * Followers that connect together use it to keep their heartbeats apart.
         */
        public long spread(long periodNanos) {
            return periodNanos - (long) (serial * GOLDEN_RATIO % 1 * periodNanos / 2);
        }

        /** Returns the instance that wakes the follower, whatever its values are. */
        private long alarm() {
            return interest.isFiltered() ? interest.lastInstance() : wanted;
        }

        /** Returns the follower's {@link #alarm}. */
        private long enqueue(long instance) {
            synchronized (lock) {
                rouseIfUnused();
                wanted = instance;
                waiting.add(this);
                if (!interest.isFiltered()) {
                    found.set(0);
                } else if (interest.progress()) {
                    untold.add(this);
                    if (wanted < scanned.instance()) {
                        LockSupport.unpark(thread);
                    }
                }
                return alarm();
            }
        }

        private void dequeue() {
            synchronized (lock) {
                waiting.remove(this);
                untold.remove(this);
            }
        }

        private boolean isOver() {
            return released || closed || log.availability().stopped() != null;
        }

        private void wake(long instance) {
            if (found.compareAndSet(0, instance)) {
                woken++;
                LockSupport.unpark(waiter);
            }
        }

        /** Ends the wait of a follower with a filter, so that it reads to the log's end and can tell its progress. */
        public void prompt() {
            synchronized (lock) {
                found.compareAndSet(0, scanned.instance());
            }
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
            synchronized (lock) {
                filtered.remove(this, interest);
            }
        }
    }

    private static LogPosition later(LogPosition from, long instance) {
        return instance > from.instance() ? LogPosition.atStartOf(instance) : from;
    }

    /** Registers a new follower. */
    public Follower follow(Interest interest) {
        Follower follower = new Follower(interest);
        synchronized (lock) {
            if (thread == null) {
                thread = threads.newThread(this::run);
                thread.start();
            }
            if (interest.isFiltered()) {
                rouseIfUnused();
                if (filtered.isEmpty()) {
                    scanned = LogPosition.atStartOf(log.last() + 1);
                }
                filtered.add(follower, interest);
            }
        }
        return follower;
    }

    /** Without followers the thread does not wait for the log. The caller then adds a follower. */
    @GuardedBy("lock")
    private void rouseIfUnused() {
        if (isUnused()) {
            LockSupport.unpark(thread);
        }
    }

    /** Ends the watch's thread and the waits of all followers. */
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        wakeEverybody();
    }

    /** Waits for the end of the watch's thread. It ends at once when the watch is closed. */
    public void awaitEnd() {
        Thread watcher = thread;
        if (watcher != null) {
            Threads.awaitEnd(watcher);
        }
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
                var causes = log.availability().causes();
                long awaitNanos = wakeConcerned(last);
                if (woken >= REST_FROM_FOLLOWERS) {
                    TimeUnit.NANOSECONDS.sleep(Math.min(REST_NANOS_MAX, woken * REST_NANOS_EACH));
                }
                if (log.availability().halted() != null) {
                    wakeEverybody();
                }
                if (isUnused() && !closed) {
                    LockSupport.parkNanos(this, Long.MAX_VALUE);
                } else {
                    log.waiters().parkUnless(
                            () -> closed || log.last() != last || !causes.equals(log.availability().causes()),
                            awaitNanos);
                }
            }
        } catch (InterruptedException e) {
            closed = true;
        }
        wakeEverybody();
    }

    private boolean isUnused() {
        synchronized (lock) {
            return waiting.isEmpty() && filtered.isEmpty();
        }
    }

    /** Wakes the followers that the log concerns up to an instance, and returns the time until the next round. */
    private long wakeConcerned(long last) {
        woken = 0;
        synchronized (lock) {
            while (!closed && !filtered.isEmpty() && scanned.instance() <= last) {
                scanned = scan(scanned, last);
            }
            while (!waiting.isEmpty() && waiting.first().alarm() <= last) {
                Follower next = waiting.removeFirst();
                next.wake(Math.min(next.alarm(), scanned.instance()));
            }
            return tellProgress();
        }
    }

    /** Wakes the followers whose values come next, and returns the position after those values. */
    @GuardedBy("lock")
    private LogPosition scan(LogPosition from, long last) {
        long next;
        try {
            LogPosition end = log.read(from, VALUES_A_SCAN, BYTES_A_SCAN, filtered);
            filtered.takeConcerned((follower, first, newest) -> {
                if (newest >= follower.wanted) {
                    follower.wake(first);
                }
            });
            return end;
        } catch (PositionGoneException e) {
            next = Math.max(e.firstInstance(), from.instance() + 1);
        } catch (RecordDamagedException e) {
            next = e.instance() + 1;
        } catch (RuntimeException e) {
            LOG.error("The log cannot be scanned from {} on, so its followers read it themselves", from, e);
            next = last + 1;
        }
        // The scan may have missed anybody's values. Each follower finds out by its own read.
        filtered.forEach(follower -> follower.wake(from.instance()));
        return LogPosition.atStartOf(next);
    }

    /** Wakes the follower that is furthest behind the scan, if that is due. Returns the time until the next round. */
    @GuardedBy("lock")
    private long tellProgress() {
        long now = System.nanoTime();
        if (progressDueNanos - now > 0) {
            return progressDueNanos - now;
        }
        if (untold.isEmpty() || untold.first().wanted >= scanned.instance()) {
            return Long.MAX_VALUE;
        }
        untold.removeFirst().wake(scanned.instance());
        progressDueNanos = now + PROGRESS_NANOS;
        return PROGRESS_NANOS;
    }

    private void wakeEverybody() {
        synchronized (lock) {
            waiting.forEach(follower -> LockSupport.unpark(follower.waiter));
        }
    }
}
