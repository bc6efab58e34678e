package io.synod.simulation.learner;

import io.synod.node.learner.LearnerMachines;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.option.Options;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Phase;
import io.synod.simulation.world.Trace;

/**
 * What the learners' services, the faults and the operators of a run share.
 *
 * @param faulty lasts until the heal
 * @param busy lasts until users rest
 */
public record Surroundings(
        Options options,
        LearnerMachines machines,
        EventQueue events,
        Phase faulty,
        Phase busy,
        LearnerHttp http,
        ClusterChecker checker,
        KeepingCheck keepingCheck,
        RetentionCheck retentionCheck,
        SkipCheck skipCheck,
        CopiesCheck copiesCheck,
        VouchingCheck vouchingCheck,
        ErasureCheck erasureCheck,
        Checks checks,
        FaultCounters faults,
        Trace trace) {}
