package io.synod.node.learner.log;

import io.synod.node.learner.storage.MemoryLearnerStore;
import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.stream.StreamFilter;
import java.util.function.Function;

/** Makes delivered logs in memory that have more around them than a log that stands alone. */
public final class Logs {

    private Logs() {}

    public static DeliveredLog continuing(Continuation former) {
        return new DeliveredLog(8, 1_000_000, new MemoryLearnerStore(StorageId.UNKNOWN), former, new LogSources() {},
                Erasures::new);
    }

    public static DeliveredLog selectingBy(int instancesMax, Function<StreamFilter, Selection> index) {
        LogSources sources = new LogSources() {
            @Override
            public Selection select(StreamFilter filter) {
                return index.apply(filter);
            }
        };
        return new DeliveredLog(instancesMax, Long.MAX_VALUE, new MemoryLearnerStore(StorageId.UNKNOWN), null, sources,
                Erasures::new);
    }
}
