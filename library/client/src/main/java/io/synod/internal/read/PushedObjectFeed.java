package io.synod.internal.read;

import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogId;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A feed whose subscription tells when a frame has come, so that a copy at rest needs no thread. */
public final class PushedObjectFeed extends ObjectFeed {

    private static final long BETWEEN_SUBSCRIPTIONS_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final java.util.function.Consumer<PushedObjectFeed> onClose;

    /** The consumer has got all instances before this one. */
    private volatile long next;
    private long subscribeNanos = System.nanoTime();

    /** @param onClose is told when the feed is closed, perhaps several times */
    public PushedObjectFeed(Learners learners, String object, LogId log, long instance,
            java.util.function.Consumer<PushedObjectFeed> onClose) {
        super(learners, object, log, instance);
        this.onClose = onClose;
    }

    /** Has the learner tell its progress, unless the feed is past an instance. Any thread may call it. */
    public void promptFor(long instance) {
        if (next <= instance && feed.subscription() instanceof LearnerCalls.Pushed open) {
            open.prompt();
        }
    }

    /** A local read cannot pause, so a learner that ends each subscription at once would be asked without a break. */
    @Override
    public void readAtLearner(long nanos, Consumer consumer, BooleanSupplier isBehind) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(subscribeNanos - System.nanoTime());
        subscribeNanos = System.nanoTime() + BETWEEN_SUBSCRIPTIONS_NANOS;
        super.readAtLearner(nanos, consumer, isBehind);
    }

    @Override
    public boolean isLocal() {
        return feed.isConnected();
    }

    @Override
    public void readLocal(Consumer consumer) throws InterruptedException {
        for (int left = PARTS_A_READ; left > 0 && feed.read(0, consumer); left--) {
            next = Objects.requireNonNull(feed.next()).instance();
        }
    }

    @Override
    public boolean rest(Consumer consumer, Runnable wake) {
        return feed.subscription() instanceof LearnerCalls.Pushed open && open.rest(wake);
    }

    @Override
    public void close() {
        super.close();
        onClose.accept(this);
    }
}
