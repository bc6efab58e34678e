package io.synod.node.learner.call;

import io.synod.learner.Learner;
import io.synod.learner.output.TrimOutcome;
import io.synod.logging.Logger;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import io.synod.response.TrimResult;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.loop.LoopUnavailableException;
import io.synod.runtime.thread.Scheduler;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Lets an operator ask the acceptors to trim now. The acceptors drop only instances that the trim quorum of learners
 * holds (rule S9). Thread-safe.
 */
public final class Trims {

    private static final Logger log = Logger.of(Trims.class);
    /** The learner tells an outcome after a second and a half at the latest. */
    private static final long OUTCOME_MILLIS_MAX = 5_000;

    private final Loop loop;
    private final Learner role;
    private final Scheduler scheduler;
    private final int learner;
    private final IntSupplier learners;
    private final Duration excludeAfter;
    private final AtomicLong numbers = new AtomicLong();
    private final ConcurrentHashMap<Long, CompletableFuture<TrimOutcome>> waiting = new ConcurrentHashMap<>();

    /**
     * @param learners one more than the highest id of a learner, which may change
     * @param excludeAfter how long acceptors must have missed a learner before they trim without it
     */
    public Trims(Loop loop, Learner role, Scheduler scheduler, IntSupplier learners, Duration excludeAfter) {
        this.learners = learners;
        this.excludeAfter = excludeAfter;
        this.loop = loop;
        this.role = role;
        this.scheduler = scheduler;
        this.learner = role.id();
    }

    /**
     * Asks the acceptors to drop the log up to an instance, and returns when they have done so.
     *
     * @param instance the instance, in decimal digits
     * @param exclude the ids of learners not to wait for, with commas between them; null for none. A learner is
     *     excluded only after {@code paxos.learner.exclude-after} of silence, and only until it reports again
     * @param audit receives the request in words, once the request is parsed
     * @throws ProblemException if the request is wrong or not allowed, if learners block the trim, or if too few
     *     acceptors answer
     */
    public TrimResult trim(String instance, @Nullable String exclude, Consumer<String> audit)
            throws InterruptedException {
        long number = CheckpointCalls.instance(instance);
        List<Integer> excluded = excluded(exclude);
        if (exclude != null && excluded.isEmpty()) {
            throw ProblemException.badRequest(
                    "exclude is '" + exclude + "'; must be ids of other learners than " + learner + ", below "
                            + learners.getAsInt() + ", with commas between them");
        }
        audit.accept("instance=" + number + (excluded.isEmpty() ? "" : " exclude=" + exclude));
        excluded.forEach(id -> log.warn("By request, acceptors are asked to trim without learner {}, if it has not"
                + " reported for a while; when that learner comes back, it takes the log from another learner", id));
        try {
            return answer(request(number, excluded));
        } catch (LoopUnavailableException e) {
            throw ProblemException.unavailable(e);
        }
    }

    private TrimResult answer(TrimOutcome outcome) {
        return switch (outcome.kind()) {
            case TRIMMED -> new TrimResult(outcome.instance(), outcome.trimPoints(), outcome.held(), outcome.excluded(),
                    outcome.notExcluded());
            case BLOCKED -> throw withState(blocked(outcome), outcome);
            case NOT_ANSWERED -> throw withState(ProblemException.unavailable(ProblemType.NO_QUORUM,
                    "too few acceptors answered; those that got the request trim when the learners hold instance "
                            + outcome.instance()),
                    outcome);
            case NOT_ALLOWED -> throw new ProblemException(HttpURLConnection.HTTP_FORBIDDEN, ProblemType.MAY_NOT_TRIM,
                    "learner " + learner + " may not ask for a trim; paxos.learner.can-trim=true allows it");
        };
    }

    /** Returns the learners that a request names, or an empty list if any name is not the id of another learner. */
    private List<Integer> excluded(@Nullable String exclude) {
        List<String> named = exclude == null ? List.of() : List.of(exclude.split(",", -1));
        List<Integer> ids = IntStream.range(0, learners.getAsInt())
                .filter(id -> id != learner && named.stream().anyMatch(name -> name.strip().equals("" + id))).boxed()
                .toList();
        return ids.size() == named.size() ? ids : List.of();
    }

    private ProblemException blocked(TrimOutcome outcome) {
        String inTheWay = outcome.blocking().isEmpty()
                ? "not every acceptor has been told yet that all learners hold it"
                : outcome.blocking().stream()
                        .map(id -> "learner " + id + " holds only up to instance " + outcome.held().get(id))
                        .collect(Collectors.joining(", "));
        return ProblemException.conflict(ProblemType.TRIM_BLOCKED,
                "acceptors cannot trim up to instance " + outcome.instance() + ": " + inTheWay
                        + (outcome.blocking().contains(learner)
                                ? ". Ask again when it is delivered"
                                : ". The request stands: they trim as learners come to hold it")
                        + notExcluded(outcome))
                .with("blocking", outcome.blocking());
    }

    private String notExcluded(TrimOutcome outcome) {
        return outcome.notExcluded().stream()
                .map(refused -> ". Learner " + refused.learner() + " is not excluded: acceptors "
                        + refused.acceptors().stream().map(String::valueOf).collect(Collectors.joining(", "))
                        + " heard from that learner, or were themselves started, within the last "
                        + excludeAfter.toSeconds() + " s (paxos.learner.exclude-after)")
                .collect(Collectors.joining());
    }

    private static ProblemException withState(ProblemException problem, TrimOutcome outcome) {
        return problem.with("acceptors", outcome.trimPoints()).with("learners", outcome.held())
                .with("excluded", outcome.excluded()).with("notExcluded", outcome.notExcluded());
    }

    /**
     * Asks to trim and waits for the outcome.
     *
     * @throws LoopUnavailableException if the loop does not take the request, or tells no outcome
     */
    private TrimOutcome request(long instance, List<Integer> excluded) throws InterruptedException {
        long number = numbers.incrementAndGet();
        CompletableFuture<TrimOutcome> outcome = new CompletableFuture<>();
        waiting.put(number, outcome);
        try {
            if (!loop.execute((nowNanos, effects) -> role.requestTrim(number, instance, excluded, nowNanos,
                    effects))) {
                throw new LoopUnavailableException(
                        "the learner cannot take the request to trim: its queue is full, or its loop has ended");
            }
            return scheduler.await(outcome, TimeUnit.MILLISECONDS.toNanos(OUTCOME_MILLIS_MAX));
        } catch (ExecutionException | TimeoutException e) {
            throw new LoopUnavailableException("the learner reported no outcome", e);
        } finally {
            waiting.remove(number);
        }
    }

    /** Passes an outcome to the request that waits for it. The loop's thread calls it. */
    public void onOutcome(TrimOutcome outcome) {
        CompletableFuture<TrimOutcome> asked = waiting.get(outcome.request());
        if (asked != null) {
            asked.complete(outcome);
        }
    }
}
