package io.synod.node.proposer;

import io.synod.logging.Logger;
import io.synod.node.policy.retention.RemovalGuard;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Membership;
import io.synod.retention.Holding;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Asks the learners what they hold before one of them leaves, and lets a {@link RemovalGuard} judge. Thread-safe.
 *
 * @param presumesDisks whether a learner that does not answer is taken to have a disk
 */
public record LeavingLearners(Survey survey, boolean presumesDisks) {

    private static final Logger log = Logger.of(LeavingLearners.class);

    /** Carries the questions. */
    @FunctionalInterface
    public interface Survey {
        /** Returns the holdings of those learners that answer in time. A learner that moves is asked where it goes. */
        Map<NodeId, Holding> ask(Membership present, Membership next) throws InterruptedException;
    }

    /** Returns the learners that a change removes or moves. */
    static List<NodeId> of(Membership present, Membership next) {
        return present.layout().learnerNodes().stream().filter(learner -> !next.nodes().contains(learner)
                || !present.addressOf(learner).equals(next.addressOf(learner))).toList();
    }

    /**
     * What the learners' answers say about a change.
     *
     * @param objection why the change must not be made; null if it may
     * @param warning what the operator must check instead, if no learner has answered; otherwise null
     */
    record Finding(@Nullable String objection, @Nullable String warning) {}

    /**
     * Judges a change.
     *
     * @param trimmed the instance up to which only learners have the log
     */
    Finding judge(Membership present, Membership next, long trimmed) throws InterruptedException {
        Map<NodeId, Holding> holdings = survey.ask(present, next);
        if (holdings.isEmpty()) {
            // A deployment may have no way from a proposer to the learners' HTTP ports.
            String warning = "no learner has told the leader what it holds, so keep the data of " + of(present, next)
                    + " until 'synod retention' shows that another learner begins as early. To ask, a proposer needs"
                    + " the learners' paxos.security.http-token-file and paxos.learner.peers";
            log.warn("A learner may leave with the last copy of a part of the log: {}", warning);
            return new Finding(null, warning);
        }
        RemovalGuard guard = new RemovalGuard(next.layout().learnerNodes(), holdings, trimmed, presumesDisks);
        return new Finding(
                of(present, next).stream().map(guard::objection).filter(Objects::nonNull).findFirst().orElse(null),
                null);
    }
}
