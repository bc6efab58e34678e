package io.synod.node.learner.storage;

import io.synod.node.learner.segment.LogCopy;
import io.synod.node.learner.segment.SegmentedCopy;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.nio.file.Path;

/** Opens the log of a store on which no learner runs. */
final class LogCopies {

    private LogCopies() {}

    /** @param store the folder {@code store} of a backup, of a remnant or of a learner's data directory */
    static LogCopy open(Path store) throws IOException {
        return Conversion.isDue(store) ? OldCopy.open(store) : SegmentedCopy.open(store.resolve(StoreDirectory.LOG));
    }
}
