package io.synod.learner;

import io.synod.protocol.Ballot;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.stream.Place;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The decisions that the safety of a learner rests on, one method each, so that a test can break each on purpose. */
class LearnerRules {

    /** Returns whether a vote counts towards a quorum at a ballot: only if it has that same ballot (rule S6). */
    boolean isVoteAt(Ballot vote, Ballot ballot) {
        return vote.equals(ballot);
    }

    /**
     * Returns whether an instance is decided: by a phase-2 quorum of distinct acceptors (rule S6).
     *
     * @param votes how many acceptors have accepted it at one ballot
     */
    boolean decides(int votes, int phase2) {
        return votes >= phase2;
    }

    /**
     * Returns whether a batch accepted at one ballot must be the batch decided at another. It must be if its ballot is
     * at or above the deciding ballot, because those ballots propose no other batch (Paxos Made Simple, 2.2, P2b).
     */
    boolean isDecidedBatch(Ballot accepted, Ballot decided) {
        return !accepted.isBelow(decided);
    }

    /** Returns whether a batch that a peer gives is the one that a quorum of acceptors shows to be decided (rule S7). */
    boolean isWhatWasDecided(long checksum, long decidedChecksum) {
        return checksum == decidedChecksum;
    }

    /** Returns the number below which values of a session are duplicates (rule S8). */
    long firstNew(long next) {
        return next;
    }

    /** Returns whether a block must wait for values with lower numbers (rule S8). */
    boolean waits(long firstNumber, long next) {
        return firstNumber > next;
    }

    /**
     * Returns whether a value is delivered although another was already delivered under its idempotency key: never
     * (rule S8).
     */
    boolean deliversKeyAgain() {
        return false;
    }

    /** Returns the limits of the session table: those of the log, so that all learners drop the same sessions (rule S8). */
    SessionLimits limits(SessionLimits genesis, SessionLimits own) {
        return genesis;
    }

    /**
     * Returns the sessions that a learner begins with, given those of a snapshot. Without them it would deliver
     * duplicates (rule S8).
     */
    List<Session> restoredSessions(List<Session> sessions) {
        return sessions;
    }

    /** Returns the idempotency keys that a learner begins with, given those of a snapshot (rule S8). */
    List<RememberedKeys.Remembered> restoredKeys(List<RememberedKeys.Remembered> keys) {
        return keys;
    }

    /**
     * Returns the instance up to which a learner reports that it holds the log. Only what the store has made durable
     * counts, because acceptors trim on the strength of this report (rule S9).
     */
    long durable(long delivered, long stored) {
        return stored;
    }

    /** Returns the instance up to which the log is still durable after part of it was found damaged (rule S9). */
    long durableBefore(StoreDamage damage, long durable) {
        return Math.min(durable, damage.first() - 1);
    }

    /** Returns how many acceptors must answer a read question: enough to intersect every phase-2 quorum (rule M11). */
    int answersNeeded(Quorums quorums) {
        return quorums.acceptors() - quorums.phase2() + 1;
    }

    /**
     * Returns the instance that must be delivered before a read is served. It is the highest of the {@code needed}
     * lowest answers (rule M11).
     *
     * @param answers one answer from each acceptor that has answered, in rising order; at least {@code needed}
     */
    long readsThrough(long[] answers, int needed) {
        return answers[needed - 1];
    }

    /**
     * Returns the question that serves a read which begins now. That is the next question, because the answers to the
     * question in progress may be older than the read (rule M12).
     *
     * @param newest the newest question that was sent
     */
    long servingQuestion(long newest, boolean underWay) {
        return newest + 1;
    }

    /** Returns whether an answer counts: only if the members that are asked include the store that gave it (rule M11). */
    boolean isOfMember(Membership members, int acceptor, StorageId store) {
        return members.names(acceptor, store);
    }

    /** Returns whether a read question must be asked again because the members have changed meanwhile (rule M11). */
    boolean asksAgain(int askedNumber, int newestNumber) {
        return askedNumber != newestNumber;
    }

    /** Returns which members decide an instance; null if they are not known any more (rules M1, M7). */
    @Nullable
    Membership membersOf(Memberships memberships, long instance) {
        return memberships.at(instance);
    }

    /** Returns whether the values that wait for lower numbers take more room than learners may buffer (rule L2). */
    boolean exceedsBuffered(long cost) {
        return cost > SessionLimits.BUFFERED_TOTAL_BYTES_MAX;
    }

    /**
     * Returns the floor after the table has dropped a stream that ended at {@code dropped}. The floor rises to that
     * place, because a forgotten stream now has a value there (rule T5).
     */
    Place floorAfter(Place floor, Place dropped) {
        return dropped;
    }

    /** Returns the floor that a learner begins with, given that of a snapshot (rule T11). */
    Place restoredFloor(Place floor) {
        return floor;
    }

    /** Returns whether a condition holds on a stream that is not remembered: only above the floor (rule T5). */
    boolean holdsForForgotten(Place since, Place floor) {
        return floor.isBefore(since);
    }

    /** Returns whether an append that arrives before its turn is judged at once: never, since values before it may change its streams (rule T1). */
    boolean judgesOnArrival() {
        return false;
    }

    /**
     * Returns whether an append's key is looked at before its conditions: always, because otherwise a repeated append
     * would conflict with its own values (rule T4).
     */
    boolean looksAtKeyFirst() {
        return true;
    }

    /** Returns whether an append moves its consumers: only if its conditions hold (rule T3). */
    boolean moves(boolean holds) {
        return holds;
    }

    /**
     * Returns how many values of a successful append are delivered. All are, whatever the window, because the whole
     * append takes only one number in its session (rule T2).
     *
     * @param window how many numbers its session may have outstanding
     */
    int valuesDelivered(int values, int window) {
        return values;
    }
}
