package io.synod.learner.service;

import io.synod.learner.Learner;
import io.synod.learner.ReadPoint;
import io.synod.runtime.EventLoop;
import io.synod.runtime.LoopUnavailableException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Lets requests wait for the learner's read points. All that were given the same question wait at one place, so the loop wakes
 * one thread however many wait, and what it keeps does not grow with those that gave up. Thread-safe.
 */
final class ReadPoints implements SmartLifecycle {

    private final Learner learner;
    /** By the number of the question; there are two at most, the one under way and the next. */
    private final ConcurrentHashMap<Long, CompletableFuture<ReadPoint>> waiting = new ConcurrentHashMap<>();
    private final LongAdder unanswered = new LongAdder();
    private volatile LongConsumer latencyListener = _ -> {};
    /** Why no point will follow any more; null as long as some may. */
    private volatile @Nullable String over;
    /** Why no point is given for now; null while points are. */
    private volatile @Nullable String refused;

    private volatile boolean running;

    ReadPoints(Learner learner) {
        this.learner = learner;
    }

    /** From now on it is told how many nanoseconds each read waited that got its point. */
    void setLatencyListener(LongConsumer listener) {
        latencyListener = listener;
    }

    /** How many reads got no point. */
    long unanswered() {
        return unanswered.sum();
    }

    /**
     * Waits until the learner has delivered all that was delivered anywhere before this call.
     *
     * @return where it is then; null if that did not come to pass in time
     * @throws LoopUnavailableException if it cannot any more, or the loop does not take the question
     */
    @Nullable
    ReadPoint await(EventLoop loop, long waitNanos) throws InterruptedException {
        long start = System.nanoTime();
        ReadPoint point = null;
        try {
            point = loop.call((_, _) -> ask(), waitNanos).get(start + waitNanos - System.nanoTime(),
                    TimeUnit.NANOSECONDS);
            latencyListener.accept(System.nanoTime() - start);
        } catch (TimeoutException e) {
            // Answered with null.
        } catch (ExecutionException e) {
            throw new LoopUnavailableException(String.valueOf(over == null ? refused : over), e);
        } finally {
            if (point == null) {
                unanswered.increment();
            }
        }
        return point;
    }

    private CompletableFuture<ReadPoint> ask() {
        CompletableFuture<ReadPoint> point =
                waiting.computeIfAbsent(learner.askReadPoint(), _ -> new CompletableFuture<>());
        if (over != null || refused != null) {
            fail();
        }
        return point;
    }

    /** Called on the loop's thread. */
    void onReadPoint(ReadPoint point) {
        CompletableFuture<ReadPoint> served = waiting.remove(point.question());
        if (served != null) {
            served.completeAsync(() -> point, Thread::startVirtualThread);
        }
    }

    /** No point will follow any more: who waits is told so, and who comes yet. */
    void end(String reason) {
        over = reason;
        fail();
    }

    /**
     * Gives no point for now, or gives points again.
     *
     * @param reason why not; null to give them
     */
    void refuse(@Nullable String reason) {
        refused = reason;
        if (reason != null) {
            fail();
        }
    }

    private void fail() {
        waiting.values().removeIf(point -> point.completeExceptionally(new IllegalStateException(over)));
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        end("the service is about to end");
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Among the first to stop, so that the web server need not wait for those who wait here. */
    @Override
    public int getPhase() {
        return Integer.MAX_VALUE;
    }
}
