package io.synod.simulation.learner;

import io.synod.learner.CheckpointExchange;
import io.synod.retention.ObjectKeeping;

/** Makes the state machines of a learner's service. Tests of the checkers make broken ones. */
public interface ServiceMachines {

    default CheckpointExchange checkpointExchange() {
        return new CheckpointExchange();
    }

    default ObjectKeeping objectKeeping() {
        return new ObjectKeeping();
    }
}
