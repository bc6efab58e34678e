package io.synod.node.policy.retention;

import java.util.List;

/** A task that an {@link ObjectKeeping} wants done. The machine must be told when the task has ended. */
public sealed interface KeepingEffect {

    /**
     * Takes the newest checkpoints of some names from the other learners, as far as those learners answer. Otherwise an
     * old snapshot with appended values would pass for newer than a snapshot that another learner has.
     */
    record Refresh(List<String> names) implements KeepingEffect {}

    /**
     * Reads the log after some checkpoints into {@link ObjectTails}, and stores the tails.
     *
     * @param bases the checkpoints, the oldest first
     * @param last the last instance to read, which the learner has stored
     */
    record Append(List<ObjectBase> bases, long last) implements KeepingEffect {}
}
