package io.synod.node.learner.peer;

import io.synod.erasure.ErasureRecord.Gap;
import io.synod.erasure.ErasureSpan;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.LogState;
import io.synod.logging.Logger;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Fills the gaps in a learner's record of erasures, from its own log and from the other learners (rule E10). Its thread
 * runs only while there are gaps. Thread-safe.
 */
public final class ErasureFetcher {

    private static final Logger logger = Logger.of(ErasureFetcher.class);
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(250);

    /** A gap stays for good if no learner has its erasures, and must then cost little. */
    private static final long PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    private final KeptErasures record;
    private final DeliveredLog log;
    private final LearnerStore store;
    private final @Nullable PeerCalls peers;
    private final Scheduler scheduler;
    private @Nullable ScheduledThread thread;
    private volatile boolean isRunning;

    /** @param peers null if the node calls no other node */
    public ErasureFetcher(KeptErasures record, DeliveredLog log, LearnerStore store, @Nullable PeerCalls peers,
            Scheduler scheduler) {
        this.record = record;
        this.log = log;
        this.store = store;
        this.peers = peers;
        this.scheduler = scheduler;
    }

    public void start() {
        isRunning = true;
        record.whenGap(this::wake);
        wake();
    }

    private synchronized void wake() {
        if (thread != null) {
            thread.unpark();
        } else if (isRunning && !record.gaps().isEmpty()) {
            thread = scheduler.start("paxos-erasure-record", this::run);
        }
    }

    private synchronized boolean goesOn() {
        if (record.gaps().isEmpty()) {
            thread = null;
        }
        return isRunning && thread != null;
    }

    private void run() {
        for (long pause = PAUSE_NANOS_MIN;; pause = Math.min(2 * pause, PAUSE_NANOS_MAX)) {
            Set<Long> snapshots = Set.copyOf(store.snapshots());
            for (Gap gap : record.gaps()) {
                ErasureSpan.search(gap, instance -> snapshots.contains(instance) ? lastErasure(instance) : instance,
                        this::batch, record::add);
            }
            save();
            if (peers != null && !log.hasFormerName()) {
                peers.addresses().get().all().forEach(peer -> ask(peers, peer));
                save();
            }
            if (!goesOn()) {
                return;
            }
            scheduler.park(pause);
        }
    }

    private long lastErasure(long instance) {
        try {
            LearnerSnapshot snapshot = isRunning ? store.snapshotAtOrBelow(instance) : null;
            return snapshot == null || snapshot.instance() != instance ? instance : LogState.of(snapshot).lastErasure();
        } catch (RecordDamagedException | ProblemException e) {
            return instance;
        }
    }

    private @Nullable Bytes batch(long instance) {
        try {
            Delivered delivered = isRunning ? log.unmasked(instance) : null;
            return delivered == null ? null : delivered.batch();
        } catch (RecordDamagedException | ProblemException e) {
            return null;
        }
    }

    private void ask(PeerCalls calls, URI peer) {
        try {
            for (Gap gap : record.gaps()) {
                for (long after = gap.after(); isRunning && after < gap.through();) {
                    List<ErasureSpan> spans = calls.at(peer).erasures(log.logId(), after, gap.through());
                    spans.forEach(record::add);
                    after = spans.isEmpty() ? gap.through() : Math.max(after + 1, spans.getLast().instance());
                }
            }
        } catch (IOException e) {
            // The list of erasures names the gaps, and the fetcher of checkpoints warns of a peer that is silent.
            logger.debug("{} gives no erasures: {}", peer, e.toString());
        }
    }

    private void save() {
        try {
            if (isRunning) {
                record.save();
            }
        } catch (IOException e) {
            if (isRunning) {
                logger.warn("The record of erasures is not stored yet: {}", e.toString());
            }
        }
    }

    /** Ends the thread and waits for it. */
    public void stop() {
        ScheduledThread running;
        synchronized (this) {
            isRunning = false;
            running = thread;
        }
        if (running != null) {
            running.interrupt();
            running.awaitEnd();
        }
    }
}
