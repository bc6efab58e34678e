package io.synod.node.learner.segment;

import io.synod.file.StoreFiles;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The segments of a store on which no learner runs. Thread-safe. */
public final class SegmentedCopy implements LogCopy {

    private final FoundLog found;
    private final Snapshots snapshots;

    private SegmentedCopy(FoundLog found) {
        this.found = found;
        this.snapshots = new Snapshots(found.segments());
    }

    /**
     * Opens the directory of a log. Without a state, the files count as lacking every erasure.
     *
     * @throws IOException if the host keeps the files from being read, or none of them says whose they are
     */
    public static SegmentedCopy open(Path directory) throws IOException {
        StateFiles stateFiles = new StateFiles(directory);
        StoreState state = stateFiles.read();
        state = state != null ? state : stateOfFiles(directory);
        return new SegmentedCopy(FoundLog.in(directory, state, stateFiles.marked(state)));
    }

    private static StoreState stateOfFiles(Path directory) throws IOException {
        List<SegmentName> names = SegmentName.allIn(directory);
        for (SegmentName name : names.reversed()) {
            CommitTag tag = SegmentFormat.tagIn(directory, name);
            if (tag != null) {
                try (Segments segments = new Segments(directory, tag)) {
                    return Strays.stateOf(segments, names,
                            new StoreIdentity("", RoleType.LEARNER, 0, StorageId.UNKNOWN, tag), newestLog(names));
                }
            }
        }
        throw new IOException("no file in " + directory + " says whose it is");
    }

    /** Returns the log of the newest segment among files sorted by serial number, or else that of a snapshot. */
    static LogId newestLog(List<SegmentName> names) {
        return Stream.concat(names.reversed().stream().filter(name -> !name.isSnapshot()), names.reversed().stream())
                .map(SegmentName::log).findFirst().orElse(LogId.UNKNOWN);
    }

    @Override
    public Loaded load() throws IOException {
        return snapshots.load(found.state(), found.last());
    }

    @Override
    public byte[] read(long instance) throws IOException {
        return found.segments().read(instance);
    }

    @Override
    public byte[] readSnapshot(long instance) throws IOException {
        return snapshots.read(found.state().snapshots.get(instance));
    }

    @Override
    public void requireWhole(InstanceRanges holes, Choice choice) throws IOException {
        Segments segments = found.segments();
        StoreState state = found.state();
        if (state.identity.cluster().isEmpty()) {
            throw new IOException("both copies of the state in " + segments.directory() + " are damaged or missing");
        }
        for (Snapshots.Listed snapshot : state.snapshots.values()) {
            Path file = snapshot.name().in(segments.directory());
            if (!StoreFiles.exists(file) || choice.includes(file) && snapshots.check(snapshot.name()) == null) {
                throw new IOException(file + " is damaged or missing");
            }
        }
        for (long next = state.first; next <= found.last(); next = segments.endAt(next) + 1) {
            Segment segment = segments.at(next);
            SegmentScan scan = segment != null && choice.includes(segment.path()) ? segment.scan() : null;
            InstanceRanges present = scan != null ? scan.places().instances()
                    : segment != null ? InstanceRanges.of(next, segment.last()) : InstanceRanges.NONE;
            InstanceRanges lacking =
                    InstanceRanges.of(next, Math.min(found.last(), segments.endAt(next))).minus(present).minus(holes);
            if (!lacking.isEmpty()) {
                throw new IOException(scan == null || scan.damage().isEmpty() ? "no file has " + lacking.inWords()
                        : scan.damage());
            }
        }
    }

    @Override
    public void close() {
        found.segments().close();
    }
}
