package io.synod.simulation.application;

import io.synod.internal.Failure;
import io.synod.internal.read.local.ReadIndexClient;
import io.synod.learner.output.ReadIndex;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.learner.Answer;
import io.synod.simulation.learner.LearnerHttp;
import io.synod.simulation.random.SeededRandom;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of an application's program on a client's host. Nothing of it runs once it has ended. */
final class SimulatedProcess {

    /** A question for a read index is repeated as {@link ReadIndexClient} repeats it. */
    private static final long QUESTION_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int QUESTIONS_MAX = 15;

    private final String name;
    private final ClientHost host;
    private final SeededRandom random;
    private final Applications.Shared shared;
    private final Map<Long, List<CompletableFuture<ReadIndex>>> questions = new HashMap<>();
    private @Nullable ReadIndex newestPoint;
    private boolean hasEnded;

    /** @param name is that of no other process of the run */
    SimulatedProcess(String name, ClientHost host, SeededRandom random, Applications.Shared shared) {
        this.name = name;
        this.host = host;
        this.random = random;
        this.shared = shared;
    }

    ClientHost host() {
        return host;
    }

    SeededRandom random() {
        return random;
    }

    Applications.Shared shared() {
        return shared;
    }

    /** Returns the time as the host's own clock shows it. */
    long nowNanos() {
        return host.nowNanos();
    }

    void end() {
        hasEnded = true;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Runs a task after a delay, or when the host wakes if it is paused then. */
    void after(long nanos, Runnable task) {
        host.after(nanos, () -> {
            if (!hasEnded) {
                task.run();
            }
        });
    }

    /** Hands the result of a future on. That happens outside the future, which would swallow the failure of a check. */
    <T> void when(CompletableFuture<T> future, Consumer<T> done, Consumer<Failure> failed) {
        var _ = future.whenComplete((result, thrown) -> after(0, () -> {
            switch (thrown instanceof CompletionException ? thrown.getCause() : thrown) {
                case null -> done.accept(result);
                case Failure failure -> failed.accept(failure);
                case Throwable bug -> throw RunFailure.crash(name, bug);
            }
        }));
    }

    /** @param log the only log that the value may reach; unknown for any log */
    void submit(byte[] value, LogId log, Consumer<ValueOutcome> told) {
        host.calls().submit(List.of(Bytes.wrap(value)), null, log.isKnown() ? List.of(log) : List.of(),
                (_, _, outcome) -> after(0, () -> told.accept(outcome)));
    }

    /** Asks acceptors how far the log is. */
    CompletableFuture<ReadIndex> askReadIndex() {
        CompletableFuture<ReadIndex> point = new CompletableFuture<>();
        after(0, () -> ask(point, QUESTIONS_MAX));
        return point;
    }

    private void ask(CompletableFuture<ReadIndex> point, int left) {
        if (left == 0) {
            point.completeExceptionally(new Failure("too few acceptors have reported where the log ends"));
        } else if (!point.isDone()) {
            questions.computeIfAbsent(host.client().askReadIndex(nowNanos()), _ -> new ArrayList<>()).add(point);
            after(QUESTION_NANOS, () -> ask(point, left - 1));
        }
    }

    /** Takes a read index that the host's client hands out. */
    void onReadIndex(ReadIndex readIndex) {
        List<CompletableFuture<ReadIndex>> served = questions.remove(readIndex.question());
        if (served != null) {
            newestPoint = readIndex;
            served.forEach(one -> one.complete(readIndex));
        }
    }

    /** Returns the last answer to a question of this process; null before the first. */
    @Nullable
    ReadIndex newestPoint() {
        return newestPoint;
    }

    /** Calls a learner over HTTP. */
    <T> void call(int learner, long timeoutNanos, LearnerHttp.Request<T> request, Consumer<Answer<T>> then) {
        shared.http().call(host.host(), learner, timeoutNanos, request, answer -> after(0, () -> then.accept(answer)));
    }

    /** Adds a line to the run's trace. */
    void note(String text) {
        shared.trace().record(name + " " + text);
    }

    @Override
    public String toString() {
        return name;
    }
}
