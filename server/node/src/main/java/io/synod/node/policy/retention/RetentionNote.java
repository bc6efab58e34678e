package io.synod.node.policy.retention;

import io.synod.protocol.ChosenLimits;
import io.synod.role.Deterministic;
import org.jspecify.annotations.Nullable;

/**
 * What a learner remembers about retention from one start to the next.
 *
 * @param kept the limits that the learner runs with. One that is open drops nothing
 * @param configured the configuration that has had its effect; null if that is not known
 * @param isSettled false while a learner that began on a new store does not know the cluster's limits
 * @param isCarried whether the limits came with a backup or from version 0.4.0, and have yet to be compared with the
 *     log's policy. They may be later than an order in the restored log, so they raise that order
 */
@Deterministic
public record RetentionNote(ChosenLimits kept, @Nullable ChosenLimits configured, boolean isSettled,
        boolean isCarried) {

    /** A note that the learner has written itself. */
    public RetentionNote(ChosenLimits kept, @Nullable ChosenLimits configured, boolean isSettled) {
        this(kept, configured, isSettled, false);
    }
}
