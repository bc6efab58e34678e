package io.synod.submission.concurrent;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Groups the commands and queries of many threads into batches, called <em>turns</em>, and sends one turn at a time. A
 * turn serves either all waiting commands or all waiting queries. The queries share a single request to the cluster,
 * called the <em>question</em>.
 *
 * <p>Threads often call again as soon as they get their outcomes. Their next commands then join the same turn, and
 * share an instance of the log. Without turns, each command would be sent by itself, and queries would always wait for
 * the commands of other threads.
 *
 * <p>Gathering the calls of a turn costs thread switches. So while only one thread calls {@link #ask} and
 * {@link #call}, the batcher does not wait for further callers. A batcher {@linkplain #ofCommands of commands} always
 * gathers.
 *
 * <p>A call that arrives during a turn waits for a later turn. So a query is always served by a question that was asked
 * after the query began. Thread-safe.
 */
public final class CallBatcher<V> {

    /** Submits a command without waiting, and runs {@code ended} when the command has its outcome. */
    @FunctionalInterface
    public interface Command {
        void submit(Runnable ended);
    }

    /**
     * The longest time for which one turn may delay the next. Without this limit, commands that are waiting for a
     * leader would hold up queries, which need no leader.
     */
    private static final long TURN_MILLIS_MAX = 10;

    /** A thread counts as the only caller once it has made this many calls in a row. */
    static final int LONE_CALLS = 8;

    /** One batch of calls. The future completes when the next batch (turn) may begin. */
    private static final class Turn extends CompletableFuture<Void> {
        /** How many calls of this turn have no outcome yet; 0 in a turn that only gathers arriving calls. */
        private final AtomicInteger calls;
        private final boolean isGathering;
        /** Whether the thread that began this turn has handed over all its calls. */
        private volatile boolean isSent;

        Turn(int calls) {
            this.calls = new AtomicInteger(calls);
            this.isGathering = calls == 0;
        }
    }

    private final Supplier<CompletableFuture<V>> question;
    private final Runnable flush;
    private final Timeouts timeouts;
    private final Executor otherThread;
    /** Whether a thread waits for the outcome of its {@link #call} before it calls again. */
    private final boolean callersWait;
    private List<Command> commands = new ArrayList<>();
    private @Nullable CompletableFuture<V> answer;
    private @Nullable Turn current;
    private boolean asked;
    private long lastCallerId;
    private int callsInARow;
    private volatile boolean hasLoneCaller;

    /**
     * @param question sends the one request that serves all waiting queries; it must not block
     * @param flush is run after the commands of each turn, and before any command of the next turn
     */
    public CallBatcher(Supplier<CompletableFuture<V>> question, Runnable flush) {
        this(question, flush, TURN_MILLIS_MAX);
    }

    CallBatcher(Supplier<CompletableFuture<V>> question, Runnable flush, long turnMillisMax) {
        this(question, flush, new Timeouts(TimeUnit.MILLISECONDS.toNanos(turnMillisMax)), true, Workers.BRIEF);
    }

    public CallBatcher(Supplier<CompletableFuture<V>> question, Runnable flush, Timeouts timeouts, boolean callersWait,
            Executor otherThread) {
        this.callersWait = callersWait;
        this.flush = flush;
        this.question = question;
        this.timeouts = timeouts;
        this.otherThread = otherThread;
    }

    /**
     * Creates a batcher that batches only commands, and no queries. One thread may call on behalf of many callers, so
     * this batcher gathers calls even if they all come from that thread. It uses virtual threads, so it is for
     * services only.
     *
     * @param turnMillisMax the longest time, in milliseconds, for which an unfinished turn delays the next turn
     */
    public static CallBatcher<Void> ofCommands(Runnable flush, long turnMillisMax) {
        return new CallBatcher<>(() -> CompletableFuture.completedFuture(null), flush,
                new Timeouts(TimeUnit.MILLISECONDS.toNanos(turnMillisMax)), false, Thread::startVirtualThread);
    }

    /**
     * Makes a query, and returns its answer. All waiting queries share one request to the cluster, which is sent after
     * this call has begun. The future is completed on the thread that delivers the answer.
     */
    public CompletableFuture<V> ask() {
        CompletableFuture<V> own;
        Turn gathering;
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

    /** Submits a command in the next turn, either on this thread now or on another thread later. */
    public void call(Command command) {
        begin(add(command, callersWait));
    }

    /**
     * Like {@link #call}, but leaves the submitting to another thread, so that the caller can add more commands to the
     * same turn.
     */
    public void callSoon(Command command) {
        Turn gathering = add(command, false);
        if (gathering != null) {
            otherThread.execute(() -> begin(gathering));
        }
    }

    private synchronized @Nullable Turn add(Command command, boolean waits) {
        noteCaller(waits);
        commands.add(command);
        return gather();
    }

    /** @param mayBeAlone false if the thread is expected to add further calls, which can share the turn */
    private void noteCaller(boolean mayBeAlone) {
        long id = Thread.currentThread().threadId();
        callsInARow = mayBeAlone && id == lastCallerId ? Math.min(callsInARow + 1, LONE_CALLS) : 1;
        lastCallerId = id;
        hasLoneCaller = callsInARow == LONE_CALLS;
    }

    /**
     * Returns the gathering turn, and starts one if no turn is in progress. A gathering turn sends nothing; it only
     * lets calls accumulate until {@link #begin} ends it. Returns null if a turn with calls is in progress.
     */
    private @Nullable Turn gather() {
        if (current == null) {
            current = new Turn(0);
        }
        return current.isGathering ? current : null;
    }

    /**
     * Ends the gathering turn, if one is given, and sends the accumulated calls. If there are other callers, the thread
     * yields first, so that the callers who just got their outcomes can add their next calls. If several threads yield
     * here, the first to resume ends the turn.
     */
    @SuppressWarnings("ThreadPriorityCheck") // the yield only affects how many calls share a turn
    private void begin(@Nullable Turn gathering) {
        if (gathering != null) {
            if (!hasLoneCaller) {
                Thread.yield();
            }
            next(gathering);
        }
    }

    private void next(Turn over) {
        List<Command> called = List.of();
        CompletableFuture<V> own = null;
        Turn turn;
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
            turn = new Turn(Math.max(1, called.size()));
            current = turn;
        }
        try {
            if (own == null) {
                called.forEach(command -> command.submit(() -> ended(turn)));
                flush.run();
            } else {
                ask(own, turn);
            }
        } finally {
            var unused = timeouts.limit(turn).whenComplete((none, late) -> {
                // If another thread has ended the turn already, this code runs on the sender's stack, which must not
                // grow with each turn.
                if (!turn.isSent && isAnyWaiting()) {
                    otherThread.execute(() -> next(turn));
                } else {
                    next(turn);
                }
            });
            turn.isSent = true;
        }
    }

    private void ask(CompletableFuture<V> own, Turn turn) {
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
            ended(turn);
        });
    }

    private void ended(Turn turn) {
        if (turn.calls.decrementAndGet() > 0) {
            return;
        }
        // A turn that ends while it is being sent must not begin the next turn on the same stack. Calls that keep
        // failing at once would overflow that stack.
        if (!(hasLoneCaller && turn.isSent) && isAnyWaiting()) {
            // Give the callers who just got their outcomes time to join the next turn. To do so, end this turn on
            // another thread, which is scheduled after those callers.
            otherThread.execute(() -> turn.complete(null));
        } else {
            turn.complete(null);
        }
    }

    private synchronized boolean isAnyWaiting() {
        return answer != null || !commands.isEmpty();
    }
}
