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
        long serial = names.stream().mapToLong(SegmentName::serial).max().orElse(0);
        StateFiles stateFiles = new StateFiles(directory);
        StoreState state = stateFiles.read();
        state = state != null ? state : emptyState(directory, identity, names, serial);
        FoundLog found = FoundLog.in(directory, state, stateFiles.marked(state));
        LogFiles files = new LogFiles(found, stateFiles, owner, segmentBytes,
                Math.max(serial, state.highest) + SERIALS_SKIPPED);
        try {
            // After a failed sync, the system may show names and bytes that the disk lacks. They are written anew.
            StoreFiles.syncDirectory(directory);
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
    private static StoreState emptyState(Path directory, StoreIdentity identity, List<SegmentName> names, long serial) {
        logger.error("Both copies of the state in {} are damaged or missing. The learner takes its log again, from the"
                + " other files there and from the other members", directory);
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
        if (isTorn || found.last() > found.marked()) {
            new Rewrites(files).replace(newest, scan, Collections.emptyNavigableMap());
        } else if (!scan.isFull() && last == found.last() && FoundLog.mayGrow(newest, found.state())) {
            files.resume(newest, scan.places(), scan.bytes());
        }
    }
}
