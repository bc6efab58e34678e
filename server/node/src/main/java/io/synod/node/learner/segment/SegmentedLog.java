package io.synod.node.learner.segment;

import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.logging.Logger;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a learner's log in segments. Commits and rewrites of single segments take turns, and reads take no lock. */
public final class SegmentedLog implements LogTable {

    /** A segment is full at this size. An erasure rewrites whole segments, and retention frees only whole ones. */
    public static final int SEGMENT_BYTES = 16 << 20;

    @FunctionalInterface
    private interface Change {
        void make() throws IOException;
    }

    private static final Logger logger = Logger.of(SegmentedLog.class);

    private final ReentrantLock lock = new ReentrantLock(true);
    private final LogFiles files;
    private final Segments segments;
    private final Rewrites rewrites;

    /** The snapshots that a load has left out. No erasure rewrites them, so the next commit drops them. */
    private final List<LogChange> unreadSnapshots = new ArrayList<>();
    private volatile boolean isUpkeepStopped;

    private SegmentedLog(LogFiles files) {
        this.files = files;
        this.segments = files.segments;
        this.rewrites = new Rewrites(files);
    }

    /** Makes an empty log in a directory that does not exist. Its files are durable on return, but not its name. */
    public static void create(Path directory, StoreIdentity identity) throws IOException {
        new StateFiles(StoreFiles.createUnsyncedDirectory(directory)).create(new StoreState(identity));
        StoreFiles.syncTree(directory);
    }

    /**
     * Opens a log as {@link LogTable.Opener} does.
     *
     * @param segmentBytes the size at which a segment is full, from 1 byte to {@link #SEGMENT_BYTES}
     */
    public static SegmentedLog open(Path directory, StoreIdentity identity, LogOwner owner, int segmentBytes)
            throws IOException {
        return new SegmentedLog(LogStart.open(directory, identity, owner, segmentBytes));
    }

    /** Returns the store to which a log's state says that it belongs; null if the state is damaged or missing. */
    public static @Nullable StoreIdentity identityIn(Path directory) throws IOException {
        StoreState state = new StateFiles(directory).read();
        return state == null ? null : state.identity;
    }

    /**
     * Gives a log that nobody uses to another node.
     *
     * @param identity has the same tag as the former identity
     */
    public static void handOver(Path directory, StoreIdentity identity) throws IOException {
        StateFiles stateFiles = new StateFiles(directory);
        StoreState state = stateFiles.read();
        if (state == null) {
            throw new IOException("both copies of the state in " + directory + " are damaged or missing");
        }
        state.last = stateFiles.marked(state);
        state.number++;
        state.identity = identity;
        stateFiles.write(state);
    }

    private void locked(Change change) throws IOException {
        lock.lock();
        try {
            change.make();
        } finally {
            lock.unlock();
        }
    }

    /** Makes one step of the upkeep, between two commits. */
    private void step(Change change) throws IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (isUpkeepStopped) {
            throw new IOException("the store is closed");
        }
        locked(() -> {
            files.requireSound();
            change.make();
        });
    }

    @Override
    public Loaded load() throws IOException {
        lock.lock();
        try {
            Loaded loaded = files.snapshots.load(files.state, files.last);
            unreadSnapshots.clear();
            for (Snapshots.Listed snapshot : files.state.snapshots.values()) {
                if (!loaded.snapshots().containsKey(snapshot.name().first())) {
                    logger.error("{} is damaged or missing, and is left out", snapshot.name().in(segments.directory()));
                    unreadSnapshots.add(new LogChange.SnapshotDropped(snapshot.name().first()));
                }
            }
            return loaded;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public byte[] read(long instance) throws IOException {
        return segments.read(instance);
    }

    @Override
    public byte[] readPart(long instance, int fromEnd, int length) throws IOException {
        return segments.read(instance, segment -> segment.readPart(instance, fromEnd, length));
    }

    @Override
    public byte[] readSnapshot(long instance) throws IOException {
        while (true) {
            Snapshots.Listed snapshot = files.state.snapshots.get(instance);
            try {
                return files.snapshots.read(snapshot);
            } catch (IOException e) {
                // The snapshot may have been rewritten or dropped during the read.
                if (Objects.equals(snapshot, files.state.snapshots.get(instance))) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void commit(List<LogChange> changes) throws IOException {
        locked(() -> {
            files.requireSound();
            try {
                saveDetachedTail();
                make(unreadSnapshots.isEmpty() ? changes
                        : Stream.concat(unreadSnapshots.stream(), changes.stream()).toList());
                unreadSnapshots.clear();
            } catch (IOException | RuntimeException | Error e) {
                files.fail(e);
                throw e;
            }
        });
    }

    /** The records that a truncation drops leave their segment before a later segment can hide them. */
    private void make(List<LogChange> changes) throws IOException {
        for (int from = 0, end = 1; end <= changes.size(); end++) {
            if (end == changes.size() || changes.get(end - 1) instanceof LogChange.Truncated) {
                boolean hasTruncated = new Commit(files).make(changes.subList(from, end));
                Segment newest = segments.at(Long.MAX_VALUE);
                if (hasTruncated && newest != null) {
                    rewrites.trim(newest);
                }
                from = end;
            }
        }
    }

    /** Saves the records of a growing segment that somebody has deleted, while its writer still has them. */
    private void saveDetachedTail() throws IOException {
        LogFiles.Tail tail = files.tail;
        if (tail != null && Rewrites.isDetached(tail)) {
            rewrites.rewriteDamaged(tail.segment());
        }
    }

    @Override
    public void copyTo(Path directory, long from) throws IOException {
        locked(() -> {
            finishTail();
            StoreState state = files.state.copy();
            Set<Segment> others = segments.all().stream().filter(segment -> segment.first() > files.last
                    || segments.endAt(segment.first()) < Math.max(from, state.first)).collect(Collectors.toSet());
            List<SegmentName> names = new ArrayList<>(
                    segments.all().stream().filter(segment -> !others.contains(segment)).map(Segment::name).toList());
            Segment oldest = segments.at(from);
            state.first = Math.max(state.first, oldest == null ? from : oldest.first());
            files.completed(state, files.last, others).growing = 0;
            state.snapshots.values().forEach(snapshot -> names.add(snapshot.name()));
            for (SegmentName name : names) {
                // The copy lacks a missing file as the store does.
                if (StoreFiles.exists(name.in(segments.directory()))) {
                    StoreFiles.linkOrCopy(name.in(segments.directory()), name.in(directory));
                }
            }
            new StateFiles(directory).create(state);
        });
    }

    /** Ends the segment that grows, so that a copy can share it, and the next backup need not fetch it again. */
    private void finishTail() throws IOException {
        if (files.hasFailed()) {
            return;
        }
        saveDetachedTail();
        LogFiles.Tail tail = files.tail;
        if (tail == null) {
            return;
        }
        try {
            addTable(tail);
        } catch (IOException e) {
            // A learner whose disk is full needs its backup, and the table is only a cache.
            logger.warn("{} gets no table of its records for now: {}", tail.segment().path(), e.toString());
        }
    }

    private void addTable(LogFiles.Tail tail) throws IOException {
        try {
            tail.writer().finish();
            tail.writer().sync();
            tail.segment().use(null);
            files.closeTail();
        } catch (IOException e) {
            // The system may show a table that the disk lacks, and no sync is tried again (rule S2).
            files.closeTail();
            rewrites.trim(tail.segment());
        }
    }

    @Override
    public Checked check(long instance) throws IOException, InterruptedException {
        List<SegmentScan> ofTail = new ArrayList<>();
        Segment segment;
        Range covered;
        lock.lock();
        try {
            segment = segments.at(instance);
            covered = new Range(segment == null ? 1 : segment.first(),
                    Math.max(instance, Math.min(segments.endAt(instance), files.last)));
            if (segment != null && files.isTail(segment)) {
                ofTail.add(rewrites.scan(segment));
            }
        } finally {
            lock.unlock();
        }
        SegmentScan scan = segment == null ? null : ofTail.isEmpty() ? Rewrites.scanFull(segment) : ofTail.getFirst();
        // A cut may have deleted the segment meanwhile.
        InstanceRanges unreadable = InstanceRanges.of(covered).intersection(files.kept())
                .minus(scan == null ? InstanceRanges.NONE : scan.places().instances());
        String damage = scan != null && Objects.equals(segment, segments.at(instance)) ? scan.damage() : "";
        if (!damage.isEmpty() && unreadable.isEmpty()) {
            rewriteDamaged(new Range(instance, instance));
        }
        return new Checked(covered, scan == null ? 0 : scan.bytes(), unreadable,
                damage.isEmpty() && !unreadable.isEmpty()
                        ? "no file in " + segments.directory() + " has " + unreadable.inWords() : damage);
    }

    @Override
    public CheckedOthers checkOtherFiles() throws IOException, InterruptedException {
        step(() -> {
            if (!files.stateFiles.have(files.state)) {
                files.publish();
            }
        });
        purge();
        long bytes = 0;
        List<Long> lost = new ArrayList<>();
        for (Snapshots.Listed snapshot : files.state.snapshots.values()) {
            bytes += snapshot.length();
            if (files.snapshots.check(snapshot.name()) == null && files.state.snapshots.containsValue(snapshot)) {
                lost.add(snapshot.name().first());
            }
        }
        return new CheckedOthers(bytes, lost);
    }

    @Override
    public void sortOutStrays() throws IOException {
        locked(() -> {
            files.requireSound();
            files.strays.sortOut(files.state, files.last);
        });
    }

    @Override
    public void rewriteDamaged(Range instances) throws IOException, InterruptedException {
        long last = Math.min(instances.last(), files.last);
        for (long next = instances.first(); next <= last; next = segments.endAt(next) + 1) {
            long instance = next;
            step(() -> {
                Segment segment = segments.at(instance);
                if (segment != null) {
                    rewrites.rewriteDamaged(segment);
                }
            });
        }
    }

    @Override
    public void insert(List<Delivered> instances) throws IOException, InterruptedException {
        put(instances, () -> 1);
    }

    @Override
    public void rewrite(List<Delivered> instances) throws IOException, InterruptedException {
        put(instances, () -> files.state.first);
    }

    /** Stores the records from an instance on, one segment at a time and the newest first. */
    private void put(List<Delivered> instances, LongSupplier from) throws IOException, InterruptedException {
        NavigableMap<Long, Delivered> left = new TreeMap<>();
        instances.forEach(delivered -> left.put(delivered.instance(), delivered));
        if (!left.isEmpty() && left.lastKey() > files.last) {
            throw new IllegalArgumentException("instance " + left.lastKey() + " is beyond the end, " + files.last);
        }
        while (!left.isEmpty()) {
            step(() -> {
                left.headMap(from.getAsLong()).clear();
                if (!left.isEmpty()) {
                    Segment segment = segments.at(left.lastKey());
                    NavigableMap<Long, Delivered> records = left.tailMap(segment == null ? 0 : segment.first(), true);
                    rewrites.put(records);
                    records.clear();
                }
            });
        }
    }

    @Override
    public void rewrite(LearnerSnapshot snapshot) throws IOException, InterruptedException {
        step(() -> {
            if (files.state.snapshots.containsKey(snapshot.instance())) {
                StoreState next = files.state.copy();
                next.snapshots.put(snapshot.instance(), files.snapshots.write(snapshot, next.number + 1, files.buffer));
                StoreFiles.syncDirectory(segments.directory());
                files.publish(next, files.last, Set.of());
            }
        });
    }

    @Override
    public void purge() throws IOException, InterruptedException {
        step(() -> {
            long first = files.state.first;
            for (Segment segment : segments.all()) {
                if (segment.first() < first && !segment.beginsWith(first)) {
                    rewrites.trim(segment);
                }
            }
            files.strays.sortOut(files.state, files.last);
            // Cuts delete their files without a sync.
            StoreFiles.syncDirectory(segments.directory());
        });
    }

    @Override
    public void stopUpkeep() {
        isUpkeepStopped = true;
    }

    @Override
    public void close() {
        lock.lock();
        try {
            if (!files.hasFailed()) {
                saveDetachedTail();
                if (!files.isPublished()) {
                    files.publish();
                }
            }
        } catch (IOException e) {
            // The commits are durable all the same, and an older state is not wrong.
            logger.warn("The end of the log could not be noted in {}: {}", segments.directory(), e.toString());
        } finally {
            files.fail(new IOException("the store is closed"));
            files.closeTail();
            segments.close();
            lock.unlock();
        }
    }
}
