package io.synod.node.learner.repair;

import io.synod.learner.output.Delivered;
import io.synod.learner.setup.LearnerSettings;
import io.synod.logging.Logger;
import io.synod.logging.ProgressLog;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.storage.StoreRepair;
import io.synod.node.policy.repair.FetchStep;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Holding;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Carries out the {@linkplain FetchStep steps} that make a learner's stored log whole (rule K9). Thread-safe. */
public final class RangeFetcher {

    /** Reads the end of a range at a source. */
    @FunctionalInterface
    interface Source {
        LogPart read(Range range, long bytesMax) throws IOException;
    }

    private static final Logger logger = Logger.of(RangeFetcher.class);

    private final StoreRepair store;
    private final Maintenance maintenance;
    private final PartEraser erasures;
    private final DeliveredLog log;
    private final StreamIndex index;
    private final PeerHoldings holdings;
    private final BooleanSupplier mayGrow;
    private final LearnerSettings.Storing storing;
    private final AtomicLong instances = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    /** Only the job that fills the store uses it. */
    private final ProgressLog growing;

    /** @param mayGrow says whether the learner knows its limits, and has room for earlier instances */
    public RangeFetcher(StoreRepair store, Maintenance maintenance, PartEraser erasures, DeliveredLog log,
            StreamIndex index,
            PeerHoldings holdings, LearnerSettings.Storing storing, BooleanSupplier mayGrow, Scheduler scheduler) {
        this.store = store;
        this.log = log;
        this.index = index;
        this.maintenance = maintenance;
        this.erasures = erasures;
        this.holdings = holdings;
        this.mayGrow = mayGrow;
        this.storing = storing;
        this.growing = new ProgressLog(logger, scheduler::nanoTime);
    }

    /** Returns what a source can do for the store now; null for nothing. */
    @Nullable
    FetchStep next(Holding source) {
        Holding own = holdings.own();
        if (log.availability().isSuspect() || own.holes().isEmpty() && !own.wantsEarlier()) {
            return null;
        }
        // A step is no longer than the distance of two snapshots, so retention does not drop it again at once.
        return FetchStep.next(own, own.first() > source.first() && mayGrow.getAsBoolean(), source,
                holdings.census().readable(), storing.snapshotInstances());
    }

    /** As {@link #next}, for a copy. A copy never grows, so what lies between its end and the store is a hole in it. */
    @Nullable
    FetchStep nextFromCopy(Holding copy) {
        InstanceRanges gap = InstanceRanges.of(copy.last() + 1, holdings.own().first() - 1);
        return next(gap.isEmpty() || copy.sound().isEmpty() ? copy
                : Holding.onDisk(copy.first(), gap.last(), copy.holes().union(gap), copy.limits()));
    }

    /**
     * Carries out a step, and returns whether the store has changed.
     *
     * @param ahead erasures that the source may lack, and that the learner may not have delivered yet
     */
    boolean take(FetchStep step, String name, Source source, List<LogEntry.Erasure> ahead)
            throws IOException, InterruptedException {
        LogPart part = step.isHole() ? new LogPart(List.of(), 0) : source.read(step.range(), storing.snapshotBytes());
        bytes.addAndGet(part.bytes());
        return maintenance.call(() -> {
            boolean isEarlier = step.range().last() < holdings.own().first();
            if (isEarlier) {
                index.onGrowing();
            }
            boolean isStored = step.isHole() ? store.prependHole(step.range())
                    : !part.instances().isEmpty() && insert(erasures.cleaned(part, ahead));
            if (isStored) {
                log.forgetCachedStreams();
                instances.addAndGet(part.instances().size());
                report(InstanceRanges.of(step.range().last() - part.instances().size() + 1, step.range().last()), name,
                        isEarlier);
            }
            return isStored;
        });
    }

    private boolean insert(List<Delivered> part) throws IOException, InterruptedException {
        // The copies come first, since nothing would look for them again after a crash.
        if (log.erasures().hasAnyFrom(1)) {
            erasures.putBackCopiesOf(part);
        }
        return store.insert(part);
    }

    /** Returns whether the store has some instances. It reads them, since it may have damage that nobody has met. */
    boolean isVerified(InstanceRanges wanted) throws IOException, InterruptedException {
        return holds(wanted) && maintenance.call(() -> {
            for (InstanceRanges open = wanted; !open.isEmpty() && holds(wanted);) {
                open = open.above(store.check(open.first()).covered().last());
            }
            return holds(wanted);
        });
    }

    private boolean holds(InstanceRanges wanted) {
        return wanted.minus(holdings.own().sound()).isEmpty();
    }

    private void report(InstanceRanges taken, String source, boolean isEarlier) {
        Holding own = holdings.own();
        if (!isEarlier) {
            logger.info("Has repaired {} from {}", taken.inWords(), source);
        } else if (own.wantsEarlier()) {
            growing.report("Takes the beginning of the log from {}, and has come back to instance {}", source,
                    own.first());
        } else {
            logger.info("Has taken the beginning of the log from {}, and {}", source, own.inWords());
        }
    }

    long repairedInstances() {
        return instances.get();
    }

    long fetchedBytes() {
        return bytes.get();
    }
}
