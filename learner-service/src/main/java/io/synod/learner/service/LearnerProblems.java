package io.synod.learner.service;

import io.synod.http.Problems;
import io.synod.learner.log.PositionGoneException;
import io.synod.learner.storage.RecordDamagedException;
import io.synod.node.problem.ProblemType;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

/** Why a part of the delivered log cannot be read here, as problems (RFC 9457). */
final class LearnerProblems {

    private LearnerProblems() {}

    static ProblemDetail gone(PositionGoneException gone) {
        Long checkpoint = gone.checkpoint();
        ProblemDetail problem = Problems.of(HttpStatus.GONE, ProblemType.GONE, gone.getMessage()
                + (checkpoint == null ? "; there is no checkpoint" : "; the newest checkpoint is at " + checkpoint));
        problem.setProperty("firstInstance", gone.firstInstance());
        problem.setProperty("checkpoint", checkpoint);
        return problem;
    }

    static ProblemDetail damaged(RecordDamagedException damage) {
        ProblemDetail problem = Problems.of(HttpStatus.INTERNAL_SERVER_ERROR, ProblemType.DAMAGED,
                "what this learner stored of instance " + damage.instance()
                        + " is damaged; another learner has it, and the log continues here after the damage");
        problem.setProperty("damagedInstance", damage.instance());
        return problem;
    }
}
