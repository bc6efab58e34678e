package io.synod.simulation.learner;

import io.synod.erasure.Erasures;
import io.synod.learner.CheckpointExchange;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.Place;
import io.synod.retention.ObjectKeeping;
import java.util.Map;

/** Makes the state machines of a learner's service. Tests of the checkers make broken ones. */
public interface ServiceMachines {

    default CheckpointExchange checkpointExchange() {
        return new CheckpointExchange();
    }

    default ObjectKeeping objectKeeping() {
        return new ObjectKeeping();
    }

    default Erasures erasures(Map<Bytes, Place> ends) {
        return new Erasures(ends);
    }

    /** Returns whether the service takes a step of its erasures. */
    default boolean takes(EraserStep step) {
        return true;
    }
}
