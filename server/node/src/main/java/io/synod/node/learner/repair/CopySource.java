package io.synod.node.learner.repair;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.view.CatchUpProgress;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.CatchUpClient;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.storage.CopyReader;
import io.synod.node.policy.erasure.ErasureSpan;
import io.synod.node.policy.erasure.Erasures;
import io.synod.node.policy.repair.FetchStep;
import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Holding;
import io.synod.runtime.loop.Loop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives a learner what it lacks from a {@link CopyReader}: holes, the beginning of the log, and the instances that it
 * waits for at the end. One thread at a time may take from it.
 */
final class CopySource {

    /** Finds the erasures after an instance that the learner has not delivered yet. */
    @FunctionalInterface
    interface LaterErasures {
        List<LogEntry.Erasure> after(long instance) throws IOException;
    }

    private static final long LOOP_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final int PART_INSTANCES = 1_024;

    private final CopyReader copy;
    private final RangeFetcher fetcher;
    private final DeliveredLog log;
    private final Loop loop;
    private final CatchUpClient catchUp;
    private final LaterErasures later;
    private final BooleanSupplier hasCaughtUp;
    private @Nullable List<LogEntry.Erasure> hidden;

    /** @param hasCaughtUp says whether the learner has caught up since its start */
    CopySource(CopyReader copy, RangeFetcher fetcher, DeliveredLog log, Loop loop, CatchUpClient catchUp,
            LaterErasures later, BooleanSupplier hasCaughtUp) {
        this.copy = copy;
        this.fetcher = fetcher;
        this.log = log;
        this.loop = loop;
        this.catchUp = catchUp;
        this.later = later;
        this.hasCaughtUp = hasCaughtUp;
    }

    /** Takes one part, and returns false if the copy has nothing for the learner now. */
    boolean take() throws IOException, InterruptedException {
        Holding before = copy.holding();
        FetchStep step = fetcher.nextFromCopy(before);
        if (step == null) {
            return continueLog();
        }
        // Until a learner has caught up, it may be behind an erasure that it had confirmed before its start.
        List<LogEntry.Erasure> ahead = hasCaughtUp.getAsBoolean() ? List.of() : hideLaterErasures();
        // A hole that was found in the copy changes the next step, so that counts as progress too.
        return fetcher.take(step, copy.directory().toString(), copy::read, ahead) || !copy.holding().equals(before);
    }

    /** As {@link #take}, for a remnant. Its end comes first, since the learner delivers nothing new without it. */
    boolean takeFromRemnant() throws IOException, InterruptedException {
        var unused = hideLaterErasures();
        return continueLog() || take() || beginAtSnapshot();
    }

    private boolean continueLog() throws IOException, InterruptedException {
        CatchUpProgress progress = catchUp.progress();
        List<Delivered> part = new ArrayList<>();
        long bytes = 0;
        while (progress.accepted() && bytes < LogPart.BYTES_MAX && part.size() < PART_INSTANCES) {
            Delivered next = copy.read(progress.next() + part.size());
            if (next == null) {
                break;
            }
            part.add(next);
            bytes += next.batch().length();
        }
        if (!part.isEmpty()) {
            Erasures ahead = log.erasures().upTo(0);
            hideLaterErasures().forEach(ahead::add);
            catchUp.learn(log.logId(), progress.next(), part.stream().map(ahead::mask).map(Delivered::batch).toList());
        }
        return !part.isEmpty();
    }

    /**
     * Lets a learner that went back to nothing, for want of a snapshot, begin at the snapshot of its own remnant. That
     * deletes no instance (rule K6). Returns whether the learner has done so.
     */
    private boolean beginAtSnapshot() throws IOException {
        LearnerSnapshot snapshot = log.last() == 0 && copy.holding().first() > 1 ? copy.snapshotToBeginAt() : null;
        if (snapshot == null) {
            return false;
        }
        // The snapshot may name a former log, which this log has taken over.
        return catchUp.restore(new LearnerSnapshot(snapshot.instance(), log.logId(), snapshot.state()), 1);
    }

    /**
     * Returns the erasures that the copy may lack. The learner carries them out when it reaches them, and no reader may
     * get their values until then.
     */
    private List<LogEntry.Erasure> hideLaterErasures() throws IOException {
        if (hidden == null) {
            List<LogEntry.Erasure> erasures = later.after(copy.erasedThrough());
            hidden = loop.call((now, effects) -> {
                log.erasures().hide(erasures);
                log.forgetCachedStreams();
                return erasures;
            }, LOOP_NANOS_MAX);
        }
        return hidden;
    }

    /** Returns the erasures in a copy's instances after one. */
    static List<LogEntry.Erasure> erasuresAfter(CopyReader copy, long instance) {
        List<LogEntry.Erasure> erasures = new ArrayList<>();
        Holding held = copy.holding();
        for (long at = Math.max(instance + 1, held.first()); at <= held.last(); at++) {
            Delivered delivered = copy.read(at);
            if (delivered != null) {
                erasures.addAll(ErasureSpan.of(at - 1, at, delivered.batch()).erasures());
            }
        }
        return erasures;
    }
}
