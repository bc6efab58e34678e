package io.synod.node.learner.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.cluster.RetentionLimits;
import io.synod.learner.Learner;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.state.LogRetention;
import io.synod.logging.Logger;
import io.synod.node.policy.retention.LearnerRetention;
import io.synod.node.policy.retention.LogExtent;
import io.synod.node.policy.retention.RetentionNote;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.ClusterRetention;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link LearnerRetention} of a learner with a disk. It gives the machine what the learner finds out, and
 * passes the machine's decisions on to the store, to the learner and to the {@link RetentionFiles}. Thread-safe; the
 * methods that say so must be called on the loop's thread.
 */
public final class KeptRetention {

    private static final Logger logger = Logger.of(KeptRetention.class);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The parts of an open store that retention works on.
     *
     * @param cutLimits takes the limits by which the store cuts
     */
    public record Storage(DurableLearnerStore store, RetentionFiles files, Consumer<Retention> cutLimits) {

        /**
         * Returns what the learner begins with. A store whose version recorded no limits has the configured ones.
         *
         * @param log what the stored log says
         */
        public RetentionNote note(LearnerRetention.Settings settings, LogRetention log) {
            return Objects.requireNonNullElse(files.storedOrRebuilt(log),
                    new RetentionNote(settings.configured(), null, true));
        }
    }

    /**
     * The retention at one moment.
     *
     * @param cluster the limits of the log's policy; they mean nothing unless the log {@link LogRetention#isInLog}
     * @param kept the learner's limits without the bound of its disk
     * @param limits the learner's limits
     * @param overruled the configured limits that do not apply
     */
    public record View(LogRetention log, Retention cluster, Retention kept, Retention limits, ChosenLimits overruled) {}

    private record Order(LogEntry.RetentionChange change, CompletableFuture<Boolean> isDecided) {}

    @GuardedBy("this")
    private final LearnerRetention machine;
    private final Storage storage;
    private final Learner learner;
    private final Scheduler scheduler;
    private final long snapshotAtStart;

    private volatile View view;
    @GuardedBy("this")
    private RetentionNote noted;
    @GuardedBy("this")
    private @Nullable Order order;
    @GuardedBy("this")
    private @Nullable ScheduledThread writer;
    @GuardedBy("this")
    private boolean isWriting;
    @GuardedBy("this")
    private boolean isLowered;
    @GuardedBy("this")
    private boolean isStopped;

    /** Call this before the learner starts. */
    public KeptRetention(LearnerRetention machine, Storage storage, Learner learner, Scheduler scheduler) {
        this.machine = machine;
        this.storage = storage;
        this.learner = learner;
        this.scheduler = scheduler;
        this.snapshotAtStart = storage.store.extent().marks().lastKey();
        this.view = viewOf(machine, learner.logState().retention());
        this.noted = Objects.requireNonNullElse(storage.files.stored(),
                new RetentionNote(ChosenLimits.NONE, null, false));
        storage.cutLimits.accept(machine.cutLimits());
        learner.awaitPresent();
    }

    private static View viewOf(LearnerRetention machine, LogRetention log) {
        return new View(log, machine.ofCluster(), machine.kept(), machine.limits(), machine.overruled());
    }

    /** Stores what the configuration has changed, and frees a small disk, on which the learner may be paused. */
    public synchronized void start() {
        apply(view.log);
        if (!machine.cutLimits().equals(Retention.ALL)) {
            storage.store.reviewRetention();
        }
    }

    /** Looks at the log's state. The loop's thread calls it before it hands any instance or snapshot to the store. */
    @SuppressWarnings("ReferenceEquality") // the state keeps its object until the retention changes
    public void onDelivered() {
        LogRetention log = learner.logState().retention();
        if (log != view.log) {
            synchronized (this) {
                machine.onLog(log);
                apply(log);
                Order open = order;
                if (open != null && open.change.follows() != log.revision()) {
                    order = null;
                    open.isDecided.complete(open.change.policy().equals(log.policy()));
                }
                request();
            }
        }
    }

    /** The loop's thread calls it; see {@link LearnerRetention#onCaughtUp}. */
    public synchronized void onCaughtUp(long present, boolean isAdded, boolean hasPeers) {
        onDelivered();
        machine.onCaughtUp(present, isAdded, learner.logState().values() > 0, hasPeers);
        // The store has cut nothing at the snapshots that it took while the learner was behind.
        isLowered |= storage.store.extent().marks().lastKey() != snapshotAtStart;
        apply(view.log);
        request();
        if (!view.overruled.equals(ChosenLimits.NONE)) {
            logger.warn("This learner keeps {}, although paxos.learner.retention says {}. A configuration never lowers"
                    + " a limit, and only a changed one raises a limit that an operator has set. 'synod retention"
                    + " set' changes the limits, and paxos.learner.local-bytes-max is for a small disk",
                    RetentionLimits.of(view.kept.toLimits()), RetentionLimits.of(view.overruled));
        }
    }

    /** See {@link LearnerRetention#onDisk}. */
    public synchronized void onDisk(boolean isNearlyFull) {
        machine.onDisk(isNearlyFull);
        apply(view.log);
        if (isNearlyFull) {
            logger.warn("The disk is nearly full, and this learner keeps {}. To drop its oldest values, restart it with"
                    + " paxos.learner.local-bytes-max", RetentionLimits.of(view.limits.toLimits()));
            storage.store.reviewRetention();
        }
    }

    @GuardedBy("this")
    private void apply(LogRetention log) {
        View before = view;
        view = viewOf(machine, log);
        storage.cutLimits.accept(machine.cutLimits());
        RetentionLimits kept = RetentionLimits.of(view.kept.toLimits());
        if (!view.kept.equals(before.kept)) {
            logger.info("The retention of this learner is {} now", kept);
            isLowered |= !RetentionLimits.of(before.kept.toLimits()).above(kept).equals(RetentionLimits.NONE);
        }
        if (isLowered && machine.hasCaughtUp()) {
            isLowered = false;
            storage.store.reviewRetention();
        }
        if (!isWriting && !isStopped && !machine.note().equals(noted)) {
            isWriting = true;
            writer = scheduler.start("paxos-retention-note", this::write);
        }
    }

    @GuardedBy("this")
    private void request() {
        learner.requestRetention(order != null ? order.change : machine.wanted());
    }

    /**
     * Asks for an operator's change instead of any earlier one. The loop's thread calls it.
     *
     * @param revision the revision of the policy that the operator's change was checked against
     * @param isDecided gets true when the change is delivered, and false if another change has come first
     */
    public synchronized void order(UnaryOperator<ClusterRetention> amendment, long revision,
            CompletableFuture<Boolean> isDecided) {
        onDelivered();
        if (revision != view.log.revision()) {
            isDecided.complete(false);
            return;
        }
        order = new Order(machine.order(amendment), isDecided);
        request();
    }

    /** Stops asking for an operator's change. The loop's thread calls it. */
    public synchronized void withdraw() {
        order = null;
        request();
    }

    public View view() {
        return view;
    }

    /** Returns how much of the log the store has. */
    public LogExtent extent() {
        return storage.store.extent();
    }

    /** Returns whether the learner knows the limits that it is to run with (rule K5). */
    public synchronized boolean knowsLimits() {
        return machine.hasCaughtUp();
    }

    /** Returns what the store holds, and by which limits. The parameters are those of {@link Holding.Lack}. */
    public Holding holding(long behindThrough, long givenUpThrough) {
        View now = view;
        LogExtent stored = extent();
        long cut = stored.marks().firstKey();
        InstanceRanges holes = StoreDamage.holesOf(storage.store.damage()).above(cut);
        return new Holding(true, cut + 1, storage.store.stored(),
                new Holding.Lack(holes, behindThrough, givenUpThrough),
                now.log.isInLog() ? now.cluster : now.kept,
                now.log.policy().ordered(), now.limits,
                stored.reach(learner.storing(), storage.store.clock().logMillis()));
    }

    /** See {@link LearnerRetention#limitsAt}. */
    public synchronized Retention limitsAt(Holding ahead) {
        return machine.limitsAt(ahead);
    }

    /**
     * Returns the part of the stored log that other limits of the cluster would drop now. The log's time may be that of
     * an old timestamp and catch up with the next value, so this warning counts the age up to the present.
     */
    public synchronized LogExtent.Part beyond(Retention limits) {
        return extent().beyond(machine.withinDisk(limits), storage.store.clock().presentMillis());
    }

    private void write() {
        boolean hasFailed = false;
        for (RetentionNote next = toWrite(); next != null; next = toWrite()) {
            try {
                storage.files.store(next);
                synchronized (this) {
                    noted = next;
                }
            } catch (IOException e) {
                if (!hasFailed) {
                    logger.warn("The retention could not be stored, and the learner tries again: {}", e.toString());
                }
                hasFailed = true;
                if (endsWriting()) {
                    return;
                }
                scheduler.park(RETRY_NANOS);
            }
        }
    }

    private synchronized @Nullable RetentionNote toWrite() {
        RetentionNote next = machine.note();
        isWriting = !next.equals(noted);
        return isWriting ? next : null;
    }

    private synchronized boolean endsWriting() {
        return isStopped;
    }

    /** Waits until the files are written. Nothing is written afterwards, when the store may be another node's. */
    public void stop() {
        ScheduledThread last;
        synchronized (this) {
            isStopped = true;
            last = writer;
        }
        if (last != null) {
            last.unpark();
            last.awaitEnd();
        }
    }
}
