package io.synod.submission;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the calls of waiting threads in turns. One turn carries all commands that wait at that time, and another carries one question for all
 * queries. A thread that gets its outcome often calls again at once, so such threads fall into step, and their commands share an instance.
 * Without turns each command would go out by itself, and queries would always wait for the commands of other threads.
 *
 * <p>A call that comes during a turn waits for a later turn, so every answer is to a question that began after the call. Thread-safe.
 */
public final class CallBatcher<V> {

    /** Submits a command without waiting, and runs {@code ended} when the command has its outcome. */
    @FunctionalInterface
    public interface Command {
        void submit(Runnable ended);
    }

    /**
     * After this time the next turn begins even if the present one is not over. Commands may be waiting for a leader,
     * and queries, which need no leader, must not wait with them.
     */
    private static final long TURN_MILLIS_MAX = 10;

    /** One turn, which completes when the next turn may begin. */
    private static final class Turn extends CompletableFuture<Void> {
        /** How many calls of this turn have no outcome yet; 0 in a turn that only gathers arriving calls. */
        private final AtomicInteger calls;
        private final boolean isGathering;

        Turn(int calls) {
            this.calls = new AtomicInteger(calls);
            this.isGathering = calls == 0;
        }
    }

    private final Supplier<CompletableFuture<V>> question;
    private final Runnable flush;
    private final long turnMillisMax;
    private List<Command> commands = new ArrayList<>();
    private @Nullable CompletableFuture<V> answer;
    private @Nullable Turn current;
    private boolean asked;

    /**
     * @param question asks the question that serves all waiting queries, without blocking
     * @param flush is run after the commands of each turn, and before any command of the next turn
     */
    public CallBatcher(Supplier<CompletableFuture<V>> question, Runnable flush) {
        this(question, flush, TURN_MILLIS_MAX);
    }

    CallBatcher(Supplier<CompletableFuture<V>> question, Runnable flush, long turnMillisMax) {
        this.flush = flush;
        this.question = question;
        this.turnMillisMax = turnMillisMax;
    }

    /**
     * Creates a batcher for commands only, which has no question to ask.
     *
     * @param turnMillisMax after how many milliseconds the next turn begins even if the present one is not over
     */
    public static CallBatcher<Void> ofCommands(Runnable flush, long turnMillisMax) {
        return new CallBatcher<>(() -> CompletableFuture.completedFuture(null), flush, turnMillisMax);
    }

    /**
     * Asks the question in a later turn. The result is completed on the thread that completes the question's answer.
     */
    public CompletableFuture<V> ask() {
        CompletableFuture<V> own;
        Turn gathering;
        synchronized (this) {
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
        begin(add(command));
    }

    /** Submits a command from another thread, so that this thread's next calls can join the same turn. */
    public void callSoon(Command command) {
        Turn gathering = add(command);
        if (gathering != null) {
            Thread.startVirtualThread(() -> begin(gathering));
        }
    }

    private synchronized @Nullable Turn add(Command command) {
        commands.add(command);
        return gather();
    }

    /**
     * Returns the turn that is gathering calls, or null while a turn with calls is in progress. The first caller that
     * gets to run again ends the gathering.
     */
    private @Nullable Turn gather() {
        if (current == null) {
            current = new Turn(0);
        }
        return current.isGathering ? current : null;
    }

    /**
     * Ends a gathering turn. It yields first, so that other threads that the last outcomes woke can add their calls.
     */
    @SuppressWarnings("ThreadPriorityCheck") // it only affects how many calls share a turn
    private void begin(@Nullable Turn gathering) {
        if (gathering != null) {
            Thread.yield();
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
            var unused = turn.completeOnTimeout(null, turnMillisMax, TimeUnit.MILLISECONDS).thenRun(() -> next(turn));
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
        if (isAnyWaiting()) {
            // A new thread runs after the threads that the outcomes woke, so their calls join the next turn.
            Thread.startVirtualThread(() -> turn.complete(null));
        } else {
            turn.complete(null);
        }
    }

    private synchronized boolean isAnyWaiting() {
        return answer != null || !commands.isEmpty();
    }
}
