package io.synod.node.learner;

import io.synod.learner.LearnerSnapshot;
import io.synod.learner.log.DeliveredLog;
import io.synod.learner.log.LogPosition;
import io.synod.learner.peer.CheckpointFetcher;
import io.synod.learner.storage.Checkpoint;
import io.synod.learner.storage.CheckpointStore;
import io.synod.learner.storage.Checkpoints;
import io.synod.learner.storage.LearnerStore;
import io.synod.learner.storage.ObjectTail;
import io.synod.logging.Logger;
import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.LabeledValue;
import io.synod.runtime.Threads;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps replicated objects whole under retention (rule O1). Before the log after an object's newest checkpoint is dropped, it writes a
 * newer checkpoint: the same bytes, followed by the object's values since. The log is not cut beyond such a checkpoint until that is
 * done. So no object is lost, and an object that no process runs keeps nothing but its own values. Thread-safe.
 */
final class ObjectKeeper implements AutoCloseable {

    private static final Logger logger = Logger.of(ObjectKeeper.class);

    private static final int VALUES_A_READ = 1 << 16;
    private static final long BYTES_A_READ = 4L << 20;

    /** When so many bytes of values are gathered, they are written, and the search goes on from there. */
    private static final long GATHERED_BYTES_MAX = 32L << 20;

    private final DeliveredLog log;
    private final LearnerStore store;
    private final @Nullable CheckpointStore checkpoints;
    private final @Nullable CheckpointFetcher fetcher;
    private @Nullable Thread thread;
    private volatile boolean closed;

    /** @param fetcher takes checkpoints from the other learners; null if this learner calls none */
    ObjectKeeper(DeliveredLog log, LearnerStore store, Checkpoints checkpoints, @Nullable CheckpointFetcher fetcher) {
        this.fetcher = fetcher;
        this.log = log;
        this.store = store;
        this.checkpoints = checkpoints.store();
    }

    /** Returns up to which instance the log may be dropped now, and begins to move the objects that are in the way, or will be soon. */
    synchronized long allowCut(long wanted) {
        long soon = wanted + (store.stored() - wanted) / 2;
        List<Checkpoint> behind = before(soon);
        if (!behind.isEmpty() && !closed && (thread == null || !thread.isAlive())) {
            thread = Thread.ofPlatform().name("paxos-objects").daemon().start(() -> move(soon));
        }
        return behind.isEmpty() ? wanted : Math.min(wanted, behind.getFirst().instance());
    }

    /** Returns the newest checkpoints of objects that lie before an instance and are followed by the log here, the oldest first. */
    private List<Checkpoint> before(long instance) {
        return checkpoints == null ? List.of() : checkpoints.newestOfEach().stream()
                .filter(one -> one.name().startsWith(ObjectLayout.SNAPSHOTS) && one.instance() < instance
                        && one.instance() + 1 >= log.first())
                .toList();
    }

    private void move(long soon) {
        try {
            if (fetcher != null) {
                // An old snapshot with appended values would pass for newer than a snapshot that another learner has.
                // If that learner does not answer, the old snapshot still keeps the object whole.
                var unused = fetcher.refresh(before(soon).stream().map(Checkpoint::name).toList());
            }
            for (List<Checkpoint> behind = before(soon); !behind.isEmpty() && !closed; behind = before(soon)) {
                // The log's state is at hand where the store has a snapshot.
                List<Long> snapshots = store.snapshots();
                long target = snapshots.isEmpty() || snapshots.getLast() < soon ? store.stored() : snapshots.getLast();
                new Move(behind).to(target);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            if (!closed) {
                logger.warn(
                        "The values of replicated objects could not be appended to their checkpoints, so the log is kept beyond"
                                + " paxos.learner.retention until that succeeds: {}",
                        e.toString());
            }
        }
    }

    /** One search of the log, for several objects. */
    private final class Move implements DeliveredLog.ValueConsumer {

        private final List<Checkpoint> behind;
        private final Map<String, ObjectTail> tails = new HashMap<>();
        private long target;
        private long millis;
        private long bytes;

        Move(List<Checkpoint> behind) {
            this.behind = behind;
            behind.forEach(checkpoint -> tails.put(checkpoint.name(), new ObjectTail(checkpoint)));
        }

        void to(long last) throws IOException {
            target = last;
            LogPosition next = LogPosition.atStartOf(behind.getFirst().instance() + 1);
            while (next.instance() <= target && !closed) {
                next = log.read(next, VALUES_A_READ, BYTES_A_READ, this);
            }
            CheckpointStore kept = Objects.requireNonNull(checkpoints);
            LearnerSnapshot state = new PositionStates(log, store, kept).at(target);
            for (ObjectTail tail : tails.values()) {
                Checkpoint base = tail.base();
                if (!closed && base.instance() < target && base.equals(kept.newest(base.name()))) {
                    tail.store(kept, state);
                }
            }
        }

        @Override
        public void time(long ofValues) {
            millis = ofValues;
        }

        /** Copies pass over a value with labels, whatever its bytes look like. */
        @Override
        public void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {}

        @Override
        public void accept(long instance, int index, SessionId session, long number, Bytes value) {
            ObjectTail tail = tails.get(ObjectLayout.snapshotsOf(value));
            if (tail != null && instance > tail.base().instance() && instance <= target) {
                tail.add(new ObjectLayout.Value(instance, index, millis, value));
                bytes += value.length();
                target = bytes < GATHERED_BYTES_MAX ? target : instance;
            }
        }
    }

    @Override
    public void close() {
        Thread running;
        synchronized (this) {
            closed = true;
            running = thread;
        }
        if (running != null) {
            Threads.awaitEnd(running);
        }
    }
}
