package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.read.ObjectFeed;
import io.synod.internal.replicate.copy.CopyLoading;
import io.synod.internal.replicate.copy.CopyMachine;
import io.synod.internal.replicate.copy.LoadStep;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.LabeledValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Takes the {@link LoadStep}s of one copy, and gives the copy the values of the log. It has a thread only while it has
 * something to do. At the end of the local log it rests, and the client's loop may give the values in its place.
 */
final class CopyLoop implements ObjectFeed.Consumer {

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A copy gives its thread up after this time if other copies wait for one. */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /**
     * A turn at a learner lasts this long if a frame is slow to arrive, because a disconnection would lose the frame.
     */
    private static final long FRAME_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    /** What follows a turn. */
    private enum Next {
        LOAD, APPLY, REST, END
    }

    private final String name;
    private final CopyRunner runner;
    private final CopyHost host;
    private final SnapshotStore snapshots;
    private final long createdNanos = System.nanoTime();
    private final Runnable resume = this::resume;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private volatile @Nullable ObjectFeed feed;
    private @Nullable LoadStep step;
    private long stamp;

    /** The instance of the last value, until the copy is told that this instance is complete; otherwise 0. */
    private long unfinished;

    /** Is true if the copy was given anything since it last waited for a turn at a learner. */
    private boolean hasRead;

    /** This object's lock guards changes of these three fields. */
    private volatile @Nullable Thread thread;

    private boolean isResting;
    private boolean isWoken;

    /** Makes a loop that is not started. */
    CopyLoop(String name, CopyRunner runner, CopyHost host, SnapshotStore snapshots) {
        this.name = name;
        this.runner = runner;
        this.host = host;
        this.snapshots = snapshots;
    }

    void start() {
        goOn(Next.LOAD);
    }

    boolean isThisThread() {
        return Thread.currentThread().equals(thread);
    }

    /** Returns a future that is completed when the copy has stopped for good. */
    CompletableFuture<Void> ended() {
        return ended;
    }

    /** Returns an action that makes the present read return soon, and that leaves the reads of later feeds alone. */
    Runnable endOfRead() {
        ObjectFeed present = feed;
        return () -> {
            if (present != null) {
                present.close();
            }
            resume();
        };
    }

    private void closeFeed() {
        ObjectFeed open = feed;
        feed = null;
        if (open != null) {
            open.close();
        }
    }

    private void resume() {
        synchronized (this) {
            isWoken = true;
            if (!isResting) {
                return;
            }
            isResting = false;
        }
        goOn(Next.APPLY);
    }

    private void goOn(Next next) {
        switch (next) {
            case LOAD -> host.threads().loading().execute(() -> run(next));
            case APPLY -> host.threads().applying().execute(() -> run(next));
            case REST -> {
                if (!beginRest()) {
                    goOn(Next.APPLY);
                }
            }
            case END -> {
                closeFeed();
                ended.complete(null);
            }
        }
    }

    private synchronized boolean beginRest() {
        isResting = !isWoken;
        return isResting;
    }

    private void run(Next turn) {
        synchronized (this) {
            thread = Thread.currentThread();
            isWoken = false;
        }
        Next next = Next.END;
        try {
            next = takeSteps(turn);
        } catch (InterruptedException e) {
            stop(new Failure(runner.machine().status().isClosed() ? "it was closed" : "it was interrupted"));
        } catch (Error e) {
            stop(new Failure(e.toString(), e));
            throw e;
        } finally {
            synchronized (this) {
                thread = null;
            }
            goOn(next);
        }
    }

    private Next takeSteps(Next turn) throws InterruptedException {
        long begunNanos = System.nanoTime();
        while (!(step instanceof LoadStep.End)) {
            try {
                Next next = takeStep(turn, System.nanoTime() - begunNanos);
                if (next != null) {
                    return next;
                }
            } catch (RuntimeException e) {
                closeFeed();
                step = runner.ask(copy -> copy.onFailed(e));
            }
        }
        return Next.END;
    }

    /** Returns what follows this turn; null if the turn goes on. */
    private @Nullable Next takeStep(Next turn, long turnNanos) throws InterruptedException {
        boolean isLate = turnNanos > TURN_NANOS;
        ObjectFeed open = feed;
        if (open != null) {
            open.reclaim();
        }
        if (runner.machine().status().isClosed()) {
            step = stop(new Failure("it was closed"));
            return null;
        }
        if (open != null && step instanceof LoadStep.Read && open.isLocal()) {
            return turn != Next.APPLY || isLate && host.threads().applying().isCrowded() ? Next.APPLY : readLocal(open);
        }
        boolean awaitsFrame = open != null && open.isConnected() && !hasRead && turnNanos < FRAME_NANOS_MAX;
        if (turn != Next.LOAD || isLate && !awaitsFrame && host.threads().loading().isCrowded()) {
            hasRead = false;
            if (open != null) {
                // A learner serves only so many readers, and a process may have a thousand copies.
                open.disconnect();
            }
            return Next.LOAD;
        }
        step = take(step);
        return null;
    }

    private @Nullable Next readLocal(ObjectFeed open) throws InterruptedException {
        open.readLocal(this);
        step = runner.ask(copy -> copy.onRead(open.isLacking()));
        return step instanceof LoadStep.Read && open.rest(this, resume) ? Next.REST : null;
    }

    private LoadStep stop(Failure why) {
        return runner.ask(copy -> copy.stop(why));
    }

    private LoadStep take(@Nullable LoadStep next) throws InterruptedException {
        return switch (next) {
            case null -> runner.ask(CopyMachine::start);
            case LoadStep.Read unused -> {
                ObjectFeed open = Objects.requireNonNull(feed);
                open.readAtLearner(host.threads().loading().isCrowded() ? TURN_NANOS : WAIT_NANOS, this,
                        () -> runner.isBehind(host.newestPoint()));
                yield runner.ask(copy -> copy.onRead(open.isLacking()));
            }
            case LoadStep.Look(long pauseNanos, boolean ofAnyFormat) -> {
                TimeUnit.NANOSECONDS.sleep(pauseNanos);
                SnapshotStore.Newest newest = ofAnyFormat ? snapshots.askNewestOfAnyFormat() : snapshots.askNewest();
                yield runner.ask(copy -> copy.onLooked(newest));
            }
            case LoadStep.Fetch(long pauseNanos, boolean needsHistory) -> fetch(pauseNanos, needsHistory);
            case LoadStep.Open open -> open(open);
            case LoadStep.End end -> end;
        };
    }

    private LoadStep fetch(long pauseNanos, boolean needsHistory) throws InterruptedException {
        closeFeed();
        TimeUnit.NANOSECONDS.sleep(pauseNanos);
        // What a learner knows of the object's past counts only in the log that the client has heard of.
        awaitPresent(CopyLoading.PRESENT_NANOS);
        try (SnapshotStore.Found found = snapshots.newest(host::presentLog, needsHistory)) {
            return runner.ask(copy -> copy.onFound(found));
        } catch (IOException e) {
            return runner.ask(copy -> copy.onNotFound(String.valueOf(e.getMessage())));
        }
    }

    private LoadStep open(LoadStep.Open opening) throws InterruptedException {
        ObjectFeed opened = host.feed(name, opening.log(), opening.instance());
        feed = opened;
        unfinished = 0;
        awaitPresent(opening.presentNanos());
        opened.prefer(host.presentLog());
        return runner.ask(CopyMachine::onOpened);
    }

    /** Waits until the end of the log is known, but only until the copy has existed for a time. */
    private void awaitPresent(long nanos) throws InterruptedException {
        try {
            runner.present().get(createdNanos + nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException ignored) {
            // All that is read until the present is known counts as replayed.
        }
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
        finishBefore(instance);
        unfinished = instance;
        LogId log = Objects.requireNonNull(feed).log();
        hasRead = true;
        runner.tell(copy -> copy.onValue(log, instance, index, stamp, value));
    }

    @Override
    public void passedOver(long bytes) {
        runner.tell(copy -> copy.onPassedOver(bytes));
    }

    /** Copies compare themselves at the end of a check's own instance, so a feed that leaps must not pass that end. */
    private void finishBefore(long instance) {
        if (unfinished != 0 && unfinished < instance) {
            complete(unfinished + 1);
        }
    }

    @Override
    public void complete(long next) {
        finishBefore(next - 1);
        unfinished = unfinished < next ? 0 : unfinished;
        LogId log = Objects.requireNonNull(feed).log();
        hasRead = true;
        runner.tell(copy -> copy.onComplete(log, next));
    }

    /** Ends the present wait, after the machine was closed. */
    synchronized void interrupt() {
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }
}
