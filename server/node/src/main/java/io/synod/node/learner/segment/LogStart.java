package io.synod.node.learner.segment;

import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/** Opens the files of a log for changes, whatever a crash, a failed sync or damage has left (rule G6). */
final class LogStart {

    private static final Logger logger = Logger.of(SegmentedLog.class);

    /** The last process may have given serial numbers to segments that are missing now, and may come back. */
    private static final long SERIALS_SKIPPED = 1_000_000;

    private LogStart() {}

    static LogFiles open(Path directory, StoreIdentity identity, LogOwner owner, int segmentBytes) throws IOException {
        List<SegmentName> names = SegmentName.allIn(directory);
        for (SegmentName name : names) {
            // A wrong owner would otherwise show only when somebody reads the file.
            directory.getFileSystem().provider().checkAccess(name.in(directory), AccessMode.READ);
        }
        StateFiles stateFiles = new StateFiles(directory);
        StoreState stored = stateFiles.read();
        StoreState state = stored != null ? stored : emptyState(directory, identity, names);
        FoundLog found = FoundLog.in(directory, state, stateFiles.marked(state));
        long serial = found.segments().all().stream().mapToLong(segment -> segment.name().serial())
                .reduce(state.highest, Math::max);
        LogFiles files = new LogFiles(found, stateFiles, owner, segmentBytes, serial + SERIALS_SKIPPED);
        try {
            // After a failed sync, the system may show names and bytes that the disk lacks. They are written anew.
            StoreFiles.syncDirectory(directory);
            if (stored != null) {
                stateFiles.writeNewestAnew();
            }
            settleEnd(found, files);
            files.publish();
            files.strays.sortOut(files.state, files.last);
            return files;
        } catch (IOException | RuntimeException e) {
            files.closeTail();
            files.segments.close();
            throw e;
        }
    }

    /** Without a state nobody knows which erasures the files lack. So all of them become remnants of an empty log. */
    private static StoreState emptyState(Path directory, StoreIdentity identity, List<SegmentName> names) {
        logger.error("Both copies of the state in {} are damaged or missing. The learner takes its log again, from the"
                + " other files there and from the other members", directory);
        long serial = names.stream().mapToLong(SegmentName::serial).max().orElse(0);
        StoreState state = new StoreState(identity);
        state.number = serial + SERIALS_SKIPPED;
        state.highest = serial;
        state.log = SegmentedCopy.newestLog(names);
        return state;
    }

    private static void settleEnd(FoundLog found, LogFiles files) throws IOException {
        Segment newest = files.segments.at(Long.MAX_VALUE);
        SegmentScan scan = found.end();
        if (newest == null || scan == null) {
            return;
        }
        long last = scan.places().last();
        boolean isTorn = last > found.last() || last < newest.first() || !scan.isFull() && !scan.endsWithRecord();
        boolean mayGrow = FoundLog.mayGrow(newest, found.state());
        // The mark covers records, and only a state shows that a table was durable.
        boolean mayBeUnsynced = found.last() > found.marked() || mayGrow && scan.isFull();
        // A table that a damaged segment gets later would hide the damaged bytes from an erasure.
        if (isTorn || mayBeUnsynced || !scan.isFull() && !scan.damage().isEmpty()) {
            new Rewrites(files).replace(newest, scan, Collections.emptyNavigableMap());
        } else if (mayGrow && last == found.last()) {
            files.resume(newest, scan.places(), scan.bytes());
        }
    }
}
