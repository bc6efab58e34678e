package io.synod.node.learner.log;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.learner.record.ValuePlaces;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.part.ClusterClock;
import io.synod.node.policy.erasure.Erasures;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.StreamFilter;
import io.synod.role.Invariant;
import io.synod.runtime.thread.Scheduler;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The delivered log as applications read it. The newest instances are in a {@link RecordWindow}, bounded in number and
 * bytes, and older instances come from the learner's store. The loop's thread writes; any number of threads read, each
 * at its own position, and wait for more. The writer takes no lock and never waits: it publishes an instance by a
 * volatile write and wakes the {@link Waiters}.
 */
public final class DeliveredLog {

    /** Takes the values that {@link DeliveredLog#read} finds. */
    @FunctionalInterface
    public interface ValueConsumer {
        /** Takes one value. Values come in order, and each value shares a larger array. */
        void accept(long instance, int index, SessionId session, long number, Bytes value);

        /** Takes the {@linkplain LogEntry.Timestamp#stampOf stamp} of the instance whose values follow. */
        default void time(long stamp) {}

        /**
         * Says, before the first value, that the read was to begin with the earliest values, and that retention may
         * have dropped selected ones (rule T10). It is said again if retention drops more before the read has begun.
         */
        default void dropped() {}

        /**
         * Takes a value that has streams or headers, or is part of an append. Who does not know those sees a plain
         * value.
         */
        default void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
            accept(instance, index, session, number, value.value());
        }
    }

    /** One read examines at most this many instances. */
    static final int INSTANCES_A_READ = 8_192;
    /** A read ends once it has examined this many bytes of instances. */
    static final long BYTES_A_READ = 16L << 20;

    private static final long SMALL_INSTANCE_BYTES = 256;

    private final int instancesMax;
    private final long bytesMax;
    private final LearnerStore store;
    private final @Nullable Continuation continuation;
    private final LogSources sources;
    private final Waiters waiters = new Waiters();
    private final Availability availability = new Availability(waiters);
    private final UnfinishedErasures erasures;
    private final LogTimes times = new LogTimes(this);
    private final StreamOrigins origins = new StreamOrigins();
    private final ErasedStreams erasedStreams = new ErasedStreams(this);
    private final ClusterLog cluster = new ClusterLog(this);

    private volatile LogId logId = LogId.UNKNOWN;
    private volatile RecordWindow window;
    private volatile long last;
    /** The instance of the last snapshot that was skipped to. Until the store has it, the store shows a former log. */
    private volatile long skippedTo;
    private volatile StreamCache streamCache;

    /**
     * @param instancesMax how many instances are in memory at most; rounded up to a power of two
     * @param bytesMax how many bytes are in memory at most, the newest instance aside
     * @param store keeps the instances that are not in memory; appends continue after its recovered log
     * @param continuation the parts of former logs that this log took over, within which positions are valid here
     * @param newErasures makes the machine that masks erased values
     */
    public DeliveredLog(int instancesMax, long bytesMax, LearnerStore store, @Nullable Continuation continuation,
            LogSources sources, Function<Map<Bytes, LogPosition>, Erasures> newErasures) {
        this.instancesMax = instancesMax < 2 ? 2 : Integer.highestOneBit(instancesMax - 1) << 1;
        this.bytesMax = bytesMax;
        this.store = store;
        this.continuation = continuation;
        this.sources = sources;
        this.erasures = new UnfinishedErasures(store.unfinishedErasures(), newErasures, waiters);
        this.last = store.stored();
        this.window = new RecordWindow(last + 1, this.instancesMax, bytesMax);
        this.streamCache = emptyCache();
    }

    LogSources sources() {
        return sources;
    }

    Waiters waiters() {
        return waiters;
    }

    public Availability availability() {
        return availability;
    }

    /** Returns what selects the values of a filter for one reader; null selects all. */
    public Selection select(@Nullable StreamFilter filter) {
        return filter == null ? Selection.ALL : new WithoutErased(sources.select(filter), filter);
    }

    /** Returns what finds times in this log. */
    public LogTimes times() {
        return times;
    }

    /** Returns what tells the log's time. */
    public ClusterClock clock() {
        return store.clock();
    }

    /** Returns what knows the streams of the instances that are not retained. */
    public StreamOrigins origins() {
        return origins;
    }

    /** Returns what compares this log with what the cluster keeps. */
    public ClusterLog cluster() {
        return cluster;
    }

    /** Names the log whose instances are appended. Only the loop's thread calls it. */
    public void nameLog(LogId named) {
        if (!named.equals(logId)) {
            logId = named;
            waiters.wake();
        }
    }

    /** Appends the instance after the last one. Only the loop's thread calls it; it does not wait. */
    public void append(Delivered delivered) {
        long instance = delivered.instance();
        Invariant.check(last == 0 || instance == last + 1, "S7", "instance %d is delivered after %d", instance, last);
        checkStore();
        if (last == 0) {
            beginAt(instance);
        }
        if (!LogEntry.Erasure.allIn(delivered.batch()).isEmpty()) {
            beginErasure(instance, Bytes.wrap(delivered.batch().toByteArray()));
        }
        // A store that keeps no instances cannot give this one again later.
        var unused = origins.note(delivered, store.first() > store.stored());
        window.append(delivered, store.stored());
        store.append(window, logId);
        last = instance;
        waiters.wake();
    }

    /** Acceptors trim by what the store reports, and readers are told that all before its beginning is gone. */
    private void checkStore() {
        long stored = store.stored();
        long first = store.first();
        Invariant.check(stored <= last, "S9", "instance %d is stored, but only %d is delivered", stored, last);
        Invariant.check(first <= last + 1, "S12", "the store begins at %d, but only %d is delivered", first, last);
    }

    private void beginErasure(long instance, Bytes batch) {
        store.beginErasure(instance, batch);
        erasedStreams.add(instance, batch);
        erasures.begin(instance, batch);
        forgetCachedStreams();
    }

    /**
     * Drops all streams, since an erased value may belong to several. A reader takes the cache before the mask, so a
     * reader with the former mask fills a cache that no later reader gets (rule E2). Whoever gives the store
     * instances back calls this method too, and so wakes the indexes.
     */
    public void forgetCachedStreams() {
        streamCache = emptyCache();
        waiters.wake();
    }

    private StreamCache emptyCache() {
        return new StreamCache(this, 2 * Math.min(memoryBytes(), Runtime.getRuntime().maxMemory() / 8));
    }

    /** Returns the erasures whose values are only hidden from readers so far. */
    public UnfinishedErasures erasures() {
        return erasures;
    }

    public ErasedStreams erasedStreams() {
        return erasedStreams;
    }

    /** Returns the instance up to which all erasures have been carried out in the store and in memory. */
    public long erasedThrough() {
        // An erasure begins before its instance counts as delivered, so the last instance must be read first.
        long delivered = last;
        return Math.min(delivered, erasures.first() - 1);
    }

    /** Replaces a stored instance with its rewritten form, if it is in memory. Only the loop's thread calls it. */
    public void replaceInMemory(Delivered rewritten) {
        Invariant.check(rewritten.instance() <= store.stored(), "E3",
                "instance %d is rewritten while the store may be committing it", rewritten.instance());
        window.replace(rewritten);
    }

    /**
     * Drops from memory the instances that retention has cut. No erasure rewrites them, and a learner that takes its
     * beginning back would serve them again (rule E3). Only the loop's thread calls it.
     */
    public void dropCutFromMemory() {
        window.dropBefore(Math.min(first(), store.stored() + 1));
    }

    /**
     * Continues after a peer's snapshot and drops all earlier instances. Only the loop's thread calls it.
     *
     * @param lastErasure the log's last instance with an erasure; 0 if there is none
     */
    public void restore(LearnerSnapshot snapshot, long lastErasure) {
        Invariant.check(snapshot.instance() > last, "S7", "the log skips from %d to %d", last, snapshot.instance());
        checkStore();
        if (lastErasure > last) {
            // The dropped instances stay in the store's files, and may have values that the skipped log erases.
            beginErasure(snapshot.instance(), Bytes.EMPTY);
        }
        skippedTo = snapshot.instance();
        store.restore(snapshot);
        beginAt(snapshot.instance() + 1);
        last = snapshot.instance();
        waiters.wake();
    }

    /** Replaces the window. The former window keeps the records that the store has yet to commit. */
    private void beginAt(long instance) {
        origins.skip(instance - 1);
        RecordWindow former = window;
        window = new RecordWindow(instance, instancesMax, bytesMax);
        former.release(store.stored());
    }

    /** Returns the log's id, or {@link LogId#UNKNOWN} while the log has not been named. */
    public LogId logId() {
        return logId;
    }

    /** Returns whether this log still has the id of an ended log, since no acceptor has named the new log yet. */
    public boolean hasFormerName() {
        return continuation != null && continuation.ends(logId);
    }

    /** Returns the continuation for a new log that takes this log over up to an instance. */
    public Continuation continuedAfter(long instance) {
        return Continuation.of(logId, instance, continuation);
    }

    /**
     * Returns whether the log that a caller names differs from this log. The answer is false while either id is
     * unknown, because nobody can have read a log before it is formed.
     *
     * @param position the caller has read the named log up to, but not including, this position
     */
    public boolean isOther(@Nullable String named, LogPosition position) {
        LogId known = logId;
        return named != null && known.isKnown() && !named.equals(LogId.UNKNOWN.toString())
                && !named.equals(known.toString())
                && (continuation == null
                        || !continuation.includes(named, position.instance() + (position.index() > 0 ? 1 : 0)));
    }

    /**
     * Returns the first retained instance, which is above {@link #last} while no instance is retained. It falls while
     * the learner takes its beginning back.
     */
    public long first() {
        return Math.max(floor(), store.isInMemory() ? window.first() : store.first());
    }

    private long floor() {
        long snapshot = skippedTo;
        return store.stored() < snapshot ? snapshot + 1 : 0;
    }

    /** Returns the first instance that is in memory, whatever has happened to it on the disk. */
    public long firstInMemory() {
        return window.first();
    }

    /** The last instance that was delivered; 0 if none was. */
    public long last() {
        return last;
    }

    /** Returns how many bytes of small instances fit into memory. The caches of streams are sized by it. */
    public long memoryBytes() {
        return Math.min(bytesMax, instancesMax * SMALL_INSTANCE_BYTES);
    }

    /** Returns the approximate number of bytes in memory. */
    public long retainedBytes() {
        return window.retainedBytes();
    }

    /**
     * Returns an instance; null if it has not been delivered yet.
     *
     * @throws PositionGoneException if it is not retained any more
     * @throws RecordDamagedException if it is retained and cannot be read
     * @throws ProblemException if it is retained, and the node has closed its store or cannot open a file for now
     */
    public @Nullable Delivered get(long instance) {
        if (instance > last) {
            return null;
        }
        Delivered delivered;
        try {
            delivered = find(instance);
            if (delivered == null && instance >= first()) {
                // The store may have got the instance back just now.
                delivered = find(instance);
            }
        } catch (RecordDamagedException e) {
            throw cluster.judged(e);
        }
        if (delivered == null && availability.isClosing() && instance >= first()) {
            // A reader that is told that its position is gone would not come back after the restart.
            throw ProblemException.unavailable("instance " + instance + " cannot be read, since the node has ended");
        }
        if (delivered == null) {
            throw new PositionGoneException(LogPosition.atStartOf(instance), first(), sources.newestCheckpoints(),
                    cluster.first() <= instance);
        }
        return delivered;
    }

    /**
     * Returns the next instance of a read, or null to end the read. If the read already has values, a dropped or
     * damaged instance also ends it, and the reader gets the exception from its next read.
     */
    @Nullable
    Delivered following(long instance, boolean gotSome) {
        if (!gotSome) {
            return get(instance);
        }
        try {
            return find(instance);
        } catch (RecordDamagedException e) {
            return null;
        }
    }

    /** Returns an instance with only the values at some places; null if the reader must {@link #get} all of it. */
    @Nullable
    Delivered valuesAt(long instance, ValuePlaces places) {
        if (instance > last || instance < first()) {
            return null;
        }
        Erasures mask = erasures.mask();
        Delivered values = places.read(instance, (fromEnd, length) -> {
            byte[] part = window.readPart(instance, fromEnd, length);
            return part.length > 0 ? part : store.readPart(instance, fromEnd, length);
        });
        if (values == null) {
            return null;
        }
        ScanTurns.onRead(values);
        return mask.mask(values);
    }

    /** Returns the end of a range for a store that lacks it, as far as it can be read here. */
    public LogPart part(InstanceRanges.Range range, long partBytesMax) {
        return LogPart.read(range, partBytesMax, erasedThrough(), instance -> following(instance, true));
    }

    /** Returns an instance that is retained, without the values that are being erased; null otherwise. */
    private @Nullable Delivered find(long instance) {
        Erasures mask = erasures.mask();
        Delivered stored = unmasked(instance);
        return stored == null ? null : mask.mask(stored);
    }

    /**
     * Returns an instance as it is stored; null if it is not retained. No reader may get the result (rule E2).
     *
     * @throws RecordDamagedException if it is retained and cannot be read
     * @throws ProblemException if the store cannot open a file for now
     */
    public @Nullable Delivered unmasked(long instance) {
        if (instance > last || instance < floor()) {
            return null;
        }
        RecordWindow newest = window;
        // Memory may still have instances that retention has dropped (rule K14).
        Delivered delivered = instance < Math.max(newest.first(), first()) ? null : newest.read(instance);
        delivered = delivered != null ? delivered : store.read(instance);
        // A reader at the log's end is about to wait anyway.
        if (delivered != null && instance < last) {
            ScanTurns.onRead(delivered);
        }
        return delivered;
    }

    /**
     * Reads values from a position on, until a bound is met or the log ends. A read examines at most
     * {@value #INSTANCES_A_READ} instances or {@value #BYTES_A_READ} bytes of instances, whether they deliver values or
     * not.
     *
     * @param valuesMax how many values are read at most
     * @param readBytesMax the read ends once its values add up to this many bytes
     * @return the position at which the next read continues
     * @throws PositionGoneException if the position is not retained any more; the next read reports an instance that is
     *     dropped during this read
     * @throws RecordDamagedException if the position cannot be read any more; the next read reports damage further on
     */
    public LogPosition read(LogPosition from, int valuesMax, long readBytesMax, ValueConsumer consumer) {
        return read(from, valuesMax, readBytesMax, Selection.ALL, consumer);
    }

    /**
     * As {@link #read(LogPosition, int, long, ValueConsumer)}, for some values only. No read ends within an append
     * (rule T2).
     */
    public LogPosition read(LogPosition from, int valuesMax, long readBytesMax, Selection selection,
            ValueConsumer consumer) {
        Bytes stream = selection.onlyStream();
        return stream != null && from.index() == 0 && from.instance() == first()
                ? streamCache.read(stream, from.instance(), valuesMax, readBytesMax, selection, consumer)
                : LogSearch.readForwards(this, from, valuesMax, readBytesMax, selection, consumer);
    }

    /**
     * Waits until an instance was delivered.
     *
     * @return whether the instance was delivered; false if the time is over, the learner stopped or the service is
     *     about to end
     */
    public boolean await(long instance, long timeoutNanos) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutNanos;
        BooleanSupplier isOver = () -> last >= instance || availability.stopped() != null || availability.isClosing();
        for (long left = timeoutNanos; left > 0 && !isOver.getAsBoolean(); left = deadline - System.nanoTime()) {
            waiters.parkUnless(isOver, left);
        }
        return last >= instance;
    }

    /**
     * Returns a shared future that completes when the log next gets instances, a name or another availability, or
     * finishes an erasure. Take it before looking at the log. Code that follows on it may run on the loop's thread, and
     * must not wait.
     */
    public CompletableFuture<Boolean> nextChange() {
        return waiters.nextChange();
    }

    /** Waits for a condition that only a {@linkplain #nextChange change} makes true, and returns whether it holds. */
    public boolean await(BooleanSupplier condition, long timeoutNanos, Scheduler scheduler)
            throws InterruptedException {
        long begunNanos = scheduler.nanoTime();
        for (var change = nextChange(); !condition.getAsBoolean(); change = nextChange()) {
            long leftNanos = timeoutNanos - (scheduler.nanoTime() - begunNanos);
            if (leftNanos <= 0) {
                return false;
            }
            var unused = scheduler.awaitDone(change, leftNanos);
        }
        return true;
    }
}
