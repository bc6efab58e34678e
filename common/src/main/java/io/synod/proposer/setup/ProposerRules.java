package io.synod.proposer.setup;

import io.synod.protocol.Ballot;
import io.synod.protocol.Levels;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import org.jspecify.annotations.Nullable;

/**
 * The decisions on which the safety of a proposer depends. Each decision is a method, so that a test can override the
 * method and break the rule on purpose.
 */
public class ProposerRules {

    /**
     * Decides between two values that promises report for the same instance, and returns true if the newly reported
     * value wins. The value with the higher ballot wins (rule S4).
     */
    public boolean supersedes(Ballot reported, Ballot known) {
        return reported.isAbove(known);
    }

    /**
     * Returns the last instance that an acceptor's promise covers. The promise covers only the instances of the pages
     * received so far, because the acceptor may have accepted values in later instances (rule S4).
     *
     * @param covered the last instance that the acceptor's pages cover
     * @param anyPage whether the acceptor has sent a page at all
     */
    public long coveredThrough(long covered, boolean anyPage) {
        return anyPage ? covered : 0;
    }

    /**
     * Returns whether another acceptor's promise shows that acceptor A's store has been replaced. The promise from A's
     * former store then no longer counts (rule S10). This can happen if A rejoined under an earlier version of Synod.
     *
     * @param named A's storage id according to another acceptor's promise
     * @param own A's storage id according to A's own promise
     */
    public boolean contradicts(StorageId named, StorageId own) {
        return named.isKnown() && named.generation() >= own.generation() && !named.equals(own);
    }

    /**
     * Returns whether a promise counts. It counts only if it comes from the store that the present membership lists for
     * the acceptor (rule M5).
     */
    public boolean isOfMember(Membership members, int acceptor, StorageId store) {
        return members.names(acceptor, store);
    }

    /** Returns the membership that decides an instance; null if that membership is no longer known (rule M1). */
    public @Nullable Membership membersOf(Memberships memberships, long instance) {
        return memberships.at(instance);
    }

    /**
     * Returns the instance up to which all instances are decided, given another node's watermark and trim point. Either
     * argument is 0 if it is not known. A trimmed instance looks empty but is decided, so nothing may be proposed in it
     * (rule S4).
     */
    public long decidedThrough(long watermark, long trimPoint) {
        return Math.max(watermark, trimPoint);
    }

    /**
     * Returns the instance up to which a leader fills the log with no-ops. An instance that was accepted but never
     * decided would otherwise block reads until the next value is submitted (rule M14).
     *
     * @param accepted the highest instance in which an acceptor has accepted a batch
     */
    public long fillsThrough(long accepted) {
        return accepted;
    }

    /**
     * Returns whether a leader holds values back because it expects to know the log's time soon. A replicated object
     * would run a command without a timestamp at the object's last time, which may be long ago (rule C2).
     *
     * @param awaitedUntilNanos see {@link io.synod.proposer.leader.LogClock#awaitedUntilNanos}
     */
    public boolean waitsForTime(long awaitedUntilNanos, long nowNanos) {
        return nowNanos < awaitedUntilNanos;
    }

    /**
     * Returns whether an erasure may be proposed in an instance of a protocol level. At a lower level the entry is
     * malformed (rule E1).
     */
    public boolean proposesErasuresAt(int level) {
        return level >= Levels.BOUND;
    }

    /**
     * Returns how many acceptors must trim the former members' instances before a change of members is complete. Until
     * then, the former members must keep running, and no other change may begin. The number is just large enough that
     * every phase-1 quorum contains an acceptor that has trimmed. Every later leader therefore learns of the trim in
     * its phase 1 (rules M9, M10).
     */
    public int trimmedBeforeChange(Quorums quorums) {
        return quorums.acceptors() - quorums.phase1() + 1;
    }

    /**
     * Returns whether the leader refuses a change of members that fails {@code MemberChecks}. There are three checks
     * (rules M9, M22). Each added or moved node must answer at its address. A proposer of the new membership must be
     * running. Enough of the remaining learners must hold the trimmed instances.
     */
    public boolean checksAllRoles() {
        return true;
    }

    /**
     * Returns whether an instance is decided, which takes the votes of a phase-2 quorum of distinct acceptors
     * (rule S6).
     *
     * @param votes the acceptors that have accepted the instance at one ballot, as a bit set
     */
    public boolean decides(int votes, int phase2) {
        return Integer.bitCount(votes) >= phase2;
    }
}
