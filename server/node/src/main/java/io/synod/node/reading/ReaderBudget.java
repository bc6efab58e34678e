package io.synod.node.reading;

import io.synod.node.access.Caller;
import io.synod.node.problem.ProblemException;
import io.synod.node.sharing.Pool;
import io.synod.response.ProblemType;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the bytes that a node has read for its readers, and has not sent yet. A reader reserves room, reads into
 * memory, notes how much that has become, sends it, and releases it. No reader sends from within a read of the log,
 * since it would then keep whole instances in memory while its client does not read.
 *
 * <p>An application may hold only a multiple of what is still free, so it always leaves room to the others. As it
 * takes more, its reads get smaller, then its new readers are refused, and at last its running readers take turns. No
 * running reader is ended. Thread-safe.
 */
public final class ReaderBudget {

    /** Says why a reader is refused. It fits into the Close frame of a WebSocket. */
    public static final String REFUSAL =
            "the memory for readers is used up at this learner; close unused readers, or try later";

    private static final Duration WAIT = Duration.ofSeconds(2);
    private static final long PAUSE_MILLIS_MAX = 16;
    private static final long READ_BYTES_MIN = 16 << 10;
    private static final long READ_BYTES_MAX = 1 << 20;

    /** A read takes this part of what its application lacks to hold as much as is free. */
    private static final int READ_DIVISOR = 32;

    /** An application gets no new reader once it holds so many times the free bytes: alone, near three quarters. */
    private static final int NEW_READER_FACTOR = 3;

    /** The factor is higher for running readers, so that they go on beside leaked ones of their own application. */
    private static final int RUNNING_READER_FACTOR = 7;

    /** The readers of one application. Only the first of each queue looks for room, so they get it in their order. */
    private static final class Account {

        final Semaphore newReaders = new Semaphore(1, true);
        final Semaphore runningReaders = new Semaphore(1, true);
        /** Once a new reader has waited in vain, the next ones do not wait, since waiting calls take memory too. */
        volatile boolean isRefused;
        int holds;
        long bytes;
        long bufferBytes;
    }

    private record Token(String name) {}

    private final long bytesMax;
    private volatile @Nullable Pool pool;
    private final long waitNanos;
    /** New readers leave so much free, since the buffers of idle readers could otherwise stop all reads for good. */
    private final long spareBytes;
    /** This object's monitor guards these fields, and the numbers of each account. */
    private final Map<Object, Account> accounts = new HashMap<>();
    private long freeBytes;

    public ReaderBudget(long bytesMax) {
        this(bytesMax, WAIT);
    }

    /** @param wait how long {@link Hold#reserve} waits at most */
    public ReaderBudget(long bytesMax, Duration wait) {
        this.bytesMax = bytesMax;
        this.freeBytes = bytesMax;
        this.spareBytes = bytesMax / 32;
        this.waitNanos = wait.toNanos();
    }

    /** Returns the budget of a service, which has its heap to itself. */
    public static ReaderBudget ofService() {
        return new ReaderBudget(Runtime.getRuntime().maxMemory() / 4);
    }

    /** Returns the budget of a member that shares its heap with an application. */
    public static ReaderBudget ofEmbeddedMember() {
        return new ReaderBudget(Runtime.getRuntime().maxMemory() / 8);
    }

    /** Returns what tells a caller's application from others: its token's name, or else where it calls from. */
    public static Object applicationOf(@Nullable Caller caller, Object origin) {
        return caller == null ? origin : new Token(caller.name());
    }

    /** Shows the use and the refusals of this budget in a pool, which decides nothing here. */
    public void reportTo(Pool shown) {
        pool = shown;
        shown.setLimit(bytesMax, this::usedBytes);
    }

    private synchronized long usedBytes() {
        return bytesMax - freeBytes;
    }

    private synchronized long bytesOf(Account account) {
        return account.bytes + account.bufferBytes;
    }

    /** Returns the hold of a new reader, which has no bytes yet. Equal arguments stand for one application. */
    public Hold open(Object application) {
        return open(application, 0);
    }

    /** @param bufferBytes count from the first reservation until the hold is closed, also while the reader is idle */
    public synchronized Hold open(Object application, int bufferBytes) {
        Account account = accounts.computeIfAbsent(application, absent -> new Account());
        account.holds++;
        return new Hold(application, account, bufferBytes);
    }

    /** The bytes of one reader. One thread at a time uses it, and closes it once. */
    public final class Hold implements AutoCloseable {

        private final Object application;
        private final Account account;
        private final int bufferBytes;
        private long bytes;
        private long readBytes;
        private boolean isRunning;

        private Hold(Object application, Account account, int bufferBytes) {
            this.bufferBytes = bufferBytes;
            this.application = application;
            this.account = account;
        }

        /**
         * Waits a little for the room of one read. Returns false if a running reader must ask again.
         *
         * @throws ProblemException of the type {@link ProblemType#OVERLOADED} if a new reader gets no room
         */
        public boolean reserve() throws InterruptedException {
            if (tryReserve()) {
                return true;
            }
            if (isRunning) {
                return awaitTurn();
            }
            if (account.isRefused || !awaitTurn()) {
                account.isRefused = true;
                Pool shown = pool;
                throw ProblemException.overloaded(shown != null && application instanceof Token token
                        ? REFUSAL + "; " + shown.refuse(token.name(), bytesOf(account)) : REFUSAL);
            }
            return true;
        }

        /** Takes the room of one read if that needs no waiting, and returns whether it has. */
        public boolean tryReserve() {
            return queue().availablePermits() > 0 && !queue().hasQueuedThreads() && take();
        }

        private Semaphore queue() {
            return isRunning ? account.runningReaders : account.newReaders;
        }

        private boolean awaitTurn() throws InterruptedException {
            long begunNanos = System.nanoTime();
            Semaphore queue = queue();
            if (!queue.tryAcquire(waitNanos, TimeUnit.NANOSECONDS)) {
                return false;
            }
            try {
                for (long millis = 1; !take(); millis = Math.min(2 * millis, PAUSE_MILLIS_MAX)) {
                    if (System.nanoTime() - begunNanos >= waitNanos) {
                        return false;
                    }
                    TimeUnit.MILLISECONDS.sleep(millis);
                }
                return true;
            } finally {
                queue.release();
            }
        }

        private boolean take() {
            synchronized (ReaderBudget.this) {
                if (isRunning ? account.bytes >= RUNNING_READER_FACTOR * freeBytes
                        : account.bytes + account.bufferBytes >= NEW_READER_FACTOR * (freeBytes - spareBytes)) {
                    return false;
                }
                if (!isRunning) {
                    isRunning = true;
                    account.isRefused = false;
                    countBuffers(bufferBytes);
                }
                readBytes = Math.clamp((freeBytes - account.bytes) / READ_DIVISOR, READ_BYTES_MIN, READ_BYTES_MAX);
                // Even a small read loads a whole instance, and gets at least one whole append.
                keep(READ_BYTES_MAX);
                return true;
            }
        }

        private void countBuffers(int added) {
            account.bufferBytes += added;
            freeBytes -= added;
        }

        /** Returns after how many bytes of values the reserved read should end. */
        public long readBytes() {
            return readBytes;
        }

        /** Replaces the reservation by what the reader has in memory, even if that is more. */
        public void keep(long inMemory) {
            synchronized (ReaderBudget.this) {
                account.bytes += inMemory - bytes;
                freeBytes -= inMemory - bytes;
                bytes = inMemory;
            }
        }

        /** Gives the bytes of a read back. */
        public void release() {
            keep(0);
        }

        @Override
        public void close() {
            synchronized (ReaderBudget.this) {
                release();
                countBuffers(isRunning ? -bufferBytes : 0);
                if (--account.holds == 0) {
                    accounts.remove(application);
                }
            }
        }
    }
}
