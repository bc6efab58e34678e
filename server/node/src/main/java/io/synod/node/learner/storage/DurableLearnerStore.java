package io.synod.node.learner.storage;

import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.setup.SuspectLog;
import io.synod.logging.Logger;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.learner.record.Timestamps;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogReader;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.part.ClusterClock;
import io.synod.node.policy.retention.LogExtent;
import io.synod.node.policy.retention.RetainedLog;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.Retention;
import io.synod.retention.Retention.Mark;
import io.synod.runtime.storage.StorageState;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.HostErrors;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreOpening;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the delivered log in a directory. The store's own thread commits the changes that were handed over, one group
 * at a time with one sync. Only a backup waits for these commits, so the thread leaves the disk to the acceptors for a
 * while after each commit. The instances that are delivered meanwhile form the next group.
 *
 * <p>After a failed commit the store commits nothing more, because the file contents that the system shows may not be
 * on the disk (rule S2). The next start writes those contents anew.
 */
public final class DurableLearnerStore implements LearnerStore {

    private static final Logger log = Logger.of(DurableLearnerStore.class);
    private static final long GROUP_BYTES_MAX = 8 << 20;
    private static final long TELL_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration CLOSE_MAX = Duration.ofSeconds(10);

    /** A cut may have to wait, as for the checkpoints of objects, and is tried again this often. */
    private static final int REVIEWS_MAX = 60;

    private final Path path;
    private final StoreIdentity fresh;
    private final LogTable.Opener opener;
    private final Scheduler scheduler;
    private final ClusterClock clock;
    private final CommitPacing pacing;
    private final Supplier<Retention> retention;
    private final LongConsumer commitNanos;
    private final @Nullable Continuation continuation;
    private final ScheduledThread thread;

    private final ConcurrentLinkedQueue<LogChange> handed = new ConcurrentLinkedQueue<>();
    private final AtomicLong handedBytes = new AtomicLong();
    /** The last instance that was handed over since the store was opened; 0 for none. */
    private volatile long handedInstance;
    /** The store commits without pauses until this instance is durable. */
    private final AtomicLong awaitedInstance = new AtomicLong();
    private final KnownDamage damage = new KnownDamage(this::wake);
    private final StoredRecords records = new StoredRecords(damage);
    private final StoreRepair repair;
    private final StoreWork work;
    private NavigableMap<Long, Bytes> unfinished = Collections.emptyNavigableMap();

    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile CompletableFuture<Boolean> nextCommit = new CompletableFuture<>();
    private final AtomicInteger reviewsLeft = new AtomicInteger();
    private volatile @Nullable LogExtent extent;

    private @Nullable StoreDirectory directory;
    private @Nullable LogTable table;
    private @Nullable StoreNotes notes;
    private @Nullable StoreReports reports;
    private volatile boolean idle;
    private volatile boolean ending;
    private volatile @Nullable String failure;
    private volatile @Nullable SuspectLog suspect;

    // Only the store's thread uses these fields once it runs.
    private @Nullable RetainedLog kept;
    private long reviewedNanos;
    private long told;
    private boolean failureTold;
    private @Nullable StoreDamage damageTold;

    /**
     * @param path the store's directory, which is created if it is missing
     * @param fresh the identity of a new store; an existing store keeps its storage id
     * @param retention how much of the log is kept; it is asked at each snapshot
     * @param commitNanos receives each commit's duration, on the store's thread
     * @param continuation the parts of former logs that the cluster's log takes over; null if there are none. A store
     *     of a former log is continued, and its instances beyond that part are set aside
     * @param scheduler has the store's thread and its clocks
     */
    public DurableLearnerStore(Path path, StoreIdentity fresh, Supplier<Retention> retention, LongConsumer commitNanos,
            @Nullable Continuation continuation, LogTable.Opener opener, Scheduler scheduler) {
        this(path, fresh, retention, commitNanos, continuation, opener, scheduler, CommitPacing.USUAL);
    }

    DurableLearnerStore(Path path, StoreIdentity fresh, Supplier<Retention> retention, LongConsumer commitNanos,
            @Nullable Continuation continuation, LogTable.Opener opener, Scheduler scheduler, CommitPacing pacing) {
        this.path = path;
        this.fresh = fresh;
        this.retention = retention;
        this.commitNanos = commitNanos;
        this.continuation = continuation;
        this.opener = opener;
        this.scheduler = scheduler;
        this.clock = new ClusterClock(scheduler);
        this.pacing = pacing;
        work = new StoreWork(records, change -> hand(change, 0), ended, scheduler);
        repair = new StoreRepair(work, damage, this::extent);
        thread = scheduler.newThread("paxos-learner-storage", this::run);
    }

    @Override
    public LearnerRecovery recover() {
        return StoreOpening.open(path, this::open);
    }

    private LearnerRecovery open() {
        StoreDirectory opened = LearnerStart.open(path, fresh);
        directory = opened;
        try {
            return recover(opened, load(opened));
        } catch (IOException e) {
            release();
            throw opened.unusable(e);
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            release();
            throw opened.damaged(String.valueOf(e.getMessage()), e);
        } catch (StoreUnusableException e) {
            release();
            throw e;
        }
    }

    private LogReader.Loaded load(StoreDirectory opened) throws IOException {
        notes = new StoreNotes(path, opened);
        Remnants remnants = new Remnants(path, opened.identity(), damage, repair::onRemnant);
        LogTable segments = opener.open(opened.log(), opened.identity(), remnants);
        table = segments;
        records.open(segments);
        return new LogLoading(path, opened, segments, remnants).load(continuation);
    }

    private boolean isContinued(LogReader.Loaded loaded) {
        return continuation != null && continuation.ends(loaded.logId());
    }

    private LearnerRecovery recover(StoreDirectory opened, LogReader.Loaded loaded) throws IOException {
        String fault = loaded.fault();
        if (!fault.isEmpty()) {
            throw opened.damaged(fault, null);
        }
        RetainedLog range = new RetainedLog(retention.get(), loaded.first(), loaded.last(), loaded.marks(),
                loaded.snapshots());
        kept = range;
        extent = range.extent();
        unfinished = Collections.unmodifiableNavigableMap(loaded.erasures());
        told = range.last();
        StoreNotes remembered = Objects.requireNonNull(notes);
        records.begin(range, loaded.snapshots().keySet());
        StoreDamage noted = remembered.damage();
        if (noted != null) {
            damage.found(noted.holes(), noted.what());
        }
        // The instances after the snapshot have just been read.
        damage.closed(InstanceRanges.of(range.base() + 1, Long.MAX_VALUE));
        damageTold = damage.get();
        clock.onStored(Timestamps.upTo(range.last(), this::loadedOrNull));
        LearnerSnapshot snapshot = range.base() == 0 ? null : records.loadSnapshot(range.base());
        // A damaged store's earlier reports no longer count, so the learner reports under a new storage id.
        StorageId storageId = damageTold == null ? opened.identity().storageId() : fresh.storageId();
        // The id of a continued log is unknown until acceptors name the new log.
        LogId logId = isContinued(loaded) ? LogId.UNKNOWN : loaded.logId();
        return new LearnerRecovery(storageId, logId, snapshot,
                () -> LongStream.rangeClosed(range.base() + 1, range.last()).mapToObj(this::replayed).iterator(),
                damageTold, remembered.suspectLog());
    }

    /** Leaves it to the replay and the scrub to report damage. */
    private @Nullable Delivered loadedOrNull(long instance) {
        try {
            return instance < records.first() ? null : records.load(instance);
        } catch (IOException e) {
            return null;
        }
    }

    /** The instance may still await its commit. */
    private @Nullable Delivered handedOrNull(long instance) {
        return instance > records.stored() ? records.read(instance) : loadedOrNull(instance);
    }

    private Bytes replayed(long instance) {
        StoreDirectory opened = Objects.requireNonNull(directory);
        try {
            Delivered delivered = records.load(instance);
            if (delivered == null) {
                throw opened.damaged("instance " + instance + " is missing in its log", null);
            }
            Objects.requireNonNull(kept).onReplayed(LogRecords.length(delivered));
            return delivered.batch();
        } catch (IOException e) {
            throw opened.damaged(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public void attach(StoreReports newReports) {
        reports = newReports;
        reviewedNanos = scheduler.nanoTime() - IDLE_NANOS;
        extent = Objects.requireNonNull(kept).extent();
        thread.start();
    }

    @Override
    public void append(RecordWindow window, LogId logId) {
        LogChange.Appended appended = new LogChange.Appended(window, window.last(), logId);
        records.awaitIn(window);
        clock.onDelivered(window.lastMillis());
        hand(appended, appended.length());
        handedInstance = appended.instance();
    }

    @Override
    public ClusterClock clock() {
        return clock;
    }

    @Override
    public void snapshot(LearnerSnapshot snapshot) {
        hand(new LogChange.SnapshotTaken(snapshot, newMark()), snapshot.length());
    }

    /** The mark's byte count is filled in when its snapshot is committed. */
    private Mark newMark() {
        return new Mark(Mark.timeOf(clock.logMillis()), 0);
    }

    @Override
    public void restore(LearnerSnapshot snapshot) {
        // A timestamp from before the skip would make the new beginning seem older than it is.
        clock.onStored(LogEntry.Timestamp.NONE);
        hand(new LogChange.Replaced(snapshot, newMark()), snapshot.length());
        handedInstance = snapshot.instance();
    }

    @Override
    public void beginErasure(long instance, Bytes batch) {
        hand(new LogChange.ErasureBegun(instance, batch), 0);
    }

    @Override
    public NavigableMap<Long, Bytes> unfinishedErasures() {
        return unfinished;
    }

    @Override
    public void rewrite(List<Delivered> instances) throws IOException, InterruptedException {
        if (instances.isEmpty()) {
            return;
        }
        if (instances.getFirst().instance() > records.stored()) {
            work.awaitCommits();
        }
        work.change(open -> open.rewrite(instances));
    }

    @Override
    public void rewrite(LearnerSnapshot snapshot) throws IOException, InterruptedException {
        if (!records.snapshots().contains(snapshot.instance())) {
            work.awaitCommits();
        }
        work.change(open -> open.rewrite(snapshot));
    }

    /** Does nothing, because retention keeps the log after each snapshot. */
    @Override
    public void dropSnapshot(long instance) {}

    @Override
    public void purge(long through) throws IOException, InterruptedException {
        // A peer's snapshot that replaces the log may still wait for its commit.
        work.awaitCommits();
        work.change(LogTable::purge);
        log.info("The store in {} is purged for the erasures up to instance {}", path, through);
        work.commit(new LogChange.ErasuresDropped(0, through + 1));
    }

    @Override
    public void hurry(long instance) {
        awaitedInstance.accumulateAndGet(instance, Math::max);
        thread.unpark();
    }

    private void hand(LogChange change, long length) {
        handed.add(change);
        long waiting = handedBytes.addAndGet(length);
        if (idle || waiting >= CommitPacing.HURRY_BYTES && waiting - length < CommitPacing.HURRY_BYTES) {
            thread.unpark();
        }
    }

    @Override
    public void suspect(SuspectLog why) {
        suspect = why;
        thread.unpark();
    }

    private void wake() {
        thread.unpark();
    }

    private void run() {
        long begunNanos = scheduler.nanoTime() - CommitPacing.LITTLE_NANOS;
        while (true) {
            if (failure != null || handed.isEmpty() && !isReviewDue()) {
                if (ending) {
                    note();
                    return;
                }
                rest();
                continue;
            }
            long paceNanos = pacing.nanos(handedBytes.get(), handedInstance - records.stored());
            long waitNanos = begunNanos + paceNanos - scheduler.nanoTime();
            if (waitNanos > 0 && !ending && records.stored() >= awaitedInstance.get()) {
                // The pace depends on what waits, so it is computed again from time to time.
                scheduler.park(Math.min(waitNanos, CommitPacing.LITTLE_NANOS));
                continue;
            }
            begunNanos = scheduler.nanoTime();
            commit();
        }
    }

    private boolean isReviewDue() {
        return reviewsLeft.get() > 0 && !ending && scheduler.nanoTime() - reviewedNanos >= IDLE_NANOS;
    }

    /** Applies the limits of retention soon, without waiting for the next snapshot. Any thread may call it. */
    public void reviewRetention() {
        reviewsLeft.set(REVIEWS_MAX);
        thread.unpark();
    }

    /** Returns how much of the log the store had at its last commit. Any thread may call it. */
    public LogExtent extent() {
        return Objects.requireNonNull(extent);
    }

    private void rest() {
        tell();
        idle = true;
        if ((failure != null || handed.isEmpty()) && !ending) {
            scheduler.park(isUntold() ? TELL_AGAIN_NANOS : IDLE_NANOS);
        }
        idle = false;
    }

    private boolean isUntold() {
        return told < records.stored() || failure != null && !failureTold
                || !Objects.equals(damageTold, damage.get())
                || Objects.requireNonNull(notes).lack(damage.get(), suspect);
    }

    private void commit() {
        RetainedLog range = Objects.requireNonNull(kept);
        try {
            int reviews = isReviewDue() ? reviewsLeft.getAndSet(0) : 0;
            CommitGroup group = CommitGroup.form(handed, GROUP_BYTES_MAX, range, retention, reviews > 0,
                    Objects.requireNonNull(reports)::allowCut, clock, this::handedOrNull);
            extent = range.extent();
            if (group.leavesCut()) {
                reviewedNanos = scheduler.nanoTime();
                reviewsLeft.accumulateAndGet(reviews > 0 ? reviews - 1 : REVIEWS_MAX, Math::max);
            }
            if (group.changes().isEmpty()) {
                return;
            }
            handedBytes.addAndGet(-group.handedBytes());
            // Readers learn the new first instance before the commit drops the older instances.
            records.first(range.first());
            long begunNanos = scheduler.nanoTime();
            Objects.requireNonNull(table).commit(group.changes());
            commitNanos.accept(scheduler.nanoTime() - begunNanos);
            records.committed(group.changes(), range.last());
            CompletableFuture<Boolean> made = nextCommit;
            nextCommit = new CompletableFuture<>();
            made.complete(true);
            tell();
            // Only a cut by retention is reported, not a log that a peer's snapshot replaced.
            if (group.changes().stream().anyMatch(LogChange.Cut.class::isInstance)) {
                Objects.requireNonNull(reports).cut(range.first());
            }
        } catch (IOException | RuntimeException | Error e) {
            // After any failure, no further change is known to be durable.
            fail(e);
        }
    }

    private void tell() {
        StoreReports hearing = Objects.requireNonNull(reports);
        note();
        StoreDamage known = damage.get();
        if (!Objects.equals(known, damageTold) && hearing.damaged(known)) {
            damageTold = known;
        }
        long now = records.stored();
        if (told < now && hearing.stored(now)) {
            told = now;
        }
        String why = failure;
        if (why != null && !failureTold) {
            failureTold = hearing.failed(why);
        }
    }

    private void note() {
        Objects.requireNonNull(notes).update(damage.get(), suspect);
    }

    private void fail(Throwable cause) {
        String why = HostErrors.explain(path, cause);
        failure = why;
        ended.complete(true);
        log.error("The store in {} failed, and the learner stops. It goes on with this store after a restart: {}", path,
                why);
        tell();
    }

    @Override
    public boolean flush(Duration timeout) throws InterruptedException {
        long instance = awaitedInstance.accumulateAndGet(handedInstance, Math::max);
        thread.unpark();
        long deadlineNanos = scheduler.nanoTime() + timeout.toNanos();
        for (var commit = nextCommit; records.stored() < instance; commit = nextCommit) {
            if (ended.isDone() || !scheduler.awaitDone(CompletableFuture.anyOf(commit, ended),
                    Math.max(1, deadlineNanos - scheduler.nanoTime()))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Copies the durable state as a separate store, while commits go on. Any thread may call it.
     *
     * @param target a directory that does not exist
     */
    public void copyTo(Path target) throws IOException {
        StoreDirectory opened = Objects.requireNonNull(directory);
        Path segments = StoreFiles.createUnsyncedDirectories(target.resolve(StoreDirectory.LOG));
        // The store's own note may lag, or may already lack a hole that is filled during the copy.
        StoreDamage before = damage.get();
        records.use(open -> open.copyTo(segments, 1));
        opened.copyNotesTo(target);
        StoreDamage after = damage.get();
        StoreNotes.note(target, before == null ? after : before.with(StoreDamage.holesOf(after)));
    }

    /** Returns what checks and fills this store. */
    public StoreRepair repair() {
        return repair;
    }

    /** Writes the file of the store's identity anew if it is damaged. */
    public void repairIdentity() throws IOException {
        StoreDirectory opened = Objects.requireNonNull(directory);
        opened.identity().repair(opened.file(StoreDirectory.IDENTITY));
    }

    @Override
    public long first() {
        return records.first();
    }

    @Override
    public long stored() {
        return records.stored();
    }

    @Override
    public @Nullable Delivered read(long instance) {
        return records.read(instance);
    }

    @Override
    public byte[] readPart(long instance, int fromEnd, int length) {
        return records.readPart(instance, fromEnd, length);
    }

    @Override
    public @Nullable LearnerSnapshot snapshotAtOrBelow(long instance) {
        return records.snapshotAtOrBelow(instance);
    }

    @Override
    public List<Long> snapshots() {
        return records.snapshots();
    }

    @Override
    public @Nullable StoreDamage damage() {
        return damage.get();
    }

    @Override
    public StorageState state() {
        return new StorageState("segments", path, StoreFiles.bytesBelow(path), freeBytes());
    }

    @Override
    public long freeBytes() {
        try {
            return StoreDirectory.freeBytes(path);
        } catch (IOException e) {
            // Nothing can be written to a disk whose free space cannot be read.
            return 0;
        }
    }

    @Override
    public @Nullable String failure() {
        return failure;
    }

    @Override
    public void close() {
        ending = true;
        ended.complete(true);
        records.stopUpkeep();
        thread.unpark();
        if (!thread.joinDespiteInterrupt(CLOSE_MAX)) {
            // The disk does not answer, so the process ends without closing the files.
            return;
        }
        release();
    }

    private void release() {
        records.close();
        if (directory != null) {
            directory.close();
        }
    }
}
