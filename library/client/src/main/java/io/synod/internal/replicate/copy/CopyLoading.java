package io.synod.internal.replicate.copy;

import io.synod.internal.Failure;
import io.synod.internal.replicate.object.ObjectMachine;
import io.synod.internal.replicate.snapshot.SnapshotStore;
import io.synod.internal.state.format.StateReader;
import io.synod.internal.state.memory.Spool;
import io.synod.learner.state.ObjectHistory;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.role.Deterministic;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides where a copy gets its state. The copy restores the newest snapshot and reads the log after it. It does so
 * again if it is found to differ, or if a newer snapshot gets it past a part of the log that it cannot read or apply.
 */
@Deterministic
public final class CopyLoading {

    public static final long PRESENT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A copy that cannot load its state says so after this time, and goes on trying. */
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A copy that differs waits so long for a snapshot of the others. Then it replays from an earlier state. */
    private static final long SNAPSHOT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * Without its object's history a copy has a learner search the whole log, so it tries this long to get the history.
     * It must not try for good, since it serves local queries even without a quorum.
     */
    private static final long HISTORY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final LoadStep READ = new LoadStep.Read();

    private final CopyParts parts;
    private final CopyEntries entries;
    private final ContinuityGuard continuity;
    private long beganNanos;
    private boolean hasRun;
    private boolean isReading;

    /** Is true while the copy looks for a snapshot that is newer than its own state. */
    private boolean looksForNewer;

    /** What stops the copy unless there is a newer snapshot. */
    private @Nullable Failure obstacle;

    private volatile long restored;

    CopyLoading(CopyParts parts, CopyEntries entries, ContinuityGuard continuity) {
        this.parts = parts;
        this.entries = entries;
        this.continuity = continuity;
    }

    /** Returns the instance of the snapshot that this copy restored last; 0 for none. Any thread may call it. */
    long restored() {
        return restored;
    }

    /** Returns the failure of a call whose command ran at other copies, but came to this copy within a snapshot. */
    static Failure.OutcomeUnknown missed() {
        return new Failure.OutcomeUnknown("this copy was too far behind to see the command's outcome");
    }

    LoadStep begin() {
        beganNanos = parts.nowNanos();
        isReading = false;
        return attempt(0);
    }

    private LoadStep attempt(long pauseNanos) {
        looksForNewer = false;
        return entries.wrongAt() != 0 && parts.nowNanos() + pauseNanos - beganNanos < SNAPSHOT_NANOS
                ? new LoadStep.Look(pauseNanos, false) : fetch(pauseNanos);
    }

    private LoadStep fetch(long pauseNanos) {
        return new LoadStep.Fetch(pauseNanos, parts.nowNanos() - beganNanos < HISTORY_NANOS);
    }

    private LoadStep lookForNewer(@Nullable Failure why) {
        looksForNewer = true;
        obstacle = why;
        return new LoadStep.Look(0, true);
    }

    /** @throws Failure if the copy cannot go on without a newer snapshot, and there is none */
    LoadStep onLooked(SnapshotStore.@Nullable Newest newest) {
        parts.schedule().onDiskless(newest == null);
        if (!looksForNewer) {
            // A snapshot at the very instance of the check may be this copy's own, from before a late report.
            return newest == null || newest.instance() > entries.wrongAt() ? fetch(0) : attempt(RETRY_NANOS);
        }
        Failure why = obstacle;
        if (newest != null && newest.instance() > entries.applied()) {
            obstacle = null;
            if (why != null) {
                parts.emit(new CopyEffect.Log(CopyEffect.Severity.INFO,
                        "This copy of '" + parts.name() + "' goes on from a newer snapshot: " + why.getMessage()));
            }
            return begin();
        }
        if (why != null) {
            throw why;
        }
        return READ;
    }

    LoadStep onNotFound(String why) {
        if (parts.nowNanos() - beganNanos > START_NANOS && !parts.status().has(CopyStatus.Concern.START)) {
            parts.status().warn(CopyStatus.Concern.START, "cannot load its state yet, and goes on trying: " + why);
        }
        return attempt(RETRY_NANOS);
    }

    /**
     * @throws Failure if the snapshot does not fit or is of another log, or if an entry that follows it in the
     *     checkpoint cannot be applied
     */
    LoadStep onFound(SnapshotStore.Found found) {
        parts.schedule().onDiskless(found.areDiskless());
        SnapshotStore.Snapshot newest = found.snapshot();
        boolean isWrong = entries.wrongAt() != 0;
        if (hasRun && !isWrong && found.through() <= entries.applied()) {
            // Commands have run here, and after an older snapshot they would run again.
            return onNotFound("the learner that has the newest snapshot does not answer");
        }
        LogId log = found.log();
        stopFor(continuity.onLoading(log));
        entries.beginLoading(log, found.skips());
        if (hasRun) {
            parts.emit(new CopyEffect.SkipEvents(isWrong ? "it differed from the other copies"
                    : "it was too far behind, and went on from a snapshot"));
        }
        if (newest != null) {
            restore(newest);
            restored = newest.instance();
            parts.emit(new CopyEffect.FailThrough(newest.instance(), missed()));
            if (found.history() != null && found.through() > newest.instance()) {
                passOverNotices(found.history());
            }
        } else if (hasRun) {
            parts.access().run(true, entries.machine()::reset);
        }
        if (found.through() != 0) {
            entries.reach(log, found.through());
        }
        parts.schedule().onHistory(found.history() == null ? Long.MAX_VALUE : found.history().changedAt());
        parts.status().clear(CopyStatus.Concern.START);
        // The earliest retained instance would not do for 1, since a learner may have dropped the first commands.
        return new LoadStep.Open(log, found.through() + 1, PRESENT_NANOS);
    }

    /** The notices after a snapshot would have told which copies run, and by when the object's last command had run. */
    private void passOverNotices(ObjectHistory history) {
        parts.agreement().onNoticesMissed();
        if (history.changedMillis() != 0) {
            entries.machine().time().witness(history.changedMillis());
        }
    }

    /** @throws Failure if the copy must not go on in the log that its learner has named */
    void onReading(LogId log) {
        stopFor(continuity.onReading(log));
    }

    /** Throws a failure, if there is one, that no newer snapshot gets the copy past. */
    private void stopFor(@Nullable Failure why) {
        if (why != null) {
            obstacle = why;
            throw why;
        }
    }

    private void restore(SnapshotStore.Snapshot snapshot) {
        ObjectMachine<?> machine = entries.machine();
        parts.schedule().restored(snapshot.instance());
        Spool bytes = snapshot.bytes();
        try {
            ObjectLayout.Reader contents = snapshot.isOfFormerFormat() ? null : snapshot.contents();
            boolean isEmpty =
                    contents == null ? snapshot.isOfNewObject() : contents.snapshotEnd() == ObjectLayout.HEADER_BYTES;
            if (isEmpty && hasRun && snapshot.instance() > restored) {
                throw new Failure("it was " + (contents == null ? "declared new" : "deleted") + " at instance "
                        + snapshot.instance());
            }
            if (contents == null) {
                parts.access().run(true,
                        isEmpty ? machine::reset : () -> machine.restoreFormer(StateReader.of(bytes, 0, bytes.size())));
                return;
            }
            parts.access().run(true, isEmpty ? machine::delete
                    : () -> machine.restore(StateReader.of(bytes, ObjectLayout.HEADER_BYTES, contents.snapshotEnd())));
            for (ObjectLayout.Value value = contents.next(); value != null; value = contents.next()) {
                entries.apply(snapshot.log(), value.instance(), value.index(), value.millis(),
                        ByteBuffer.wrap(value.bytes().toByteArray()));
            }
        } catch (IllegalArgumentException e) {
            throw new Failure("the snapshot at instance " + snapshot.instance() + " does not fit: " + e.getMessage(),
                    e);
        } catch (OutOfMemoryError e) {
            throw new Failure(
                    "the heap is too small for the snapshot at instance " + snapshot.instance() + ", which has "
                            + bytes.size() + " bytes; raise -Xmx",
                    e);
        }
    }

    LoadStep onOpened() {
        hasRun = true;
        isReading = true;
        entries.endLoading();
        return READ;
    }

    /** @param isLacking whether a learner lacks what follows, and no other learner has given it yet */
    LoadStep onRead(boolean isLacking) {
        if (entries.wrongAt() != 0) {
            return begin();
        }
        return isLacking ? lookForNewer(null) : READ;
    }

    /** Returns the step that may get the copy past a failure; null if the copy must stop. */
    @Nullable
    LoadStep onFailed(RuntimeException why) {
        // The learner with the newest snapshot may have been down when the copy began. That snapshot may spare the
        // copy an entry that it cannot replay, such as an activation whose migration was removed.
        return obstacle == null && why instanceof Failure failure
                && (failure instanceof Failure.LogGone || isReading && entries.isReplay()) ? lookForNewer(failure)
                        : null;
    }
}
