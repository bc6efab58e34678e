package io.synod.learner.output;

import io.synod.protocol.LogId;
import org.jspecify.annotations.Nullable;

/** A change of a learner's state that the service should log. */
public sealed interface LearnerNotice extends LearnerOutput {

    /**
     * The learner has registered at an acceptor for the first time since the learner or the acceptor started.
     *
     * @param acceptor the acceptor's id
     * @param logId the acceptor's log, or {@link LogId#UNKNOWN} while that log is not formed
     * @param values whether the acceptor sends batches, and not only votes
     */
    record Registered(int acceptor, LogId logId, boolean values) implements LearnerNotice {}

    /**
     * The learner now asks a different acceptor for batches.
     *
     * @param from the id of the acceptor that was asked before
     * @param to the id of the acceptor that is asked from now on
     * @param reason why, in a few words
     */
    record SourceChanged(int from, int to, String reason) implements LearnerNotice {}

    /**
     * A gap is closed: the instances that the learner had to request from the acceptors are now delivered.
     *
     * @param first the first instance of the gap
     * @param last the highest instance known to be decided when the learner last asked for the missing instances
     * @param nanos how long delivery waited for the missing instances, in nanoseconds
     */
    record GapRepaired(long first, long last, long nanos) implements LearnerNotice {}

    /**
     * The learner asked the proposers to propose some instances again. The instances are known to be decided, but the
     * votes that the learner has do not form a quorum at any ballot.
     *
     * @param first the first instance asked for
     * @param last the last instance asked for
     */
    record ReproposeAsked(long first, long last) implements LearnerNotice {}

    /**
     * Idempotency keys were forgotten before they expired, because the key table is full. Only a learner's index
     * recognizes a retry with such a key (rule U6). This notice is given for the first such key, and then after every
     * {@code keysMax} further keys.
     *
     * @param count how many keys were forgotten early so far
     * @param keysMax how many keys the table has room for
     */
    record KeysForgotten(long count, int keysMax) implements LearnerNotice {}

    /**
     * So many acceptors have trimmed the next instance that the others cannot form a quorum for it. The learner must
     * get the instance from another learner.
     *
     * @param next the instance that it needs next
     */
    record PeerNeeded(long next) implements LearnerNotice {}

    /**
     * The learner has caught up from a peer, and continues with the acceptors.
     *
     * @param next the instance that it needs next
     */
    record PeerNeededNoMore(long next) implements LearnerNotice {}

    /**
     * The learner has found that it is not a member of the cluster, or that it is a member again.
     *
     * @param whyNoMember a text that says why the learner is not a member; null if it is a member
     */
    record MembershipChanged(@Nullable String whyNoMember) implements LearnerNotice {}

    /**
     * The learner has been unable to follow the cluster for some seconds, or follows it again.
     *
     * @param whyCutOff a text that says why the learner's log may be out of date; null if it follows the cluster again
     */
    record ContactChanged(@Nullable String whyCutOff) implements LearnerNotice {}

    /**
     * The learner has delivered all that was decided when it started. The service has asked for this notice.
     *
     * @param present the last instance that was decided then
     */
    record CaughtUp(long present) implements LearnerNotice {}
}
