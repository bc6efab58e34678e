package io.synod.node.learner;

import io.synod.learner.state.LogRetention;
import io.synod.node.policy.erasure.Erasures;
import io.synod.node.policy.exchange.CheckpointExchange;
import io.synod.node.policy.repair.Scrub;
import io.synod.node.policy.retention.LearnerRetention;
import io.synod.node.policy.retention.ObjectKeeping;
import io.synod.node.policy.retention.RetentionNote;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import java.util.Map;

/** Makes the state machines around a learner. The simulation's mutants make broken ones. */
public interface LearnerMachines {

    /** The machines of production. */
    LearnerMachines GENUINE = new LearnerMachines() {};

    default CheckpointExchange checkpointExchange() {
        return new CheckpointExchange();
    }

    /** A simulated run is too short for the usual pace. */
    default Scrub.Pace scrubPace() {
        return Scrub.Pace.USUAL;
    }

    default ObjectKeeping objectKeeping() {
        return new ObjectKeeping();
    }

    default LearnerRetention retention(LearnerRetention.Settings settings, RetentionNote note, LogRetention log) {
        return new LearnerRetention(settings, note, log);
    }

    /** @param ends an empty map, in which the result keeps the end of each erased stream */
    default Erasures erasures(Map<Bytes, LogPosition> ends) {
        return new Erasures(ends);
    }
}
