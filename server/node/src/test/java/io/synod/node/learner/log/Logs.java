package io.synod.node.learner.log;

import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.MemoryLearnerStore;
import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.SessionId;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.stream.StreamFilter;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Makes delivered logs without a learner around them, and the interests of their followers. */
public final class Logs {

    /** Every instance wakes the follower. */
    public static final Interest EVERY_INSTANCE = interestIn(null, null);

    private Logs() {}

    /** Returns the interest of a follower that only the wanted values wake. */
    public static Interest interestIn(@Nullable SessionId session, @Nullable StreamFilter streams) {
        return new Interest(session, streams, false, Long.MAX_VALUE, null);
    }

    /** Creates a log that is only in memory. */
    public static DeliveredLog inMemory(int instancesMax, long bytesMax) {
        return onStore(instancesMax, bytesMax, new MemoryLearnerStore(StorageId.UNKNOWN));
    }

    /** Creates a log that stands alone on a store. */
    public static DeliveredLog onStore(int instancesMax, long bytesMax, LearnerStore store) {
        return new DeliveredLog(instancesMax, bytesMax, store, null, new LogSources() {}, Erasures::new);
    }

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
