package io.synod.cli.backup;

import io.synod.cli.remote.NodeView;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.Levels;
import io.synod.retention.Holding;

/** What one learner says about the part of the log that it has. */
sealed interface ReportedLog {

    /** Says why a learner has given no figures. */
    enum Untold implements ReportedLog {
        /** The learner has no disk. */
        IN_MEMORY,
        /** The learner is down, hangs or answers with an error, so it may have any part of the log. */
        UNHEARD
    }

    /**
     * What a learner with a disk holds.
     *
     * @param isInLog whether the policy is decided in the log
     */
    record Stored(Holding holding, boolean isInLog) implements ReportedLog {}

    /** Returns what a learner states in its view. */
    static ReportedLog of(NodeView view) {
        Holding stated = view.holding();
        LearnerView role = view.learner();
        if (stated == null) {
            return Untold.UNHEARD;
        }
        return stated.hasDisk() ? new Stored(stated, role != null && role.level() >= Levels.RETENTION)
                : Untold.IN_MEMORY;
    }
}
