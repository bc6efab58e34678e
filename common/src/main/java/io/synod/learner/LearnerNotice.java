package io.synod.learner;

import io.synod.protocol.LogId;
import org.jspecify.annotations.Nullable;

/** A change of a learner's state that the service should log. */
public sealed interface LearnerNotice extends LearnerOutput {

    /**
     * The learner has registered at an acceptor for the first time since either of them started.
     *
     * @param acceptor the acceptor's id
     * @param logId the log it belongs to, or {@link LogId#UNKNOWN} while it is not formed
     * @param values whether it sends batches, and not only votes
     */
    record Registered(int acceptor, LogId logId, boolean values) implements LearnerNotice {}

    /**
     * The acceptor that is asked for batches changed.
     *
     * @param from the id of the acceptor that was asked before
     * @param to the id of the one that is asked from now on
     * @param reason why, in a few words
     */
    record SourceChanged(int from, int to, String reason) implements LearnerNotice {}

    /**
     * Instances that had to be asked for were delivered.
     *
     * @param first the first instance of the gap
     * @param last the last instance known to be decided when the gap closed
     * @param nanos how long delivery waited for them, in nanoseconds
     */
    record GapRepaired(long first, long last, long nanos) implements LearnerNotice {}

    /**
     * Instances are decided, but no ballot has a quorum that shows it, so the proposers were asked to propose them again.
     *
     * @param first the first instance asked for
     * @param last the last
     */
    record ReproposeAsked(long first, long last) implements LearnerNotice {}

    /**
     * Idempotency keys were forgotten before their time, because the key table is full: a retry with one of them would
     * be delivered again. This notice is given for the first such key, and then after every {@code keysMax} further
     * keys.
     *
     * @param count how many keys were forgotten early so far
     * @param keysMax how many keys the table has room for
     */
    record KeysForgotten(long count, int keysMax) implements LearnerNotice {}

    /**
     * So many acceptors have trimmed the next instance that no quorum can show it. The learner must get it from another
     * learner.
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
     * The learner has found that it is no member of the cluster, or that it is one again.
     *
     * @param whyNoMember a text that says why the learner is not a member; null if it is one
     */
    record MembershipChanged(@Nullable String whyNoMember) implements LearnerNotice {}
}
