package io.synod.role;

import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Message;

/**
 * A deterministic, single-threaded state machine. The node's event loop calls all methods, from one thread at a time.
 * Each iteration of that loop is called a round. Times are monotonic nanoseconds from an arbitrary origin, and never
 * decrease from one call to the next. A role records its writes, messages and outputs in {@code effects}. An exception
 * from any call means that a rule was broken: the node stops, and does not carry out the effects that are still
 * pending.
 */
public interface Role {

    RoleType type();

    /** Called once, before {@link #onStart}. A role may keep the links and read them in any later call. */
    default void useLinks(Links links) {}

    /** Called once, before any call of {@link #onMessage} or {@link #onRound}. */
    void onStart(long nowNanos, Effects effects);

    /**
     * Called for each message that is meant for this type of role. The node has checked that the sender may send such a
     * message.
     *
     * @param from the sender; this node itself if the message comes from a co-located role
     */
    void onMessage(Sender from, Message message, long nowNanos, Effects effects);

    /**
     * Called at the end of each round (iteration) of the event loop, after the received messages were handled, and
     * whenever {@link #nextDeadlineNanos} has passed. Here the role fires its timers. It also processes the work that
     * it queued while handling those messages, and sends the results in batches. If roles of the same node send each
     * other messages, the node delivers those messages and calls this method again within the same round.
     */
    void onRound(long nowNanos, Effects effects);

    /** The latest time for the next {@link #onRound}; {@link Long#MAX_VALUE} for no timer. */
    long nextDeadlineNanos();

    /**
     * Called once after {@link #onStart}, and whenever the node adopts new memberships. The memberships say which nodes
     * belong to the cluster, and how large its quorums are.
     */
    default void onMemberships(Memberships memberships, long nowNanos, Effects effects) {}

    /**
     * Returns the log that the role has voted in; unknown for none. A node with such a role never changes to another
     * log. Any other node may do so, and then calls {@link #onMemberships} with the memberships of that log.
     */
    default LogId boundLog() {
        return LogId.UNKNOWN;
    }

    /**
     * Returns whether the role lets a node without an acceptor lead it into a log that continues another (rule R2).
     *
     * @param areAcceptorsGone whether the node has waited in vain for the acceptors that it knows
     */
    default boolean followsHearsay(LogId log, boolean areAcceptorsGone) {
        return true;
    }

    /**
     * The node has left a log that an acceptor of a later log says has ended (rule R2), or has started and remembers
     * such a log (rule R4).
     */
    default void onLogEnded(LogId ended, Effects effects) {}

    /**
     * Called when the store begins to lag too far behind the writes, and again when it has caught up. The call comes at
     * the end of a round of the event loop. While the store lags, a role refuses requests that would cause more writes.
     * It must refuse them before it changes any of its state (rule L2).
     */
    default void onBacklog(boolean backlogged) {}

    /**
     * Called when the node hands a commit to the store. The commit covers all writes up to the last round of the event
     * loop. Only one commit is in progress at a time.
     */
    default void onCommitBegun() {}

    /** Called when the commit in progress is durable, before the messages that waited for the commit are sent. */
    default void onCommitted() {}

    /**
     * Called once if a commit fails, before the next {@link #onRound}. From then on the node writes nothing, and sends
     * no message that must wait for a commit. So a role that needs its store takes no further part in the protocol.
     *
     * @param reason why the commit failed, as text
     */
    default void onStorageFailed(String reason, long nowNanos, Effects effects) {}

    /**
     * Called when the node is about to shut down in an orderly way. The role passes its duties on to other nodes, and
     * otherwise works as before. A further call changes nothing.
     */
    default void leave(long nowNanos, Effects effects) {}

    /** Returns whether the role has passed its duties on since {@link #leave}, or has given up trying. */
    default boolean hasLeft(long nowNanos) {
        return true;
    }

    /** Called once before the node shuts down in an orderly way. This is the role's last chance to send messages. */
    default void onStop(long nowNanos, Effects effects) {}
}
