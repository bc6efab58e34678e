package io.synod.node.learner.segment;

import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.RecordWindow;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.CompletableFuture;

/** One change in a commit of a learner's store. */
public sealed interface LogChange {

    /** Updates the instances of the snapshots that a store keeps. */
    default void applyTo(NavigableSet<Long> snapshots) {
        switch (this) {
            case SnapshotTaken taken -> snapshots.add(taken.snapshot().instance());
            case SnapshotDropped dropped -> snapshots.remove(dropped.instance());
            case Replaced replaced -> {
                snapshots.clear();
                snapshots.add(replaced.snapshot().instance());
            }
            case Truncated truncated -> snapshots.tailSet(truncated.last(), false).clear();
            case Appended unused -> {}
            case Marked unused -> {}
            case Cut unused -> {}
            case Prepended unused -> {}
            case ErasureBegun unused -> {}
            case ErasuresDropped unused -> {}
            case Awaited unused -> {}
        }
    }

    /** The next instance was delivered. The window keeps the instance's record until it is durable. */
    record Appended(RecordWindow window, long instance, LogId logId) implements LogChange {

        /** Returns how many bytes the record has. */
        public int length() {
            return window.length(instance);
        }

        /** Returns the record, which is valid until the commit has ended. */
        public List<ByteBuffer> parts() {
            return window.parts(instance);
        }
    }

    /** There is a snapshot of the state after the last instance, where the log can be cut later. */
    record SnapshotTaken(LearnerSnapshot snapshot, Mark mark) implements LogChange {}

    /** A snapshot is dropped, and its mark stays. */
    record SnapshotDropped(long instance) implements LogChange {}

    /** The log can be cut after an instance that has no snapshot. */
    record Marked(long instance, Mark mark) implements LogChange {}

    /** The log is dropped up to a mark, and the mark stays. */
    record Cut(long through) implements LogChange {}

    /**
     * The log begins with an earlier instance again, and has a mark before it. An instance without a record is a hole.
     *
     * @param end the instance with which the log has begun so far
     */
    record Prepended(long first, long end, Mark mark) implements LogChange {}

    /** All instances, snapshots and marks after an instance are dropped. */
    record Truncated(long last) implements LogChange {}

    /** A peer's snapshot replaces the store's contents. */
    record Replaced(LearnerSnapshot snapshot, Mark mark) implements LogChange {}

    /** An erasure is noted. Its instance, or a peer's snapshot at that instance, is the next change of the log. */
    record ErasureBegun(long instance, Bytes batch) implements LogChange {}

    /** The notes of the erasures from {@code first} on and below {@code end} are dropped. */
    record ErasuresDropped(long first, long end) implements LogChange {}

    /** Nothing changes, but a thread waits until the changes before this one are durable. */
    record Awaited(CompletableFuture<Boolean> durable) implements LogChange {}
}
