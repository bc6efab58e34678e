package io.synod.role;

import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Message;

/**
 * A deterministic, single-threaded state machine. All methods are called by one thread at a time, the loop's. Time is monotonic
 * nanoseconds of an arbitrary origin, and never falls from one call to the next. Effects are recorded
 * in {@code effects}. If a call throws, a rule is broken: nothing recorded in that pass leaves, and the node stops.
 */
public interface Role {

    RoleType type();

    /** Called once, before {@link #onStart}; a role may keep the links and read them in any later call. */
    default void useLinks(Links links) {}

    /** Called once, before any message or round. */
    void onStart(long nowNanos, Effects effects);

    /**
     * Called for each message that its sender may send to a role of this type.
     *
     * @param from the sender; this node itself if the message comes from a co-located role
     */
    void onMessage(Sender from, Message message, long nowNanos, Effects effects);

    /**
     * Called after all messages of a round, and whenever {@link #nextDeadlineNanos} has passed. It is called once for
     * each pass, and a round has several passes if roles of one node send each other messages. Timers fire here, and
     * work that the messages queued is sent in batches.
     */
    void onRound(long nowNanos, Effects effects);

    /** The latest time for the next {@link #onRound}; {@link Long#MAX_VALUE} for no timer. */
    long nextDeadlineNanos();

    /**
     * Called once after {@link #onStart}, and whenever the node adopts new memberships. They say which nodes belong to
     * the cluster, and how large its quorums are.
     */
    default void onMemberships(Memberships memberships, long nowNanos, Effects effects) {}

    /**
     * Called at the end of a round in which a backlog of commits began or ended. During a backlog a role refuses
     * requests that would add to it, and does so before it changes its state (rule L2).
     */
    default void onBacklog(boolean backlogged) {}

    /**
     * Called when all writes up to the last round are handed to the store as one commit. No other commit is in progress
     * then.
     */
    default void onCommitBegun() {}

    /** Called when the commit in progress is durable, before the messages that waited for it leave. */
    default void onCommitted() {}

    /**
     * Called once, before {@link #onRound}, when a commit has failed. From then on nothing is written any more, and no message
     * that waits for durability leaves: a role that needs its store takes no further part.
     *
     * @param reason why it failed, as text
     */
    default void onStorageFailed(String reason, long nowNanos, Effects effects) {}

    /** Called once when the node is about to stop in good order: the last chance to send anything. */
    default void onStop(long nowNanos, Effects effects) {}
}
