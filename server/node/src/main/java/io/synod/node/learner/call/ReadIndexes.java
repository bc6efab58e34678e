package io.synod.node.learner.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.learner.Learner;
import io.synod.learner.output.ReadIndex;
import io.synod.learner.view.ReadWait;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import io.synod.role.Invariant;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.loop.LoopUnavailableException;
import io.synod.runtime.thread.Scheduler;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets requests wait for the learner's read indexes. The requests that come between two rounds of the loop share one
 * task of that loop, and all that come before a question is sent share the question (rule M12). Thread-safe.
 */
public final class ReadIndexes {

    private static final long STATE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    /** The loop wakes so many requests itself. More would hold it up, so another thread wakes those. */
    private static final int WOKEN_BY_LOOP_MAX = 64;

    /** One request's wait. */
    private static final class Waiter {

        final CompletableFuture<ReadIndex> answer = new CompletableFuture<>();
        /** The number of the question that serves the request; the greatest number until the loop has said. */
        long question = Long.MAX_VALUE;

        boolean cameAfter(long sentQuestion) {
            return question > sentQuestion;
        }
    }

    private final Learner learner;
    private final Loop loop;
    private final DeliveredLog delivered;
    private final Scheduler scheduler;
    /** The waiters, oldest first. The lock guards their questions too. */
    @GuardedBy("this")
    private final SequencedSet<Waiter> waiting = new LinkedHashSet<>();
    @GuardedBy("this")
    private boolean isLoopCalled;
    private final LongAdder unanswered = new LongAdder();
    private volatile LongConsumer latencyListener = nanos -> {};
    /** The reason why read indexes have ended for good; null while more may follow. */
    private volatile @Nullable String over;

    public ReadIndexes(Learner learner, Loop loop, DeliveredLog delivered, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.loop = loop;
        this.delivered = delivered;
        this.learner = learner;
    }

    /** Sets the listener that is told how many nanoseconds each successful read waited for its read index. */
    public void setLatencyListener(LongConsumer listener) {
        latencyListener = listener;
    }

    /** Returns how many reads got no read index. */
    public long unanswered() {
        return unanswered.sum();
    }

    /**
     * Waits until the learner has delivered every value that was delivered anywhere before this call.
     *
     * @return the read index that the learner has reached
     * @throws ProblemException if the learner did not get there in time or cannot any more; the message names the cause
     */
    public ReadIndex await(long waitMillis) throws InterruptedException {
        try {
            ReadIndex readIndex = awaitNanos(TimeUnit.MILLISECONDS.toNanos(waitMillis));
            if (readIndex == null) {
                throw late(loop.call((now, effects) -> learner.readWait(), STATE_NANOS_MAX), waitMillis);
            }
            return readIndex;
        } catch (LoopUnavailableException e) {
            String stopped = delivered.availability().stopped();
            throw stopped == null ? ProblemException.unavailable(e)
                    : ProblemException.unavailable(ProblemType.STOPPED, "this learner delivers no more: " + stopped);
        }
    }

    private ProblemException late(ReadWait wait, long waitMillis) {
        String paused = delivered.availability().paused();
        return wait.isAnswered()
                ? ProblemException.unavailable(ProblemType.NOT_DELIVERED,
                        "within " + waitMillis + " ms this learner has delivered up to"
                                + " instance " + wait.delivered() + ", and must have delivered instance "
                                + wait.instance()
                                + (paused == null ? "" : "; " + paused))
                : ProblemException.unavailable(ProblemType.NO_QUORUM, "within " + waitMillis + " ms only "
                        + wait.answers() + " of the " + wait.answersNeeded()
                        + " required acceptors told this learner what they accepted");
    }

    /** Returns null if no read index came in time. */
    private @Nullable ReadIndex awaitNanos(long waitNanos) throws InterruptedException {
        CompletableFuture<ReadIndex> answer = ask();
        ReadIndex readIndex = null;
        try {
            readIndex = scheduler.await(answer, waitNanos);
        } catch (TimeoutException e) {
            // The caller is answered with null.
        } catch (ExecutionException e) {
            throw new LoopUnavailableException(String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()), e);
        } finally {
            if (readIndex == null) {
                answer.cancel(false);
                unanswered.increment();
            }
        }
        return readIndex;
    }

    /**
     * Begins what {@link #await} waits for. Code that follows on the future may run on the loop's thread, and must not
     * wait. The future has no deadline, so a caller that gives up must cancel it.
     */
    public CompletableFuture<ReadIndex> ask() {
        Waiter waiter = new Waiter();
        long begunNanos = scheduler.nanoTime();
        var unused = waiter.answer.whenComplete((readIndex, failure) -> {
            if (failure == null) {
                latencyListener.accept(scheduler.nanoTime() - begunNanos);
            } else {
                synchronized (this) {
                    waiting.remove(waiter);
                }
            }
        });
        synchronized (this) {
            waiting.add(waiter);
            if (isLoopCalled) {
                return waiter.answer;
            }
            isLoopCalled = true;
        }
        var unusedCall = loop.call((now, effects) -> assignQuestion()).whenComplete((question, failure) -> {
            String why =
                    over != null || delivered.availability().isMember() ? over : delivered.availability().stopped();
            if (why != null) {
                fail(why, any -> true);
            } else if (failure != null) {
                fail(String.valueOf(failure.getMessage()), one -> one.question == Long.MAX_VALUE);
            }
        });
        return waiter.answer;
    }

    /** Gives the new waiters a question that is sent after this call. The loop's thread calls it. */
    private long assignQuestion() {
        long question = learner.askReadIndex();
        synchronized (this) {
            isLoopCalled = false;
            for (Waiter waiter : waiting.reversed()) {
                if (waiter.question <= question) {
                    break;
                }
                waiter.question = question;
            }
        }
        return question;
    }

    /** Passes a read index to the requests that wait for it. The loop's thread calls it. */
    public void onReadIndex(ReadIndex readIndex) {
        // A learner that begins after a trim counts the trimmed instances before it has delivered any.
        long last = delivered.last();
        Invariant.check(last == 0 || readIndex.instance() <= last, "M12",
                "reads of instance %d are served, but only %d is readable", readIndex.instance(), last);
        List<Waiter> served = new ArrayList<>();
        synchronized (this) {
            while (!waiting.isEmpty() && !waiting.getFirst().cameAfter(readIndex.question())) {
                served.add(waiting.removeFirst());
            }
        }
        Executor thread = served.size() <= WOKEN_BY_LOOP_MAX ? Runnable::run
                : task -> scheduler.start("paxos-read-wake", task);
        thread.execute(() -> served.forEach(waiter -> waiter.answer.complete(readIndex)));
    }

    /** Ends read indexes for good. Waiting callers and later callers are told the reason. */
    public void end(String reason) {
        over = reason;
        fail(reason, any -> true);
    }

    /** Refuses the waiting requests, because the learner is no member. */
    public void refuse(String reason) {
        fail(reason, any -> true);
    }

    private void fail(String reason, Predicate<Waiter> which) {
        List<Waiter> failed;
        synchronized (this) {
            isLoopCalled = false;
            failed = waiting.stream().filter(which).toList();
        }
        failed.forEach(waiter -> waiter.answer.completeExceptionally(new LoopUnavailableException(reason)));
    }
}
