package io.synod.acceptor;

import io.synod.protocol.Ballot;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.PromisePage;
import org.jspecify.annotations.Nullable;

/** The decisions that the safety of an acceptor rests on, one method each, so that a test can break each on purpose. */
class AcceptorRules {

    /** Returns whether a ballot may be promised: only a strictly higher one, or the same one again (rule S1). */
    boolean mayPromise(Ballot ballot, Ballot promised) {
        return ballot.isAbove(promised) || ballot.equals(promised);
    }

    /** Returns whether a batch may be accepted at a ballot: never below the promise (rule S3). */
    boolean mayAccept(Ballot ballot, Ballot promised) {
        return !ballot.isBelow(promised);
    }

    /**
     * Returns whether a store is a member, and so may promise and answer reads. The members must include this very
     * store: another store under the same acceptor id does not count (rule M6).
     */
    boolean isMember(Memberships memberships, int acceptor, StorageId own) {
        return memberships.names(acceptor, own);
    }

    /** Returns whether a store votes in an instance: only if the members that decide it include that store (rule M6). */
    boolean votesIn(Memberships memberships, int acceptor, StorageId own, long instance) {
        return memberships.votes(acceptor, own, instance);
    }

    /**
     * Returns the trim point with which an acceptor begins once it knows its members: the last instance taken over from
     * a former log. Instances that other members decided before this acceptor votes do not count as trimmed, because
     * learners may still lack them (rule M8).
     *
     * @param takenOver the last instance that was taken over, 0 for none
     * @param first the first instance that the acceptor votes in
     */
    long trimmedAtStart(long takenOver, long first) {
        return takenOver;
    }

    /**
     * Returns whether a batch is accepted although there is no room: only if a change of members needs it (rule M25).
     */
    boolean passesTheBound(boolean isOfChange) {
        return isOfChange;
    }

    /**
     * Returns the last instance that a promise page covers. A page covers only the instances that were examined for it,
     * because proposers take a covered instance without an entry as free (rule S4).
     */
    long coveredThrough(long collectedThrough, long highestAccepted) {
        return collectedThrough >= highestAccepted ? PromisePage.NOTHING_ABOVE : collectedThrough;
    }

    /**
     * Returns the highest instance that may be trimmed: no more than was asked for, and no more than the trim quorum
     * holds durably (rule S9).
     */
    long trimBound(long asked, long durableAtQuorum) {
        return Math.min(asked, durableAtQuorum);
    }

    /**
     * Returns whether fewer learners than the trim quorum are enough for a trim: only if the acceptor is nearly full
     * (rule S9).
     */
    boolean mayTrimByMin(boolean nearlyFull) {
        return nearlyFull;
    }

    /**
     * Returns how many learners must hold the instances that former members decided before these instances are trimmed.
     * Silent learners are not waited for, so that the members can change again. The result is never below the smaller
     * trim quorum {@code min} (rules S9, M22).
     *
     * @param heard how many learners were heard within a lease
     */
    int trimQuorumAfterChange(int quorum, int min, int heard) {
        return Math.max(min, Math.min(quorum, heard));
    }

    /**
     * Returns whether a learner is left out of the trim quorum: only if it has been silent for {@code goneNanos}
     * (rule S9).
     */
    boolean mayExclude(long silentNanos, long goneNanos) {
        return silentNanos >= goneNanos;
    }

    /**
     * Returns whether a learner's reports still count after a change of members: only if the previous membership had
     * the same learner at the same address (rule M21).
     */
    boolean isSameLearner(Member learner, @Nullable Membership before) {
        return before != null && before.learners().contains(learner);
    }

    /**
     * Returns whether an acceptor answers read questions. An acceptor that does not vote must not answer, because it
     * may have lost what it accepted (rule M13).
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
