package io.synod.node.reading;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogPosition;
import io.synod.response.Problem;
import io.synod.response.ProblemType;
import java.net.HttpURLConnection;
import org.jspecify.annotations.Nullable;

/** Why a part of the delivered log cannot be read here. */
public final class ReadProblems {

    private ReadProblems() {}

    public static ProblemException gone(PositionGoneException gone) {
        Long checkpoint = gone.checkpoint();
        Long named = gone.namedCheckpoint();
        ProblemException problem = ProblemException.gone(gone.getMessage()
                + (checkpoint == null && named == null ? "; there is no checkpoint" : "")
                + (checkpoint == null ? "" : "; the newest checkpoint is at " + checkpoint)
                + (named == null ? "" : "; the newest checkpoint with a name is at " + named))
                .with("firstInstance", gone.firstInstance()).with("checkpoint", checkpoint);
        return gone.isElsewhere() ? problem.elsewhere() : problem;
    }

    /** The detail fits into a close frame. */
    public static ProblemException damaged(RecordDamagedException damage) {
        InstanceRanges.Range hole = damage.hole();
        String range = hole.count() == 1 ? "instance " + hole.first() + " is "
                : "instances " + hole.first() + " to " + hole.last() + " are ";
        ProblemException problem = new ProblemException(HttpURLConnection.HTTP_INTERNAL_ERROR, ProblemType.DAMAGED,
                range + (damage.isLost() ? Problem.LOST : "damaged here, so ask another learner")
                        + "; the log continues at " + (hole.last() + 1))
                .with("damagedInstance", damage.instance()).with("damagedFrom", hole.first())
                .with("continuesAt", hole.last() + 1).with("lost", damage.isLost());
        return damage.isLost() ? problem : problem.elsewhere();
    }

    /**
     * Refuses a position of another log than the one that is delivered here.
     *
     * @param logId names the log that the position is one of; null if the caller did not say
     */
    public static void requireSameLog(DeliveredLog log, @Nullable String logId, LogPosition position) {
        if (log.isOther(logId, position)) {
            throw ProblemException.conflict(ProblemType.OTHER_LOG,
                    "this learner delivers log " + log.logId() + ", but the position belongs to log " + logId);
        }
    }
}
