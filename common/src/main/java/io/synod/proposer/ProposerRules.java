package io.synod.proposer;

import io.synod.protocol.Ballot;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import org.jspecify.annotations.Nullable;

/** The decisions that the safety of a proposer rests on, one method each, so that a test can break each on purpose. */
class ProposerRules {

    /** Returns whether of two reports of an instance the first is proposed again: the one of the higher ballot (rule S4). */
    boolean supersedes(Ballot reported, Ballot known) {
        return reported.isAbove(known);
    }

    /**
     * Returns up to which instance an acceptor has told everything: as far as its pages go, since above them it may have accepted
     * something (rule S4).
     *
     * @param covered the last instance that its pages cover
     * @param anyPage whether it has sent a page at all
     */
    long coveredThrough(long covered, boolean anyPage) {
        return anyPage ? covered : 0;
    }

    /**
     * Returns whether the promise of an acceptor of storage id {@code own} counts no more, given what another promise calls that
     * acceptor: an earlier build has let a later store rejoin in its place (rule S10).
     */
    boolean contradicts(StorageId named, StorageId own) {
        return named.isKnown() && named.generation() >= own.generation() && !named.equals(own);
    }

    /** Returns whether a promise counts: only if the members that decide now include the store that gave it (rule M5). */
    boolean isOfMember(Membership members, int acceptor, StorageId store) {
        return members.names(acceptor, store);
    }

    /** Returns which members decide an instance; null if they are not known any more (rule M1). */
    @Nullable
    Membership membersOf(Memberships memberships, long instance) {
        return memberships.at(instance);
    }

    /**
     * Returns the instance up to which all is decided, given a watermark and a trim point that somebody named, 0 for none: trimmed is
     * not empty, so nothing is proposed there (rule S4).
     */
    long decidedThrough(long watermark, long trimPoint) {
        return Math.max(watermark, trimPoint);
    }

    /**
     * Returns up to where a leader fills up with no-ops: an accept that nobody decided would keep reads waiting for as long as no value
     * comes (rule M14).
     *
     * @param accepted the highest instance that an acceptor names
     */
    long fillsThrough(long accepted) {
        return accepted;
    }

    /**
     * Returns how many acceptors must have trimmed all that former members decided before these may be switched off and another change made:
     * so many that every later leader hears of it (rules M9, M10).
     */
    int trimmedBeforeChange(Quorums quorums) {
        return quorums.acceptors() - quorums.phase1() + 1;
    }

    /** Returns whether a change needs every new node at its address, a proposer that runs, and a learner with the log (rules M9, M22). */
    boolean checksAllRoles() {
        return true;
    }

    /**
     * Returns whether an instance is decided: by a phase-2 quorum of distinct acceptors (rule S6).
     *
     * @param votes the acceptors that have accepted it at one ballot, as a bit set
     */
    boolean decides(int votes, int phase2) {
        return Integer.bitCount(votes) >= phase2;
    }
}
