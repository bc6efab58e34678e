package io.synod.node.learner.index;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.runtime.thread.Scheduler;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Makes indexes as a node does. */
final class IndexRig {

    private IndexRig() {}

    static StreamIndex index(DeliveredLog log, @Nullable Path directory) {
        return new StreamIndex(log, directory, IndexEngine.Opener.ROCKS, Scheduler.SYSTEM);
    }

    /** Starts the excerpts of a log, and has its readers use them. */
    static StreamExcerpts excerpts(DeliveredLog log, StreamIndex index, Path data, LongSupplier freeBytes) {
        StreamExcerpts excerpts = new StreamExcerpts(log, index, data, IndexEngine.Opener.ROCKS,
                new ExcerptRoom(freeBytes, 0, Scheduler.SYSTEM), Scheduler.SYSTEM);
        log.excerptBy(excerpts);
        excerpts.start();
        return excerpts;
    }
}
