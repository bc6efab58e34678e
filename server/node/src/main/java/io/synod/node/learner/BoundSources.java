package io.synod.node.learner;

import io.synod.checkpoint.Checkpoint;
import io.synod.node.learner.call.Consumers;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.LogSources;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.repair.PeerHoldings;
import io.synod.node.policy.retention.KeptBeginning;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.stream.StreamFilter;
import io.synod.runtime.thread.Scheduler;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Answers the questions that a read of the log has for the parts that are built on that log. This is the one cycle
 * among a learner's parts, so the answering parts are bound last, before the node starts. Thread-safe.
 */
final class BoundSources implements LogSources {

    private record Parts(StreamIndex index, Consumers consumers, Checkpoints checkpoints, PeerHoldings holdings,
            LearnerServiceSettings settings) {}

    private final Scheduler scheduler;
    private volatile @Nullable Parts parts;

    BoundSources(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    void bind(StreamIndex index, Consumers consumers, Checkpoints checkpoints, PeerHoldings holdings,
            LearnerServiceSettings settings) {
        parts = new Parts(index, consumers, checkpoints, holdings, settings);
    }

    private Parts parts() {
        return Objects.requireNonNull(parts, "the log is read before the learner is put together");
    }

    @Override
    public Selection select(StreamFilter filter) {
        return parts().index.select(filter);
    }

    @Override
    public void requireEpoch(String consumer, long epoch) throws InterruptedException {
        parts().consumers.requireEpoch(consumer, epoch);
    }

    @Override
    public Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public List<Checkpoint> newestCheckpoints() {
        return parts().checkpoints.newestOfEach();
    }

    @Override
    public long keptFrom() {
        Parts bound = parts();
        return KeptBeginning.of(bound.holdings.own(), bound.holdings::remembered, bound.settings.reliesOnOtherDisks());
    }

    @Override
    public InstanceRanges lost() {
        return parts().holdings.census().lost();
    }

    @Override
    public InstanceRanges givenUp() {
        Parts bound = parts();
        return bound.settings.skipThrough().getAsLong() == 0 ? InstanceRanges.NONE
                : bound.holdings.own().holes().intersection(bound.holdings.census().givenUp());
    }
}
