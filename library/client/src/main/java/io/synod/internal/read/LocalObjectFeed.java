package io.synod.internal.read;

import io.synod.internal.read.learner.Learners;
import io.synod.internal.read.local.LocalLog;
import io.synod.internal.read.local.LocalReader;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A feed that reads from this process's own client node once it has caught up.
 */
public final class LocalObjectFeed extends ObjectFeed {

    private static final long JOIN_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long JOIN_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);
    private static final long LOOK_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);

    private final @Nullable LocalLog local;
    private final String object;
    private volatile @Nullable LocalReader reader;
    private volatile boolean closed;
    private long joinNanos = System.nanoTime();
    private long joinWaitNanos = JOIN_NANOS_MIN;

    /** While a reader has yet to begin, a wait at the learner ends after this time. */
    private long lookNanos;

    /** The {@linkplain LocalLog#run run} of the local log at which this feed's last reader was given up. */
    private long leftRun;

    /**
     * Makes a feed that begins at an instance of a log. It connects at the first read.
     *
     * @param local the log of this process's client node; null to read from learners only
     */
    public LocalObjectFeed(Learners learners, @Nullable LocalLog local, String object, LogId log, long instance) {
        super(learners, object, log, instance);
        this.local = local;
        this.object = object;
    }

    /** A feed that has caught up asks to join the local log. */
    @Override
    public boolean isLocal() {
        LocalReader joined = reader;
        if (local == null) {
            return false;
        }
        if (joined == null) {
            joinIfDue(local);
            return false;
        }
        boolean hasNext = joined.has(next().instance());
        if (hasNext && joined.log().equals(feed.log())) {
            return true;
        }
        // Only a learner knows whether the position is good in another log.
        if (hasNext || joined.isEnded()) {
            leave(local, joined);
        }
        return false;
    }

    private LogPosition next() {
        return Objects.requireNonNull(feed.next());
    }

    private void joinIfDue(LocalLog from) {
        // After an outage, the copy that brings the local log back spares all others their waits.
        boolean isBack = from.run() != 0 && from.run() != leftRun;
        if (feed.isCurrent() && !closed && (isBack || System.nanoTime() - joinNanos >= 0)) {
            reader = from.join(object);
            joinNanos = System.nanoTime() + joinWaitNanos;
            joinWaitNanos = Math.min(JOIN_NANOS_MAX, 2 * joinWaitNanos);
            lookNanos = LOOK_NANOS_MIN;
        }
    }

    private void leave(LocalLog from, LocalReader joined) {
        leftRun = from.run();
        from.leave(joined);
        reader = null;
    }

    @Override
    public void readAtLearner(long nanos, Consumer consumer, BooleanSupplier isBehind) throws InterruptedException {
        long waitNanos = reader == null ? nanos : Math.min(nanos, lookNanos);
        lookNanos = 2 * waitNanos;
        super.readAtLearner(waitNanos, consumer, isBehind);
    }

    @Override
    public void readLocal(Consumer consumer) {
        LocalReader joined = Objects.requireNonNull(reader);
        feed.continueElsewhere(next());
        for (int left = PARTS_A_READ; left > 0; left--) {
            LocalReader.Part part = joined.poll();
            if (part == null) {
                return;
            }
            if (part.isEnd()) {
                leave(Objects.requireNonNull(local), joined);
                return;
            }
            give(part, consumer);
        }
    }

    private void give(LocalReader.Part part, Consumer consumer) {
        LogPosition from = next();
        if (part.instance() < from.instance()) {
            return;
        }
        consumer.stamp(part.stamp());
        long given = 0;
        for (LocalReader.Value value : part.values()) {
            if (part.instance() > from.instance() || value.index() >= from.index()) {
                consumer.value(part.instance(), value.index(), ByteBuffer.wrap(value.bytes()));
            }
            given += value.bytes().length;
        }
        consumer.passedOver(part.logBytes() - given);
        feed.continueElsewhere(new LogPosition(part.instance() + 1, 0));
        joinWaitNanos = JOIN_NANOS_MIN;
        consumer.complete(part.instance() + 1);
    }

    @Override
    public boolean rest(Consumer consumer, Runnable wake) {
        LocalReader joined = reader;
        return joined != null && joined.rest(part -> {
            if (closed || part.isEnd()) {
                return false;
            }
            give(part, consumer);
            return true;
        }, wake);
    }

    @Override
    public void reclaim() {
        LocalReader joined = reader;
        if (joined != null) {
            joined.reclaim();
        }
    }

    @Override
    public void close() {
        closed = true;
        super.close();
        LocalReader joined = reader;
        if (local != null && joined != null) {
            local.leave(joined);
        }
    }
}
