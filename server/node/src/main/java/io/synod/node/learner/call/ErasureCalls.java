package io.synod.node.learner.call;

import io.synod.learner.Learner;
import io.synod.learner.output.ErasureOutcome;
import io.synod.learner.view.ErasureProgress;
import io.synod.node.learner.peer.DurablePeers;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;
import io.synod.response.ProblemType;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.loop.LoopUnavailableException;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Passes requests and questions about erasures from other threads to the learner, and the answers back. */
public final class ErasureCalls {

    /** A loop that is well answers long before this time. */
    private static final long LOOP_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    private final Learner learner;
    private final Loop loop;
    private final Scheduler scheduler;
    private final @Nullable DurablePeers durablePeers;
    private final AtomicLong numbers = new AtomicLong();
    private final ConcurrentHashMap<Long, CompletableFuture<ErasureOutcome>> waiting = new ConcurrentHashMap<>();

    /** @param durablePeers null if this learner has a disk, or if the acceptors have none either */
    public ErasureCalls(Learner learner, Loop loop, @Nullable DurablePeers durablePeers, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.learner = learner;
        this.loop = loop;
        this.durablePeers = durablePeers;
    }

    /**
     * Checks that the other streams would outlast an erasure, for which the acceptors trim the whole log (rule E7).
     *
     * @param last the last instance of the log
     * @throws ProblemException if the acceptors may have the only durable copy of the log
     */
    public void requireDurableLearner(LogId log, long last) throws InterruptedException {
        try {
            if (durablePeers != null) {
                durablePeers.requireStored(log, last);
            }
        } catch (IOException e) {
            throw ProblemException.conflict(ProblemType.NO_STORE,
                    "an erasure makes the acceptors drop the whole log, so all other streams would be lost at a"
                            + " restart: this learner has paxos.learner.storage=memory, and finds no learner that has"
                            + " the log on its disk (" + e.getMessage() + "). Nothing is erased; start a learner with"
                            + " paxos.learner.storage=durable first. If the acceptors have no disks either, give this"
                            + " learner paxos.acceptor.storage=memory too.");
        }
    }

    /**
     * Asks for an erasure and waits for the outcome.
     *
     * @param timeout for how long the learner repeats the request
     * @throws LoopUnavailableException if the loop does not take the request, so that nothing is erased
     */
    public ErasureOutcome erase(LogEntry.Erasure erasure, Duration timeout) throws InterruptedException {
        long number = numbers.incrementAndGet();
        CompletableFuture<ErasureOutcome> outcome = new CompletableFuture<>();
        waiting.put(number, outcome);
        try {
            if (!loop.execute((nowNanos, effects) -> learner.requestErasure(number, erasure,
                    nowNanos + timeout.toNanos(), nowNanos, effects))) {
                throw new LoopUnavailableException(
                        "the learner cannot take the request to erase: its queue is full, or its loop has ended");
            }
            return scheduler.await(outcome, timeout.toNanos() + LOOP_NANOS_MAX);
        } catch (ExecutionException | TimeoutException e) {
            return new ErasureOutcome(number, ErasureOutcome.Kind.UNKNOWN, 0);
        } finally {
            waiting.remove(number);
        }
    }

    /**
     * Asks for some erasures, and reports no outcome. The caller repeats the call until the log has them.
     *
     * @param timeout for how long the learner repeats the requests
     */
    public void request(List<LogEntry.Erasure> erasures, Duration timeout) {
        var unused = loop.execute((nowNanos, effects) -> erasures.forEach(erasure -> learner
                .requestErasure(numbers.incrementAndGet(), erasure, nowNanos + timeout.toNanos(), nowNanos, effects)));
    }

    /** Passes an outcome to the request that waits for it. The loop's thread calls it. */
    public void onOutcome(ErasureOutcome outcome) {
        CompletableFuture<ErasureOutcome> asked = waiting.get(outcome.request());
        if (asked != null) {
            asked.complete(outcome);
        }
    }

    /**
     * Returns how far the erasures up to an instance have come.
     *
     * @throws LoopUnavailableException if the loop does not answer
     */
    public ErasureProgress progress(long instance) {
        return loop.call((nowNanos, effects) -> learner.erasureProgress(instance, nowNanos), LOOP_NANOS_MAX);
    }

    /**
     * Returns how far the last delivered erasure has come.
     *
     * @throws LoopUnavailableException if the loop does not answer
     */
    public ErasureProgress latest() {
        return loop.call((nowNanos, effects) -> learner.erasureProgress(learner.logState().lastErasure(), nowNanos),
                LOOP_NANOS_MAX);
    }
}
