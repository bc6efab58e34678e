package io.synod.node.learner.segment;

import io.synod.file.StoreFiles;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes one group of changes durable, in the order of rule G3. A group that only appends takes one sync. The holder of
 * the log's lock uses it once.
 */
final class Commit {

    private final LogFiles files;
    private long last;

    /** The state with the changes so far; null while they have changed only the log's end. */
    private @Nullable StoreState draft;

    /** Whether the draft must be durable before the next instance is written. */
    private boolean isDraftDue;
    private boolean dropsSegments;
    private boolean hasUnsyncedRecords;
    private boolean hasNewNames;

    Commit(LogFiles files) {
        this.files = files;
        this.last = files.last;
    }

    /** Returns whether the changes have truncated the log, so that its newest segment may have later records. */
    boolean make(List<LogChange> changes) throws IOException {
        // All notes share one state. A start drops those whose instances were not stored.
        for (LogChange change : changes) {
            if (change instanceof LogChange.ErasureBegun(long instance, Bytes batch)) {
                draft().erasures.put(instance, batch);
                isDraftDue = true;
            }
        }
        for (LogChange change : changes) {
            apply(change);
        }
        finish();
        return changes.stream().anyMatch(LogChange.Truncated.class::isInstance);
    }

    private StoreState draft() {
        draft = draft == null ? files.state.copy() : draft;
        return draft;
    }

    private void apply(LogChange change) throws IOException {
        switch (change) {
            case LogChange.Appended appended -> append(appended);
            case LogChange.SnapshotTaken(var snapshot, var mark) -> add(snapshot, mark);
            case LogChange.SnapshotDropped(long instance) -> dropSnapshots(instance, instance);
            case LogChange.Marked(long instance, Mark mark) -> draft().marks.put(instance, mark);
            case LogChange.Cut(long through) -> cut(through);
            case LogChange.Replaced(var snapshot, var mark) -> {
                syncRecords();
                last = snapshot.instance();
                draft().log = snapshot.logId();
                cut(last);
                dropSnapshots(0, last - 1);
                add(snapshot, mark);
                isDraftDue = true;
            }
            case LogChange.Prepended(long first, long unused, Mark mark) -> {
                draft().first = first;
                draft().marks.put(first - 1, mark);
            }
            case LogChange.Truncated(long through) -> {
                syncRecords();
                files.closeTail();
                last = Math.min(last, through);
                draft().marks.tailMap(last, false).clear();
                dropSnapshots(last + 1, Long.MAX_VALUE);
                dropsSegments = true;
                isDraftDue = true;
            }
            case LogChange.ErasuresDropped(long first, long end) -> draft().erasures.subMap(first, end).clear();
            case LogChange.ErasureBegun unused -> {}
            case LogChange.Awaited unused -> {}
        }
    }

    private void append(LogChange.Appended appended) throws IOException {
        LogId log = appended.logId();
        if (!log.equals(draft == null ? files.state.log : draft.log)) {
            draft().log = log;
            isDraftDue = true;
        }
        if (isDraftDue) {
            finish();
        }
        LogFiles.Tail tail = files.tail;
        if (tail != null && (tail.writer().bytes() >= files.segmentBytes || !tail.segment().name().log().equals(log))) {
            // A start takes a segment as proof that the instances before it were durable.
            tail.writer().finish();
            tail.writer().sync();
            syncNames();
            hasUnsyncedRecords = false;
            tail.segment().use(null);
            files.closeTail();
            tail = null;
        }
        tail = tail == null ? begin(appended.instance(), log) : tail;
        tail.writer().add(appended.instance(), !hasUnsyncedRecords, appended.parts());
        hasUnsyncedRecords = true;
        last = appended.instance();
    }

    private LogFiles.Tail begin(long first, LogId log) throws IOException {
        Segment segment = files.newSegment(first, log);
        LogFiles.Tail tail =
                new LogFiles.Tail(segment, SegmentWriter.create(segment.path(), segment.format(), files.buffer));
        files.tail = tail;
        segment.use(tail.writer().places());
        files.segments.add(segment);
        hasNewNames = true;
        return tail;
    }

    private void add(LearnerSnapshot snapshot, Mark mark) throws IOException {
        // The two files share one buffer.
        syncRecords();
        dropSnapshots(snapshot.instance(), snapshot.instance());
        draft().snapshots.put(snapshot.instance(),
                files.snapshots.write(snapshot, files.state.number + 1, files.buffer));
        draft().marks.put(snapshot.instance(), mark);
        hasNewNames = true;
    }

    private void dropSnapshots(long first, long through) {
        Map<Long, Snapshots.Listed> dropped = draft().snapshots.subMap(first, true, through, true);
        // No state will ever list a snapshot that this very commit has written.
        dropped.values().stream().filter(snapshot -> !files.state.snapshots.containsValue(snapshot))
                .forEach(snapshot -> files.delete(snapshot.name()));
        dropped.clear();
    }

    private void cut(long through) {
        draft().first = through + 1;
        draft().marks.headMap(through, false).clear();
        dropsSegments = true;
    }

    private void syncRecords() throws IOException {
        if (hasUnsyncedRecords) {
            Objects.requireNonNull(files.tail).writer().sync();
            hasUnsyncedRecords = false;
        }
    }

    private void syncNames() throws IOException {
        if (hasNewNames) {
            StoreFiles.syncDirectory(files.segments.directory());
            hasNewNames = false;
        }
    }

    /** Makes the changes so far durable. */
    private void finish() throws IOException {
        syncRecords();
        syncNames();
        StoreState next = draft;
        if (next != null) {
            files.publish(next, last, dropsSegments ? dropped(next) : Set.of());
        } else if (last > files.last) {
            files.stateFiles.mark(files.state, last);
            files.last = last;
        }
        draft = null;
        isDraftDue = false;
        dropsSegments = false;
    }

    /** Returns the segments that answer for no kept instance, and ends the appends to such a segment. */
    private Set<Segment> dropped(StoreState next) {
        Set<Segment> dropped = new LinkedHashSet<>();
        for (Segment segment : files.segments.all()) {
            if (Math.max(segment.first(), next.first) > Math.min(files.segments.endAt(segment.first()), last)) {
                dropped.add(segment);
                if (files.isTail(segment)) {
                    files.closeTail();
                }
            }
        }
        return dropped;
    }
}
