package io.synod.submission.concurrent;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Groups the commands and queries of many threads into batches, and sends one batch at a time. A
 * batch serves either all waiting commands or all waiting queries. The queries share a single request to the cluster,
 * called the <em>question</em>.
 *
 * <p>Threads often call again as soon as they get their outcomes. Their next commands then join the same batch, and
 * share an instance of the log. Without batches, each command would be sent by itself, and queries would always wait
 * for the commands of other threads.
 *
 * <p>Gathering the calls of a batch costs thread switches. So while only one thread calls {@link #ask} and
 * {@link #call}, the batcher does not wait for further callers. A batcher {@linkplain #ofCommands of commands} always
 * gathers.
 *
 * <p>A call that arrives during a batch waits for a later batch. So a query is always served by a question that was
 * asked after the query began. Thread-safe.
 */
public final class CallBatcher<V> {

    /** Submits a command without waiting, and runs {@code ended} when the command has its outcome. */
    @FunctionalInterface
    public interface Command {
        void submit(Runnable ended);
    }

    /**
     * The longest time for which one batch may delay the next. Without this limit, commands that are waiting for a
     * leader would hold up queries, which need no leader.
     */
    private static final long BATCH_MILLIS_MAX = 10;

    /** A thread counts as the only caller once it has made this many calls in a row. */
    static final int LONE_CALLS = 8;

    /** One batch of calls. The future completes when the next batch may begin. */
    private static final class Batch extends CompletableFuture<Void> {
        /** How many calls of this batch have no outcome yet; 0 in a batch that only gathers arriving calls. */
        private final AtomicInteger calls;
        private final boolean isGathering;
        /** Whether the thread that began this batch has handed over all its calls. */
        private volatile boolean isSent;

        Batch(int calls) {
            this.calls = new AtomicInteger(calls);
            this.isGathering = calls == 0;
        }
    }

    private final Supplier<CompletableFuture<V>> question;
    private final Runnable flush;
    /** Ends a batch that takes too long. */
    private final Consumer<CompletableFuture<?>> timeLimit;
    private final Executor otherThread;
    /** Whether a thread waits for the outcome of its {@link #call} before it calls again. */
    private final boolean callersWait;
    private List<Command> commands = new ArrayList<>();
    private @Nullable CompletableFuture<V> answer;
    private @Nullable Batch current;
    private boolean asked;
    private long lastCallerId;
    private int callsInARow;
    private volatile boolean hasLoneCaller;

    /**
     * @param question sends the one request that serves all waiting queries; it must not block
     * @param flush is run after the commands of each batch, and before any command of the next batch
     */
    public CallBatcher(Supplier<CompletableFuture<V>> question, Runnable flush) {
        this(question, flush, BATCH_MILLIS_MAX);
    }

    CallBatcher(Supplier<CompletableFuture<V>> question, Runnable flush, long batchMillisMax) {
        this(question, flush, limitOf(batchMillisMax), true, Workers.BRIEF);
    }

    public CallBatcher(Supplier<CompletableFuture<V>> question, Runnable flush,
            Consumer<CompletableFuture<?>> timeLimit, boolean callersWait, Executor otherThread) {
        this.callersWait = callersWait;
        this.flush = flush;
        this.question = question;
        this.timeLimit = timeLimit;
        this.otherThread = otherThread;
    }

    private static Consumer<CompletableFuture<?>> limitOf(long millis) {
        return batch -> {
            var unused = batch.orTimeout(millis, TimeUnit.MILLISECONDS);
        };
    }

    /**
     * Creates a batcher that batches only commands, and no queries. One thread may call on behalf of many callers, so
     * this batcher gathers calls even if they all come from that thread. It uses virtual threads, so it is for
     * services only.
     *
     * @param batchMillisMax the longest time, in milliseconds, for which an unfinished batch delays the next batch
     */
    public static CallBatcher<Void> ofCommands(Runnable flush, long batchMillisMax) {
        return new CallBatcher<>(() -> CompletableFuture.completedFuture(null), flush,
                limitOf(batchMillisMax), false, Thread::startVirtualThread);
    }

    /**
     * Makes a query, and returns its answer. All waiting queries share one request to the cluster, which is sent after
     * this call has begun. The future is completed on the thread that delivers the answer.
     */
    public CompletableFuture<V> ask() {
        CompletableFuture<V> own;
        Batch gathering;
        synchronized (this) {
            noteCaller(true);
            own = answer;
            if (own == null) {
                own = new CompletableFuture<>();
                answer = own;
            }
            gathering = gather();
        }
        begin(gathering);
        return own;
    }

    /** Submits a command in the next batch, either on this thread now or on another thread later. */
    public void call(Command command) {
        begin(add(command, callersWait));
    }

    /**
     * Like {@link #call}, but leaves the submitting to another thread, so that the caller can add more commands to the
     * same batch.
     */
    public void callSoon(Command command) {
        Batch gathering = add(command, false);
        if (gathering != null) {
            otherThread.execute(() -> begin(gathering));
        }
    }

    private synchronized @Nullable Batch add(Command command, boolean waits) {
        noteCaller(waits);
        commands.add(command);
        return gather();
    }

    /** @param mayBeAlone false if the thread is expected to add further calls, which can share the batch */
    private void noteCaller(boolean mayBeAlone) {
        long id = Thread.currentThread().threadId();
        callsInARow = mayBeAlone && id == lastCallerId ? Math.min(callsInARow + 1, LONE_CALLS) : 1;
        lastCallerId = id;
        hasLoneCaller = callsInARow == LONE_CALLS;
    }

    /**
     * Returns the gathering batch, and starts one if no batch is in progress. A gathering batch sends nothing; it only
     * lets calls accumulate until {@link #begin} ends it. Returns null if a batch with calls is in progress.
     */
    private @Nullable Batch gather() {
        if (current == null) {
            current = new Batch(0);
        }
        return current.isGathering ? current : null;
    }

    /**
     * Ends the gathering batch, if one is given, and sends the accumulated calls. If there are other callers, the
     * thread yields first, so that the callers who just got their outcomes can add their next calls. If several threads
     * yield here, the first to resume ends the batch.
     */
    @SuppressWarnings("ThreadPriorityCheck") // the yield only affects how many calls share a batch
    private void begin(@Nullable Batch gathering) {
        if (gathering != null) {
            if (!hasLoneCaller) {
                Thread.yield();
            }
            next(gathering);
        }
    }

    private void next(Batch over) {
        List<Command> called = List.of();
        CompletableFuture<V> own = null;
        Batch batch;
        synchronized (this) {
            if (current != over) {
                return;
            }
            asked = answer != null && (!asked || commands.isEmpty());
            if (asked) {
                own = answer;
                answer = null;
            } else if (commands.isEmpty()) {
                current = null;
                return;
            } else {
                called = commands;
                commands = new ArrayList<>();
            }
            batch = new Batch(Math.max(1, called.size()));
            current = batch;
        }
        try {
            if (own == null) {
                called.forEach(command -> command.submit(() -> ended(batch)));
                flush.run();
            } else {
                ask(own, batch);
            }
        } finally {
            timeLimit.accept(batch);
            var unused = batch.whenComplete((none, late) -> {
                // If another thread has ended the batch already, this code runs on the sender's stack, which must not
                // grow with each batch.
                if (!batch.isSent && isAnyWaiting()) {
                    otherThread.execute(() -> next(batch));
                } else {
                    next(batch);
                }
            });
            batch.isSent = true;
        }
    }

    private void ask(CompletableFuture<V> own, Batch batch) {
        CompletableFuture<V> asking;
        try {
            asking = question.get();
        } catch (RuntimeException e) {
            asking = CompletableFuture.failedFuture(e);
        }
        var unused = asking.whenComplete((value, failure) -> {
            if (failure == null) {
                own.complete(value);
            } else {
                own.completeExceptionally(failure);
            }
            ended(batch);
        });
    }

    private void ended(Batch batch) {
        if (batch.calls.decrementAndGet() > 0) {
            return;
        }
        // A batch that ends while it is being sent must not begin the next batch on the same stack. Calls that keep
        // failing at once would overflow that stack.
        if (!(hasLoneCaller && batch.isSent) && isAnyWaiting()) {
            // Give the callers who just got their outcomes time to join the next batch. To do so, end this batch on
            // another thread, which is scheduled after those callers.
            otherThread.execute(() -> batch.complete(null));
        } else {
            batch.complete(null);
        }
    }

    private synchronized boolean isAnyWaiting() {
        return answer != null || !commands.isEmpty();
    }
}
