package io.synod.proposer;

import io.synod.protocol.Ballot;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import org.jspecify.annotations.Nullable;

/** The decisions that the safety of a proposer rests on, one method each, so that a test can break each on purpose. */
class ProposerRules {

    /**
     * Returns whether a new report of an instance replaces the known one. The report with the higher ballot wins
     * (rule S4).
     */
    boolean supersedes(Ballot reported, Ballot known) {
        return reported.isAbove(known);
    }

    /**
     * Returns the last instance that an acceptor's promise covers. That is where its pages end, because the acceptor
     * may have accepted something above them (rule S4).
     *
     * @param covered the last instance that its pages cover
     * @param anyPage whether it has sent a page at all
     */
    long coveredThrough(long covered, boolean anyPage) {
        return anyPage ? covered : 0;
    }

    /**
     * Returns whether a promise from the store {@code own} no longer counts, because another promise names the store
     * {@code named} for the same acceptor. This happens when an earlier version has let a later store rejoin in the
     * place of {@code own} (rule S10).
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
     * Returns the instance up to which all instances are decided, given a watermark and a trim point that another node
     * named, each 0 for none. A trimmed instance is decided, not empty, so nothing may be proposed in it (rule S4).
     */
    long decidedThrough(long watermark, long trimPoint) {
        return Math.max(watermark, trimPoint);
    }

    /**
     * Returns the instance up to which a leader fills the log with no-ops. An instance that was accepted but never
     * decided would otherwise block reads until the next value is submitted (rule M14).
     *
     * @param accepted the highest instance that an acceptor names
     */
    long fillsThrough(long accepted) {
        return accepted;
    }

    /**
     * Returns how many acceptors must have trimmed all instances that the former members decided. Only then may the
     * former members be switched off and another change be made. The number is large enough that every phase-1 quorum
     * contains such an acceptor, so every later leader learns of the trim (rules M9, M10).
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
