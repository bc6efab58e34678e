package io.synod.node.policy.ownership;

import io.synod.protocol.Ids;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Memberships;

/**
 * A learner's word that it has begun a lease anew (rule W8).
 *
 * @param assuredNanos for how much longer the lease was {@linkplain AssuredLeases assured} as far as the learner knew
 */
public record LeaseReceipt(int learner, Learners among, long assuredNanos) {

    /** The learners of one membership of one log. */
    public record Learners(LogId log, int membership, Ids ids) {

        public static Learners of(Memberships known) {
            return new Learners(known.logId(), known.number(), known.newest().layout().learnerIds());
        }
    }
}
