package io.synod.protocol.message;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;

/**
 * Proposer to proposer, from protocol level 4 on: one step by which a leader passes its leadership to a successor. The
 * message is a hint. It only makes an ordinary election begin early, and safety does not depend on it.
 *
 * @param step what the sender asks or answers
 * @param logId the sender's log
 * @param ballot the ballot of the leader that hands over
 * @param watermark all instances up to this one are decided, as far as the sender knows
 * @param readyNanos in {@link Step#READY}, the time on the successor's monotonic clock. {@link Step#LEAD} returns that
 *     time, so that a successor which hung can tell that the request is old. In other steps it is 0
 */
public record HandOver(Step step, LogId logId, Ballot ballot, long watermark, long readyNanos)
        implements ProposerMessage {

    /** The steps of a hand-over. */
    public enum Step {
        /** The leader asks whether the receiver could lead. */
        ASK,
        /** The sender could lead at once. */
        READY,
        /** The sender cannot lead yet. */
        NOT_READY,
        /** The sender is about to stop. */
        STOPPING,
        /** The leader tells the receiver to campaign now, like Raft's TimeoutNow. */
        LEAD
    }
}
