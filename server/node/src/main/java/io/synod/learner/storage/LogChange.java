package io.synod.learner.storage;

import io.synod.learner.LearnerSnapshot;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;

/** One change in a commit of a learner's store. */
sealed interface LogChange {

    /** The next instance was delivered. The window keeps the instance's record until it is durable. */
    record Appended(RecordWindow window, long instance, LogId logId) implements LogChange {

        /** Returns how many bytes the record has. */
        int length() {
            return window.length(instance);
        }
    }

    /** There is a snapshot of the state after the last instance, where the log can be cut later. */
    record SnapshotTaken(LearnerSnapshot snapshot, Mark mark) implements LogChange {}

    /** A snapshot is dropped, and its mark stays. */
    record SnapshotDropped(long instance) implements LogChange {}

    /** The log is dropped up to a mark, and the mark stays. */
    record Cut(long through) implements LogChange {}

    /** All instances, snapshots and marks after an instance are dropped. */
    record Truncated(long last) implements LogChange {}

    /** A peer's snapshot replaces the store's contents. */
    record Replaced(LearnerSnapshot snapshot, Mark mark) implements LogChange {}
}
