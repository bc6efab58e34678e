package io.synod.node.learner.storage;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.record.Timestamps;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.part.ClusterClock;
import io.synod.node.policy.retention.RetainedLog;
import io.synod.node.policy.retention.RetainedLog.Drop;
import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Retention;
import io.synod.retention.Retention.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one commit: changes that were handed over to the store, and the changes with which retention drops old
 * data.
 *
 * @param handedBytes how many of the handed-over bytes the changes hold
 * @param leavesCut whether retention has wanted to drop more than it was allowed to
 */
record CommitGroup(List<LogChange> changes, long handedBytes, boolean leavesCut) {

    /**
     * Forms a commit from the changes that were handed over, until they add up to {@code bytesMax}.
     *
     * @param range is told of each change
     * @param retention is asked after the changes were taken, so its limits are at least as new as they are
     * @param reviews whether retention applies even if the changes have no snapshot
     * @param allowCut says up to which instance the log may be dropped, when retention would drop it up to another
     * @param clock is asked after the changes were taken, so its time is not from before a skip among them
     * @param reader gives an instance that is kept, or null if it cannot be read
     */
    static CommitGroup form(Queue<LogChange> handed, long bytesMax, RetainedLog range, Supplier<Retention> retention,
            boolean reviews, LongUnaryOperator allowCut, ClusterClock clock, LongFunction<@Nullable Delivered> reader) {
        List<LogChange> changes = new ArrayList<>();
        long handedBytes = 0;
        boolean marked = reviews;
        while (handedBytes < bytesMax) {
            LogChange change = handed.poll();
            if (change == null) {
                break;
            }
            switch (change) {
                case LogChange.Appended appended -> {
                    int length = appended.length();
                    range.onAppended(appended.instance(), length);
                    handedBytes += length;
                    changes.add(change);
                }
                case LogChange.SnapshotTaken(LearnerSnapshot snapshot, Mark mark) -> {
                    marked = true;
                    handedBytes += snapshot.length();
                    changes.add(new LogChange.SnapshotTaken(snapshot,
                            range.onSnapshot(snapshot.instance(), snapshot.length(), mark.timeMillis())));
                }
                case LogChange.Replaced(LearnerSnapshot snapshot, Mark mark) -> {
                    handedBytes += snapshot.length();
                    changes.add(new LogChange.Replaced(snapshot,
                            range.onReplaced(snapshot.instance(), snapshot.length(), mark.timeMillis())));
                }
                case LogChange.SnapshotDropped(long instance) -> {
                    range.onSnapshotLost(instance);
                    changes.add(change);
                }
                case LogChange.Marked unused -> changes.add(change);
                case LogChange.Cut unused -> changes.add(change);
                case LogChange.Prepended(long first, long end, Mark mark) -> {
                    // After a cut or a skip, the added instances no longer adjoin the log.
                    if (end == range.first()) {
                        changes.add(new LogChange.Prepended(first, end,
                                range.onPrepended(first, mark.bytes(), mark.timeMillis())));
                    }
                }
                case LogChange.Truncated unused -> changes.add(change);
                case LogChange.ErasureBegun unused -> changes.add(change);
                case LogChange.ErasuresDropped unused -> changes.add(change);
                case LogChange.Awaited unused -> changes.add(change);
            }
        }
        long logMillis = clock.logMillis();
        range.onTime(logMillis);
        if (!marked) {
            return new CommitGroup(changes, handedBytes, false);
        }
        range.limit(retention.get());
        range.thinSnapshots().forEach(drop -> changes.add(changeOf(drop)));
        long wanted = wantedCut(range, logMillis, reader, changes);
        range.cut(wanted < range.first() ? wanted : allowCut.applyAsLong(wanted))
                .forEach(drop -> changes.add(changeOf(drop)));
        return new CommitGroup(changes, handedBytes, wanted >= range.first());
    }

    private static long wantedCut(RetainedLog range, long logMillis, LongFunction<@Nullable Delivered> reader,
            List<LogChange> changes) {
        LongFunction<RetainedLog.@Nullable Dated> dated = instance -> {
            Delivered stored = reader.apply(instance);
            return stored == null ? null
                    : new RetainedLog.Dated(LogEntry.Timestamp.of(stored.batch()), LogRecords.length(stored));
        };
        Map.Entry<Long, Mark> dropped = range.markDropped(dated);
        if (dropped != null) {
            changes.add(new LogChange.Marked(dropped.getKey(), dropped.getValue()));
        }
        long wanted = range.wantedCut(logMillis, instance -> Timestamps.bounding(instance, range.last(), reader));
        Map.Entry<Long, Mark> overdue = wanted >= range.first() ? null : range.markOverdue(logMillis, dated);
        if (overdue == null) {
            return wanted;
        }
        changes.add(new LogChange.Marked(overdue.getKey(), overdue.getValue()));
        return overdue.getKey();
    }

    private static LogChange changeOf(Drop drop) {
        return switch (drop) {
            case Drop.Snapshot(long instance) -> new LogChange.SnapshotDropped(instance);
            case Drop.Log(long through) -> new LogChange.Cut(through);
        };
    }
}
