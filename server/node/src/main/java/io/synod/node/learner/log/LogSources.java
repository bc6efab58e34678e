package io.synod.node.learner.log;

import io.synod.checkpoint.Checkpoint;
import io.synod.node.policy.retention.KeptBeginning;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.stream.StreamFilter;
import io.synod.runtime.thread.Scheduler;
import java.util.List;

/**
 * Answers what a read of the {@link DeliveredLog} needs from the rest of the learner. The parts that answer are built
 * on that log, so the log asks only during reads. The defaults suit a log that stands alone. Thread-safe.
 */
public interface LogSources {

    /** Returns what selects the values of a filter for one reader. */
    default Selection select(StreamFilter filter) {
        return filter::matches;
    }

    /**
     * Judges an epoch by a state that includes every instance of the delivered log.
     *
     * @throws ProblemException of the type {@code FENCED} if the consumer has a higher epoch
     */
    default void requireEpoch(String consumer, long epoch) throws InterruptedException {}

    /** Returns the clock and the waits of readers. */
    default Scheduler scheduler() {
        return Scheduler.SYSTEM;
    }

    /** Returns the newest checkpoint of each name, for a reader whose position is gone. */
    default List<Checkpoint> newestCheckpoints() {
        return List.of();
    }

    /** Returns the result of {@link KeptBeginning#of}. */
    default long keptFrom() {
        return Long.MAX_VALUE;
    }

    /** Returns the kept instances that no learner has. */
    default InstanceRanges lost() {
        return InstanceRanges.NONE;
    }

    /** Returns the lost instances that an operator has given up. Every read of a stream calls this method. */
    default InstanceRanges givenUp() {
        return InstanceRanges.NONE;
    }
}
