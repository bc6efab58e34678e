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
     * Returns whether a store belongs to the members, and so promises, and answers reads: only if they include it, not any other under the
     * acceptor's id (rule M6).
     */
    boolean isMember(Memberships memberships, int acceptor, StorageId own) {
        return memberships.names(acceptor, own);
    }

    /** Returns whether a store votes in an instance: only if the members that decide it include that store (rule M6). */
    boolean votesIn(Memberships memberships, int acceptor, StorageId own, long instance) {
        return memberships.votes(acceptor, own, instance);
    }

    /**
     * Returns up to where an acceptor that is told of its members calls the log trimmed: as far as the log was taken over from a former one.
     * What others decide before it votes learners may still lack (rule M8).
     *
     * @param takenOver the last instance that was taken over, 0 for none
     * @param first the first instance that the acceptor votes in
     */
    long trimmedAtStart(long takenOver, long first) {
        return takenOver;
    }

    /** Returns whether a batch is accepted where there is no room: only one that a change of members needs (rule M25). */
    boolean passesTheBound(boolean isOfChange) {
        return isOfChange;
    }

    /** Returns up to where a page of a promise covers: no further than was looked at, since proposers build on it (rule S4). */
    long coveredThrough(long collectedThrough, long highestAccepted) {
        return collectedThrough >= highestAccepted ? PromisePage.NOTHING_ABOVE : collectedThrough;
    }

    /** Returns up to where may be trimmed: no more than was asked for, and no more than the trim quorum has durably (rule S9). */
    long trimBound(long asked, long durableAtQuorum) {
        return Math.min(asked, durableAtQuorum);
    }

    /** Returns whether fewer learners than the trim quorum are enough: only where there is hardly room for new instances (rule S9). */
    boolean mayTrimByMin(boolean nearlyFull) {
        return nearlyFull;
    }

    /**
     * Returns how many learners must hold what former members decided before it is trimmed. Those that are silent are not
     * waited for, so that members can change again, but never fewer count than the smaller quorum (rules S9, M22).
     *
     * @param heard how many learners were heard within a lease
     */
    int trimQuorumAfterChange(int quorum, int min, int heard) {
        return Math.max(min, Math.min(quorum, heard));
    }

    /** Returns whether a learner is left out of the trim quorum: only if it has been silent for so long (rule S9). */
    boolean mayExclude(long silentNanos, long goneNanos) {
        return silentNanos >= goneNanos;
    }

    /** Returns whether what a learner reported still counts with other members: only if it was one before, at the same place (rule M21). */
    boolean isSameLearner(Member learner, @Nullable Membership before) {
        return before != null && before.learners().contains(learner);
    }

    /** Returns whether an acceptor answers read questions: not unless it votes, since it may have lost what it accepted (rule M13). */
    boolean answersReads(AcceptorBeacon.Status status) {
        return status == AcceptorBeacon.Status.VOTING;
    }

    /** Returns whether a log is formed: by all acceptors, since fewer could forget it together (rule S10). */
    boolean completesForming(int othersAgreed, int others) {
        return othersAgreed == others;
    }
}
