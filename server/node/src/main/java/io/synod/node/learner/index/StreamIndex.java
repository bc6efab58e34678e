package io.synod.node.learner.index;

import io.synod.learner.output.Delivered;
import io.synod.logging.Logger;
import io.synod.logging.ProgressLog;
import io.synod.node.learner.index.LogFollower.Kind;
import io.synod.node.learner.index.LogFollower.Step;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.record.ValuePlaces;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.StreamFilter;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values of a stream in the log. A task follows the delivered log, from the first use of streams at this
 * learner on, so a log without streams pays nothing. The index only spares readers instances and parts of them: what
 * it does not cover they search in the log, and an index that fails is made again. Only a list of streams has to wait
 * for the index. Thread-safe.
 */
public final class StreamIndex implements AutoCloseable {

    /** The name of the index's directory in a learner's data directory. */
    public static final String DIRECTORY = "stream-index";

    private static final Logger logger = Logger.of(StreamIndex.class);

    private static final Duration REST = Duration.ofMillis(20);
    private static final Duration STANDSTILL = Duration.ofSeconds(10);
    private static final Duration RETRY = Duration.ofMinutes(1);
    private static final long GROWING_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int STEP_INSTANCES = 128;
    private static final long STEP_BYTES = 512 << 10;

    /** A segment has about so many entries or instances, times {@link #segmentFactor}. */
    private static final long SEGMENT_ENTRIES = 500_000;

    private static final long SEGMENT_INSTANCES = 1_000_000;

    private final DeliveredLog log;
    private final NameWindow inMemory;
    private final Scheduler scheduler;
    /** Is null for a learner without a disk. */
    private final @Nullable LogFollower<IndexTable> follower;
    /** Is null until the open table has been compared with the log. */
    private volatile IndexTable.@Nullable Progress progress;
    private volatile @Nullable RecentStreams recent;
    /** When the log last got earlier instances. */
    private volatile long grownNanos;

    // Only the task uses the following fields.
    private ProgressLog building;
    private long segmentStart;
    private IndexTable.Totals marked = new IndexTable.Totals(0, 0, 0);

    /** @param directory null for a learner without a disk, whose readers search its memory */
    public StreamIndex(DeliveredLog log, @Nullable Path directory, IndexEngine.Opener engine, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.building = new ProgressLog(logger, scheduler::nanoTime);
        this.log = log;
        this.grownNanos = scheduler.nanoTime() - GROWING_NANOS;
        this.inMemory = new NameWindow(log);
        this.follower = directory == null ? null : new LogFollower<>(
                new Kind<>("index of streams", REST, RETRY, this::open, this::step), log, directory, engine, scheduler);
    }

    /** Goes on with an index that an earlier process has begun. */
    public void resume() {
        if (isUsed()) {
            start();
        }
    }

    /** Returns whether this process or an earlier one has indexed the log, because somebody has asked for streams. */
    private boolean isUsed() {
        return follower != null && follower.exists();
    }

    /** Has the log indexed from now on. */
    public void start() {
        if (follower != null) {
            follower.start();
        }
    }

    /** Says that the log is getting earlier instances. The index is made again only when that has ended. */
    public void onGrowing() {
        grownNanos = scheduler.nanoTime();
    }

    boolean isGrowing() {
        return scheduler.nanoTime() - grownNanos < GROWING_NANOS;
    }

    private IndexTable open(IndexEngine engine) throws IOException {
        progress = null;
        recent = null;
        IndexTable opened = new IndexTable(engine);
        IndexTable.Progress stored = opened.progress();
        segmentStart = stored == null ? 0 : stored.end().instance();
        return opened;
    }

    private Step step(IndexTable opened) throws IOException {
        IndexTable.Progress from = progress != null ? progress : opened.progress();
        if (from == null) {
            if (log.last() == 0) {
                return Step.CURRENT;
            }
            long first = log.first();
            from = new IndexTable.Progress(log.logId(), first, new IndexTable.Totals(first, 0, 0), 0, first);
        }
        // Another log may have other values in the same instances, and a gap would make the totals wrong. A store
        // that was replaced may reach further back than the index.
        if (!from.log().equals(log.logId()) || from.end().instance() < log.first()
                || opened.beginsAfter(log.first()) && !isGrowing()) {
            return Step.OUTDATED;
        }
        IndexTable.Progress next = from.end().instance() <= log.last() ? extend(opened, from) : from;
        progress = next;
        if (next.end().instance() > log.last() || next.end().equals(from.end())) {
            building = new ProgressLog(logger, scheduler::nanoTime);
            boolean hasAll = next.end().instance() > log.last() && !opened.beginsAfter(log.first());
            return hasAll ? Step.CURRENT : Step.HINDERED;
        }
        building.report("The index of streams has reached instance {} of {}", next.end().instance() - 1, log.last());
        return Step.BEHIND;
    }

    private IndexTable.Progress extend(IndexTable opened, IndexTable.Progress from) throws IOException {
        long instance = from.end().instance();
        long entries = from.entries();
        RecentStreams newest = Objects.requireNonNullElseGet(recent,
                () -> new RecentStreams(log, from.end().instance()));
        recent = newest;
        long factor = segmentFactor(opened.segmentCount(), log.first() > from.first());
        if (opened.segmentCount() == 0 || entries >= SEGMENT_ENTRIES * factor
                || instance - segmentStart >= SEGMENT_INSTANCES * factor) {
            opened.beginSegment(instance);
            segmentStart = instance;
            entries = 0;
        }
        long values = from.end().values();
        long bytes = from.end().bytes();
        for (long last = Math.min(log.last(), instance + STEP_INSTANCES); instance <= last
                && bytes - from.end().bytes() < STEP_BYTES; instance++) {
            Delivered delivered;
            try {
                delivered = LogSearch.retained(log, instance);
            } catch (RecordDamagedException e) {
                opened.addDamaged(instance);
                continue;
            } catch (ProblemException e) {
                // The store cannot open a file for now, which is no reason to make the index again.
                break;
            }
            if (delivered == null) {
                break;
            }
            entries += add(delivered, opened, newest);
            values += delivered.values();
            bytes += delivered.batch().length();
        }
        IndexTable.Totals end = new IndexTable.Totals(instance, values, bytes);
        if (instance - marked.instance() >= STEP_INSTANCES || bytes - marked.bytes() >= STEP_BYTES) {
            opened.add(end);
            marked = end;
        }
        IndexTable.Progress next = new IndexTable.Progress(from.log(), from.first(), end, entries, from.copiesFrom());
        opened.commit(next);
        opened.dropBefore(log.first());
        return next;
    }

    /**
     * A read of a name seeks in each segment, so the first segments grow quickly unless the log is cut. Later ones grow
     * slowly, because the index serves only a prefix that has few entries in a segment.
     */
    private static long segmentFactor(int segments, boolean isCut) {
        return isCut ? segments : Math.max(segments, 1L << (2 * Math.clamp(segments - 1L, 0, 2)));
    }

    private static int add(Delivered delivered, IndexTable opened, RecentStreams newest) throws IOException {
        Map<Bytes, StreamEnd> streams = StreamEnd.allIn(delivered);
        newest.add(delivered.instance(), streams.keySet());
        Map<Bytes, ValuePlaces> places = streams.isEmpty() ? Map.of() : ValuePlaces.allIn(delivered);
        for (StreamEnd stream : streams.values()) {
            opened.add(stream, places.getOrDefault(stream.name(), ValuePlaces.ANYWHERE));
        }
        for (Bytes stream : StreamCopies.undeliveredIn(delivered)) {
            opened.addUndelivered(stream, delivered.instance());
        }
        return streams.size();
    }

    private interface Question<T extends @Nullable Object> {
        T ask(IndexTable opened, IndexTable.Progress indexed) throws IOException;
    }

    /** Asks the table about an instance, if it covers that one. */
    private <T extends @Nullable Object> T ask(long instance, T otherwise, Question<T> question) {
        // The log may have got back instances whose segments were dropped.
        return ask(indexed -> instance >= Math.max(indexed.first(), log.first()) && instance < indexed.end().instance(),
                otherwise,
                (opened, indexed) -> opened.beginsAfter(instance) ? otherwise : question.ask(opened, indexed));
    }

    private <T extends @Nullable Object> T ask(Predicate<IndexTable.Progress> suffices, T otherwise,
            Question<T> question) {
        return follower == null ? otherwise : follower.<T>ask(otherwise, opened -> {
            IndexTable.Progress indexed = progress;
            return indexed != null && indexed.log().equals(log.logId()) && suffices.test(indexed)
                    ? question.ask(opened, indexed)
                    : otherwise;
        });
    }

    /**
     * Lists the streams that have a retained value. The list covers all that the log had at the time of the call.
     *
     * @param limit how many streams are listed at most, from 1 to 1,000
     * @param timeout for how long the call waits for an index that does not cover the log yet
     * @return null if the index did not cover the log in time
     * @throws RecordDamagedException if a retained instance cannot be read, so that its streams are not known
     */
    public @Nullable StreamList list(NameRange range, int limit, Duration timeout) throws InterruptedException {
        if (follower == null) {
            return inMemory.list(range, limit);
        }
        long lastAtTheCall = log.last();
        return follower.await(timeout, () -> {
            long first = log.first();
            if (first > log.last()) {
                return new StreamList(List.of(), null, first - 1);
            }
            long last = Math.max(lastAtTheCall, first);
            return this.<@Nullable StreamList>ask(last, null,
                    (opened, indexed) -> opened.beginsAfter(log.first()) ? null
                            : new IndexedNames(opened, log, last).list(range, limit));
        });
    }

    /**
     * Returns the instances up to one that an erasure of some streams must look at. The call waits for the index while
     * the index makes progress. Without an index, those are all instances.
     */
    public StreamCopies copiesOf(Collection<Bytes> streams, long last) throws InterruptedException {
        if (streams.isEmpty() || awaitCopies(last)) {
            return new StreamCopies(streams, last, (stream, instance) -> ask(instance, instance,
                    (opened, indexed) -> instance < indexed.copiesFrom()
                            ? instance
                            : Math.max(opened.coveredFrom(indexed.copiesFrom()) - 1,
                                    opened.lastCopyUpTo(stream, instance))));
        }
        return new StreamCopies(List.of(Bytes.EMPTY), last, (any, instance) -> instance);
    }

    /** Returns whether the index has the copies in all retained instances up to one. */
    private boolean awaitCopies(long last) throws InterruptedException {
        LogFollower<IndexTable> following = follower;
        while (following != null && log.first() <= last) {
            long before = lastIndexed();
            Boolean hasAll = following.await(STANDSTILL,
                    () -> this.<@Nullable Boolean>ask(any -> true, null, (opened, indexed) -> {
                        if (indexed.copiesFrom() > log.first() && !isGrowing()) {
                            // Making the index again reads the log once. Otherwise every erasure would read it.
                            following.rebuild();
                            return null;
                        }
                        long reached = indexed.end().instance() - 1;
                        return reached >= last || reached != before ? reached >= last : null;
                    }));
            if (hasAll == null || hasAll) {
                return hasAll != null;
            }
        }
        return false;
    }

    /**
     * Gives each stream of the instances from one through another, with each instance that has a value of it. The index
     * keeps dropped instances until their whole segment is dropped.
     *
     * @return false if the index does not have all those instances now
     */
    public boolean forEachStreamIn(long first, long last, ObjLongConsumer<Bytes> consumer) {
        return ask(indexed -> last < indexed.end().instance(), false,
                (opened, indexed) -> opened.forEachEntryIn(first, last, consumer));
    }

    /** Returns the last instance that is indexed; 0 if none is. */
    public long lastIndexed() {
        return ask(any -> true, 0L, (opened, indexed) -> indexed.end().instance() - 1);
    }

    /** Returns what selects the values of a filter for one reader. */
    public Selection select(StreamFilter filter) {
        start();
        return new IndexedSelection(this, log, filter);
    }

    /** Returns what memory knows about a filter without prefixes, from an instance or a later one on. */
    IndexTable.Candidates recentCandidates(StreamFilter filter, long from) {
        RecentStreams newest = recent;
        if (newest == null) {
            return IndexTable.Candidates.NONE;
        }
        newest.catchUp();
        // Only the table knows where values lie, so it answers for the instances that must be read from the disk.
        IndexTable.Progress indexed = progress;
        return newest.candidates(filter,
                indexed == null ? from : Math.max(from, Math.min(log.firstInMemory(), indexed.end().instance())));
    }

    /** Returns what the table knows about a filter from an instance on. */
    IndexTable.Candidates storedCandidates(StreamFilter filter, long from) {
        return ask(from, IndexTable.Candidates.NONE,
                (opened, indexed) -> opened.candidates(filter, from, indexed.end().instance()));
    }

    /** Returns what the table knows about a filter up to an instance. */
    IndexTable.Candidates storedCandidatesUpTo(StreamFilter filter, long instance) {
        return ask(instance, IndexTable.Candidates.NONE,
                (opened, indexed) -> opened.candidatesUpTo(filter, indexed.first(), instance));
    }

    /**
     * Returns the first totals that the table has from an instance on, and those at the table's end; nothing if the
     * table has no such totals.
     */
    List<IndexTable.Totals> totalsFrom(long instance) {
        return ask(instance, List.of(), (opened, indexed) -> {
            IndexTable.Totals next = opened.totalsFrom(instance);
            return next == null || next.instance() > indexed.end().instance()
                    || indexed.end().instance() > log.last() + 1 ? List.of() : List.of(next, indexed.end());
        });
    }

    @Override
    public void close() {
        if (follower != null) {
            follower.close();
        }
    }
}
