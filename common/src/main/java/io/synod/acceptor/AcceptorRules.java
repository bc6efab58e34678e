package io.synod.acceptor;

import io.synod.protocol.Ballot;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.PromisePage;
import org.jspecify.annotations.Nullable;

/**
 * The decisions on which the safety of an acceptor depends. Each decision is a method, so that a test can override the
 * method and break the rule on purpose.
 */
class AcceptorRules {

    /** Returns whether a ballot may be promised. It must be above the promised ballot, or equal to it (rule S1). */
    boolean mayPromise(Ballot ballot, Ballot promised) {
        return ballot.isAbove(promised) || ballot.equals(promised);
    }

    /** Returns whether a batch may be accepted at a ballot. The ballot must not be below the promise (rule S3). */
    boolean mayAccept(Ballot ballot, Ballot promised) {
        return !ballot.isBelow(promised);
    }

    /**
     * Returns whether an acceptor is a member, and so may promise and answer reads. The memberships must name the
     * acceptor's storage id {@code own}. Another store under the same acceptor id does not count (rule M6).
     */
    boolean isMember(Memberships memberships, int acceptor, StorageId own) {
        return memberships.names(acceptor, own);
    }

    /** Returns whether a store votes in an instance. It votes only if the instance's membership names it (rule M6). */
    boolean votesIn(Memberships memberships, int acceptor, StorageId own, long instance) {
        return memberships.votes(acceptor, own, instance);
    }

    /**
     * Returns an acceptor's initial trim point: the last instance that the acceptor's log took over from a former log.
     * The trim point is not raised to just below {@code first}, although the acceptor never votes below that instance
     * (rule M8). A trim point tells other nodes that learners hold the trimmed instances, but learners may still lack
     * the instances that were decided before this acceptor joined.
     *
     * @param takenOver the last instance that was taken over, 0 for none
     * @param first the first instance that the acceptor votes in
     */
    long trimmedAtStart(long takenOver, long first) {
        return takenOver;
    }

    /**
     * Returns whether a batch is accepted although the acceptor is full. That is allowed only for the batches that a
     * change of members needs (rule M25).
     */
    boolean passesTheBound(boolean isOfChange) {
        return isOfChange;
    }

    /**
     * Returns the last instance that a promise page covers. A page may cover only the instances that the acceptor
     * examined while building the page. If a covered instance has no entry in the page, the proposer concludes that
     * this acceptor accepted nothing there (rule S4).
     */
    long coveredThrough(long collectedThrough, long highestAccepted) {
        return collectedThrough >= highestAccepted ? PromisePage.NOTHING_ABOVE : collectedThrough;
    }

    /**
     * Returns the highest instance that may be trimmed. A learner must have asked to trim that instance, and the trim
     * quorum of learners must hold it durably (rule S9).
     */
    long trimBound(long asked, long durableAtQuorum) {
        return Math.min(asked, durableAtQuorum);
    }

    /**
     * Returns whether a trim may go ahead with fewer learners than the trim quorum. That is allowed only if the
     * acceptor is nearly full (rule S9).
     */
    boolean mayTrimByMin(boolean nearlyFull) {
        return nearlyFull;
    }

    /**
     * Returns the trim quorum for an instance that former members decided. That many learners must hold the instance
     * before it is trimmed. The acceptor does not wait for silent learners, because the next change of members cannot
     * begin until this trim is done. The result is never below the smaller trim quorum {@code min} (rules S9, M22).
     *
     * @param heard how many learners were heard recently, that is, within {@link AcceptorSettings#leaseNanos}
     */
    int trimQuorumAfterChange(int quorum, int min, int heard) {
        return Math.max(min, Math.min(quorum, heard));
    }

    /**
     * Returns whether trimming may stop waiting for a learner. That is allowed only if the learner has been silent for
     * {@code goneNanos} (rule S9).
     */
    boolean mayExclude(long silentNanos, long goneNanos) {
        return silentNanos >= goneNanos;
    }

    /**
     * Returns whether a learner's reports still count after a change of members. They count only if the previous
     * membership had the same learner at the same address (rule M21).
     */
    boolean isSameLearner(Member learner, @Nullable Membership before) {
        return before != null && before.learners().contains(learner);
    }

    /**
     * Returns whether an acceptor answers read questions, with which a learner finds out which instance a linearizable
     * read must wait for. Only a voting acceptor may answer, because any other acceptor may have lost batches that it
     * had accepted (rule M13).
     */
    boolean answersReads(AcceptorBeacon.Status status) {
        return status == AcceptorBeacon.Status.VOTING;
    }

    /**
     * Returns whether enough acceptors agree to form a log. All must agree, because a smaller group could lose its
     * stores together and then form a second log (rule S10).
     */
    boolean completesForming(int othersAgreed, int others) {
        return othersAgreed == others;
    }
}
