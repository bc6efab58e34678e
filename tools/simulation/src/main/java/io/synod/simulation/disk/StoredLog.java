package io.synod.simulation.disk;

import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogReader;
import io.synod.node.learner.segment.SegmentedCopy;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.simulation.failure.RunFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the files of a learner's log have, whatever the learner believes. A commit that succeeds changes this model as
 * it should change the files. After any other change the model reads the files anew, and checks that they still have
 * each record that the table has called durable, unless a fault has hit that record (rules G1 to G6).
 */
public final class StoredLog {

    private static final InstanceRanges ALL = InstanceRanges.of(1, Integer.MAX_VALUE - 1);

    private final Path directory;
    private final Versions versions;

    /** The kept records that can be read. */
    private final NavigableMap<Long, byte[]> instances = new TreeMap<>();
    private final BitSet readable = new BitSet();

    /** The records that the table has called durable, and has not been told to drop. */
    private final NavigableMap<Long, byte[]> promised = new TreeMap<>();
    private final NavigableSet<Long> snapshots = new TreeSet<>();
    private final Set<Long> damagedSnapshots = new TreeSet<>();

    /** The names of the segments at the last look. */
    private Set<String> seen = Set.of();
    private LogId logId = LogId.UNKNOWN;
    private long first = 1;
    private long last;
    private @Nullable InstanceRanges sound;
    private boolean hasState;

    /** Whether a fault has hit a copy of the state, so that a crash may take the other. */
    private boolean isStateStruck;

    /** Whether a segment has been put back since the last start. */
    private boolean hasStrays;

    /** Whether a write or a sync has failed, so that the files may show records that the disk lacks. */
    private boolean isDoubtful;

    StoredLog(Path directory, Versions versions) {
        this.directory = directory;
        this.versions = versions;
    }

    /** The log of the stored instances; unknown if there are none. */
    public LogId logId() {
        return logId;
    }

    /** The first instance that is kept. */
    public long first() {
        return first;
    }

    /** The last instance that is durable. */
    public long last() {
        return last;
    }

    /** The kept instances that can be read. */
    public InstanceRanges sound() {
        if (sound == null) {
            List<Range> runs = new ArrayList<>();
            for (int from = readable.nextSetBit(0); from > 0;) {
                int end = readable.nextClearBit(from);
                runs.add(new Range(from, end - 1));
                from = readable.nextSetBit(end);
            }
            sound = new InstanceRanges(runs);
        }
        return sound;
    }

    /** The kept instances that cannot be read. */
    public InstanceRanges holes() {
        return InstanceRanges.of(first, last).minus(sound());
    }

    public boolean hasDamagedSnapshot() {
        return !damagedSnapshots.isEmpty();
    }

    /** Returns an instance that is {@link #sound}. */
    public Delivered read(long instance) {
        return LogRecords.read(instance, Objects.requireNonNull(instances.get(instance)));
    }

    /** The earliest instance after which another log can continue from these files. */
    public long earliest() {
        return first == 1 ? 1 : snapshots.isEmpty() ? first - 1 : snapshots.first();
    }

    /** Returns whether some bytes are a record that the product has stored, and no damaged or torn one. */
    public boolean isGenuine(StoredRecord record) {
        return versions.ageOf(record) >= 0;
    }

    /** Returns whether a record is neither replaced nor dropped. */
    public boolean isLive(StoredRecord record) {
        return record.isSnapshot() ? snapshots.contains(record.instance())
                : Arrays.equals(instances.get(record.instance()), record.bytes());
    }

    Path directory() {
        return directory;
    }

    /** Whether a copy of the state could be read at the last look. */
    boolean hasState() {
        return hasState;
    }

    boolean isDoubtful() {
        return isDoubtful;
    }

    void setDoubtful(boolean doubtful) {
        isDoubtful = doubtful;
    }

    byte @Nullable [] recordOf(long instance) {
        return instances.get(instance);
    }

    boolean hasSnapshot(long instance) {
        return snapshots.contains(instance);
    }

    /** The table is about to be given a record. */
    void offer(StoredRecord record) {
        versions.add(record);
    }

    /** The table is about to commit a change, of which a crash may leave anything. */
    void offer(LogChange change) {
        switch (change) {
            case LogChange.Cut(long through) -> promised.headMap(through, true).clear();
            case LogChange.Replaced replaced -> promised.headMap(replaced.snapshot().instance(), true).clear();
            case LogChange.Truncated(long through) -> promised.tailMap(through, false).clear();
            default -> {}
        }
    }

    /** @param appended the records of the instances that the commit has appended */
    void onCommitted(List<LogChange> changes, Map<Long, byte[]> appended) {
        for (LogChange change : changes) {
            change.applyTo(snapshots);
            switch (change) {
                case LogChange.Appended(var _, long instance, LogId log) -> {
                    logId = log;
                    last = instance;
                    put(instance, Objects.requireNonNull(appended.get(instance)));
                    promised.put(instance, appended.get(instance));
                }
                case LogChange.Replaced(var snapshot, var _) -> {
                    logId = snapshot.logId();
                    last = snapshot.instance();
                    first = last + 1;
                }
                case LogChange.SnapshotTaken(var snapshot, var _) -> damagedSnapshots.remove(snapshot.instance());
                case LogChange.Cut(long through) -> first = through + 1;
                case LogChange.Prepended prepended -> first = prepended.first();
                case LogChange.Truncated(long through) -> last = Math.min(last, through);
                default -> {}
            }
        }
        damagedSnapshots.retainAll(snapshots);
        dropOutside();
        promised.headMap(first, false).clear();
        if (changes.stream()
                .anyMatch(one -> one instanceof LogChange.Prepended || one instanceof LogChange.Truncated)) {
            verify();
            promised.putAll(instances);
        }
    }

    /** The table has called a record durable that it has stored in the past of the log. */
    void onStored(StoredRecord record) {
        if (!record.isSnapshot() && record.instance() >= first) {
            promised.put(record.instance(), record.bytes());
        }
    }

    /** A start has opened the files, and so has made durable all that they show. */
    void onOpened() {
        isDoubtful = false;
        look();
        isStateStruck = false;
        hasStrays = false;
        promised.putAll(instances);
    }

    /** A segment has come back. It must take nothing from the log. */
    void onPutBack() {
        hasStrays = true;
        look();
    }

    /** A fault has changed a file. */
    void onStruck(String name) {
        InstanceRanges hit = name.endsWith(RawSegment.SEGMENT) ? changed(Set.of(name)) : InstanceRanges.NONE;
        Map<Long, byte[]> before = new TreeMap<>();
        for (Range range : hit.ranges()) {
            before.putAll(promised.subMap(range.first(), true, range.last(), true));
            promised.subMap(range.first(), true, range.last(), true).clear();
        }
        if (name.endsWith(RawSegment.SNAPSHOT)) {
            damagedSnapshots.add(RawSegment.firstOf(name));
        }
        isStateStruck |= name.startsWith("state");
        read(name.startsWith("state") ? ALL : hit.union(changed(Set.of())), damagedSnapshots);
        // A file that was put back may show the struck records, although the running table has replaced that file.
        if (!hasStrays) {
            before.keySet().retainAll(instances.keySet());
            promised.putAll(before);
        }
    }

    /** Reads all files anew. */
    void look() {
        read(ALL, versions.snapshots());
    }

    /**
     * Reads the files that are new or gone since the last look, after a change that must leave the log's ends alone.
     */
    void lookAtChanges() {
        requireSameEnds(() -> read(changed(Set.of()), damagedSnapshots));
    }

    /** Reads all files anew, which must have the ends that this model has. */
    public void verify() {
        requireSameEnds(this::look);
    }

    private void requireSameEnds(Runnable looking) {
        String expected = ends();
        looking.run();
        if (!isDoubtful && !ends().equals(expected)) {
            throw RunFailure.safety("G3", "%s has %s, and should have %s", directory, ends(), expected);
        }
    }

    private String ends() {
        return "the instances " + first + " to " + last + " of log " + logId;
    }

    /** Returns the instances for which some segments answer, and those of the segments that are new or gone. */
    private InstanceRanges changed(Set<String> also) {
        Set<String> now = segments();
        NavigableSet<Long> begins = new TreeSet<>();
        NavigableSet<Long> others = new TreeSet<>();
        for (Set<String> names : List.of(now, seen, also)) {
            for (String name : names) {
                boolean isSame = now.contains(name) && seen.contains(name) && !also.contains(name);
                (isSame ? others : begins).add(RawSegment.firstOf(name));
            }
        }
        List<Range> ranges = new ArrayList<>();
        for (long begin : begins) {
            // A file that the log does not use may begin in the middle of a segment, and so ends no range.
            Long next = others.higher(begin);
            ranges.add(new Range(begin, next == null || hasStrays ? ALL.last() : next - 1));
        }
        return new InstanceRanges(ranges);
    }

    private Set<String> segments() {
        Set<String> names = new TreeSet<>();
        for (Path file : Files.exists(directory) ? LearnerDisk.read(() -> StoreFiles.list(directory))
                : List.<Path>of()) {
            if (file.toString().endsWith(RawSegment.SEGMENT)) {
                names.add(String.valueOf(file.getFileName()));
            }
        }
        return names;
    }

    private void read(InstanceRanges wanted, Set<Long> wantedSnapshots) {
        seen = segments();
        hasState = LearnerDisk.read(() -> SegmentedLog.identityIn(directory) != null);
        if (!hasState && isStateStruck) {
            promised.clear();
        }
        try (LogReader files = hasState || !seen.isEmpty() ? SegmentedCopy.open(directory) : null) {
            LogReader.Loaded loaded = files == null ? null : files.load();
            logId = loaded == null ? LogId.UNKNOWN : loaded.logId();
            first = loaded == null ? 1 : loaded.first();
            last = loaded == null ? 0 : isDoubtful ? Math.clamp(last, first - 1, loaded.last()) : loaded.last();
            dropOutside();
            if (files == null) {
                snapshots.clear();
                damagedSnapshots.clear();
            } else {
                for (Range range : wanted.intersection(InstanceRanges.of(first, last)).ranges()) {
                    for (long instance = range.first(); instance <= range.last(); instance++) {
                        readInstance(files, instance);
                    }
                }
                List.copyOf(wantedSnapshots).forEach(instance -> readSnapshot(files, instance));
            }
        } catch (IOException e) {
            throw RunFailure.crash("the reading of " + directory, e);
        }
        promised.forEach((instance, record) -> {
            byte[] found = instances.get(instance);
            if (found == null || !Arrays.equals(found, record) && ageOf(instance, found) < ageOf(instance, record)) {
                throw RunFailure.safety("G3", "%s has %s of instance %d, which was durable", directory,
                        found == null ? "no record" : "an outdated record", instance);
            }
        });
    }

    private int ageOf(long instance, byte[] record) {
        return versions.ageOf(new StoredRecord(false, instance, record));
    }

    private void readInstance(LogReader files, long instance) {
        byte[] record;
        try {
            record = files.read(instance);
        } catch (IOException _) {
            record = new byte[0];
        }
        if (record.length == 0) {
            instances.remove(instance);
            readable.clear(Math.toIntExact(instance));
            sound = null;
        } else if (!Arrays.equals(record, instances.get(instance))) {
            requireGenuine(new StoredRecord(false, instance, record));
            put(instance, record);
        }
    }

    private void readSnapshot(LogReader files, long instance) {
        try {
            byte[] record = files.readSnapshot(instance);
            damagedSnapshots.remove(instance);
            snapshots.remove(instance);
            if (record.length > 0) {
                requireGenuine(new StoredRecord(true, instance, record));
                snapshots.add(instance);
            }
        } catch (IOException e) {
            if (!damagedSnapshots.contains(instance) && !promised.isEmpty()) {
                throw RunFailure.safety("G3", "no fault has hit a snapshot that cannot be read: %s", e.getMessage());
            }
            damagedSnapshots.add(instance);
            snapshots.add(instance);
        }
    }

    private void requireGenuine(StoredRecord record) {
        if (!isGenuine(record)) {
            throw RunFailure.safety("G2", "%s gives a record at instance %d that nobody has stored", directory,
                    record.instance());
        }
    }

    private void put(long instance, byte[] record) {
        instances.put(instance, record);
        readable.set(Math.toIntExact(instance));
        sound = null;
    }

    private void dropOutside() {
        instances.headMap(first, false).clear();
        instances.tailMap(last, false).clear();
        readable.clear(0, Math.toIntExact(first));
        readable.clear(Math.toIntExact(last + 1), Integer.MAX_VALUE);
        sound = null;
    }
}
