package io.synod.node.learner.index;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.runtime.thread.Scheduler;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Makes indexes as a node does. */
final class IndexRig {

    private IndexRig() {}

    static StreamIndex index(DeliveredLog log, @Nullable Path directory) {
        return new StreamIndex(log, directory, IndexEngine.Opener.ROCKS, Scheduler.SYSTEM);
    }
}
