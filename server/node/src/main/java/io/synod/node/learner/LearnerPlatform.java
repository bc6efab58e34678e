package io.synod.node.learner;

import io.synod.node.learner.index.IndexEngine;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.part.NodeIdentity;
import io.synod.runtime.thread.Scheduler;
import java.util.random.RandomGenerator;

/**
 * What a learner's service runs on. The simulation replaces all of it, and none of the service.
 *
 * @param random a generator that nobody can predict and that any thread may use
 */
public record LearnerPlatform(Scheduler scheduler, LogTable.Opener logTables, IndexEngine.Opener indexEngine,
        RandomGenerator random, LearnerMachines machines) {

    /** Returns the platform of production. */
    static LearnerPlatform of(NodeIdentity identity) {
        return new LearnerPlatform(Scheduler.SYSTEM, LogTable.Opener.SEGMENTS, IndexEngine.Opener.ROCKS,
                identity.secureRandom(), LearnerMachines.GENUINE);
    }
}
