package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.read.Learners;
import io.synod.internal.read.LocalLog;
import io.synod.internal.read.LogFeed;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.LabeledValue;
import io.synod.runtime.Threads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Takes the {@link LoadStep}s of one copy on a thread of its own, and gives the copy the values of the log. While the
 * thread waits at the end of the log, the client's loop may give the values in its place.
 */
final class CopyLoop implements LogFeed.Consumer {

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final CopyRunner runner;
    private final Learners learners;
    private final @Nullable LocalLog local;
    private final SnapshotStore snapshots;
    private final Thread thread;

    private volatile @Nullable LogFeed feed;
    private long stamp;

    /**
     * Makes a loop that is not started.
     *
     * @param local the log that is read once the copy has caught up; null to read from learners only
     */
    CopyLoop(String name, CopyRunner runner, Learners learners, @Nullable LocalLog local, SnapshotStore snapshots) {
        this.runner = runner;
        this.learners = learners;
        this.local = local;
        this.snapshots = snapshots;
        this.thread = Thread.ofPlatform().name("synod-" + name).daemon().unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    boolean isThisThread() {
        return Thread.currentThread() == thread;
    }

    /** Returns an action that makes the present read return soon, and that leaves the reads of later feeds alone. */
    Runnable endOfRead() {
        LogFeed present = feed;
        return () -> {
            if (present != null) {
                present.close();
            }
            LockSupport.unpark(thread);
        };
    }

    private void closeFeed() {
        LogFeed open = feed;
        if (open != null) {
            open.close();
        }
    }

    private void run() {
        CopyStatus status = runner.machine().status();
        try {
            LoadStep step = runner.ask(CopyMachine::start);
            while (!(step instanceof LoadStep.End)) {
                try {
                    step = status.isClosed() ? stop(new Failure("it was closed")) : take(step);
                } catch (RuntimeException e) {
                    closeFeed();
                    step = runner.ask(copy -> copy.onFailed(e));
                }
            }
        } catch (InterruptedException e) {
            stop(new Failure(status.isClosed() ? "it was closed" : "it was interrupted"));
        } catch (Error e) {
            stop(new Failure(e.toString(), e));
            throw e;
        } finally {
            closeFeed();
        }
    }

    private LoadStep stop(Failure why) {
        return runner.ask(copy -> copy.stop(why));
    }

    private LoadStep take(LoadStep step) throws InterruptedException {
        return switch (step) {
            case LoadStep.Read unused -> {
                LogFeed open = Objects.requireNonNull(feed);
                open.read(WAIT_NANOS, this);
                open.leaveIfStalled(() -> runner.isBehind(local == null ? null : local.readPoints().newest()));
                yield runner.ask(copy -> copy.onRead(open.isLacking()));
            }
            case LoadStep.Look(long pauseNanos, boolean ofAnyFormat) -> {
                TimeUnit.NANOSECONDS.sleep(pauseNanos);
                SnapshotStore.Newest newest = ofAnyFormat ? snapshots.askNewestOfAnyFormat() : snapshots.askNewest();
                yield runner.ask(copy -> copy.onLooked(newest));
            }
            case LoadStep.Fetch(long pauseNanos) -> fetch(pauseNanos);
            case LoadStep.Open open -> open(open);
            case LoadStep.End end -> end;
        };
    }

    private LoadStep fetch(long pauseNanos) throws InterruptedException {
        closeFeed();
        TimeUnit.NANOSECONDS.sleep(pauseNanos);
        try {
            SnapshotStore.Found found = snapshots.newest();
            return runner.ask(copy -> copy.onFound(found));
        } catch (IOException e) {
            return runner.ask(copy -> copy.onNotFound(String.valueOf(e.getMessage())));
        }
    }

    private LoadStep open(LoadStep.Open step) throws InterruptedException {
        LogFeed opened = LogFeed.at(learners, local, step.log(), step.instance(), 0);
        feed = opened;
        try {
            runner.present().get(step.presentNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException ignored) {
            // All that is read until the present is known counts as replayed.
        }
        opened.prefer(runner.clientLog());
        return runner.ask(CopyMachine::onOpened);
    }

    /** No object's entry has labels, whatever the bytes of such a value look like. */
    @Override
    public void labeled(long instance, int index, LabeledValue value) {
        value(instance, index, ByteBuffer.wrap(value.whole().toByteArray()));
    }

    @Override
    public void stamp(long ofValues) {
        stamp = ofValues;
    }

    @Override
    public void value(long instance, int index, ByteBuffer value) {
        LogId log = Objects.requireNonNull(feed).log();
        runner.tell(copy -> copy.onValue(log, instance, index, stamp, value));
    }

    @Override
    public void complete(long next) {
        LogId log = Objects.requireNonNull(feed).log();
        runner.tell(copy -> copy.onComplete(log, next));
    }

    /** Ends the thread, after the machine was closed. */
    void close() {
        thread.interrupt();
        if (!runner.isApplying()) {
            Threads.awaitEnd(thread);
        }
    }
}
