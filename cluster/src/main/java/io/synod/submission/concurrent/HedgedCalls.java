package io.synod.submission.concurrent;

import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes blocking calls to several nodes, so that the caller never waits for one node while another could answer. The
 * calls must be harmless to repeat. They run on platform threads, and a call that is not waited for runs to its end. A
 * single node is called on the caller's thread. An object remembers which nodes are late, and how long answers take, so
 * each kind of call has its own object. Thread-safe.
 */
public final class HedgedCalls {

    /** A call to one node. An {@link IOException} says that another node may serve. */
    @FunctionalInterface
    public interface Call<N, R> {
        R at(N node) throws IOException, InterruptedException;
    }

    /** What has come of the call to one node. */
    public sealed interface Outcome<N, R> {
        N node();
    }

    public record Answered<N, R>(N node, R answer) implements Outcome<N, R> {}

    public record Failed<N, R>(N node, IOException why) implements Outcome<N, R> {}

    /** The node was not waited for, because others have answered. */
    public record Late<N, R>(N node) implements Outcome<N, R> {}

    private static final String THREAD_NAME = "synod-question";

    private final Scheduler scheduler;
    private final Executor threads;
    /** The monitor of this field guards it. */
    private final HostPolicy policy = new HostPolicy();

    /** Makes the calls on threads that are used again, as frequent calls need. */
    public HedgedCalls() {
        this(new Workers(THREAD_NAME, Integer.MAX_VALUE));
    }

    /** Makes the calls on workers whose owner waits for their end. Their number must have no limit. */
    public HedgedCalls(Workers threads) {
        this.scheduler = Scheduler.SYSTEM;
        this.threads = threads;
    }

    /** Makes each call on a new thread of a scheduler. */
    public HedgedCalls(Scheduler scheduler) {
        this.scheduler = scheduler;
        this.threads = call -> scheduler.start(THREAD_NAME, call);
    }

    /**
     * Calls the nodes in their order until one answers. The next node is called as soon as a call fails, or has taken
     * 0.2 s; that time grows up to 2 s while answers are slow. An unchecked exception of a call is thrown here.
     *
     * @param nodes one or more
     * @param unused takes an answer that comes after the first, on any thread
     * @return the failures in the order in which they came, followed by the answer if there is one
     */
    public <N, R> List<Outcome<N, R>> first(List<? extends N> nodes, Call<N, R> call, Consumer<R> unused)
            throws InterruptedException {
        if (nodes.size() == 1) {
            return List.of(outcomeOf(nodes.getFirst(), call));
        }
        List<N> inOrder;
        long waitNanos;
        synchronized (policy) {
            inOrder = policy.inOrder(nodes);
            waitNanos = policy.waitNanos();
        }
        Race<N, R> race = new Race<>(call, unused, 1);
        try {
            for (N node : inOrder) {
                if (race.awaitAnswerOr(race.begin(node), waitNanos)) {
                    break;
                }
            }
            race.awaitAnswerOrEnd();
            return race.outcomes();
        } catch (InterruptedException | RuntimeException e) {
            race.outcomesSoFar().forEach(race::discard);
            throw e;
        }
    }

    /** Returns whether a node still owes the answer to a call that was not waited for. */
    public boolean isLate(Object node) {
        synchronized (policy) {
            return policy.isLate(node);
        }
    }

    /** As {@link #first(List, Call, Consumer)}, for answers that need not be closed. */
    public <N, R> List<Outcome<N, R>> first(List<? extends N> nodes, Call<N, R> call) throws InterruptedException {
        return first(nodes, call, unused -> {});
    }

    /**
     * Calls all nodes at once. After the first answer the others get a grace, plus twice the time that the answer has
     * taken. A node that still owes the answer to an earlier call is called only if no other node answers. An unchecked
     * exception of a call is thrown here.
     *
     * @param graceNanos {@link Long#MAX_VALUE} to call every node, and to wait for each
     * @return an outcome for each node, the quickest first, so that a caller with a choice avoids a slow node
     */
    public <N, R> List<Outcome<N, R>> all(List<? extends N> nodes, Call<N, R> call, long graceNanos)
            throws InterruptedException {
        if (nodes.size() == 1) {
            return List.of(outcomeOf(nodes.getFirst(), call));
        }
        boolean waitsForAll = graceNanos == Long.MAX_VALUE;
        List<N> prompt = new ArrayList<>();
        List<N> late = new ArrayList<>();
        synchronized (policy) {
            nodes.forEach(node -> (!waitsForAll && policy.isLate(node) ? late : prompt).add(node));
        }
        Race<N, R> race = new Race<>(call, unused -> {}, nodes.size());
        long begunNanos = scheduler.nanoTime();
        prompt.forEach(race::begin);
        if (!race.awaitAnswerOr(null, waitsForAll || late.isEmpty() ? Long.MAX_VALUE : graceNanos)) {
            late.forEach(race::begin);
            race.awaitAnswerOrEnd();
        }
        race.awaitEnd(waitsForAll ? Long.MAX_VALUE : graceNanos + 2 * (scheduler.nanoTime() - begunNanos));
        List<Outcome<N, R>> ended = race.outcomes();
        Stream<? extends N> silent = nodes.stream().filter(node -> ended.stream().map(Outcome::node)
                .noneMatch(node::equals));
        return Stream.concat(ended.stream(), silent.<Outcome<N, R>>map(Late::new)).toList();
    }

    private static <N, R> Outcome<N, R> outcomeOf(N node, Call<N, R> call) throws InterruptedException {
        try {
            return new Answered<>(node, call.at(node));
        } catch (IOException e) {
            return new Failed<>(node, e);
        }
    }

    /** The calls of one caller. Its monitor guards its fields. */
    private final class Race<N, R> {

        private final Call<N, R> call;
        private final Consumer<R> unused;
        private final int answersMax;
        private final List<N> open = new ArrayList<>();
        private final List<N> late = new ArrayList<>();
        private final List<Outcome<N, R>> ended = new ArrayList<>();
        private int answers;
        private boolean isOver;
        private @Nullable Throwable thrown;
        /** Is completed, and replaced, whenever a call ends. */
        private CompletableFuture<Boolean> news = new CompletableFuture<>();

        Race(Call<N, R> call, Consumer<R> unused, int answersMax) {
            this.call = call;
            this.unused = unused;
            this.answersMax = answersMax;
        }

        synchronized N begin(N node) {
            open.add(node);
            long begunNanos = scheduler.nanoTime();
            threads.execute(() -> {
                try {
                    Outcome<N, R> outcome = outcomeOf(node, call);
                    if (!take(outcome, scheduler.nanoTime() - begunNanos)) {
                        discard(outcome);
                    }
                } catch (InterruptedException | RuntimeException | Error e) {
                    fail(node, e);
                }
            });
            return node;
        }

        void discard(Outcome<N, R> outcome) {
            if (outcome instanceof Answered<N, R> answered) {
                unused.accept(answered.answer());
            }
        }

        /** Returns false if the caller does not want the outcome. */
        private synchronized boolean take(Outcome<N, R> outcome, long tookNanos) {
            close(outcome.node());
            if (isOver || answers == answersMax) {
                return false;
            }
            ended.add(outcome);
            if (outcome instanceof Answered<N, R> && answers++ == 0) {
                synchronized (policy) {
                    policy.onAnswered(tookNanos);
                }
            }
            return true;
        }

        private synchronized void fail(N node, Throwable why) {
            close(node);
            thrown = answers == answersMax ? null : why;
        }

        private void close(N node) {
            open.remove(node);
            if (late.remove(node)) {
                synchronized (policy) {
                    policy.onLateEnded(node);
                }
            }
            news.complete(true);
            news = new CompletableFuture<>();
        }

        /**
         * Waits for an answer, and returns whether there is one.
         *
         * @param awaited the node whose failure ends the wait too; null for the failure of all
         */
        boolean awaitAnswerOr(@Nullable N awaited, long nanos) throws InterruptedException {
            awaitWhile(() -> answers == 0 && (awaited == null ? !open.isEmpty() : open.contains(awaited)), nanos);
            synchronized (this) {
                requireNothingThrown();
                return answers > 0;
            }
        }

        void awaitAnswerOrEnd() throws InterruptedException {
            var unusedResult = awaitAnswerOr(null, Long.MAX_VALUE);
        }

        void awaitEnd(long nanos) throws InterruptedException {
            awaitWhile(() -> !open.isEmpty(), nanos);
        }

        /** Waits while a condition of the fields holds. If the time is up first, all open calls are late. */
        private void awaitWhile(BooleanSupplier goesOn, long nanos) throws InterruptedException {
            long begunNanos = scheduler.nanoTime();
            while (true) {
                long leftNanos = nanos == Long.MAX_VALUE ? nanos : nanos - (scheduler.nanoTime() - begunNanos);
                CompletableFuture<Boolean> next;
                synchronized (this) {
                    if (!goesOn.getAsBoolean()) {
                        return;
                    }
                    requireNothingThrown();
                    if (leftNanos <= 0) {
                        markOpenCallsLate();
                        return;
                    }
                    next = news;
                }
                var unusedResult = scheduler.awaitDone(next, leftNanos);
            }
        }

        private void markOpenCallsLate() {
            for (N node : open) {
                if (!late.contains(node)) {
                    late.add(node);
                    synchronized (policy) {
                        policy.onLate(node);
                    }
                }
            }
        }

        private void requireNothingThrown() {
            switch (thrown) {
                case null -> {}
                case RuntimeException e -> throw e;
                case Error e -> throw e;
                default -> throw new IllegalStateException("nothing interrupts the threads of calls", thrown);
            }
        }

        synchronized List<Outcome<N, R>> outcomes() {
            requireNothingThrown();
            return outcomesSoFar();
        }

        /** Ends the race. */
        synchronized List<Outcome<N, R>> outcomesSoFar() {
            isOver = true;
            return List.copyOf(ended);
        }
    }
}
