package io.synod.node.learner.segment;

import io.synod.file.StoreFiles;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Sorts out the files in a log's directory that the log does not use: files that a crash has left, and files that an
 * operator has put back. They may have values that were erased since, so they only ever become remnants (rule G5).
 */
record Strays(Segments segments, LogOwner owner) {

    /** The name under which a segment is rewritten. */
    static final String FORMING = "segment.forming";

    /** Leaves only files that are in use, and those of others. That is durable on return. */
    void sortOut(StoreState state, long last) throws IOException {
        Path directory = segments.directory();
        List<SegmentName> strays = SegmentName.allIn(directory).stream().filter(name -> !isUsed(name, state)).toList();
        List<SegmentName> left = new ArrayList<>();
        for (SegmentName name : strays) {
            if (mayBeNeeded(name, state, last)) {
                left.add(name);
            }
        }
        while (!left.isEmpty()) {
            // A remnant has one log, and no two versions of a file.
            LogId log = left.getFirst().log();
            Set<List<Object>> taken = new HashSet<>();
            Set<SegmentName> group = left.stream()
                    .filter(name -> name.log().equals(log) && taken.add(List.of(name.isSnapshot(), name.first())))
                    .collect(Collectors.toCollection(LinkedHashSet::new));
            keep(List.copyOf(group), stateOf(segments, List.copyOf(group), state.identity, log));
            left.removeAll(group);
        }
        boolean hasDeleted = Files.deleteIfExists(directory.resolve(FORMING));
        for (SegmentName name : strays) {
            hasDeleted |= Files.deleteIfExists(name.in(directory));
        }
        if (hasDeleted) {
            StoreFiles.syncDirectory(directory);
        }
    }

    private boolean isUsed(SegmentName name, StoreState state) {
        Snapshots.Listed listed = state.snapshots.get(name.first());
        return name.isSnapshot() ? listed != null && listed.name().equals(name) : segments.contains(name);
    }

    /** A snapshot has no value of its own, and helps only a learner that has gone back to nothing. */
    private boolean mayBeNeeded(SegmentName name, StoreState state, long last) throws IOException {
        if (name.isSnapshot()) {
            return last == 0 && name.serial() < state.number;
        }
        Segment stray = segments.of(name);
        try {
            return !stray.hasTable() || stray.last() >= state.first;
        } finally {
            segments.retire(stray);
        }
    }

    /**
     * Makes a remnant of a damaged segment of the log. It lacks only the erasures that the log has not finished.
     *
     * @param lost the kept instances that cannot be read in the segment
     * @param hasSoundRecord false if the file may be another version, which somebody has put there
     */
    void keepDamaged(SegmentName name, InstanceRanges lost, boolean hasSoundRecord, StoreState log, long last)
            throws IOException {
        StoreState state = stateOf(segments, List.of(name), log.identity, log.log);
        state.last = lost.isEmpty() ? state.last : Math.max(state.last, lost.last());
        if (hasSoundRecord) {
            state.erasures.clear();
            state.erasures.put(log.erasures.isEmpty() ? last + 1 : Math.min(last + 1, log.erasures.firstKey()),
                    Bytes.EMPTY);
        }
        keep(List.of(name), state);
    }

    /** Links files into a remnant. */
    private void keep(List<SegmentName> names, StoreState state) throws IOException {
        owner.keepRemnant(directory -> {
            for (SegmentName name : names) {
                StoreFiles.linkOrCopy(name.in(segments.directory()), name.in(directory));
            }
            new StateFiles(directory).create(state);
        });
    }

    /** Returns a state for files that have none. It says that they may lack every erasure in their instances. */
    static StoreState stateOf(Segments in, List<SegmentName> names, StoreIdentity identity, LogId log)
            throws IOException {
        StoreState state = new StoreState(identity);
        state.log = log;
        List<SegmentName> segments = names.stream().filter(name -> !name.isSnapshot())
                .sorted(Comparator.comparingLong(SegmentName::first)).toList();
        state.use(segments);
        for (SegmentName name : names) {
            Snapshots.Listed snapshot = name.isSnapshot() ? new Snapshots(in).check(name) : null;
            if (snapshot != null) {
                state.snapshots.put(name.first(), snapshot);
            }
        }
        if (segments.isEmpty()) {
            state.last = state.snapshots.isEmpty() ? 0 : state.snapshots.lastKey();
            state.first = state.last + 1;
        } else {
            SegmentScan oldest = in.scan(segments.getFirst());
            InstanceRanges sound = oldest.places().instances();
            // A purge leaves out the instances that are cut, and keeps the segment's first instance in its name.
            state.first = oldest.damage().isEmpty() && !sound.isEmpty() ? sound.first() : segments.getFirst().first();
            state.last = lastOf(in, segments.getLast());
            // Records that the disk does not give now may be readable when the remnant is used.
            state.growing = segments.getLast().serial();
        }
        state.erasures.put(state.first, Bytes.EMPTY);
        return state;
    }

    private static long lastOf(Segments in, SegmentName name) throws IOException {
        Segment newest = in.of(name);
        try {
            return newest.last();
        } finally {
            in.retire(newest);
        }
    }
}
