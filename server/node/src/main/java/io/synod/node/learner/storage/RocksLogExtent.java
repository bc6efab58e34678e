package io.synod.node.learner.storage;

import io.synod.protocol.InstanceRanges;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Knows which instances and snapshots a learner's engine keeps, as far as that is durable. Any thread may ask. */
final class RocksLogExtent {

    private final ReentrantLock commits = new ReentrantLock(true);
    private final NavigableSet<Long> snapshots = new ConcurrentSkipListSet<>();
    private volatile long first = 1;
    private volatile long last;

    /** Returns the lock that each commit holds. A rewrite holds it while it adds a record that a commit could drop. */
    Lock commits() {
        return commits;
    }

    long first() {
        return first;
    }

    long last() {
        return last;
    }

    /** Returns the instances of the snapshots, which the caller may change. */
    NavigableSet<Long> snapshots() {
        return snapshots;
    }

    /** Answers while no commit runs, so that the answer covers each record that the engine had before. */
    <T> T betweenCommits(Supplier<T> answer) {
        commits.lock();
        try {
            return answer.get();
        } finally {
            commits.unlock();
        }
    }

    InstanceRanges instances() {
        return betweenCommits(() -> InstanceRanges.of(first, last));
    }

    void loaded(LogTable.Loaded loaded) {
        first = loaded.first();
        last = loaded.last();
        snapshots.addAll(loaded.snapshots().keySet());
    }

    void committed(List<LogChange> changes, long newLast) {
        last = newLast;
        for (LogChange change : changes) {
            change.applyTo(snapshots);
            if (change instanceof LogChange.Cut(long through)) {
                first = through + 1;
            } else if (change instanceof LogChange.Replaced replaced) {
                first = replaced.snapshot().instance() + 1;
            } else if (change instanceof LogChange.Prepended prepended) {
                first = prepended.first();
            }
        }
    }
}
