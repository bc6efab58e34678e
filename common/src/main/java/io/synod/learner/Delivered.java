package io.synod.learner;

import io.synod.protocol.Bytes;
import java.util.List;

/**
 * An instance was delivered. A configured learner outputs this event for every instance in order, even for instances
 * that deliver no value. The learner inside a client outputs it only for instances that deliver a value of the client's
 * own sessions.
 *
 * @param instance the instance
 * @param batch the batch that was decided in the instance
 * @param runs the values delivered at this instance, in order of delivery
 */
public record Delivered(long instance, Bytes batch, List<Run> runs) implements LearnerOutput {

    public Delivered {
        runs = List.copyOf(runs);
    }

    /** Returns how many values were delivered. */
    public int values() {
        int values = 0;
        for (int i = 0; i < runs.size(); i++) {
            values += runs.get(i).count();
        }
        return values;
    }
}
