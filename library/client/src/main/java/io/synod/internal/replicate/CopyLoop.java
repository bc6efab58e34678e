package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.internal.read.Learners;
import io.synod.internal.read.LocalLog;
import io.synod.internal.read.LogFeed;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.LabeledValue;
import io.synod.runtime.Threads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Brings one copy up to date on a thread of its own. It restores the newest snapshot and applies the log after it, and does so again
 * if the copy is found to differ. While the thread waits at the end of the log, the client's loop may apply entries in its place.
 */
final class CopyLoop implements LogFeed.Consumer, AutoCloseable {

    private static final System.Logger logger = System.getLogger(CopyLoop.class.getName());

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_MILLIS = 200;

    /** A copy that cannot load its state says so after this time, and goes on trying. */
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A copy that differs waits so long for a snapshot of the others. Then it runs the log again from an earlier state. */
    private static final long SNAPSHOT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final CopyParts parts;
    private final CopyEntries entries;
    private final Learners learners;
    private final LocalLog local;
    private final SnapshotStore snapshots;
    private final SnapshotSchedule schedule;
    private final CopyProgress progress;
    private final Thread thread;

    private volatile @Nullable LogFeed feed;
    private volatile long restored;
    private volatile @Nullable Failure halted;
    private long stamp;

    /**
     * Makes a loop that is not started.
     *
     * @param local the log that is read once the copy has caught up
     */
    CopyLoop(CopyParts parts, CopyEntries entries, Learners learners, LocalLog local, SnapshotStore snapshots,
            SnapshotSchedule schedule) {
        this.parts = parts;
        this.entries = entries;
        this.learners = learners;
        this.local = local;
        this.snapshots = snapshots;
        this.schedule = schedule;
        this.progress = parts.progress();
        this.thread = Thread.ofPlatform().name("synod-" + parts.name()).daemon().unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /** Returns whether the calling thread brings the copy up to date now. */
    boolean isThisThread() {
        return Thread.currentThread() == thread || parts.lock().isWriteLockedByCurrentThread();
    }

    /** Ends the present read, after the entries were told that the state is wrong. */
    void reload() {
        LogFeed open = feed;
        if (open != null) {
            open.close();
        }
        LockSupport.unpark(thread);
    }

    /** Stops the copy for good. */
    void halt(Failure why) {
        halted = why;
        reload();
    }

    private void run() {
        CopyStatus status = parts.status();
        try {
            while (!status.isClosed()) {
                try (LogFeed open = begin()) {
                    feed = open;
                    entries.endLoading();
                    follow(open);
                    Failure why = halted;
                    if (why != null) {
                        throw why;
                    }
                } catch (Failure.LogGone e) {
                    // The copy is too far behind, but a newer snapshot may have what is gone.
                    if (!hasNewerSnapshot()) {
                        throw e;
                    }
                }
            }
            stop(new Failure("it was closed"));
        } catch (InterruptedException e) {
            stop(new Failure(status.isClosed() ? "it was closed" : "it was interrupted"));
        } catch (RuntimeException e) {
            stop(e);
        } catch (Error e) {
            stop(new Failure(e.toString(), e));
            throw e;
        }
    }

    /** Applies the log until the copy ends, or must load another state. */
    private void follow(LogFeed open) throws InterruptedException {
        try {
            while (!parts.status().isClosed() && halted == null && entries.wrongAt() == 0
                    && !(open.isLacking() && hasNewerSnapshot())) {
                open.read(WAIT_NANOS, this);
            }
        } catch (Failure e) {
            // The learner with the newest snapshot may have been down when the copy began. That snapshot may spare the
            // copy an entry that it cannot replay, such as an activation whose migration was removed.
            if (!entries.isReplay() || !hasNewerSnapshot()) {
                throw e;
            }
            logger.log(System.Logger.Level.INFO,
                    () -> "This copy of '" + parts.name() + "' goes on from a newer snapshot: " + e.getMessage());
        }
    }

    private boolean hasNewerSnapshot() throws InterruptedException {
        SnapshotStore.Newest newest = snapshots.askNewestOfAnyFormat();
        return newest != null && newest.instance() > progress.applied();
    }

    private void stop(RuntimeException why) {
        parts.status().stop(why);
        Failure stopped = new Failure(String.valueOf(parts.status().whyStopped()), why);
        progress.fail(stopped);
        parts.gate().end(stopped);
        Failure.OutcomeUnknown unknown = new Failure.OutcomeUnknown(
                "the copy of '" + parts.name() + "' here stopped before it saw the command's outcome: "
                        + why.getMessage());
        parts.failCalls(unknown, call -> true);
        parts.agreement().abandon(unknown);
    }

    /** Returns the failure of a call whose command ran at other copies, but came to this copy within a snapshot. */
    static Failure.OutcomeUnknown missed() {
        return new Failure.OutcomeUnknown("this copy was too far behind to see the command's outcome");
    }

    /** Returns the instance of the snapshot that this copy restored last; 0 for none. */
    long restored() {
        return restored;
    }

    /** Takes the newest snapshot, and begins to read after it. */
    private LogFeed begin() throws InterruptedException {
        long since = System.nanoTime();
        while (true) {
            try {
                awaitSnapshotOfOthers(since);
                LogFeed open = load(snapshots.newest());
                parts.status().clear(CopyStatus.Concern.START);
                awaitThePresent();
                return open;
            } catch (IOException e) {
                if (System.nanoTime() - since > START_NANOS && !parts.status().has(CopyStatus.Concern.START)) {
                    parts.status().warn(CopyStatus.Concern.START,
                            "cannot load its state yet, and goes on trying: " + e.getMessage());
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
        }
    }

    /** A snapshot at the very instance of the check may be this copy's own, stored before a late report showed it wrong. */
    private void awaitSnapshotOfOthers(long sinceNanos) throws InterruptedException {
        while (entries.wrongAt() != 0 && System.nanoTime() - sinceNanos < SNAPSHOT_NANOS) {
            SnapshotStore.Newest newest = snapshots.askNewest();
            if (newest == null || newest.instance() > entries.wrongAt()) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
    }

    /** Without a quorum the present is not known for long, and the copy is loaded for local queries meanwhile. */
    private void awaitThePresent() throws InterruptedException {
        try {
            entries.present().get(WAIT_NANOS, TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException ignored) {
            // All that is read until the present is known counts as replayed.
        }
    }

    private LogFeed load(SnapshotStore.Found found) throws IOException {
        SnapshotStore.Snapshot newest = found.snapshot();
        boolean hasRun = feed != null;
        boolean isWrong = entries.wrongAt() != 0;
        if (hasRun && !isWrong && (newest == null || newest.instance() <= progress.applied())) {
            // Commands have run here, and after an older snapshot they would run again.
            throw new IOException("the learner that has the newest snapshot does not answer");
        }
        entries.beginLoading(newest == null ? LogId.UNKNOWN : newest.log(), found.skips());
        if (hasRun) {
            parts.listeners().missed(isWrong ? "it differed from the other copies"
                    : "it was too far behind, and went on from a snapshot");
        }
        progress.rewind();
        if (newest == null) {
            if (hasRun) {
                parts.write(entries.machine()::reset);
            }
            // "earliest" would skip commands at a learner that has dropped the beginning of the log.
            return LogFeed.at(learners, local, "1");
        }
        restore(newest, hasRun);
        restored = newest.instance();
        parts.failCalls(missed(), call -> call.isWithin(newest.instance()));
        progress.reach(newest.log(), newest.instance());
        return LogFeed.at(learners, local, newest.log(), newest.instance() + 1, 0);
    }

    private void restore(SnapshotStore.Snapshot snapshot, boolean hasRun) {
        ObjectMachine<?> machine = entries.machine();
        schedule.restored(snapshot.instance());
        List<ObjectLayout.Value> later = List.of();
        try {
            ObjectLayout.Contents contents = snapshot.isOfFormerFormat() ? null : ObjectLayout.read(snapshot.bytes());
            boolean isEmpty = contents == null ? snapshot.isOfNewObject() : contents.snapshot().length == 0;
            if (isEmpty && hasRun && snapshot.instance() > restored) {
                throw new Failure("it was " + (contents == null ? "declared new" : "deleted") + " at instance "
                        + snapshot.instance());
            }
            if (contents == null) {
                parts.write(isEmpty ? machine::reset : () -> machine.restoreFormer(snapshot.bytes(), null));
            } else {
                parts.write(isEmpty ? machine::delete : () -> machine.restore(contents.snapshot(), null));
                later = contents.later();
            }
        } catch (IllegalArgumentException e) {
            throw new Failure("the snapshot at instance " + snapshot.instance() + " does not fit: " + e.getMessage(),
                    e);
        }
        for (ObjectLayout.Value value : later) {
            entries.apply(snapshot.log(), value.instance(), value.index(), value.millis(),
                    ByteBuffer.wrap(value.bytes().toByteArray()));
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
        if (index == 0) {
            complete(instance);
        }
        schedule.read(value.remaining());
        entries.apply(Objects.requireNonNull(feed).log(), instance, index, stamp, value);
    }

    @Override
    public void complete(long next) {
        long last = next - 1;
        LogId log = Objects.requireNonNull(feed).log();
        boolean isNew = last > progress.applied();
        progress.reach(log, last);
        if (isNew) {
            entries.end(log, last);
            if (entries.isCurrent()) {
                schedule.complete(last);
            }
        }
    }

    @Override
    public void close() {
        parts.status().close();
        reload();
        thread.interrupt();
        if (!isThisThread()) {
            Threads.awaitEnd(thread);
        }
    }
}
