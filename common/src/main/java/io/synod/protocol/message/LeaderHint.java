package io.synod.protocol.message;

/**
 * Proposer to client: which proposer leads. A proposer sends the hint when it forwards a {@link Submit}, so that the
 * client sends its next submit directly to the leader.
 *
 * @param leaderId the id of the proposer that leads, or {@link #NOBODY}
 */
public record LeaderHint(int leaderId) implements ClientMessage {

    /** The value of {@code leaderId} if the sender knows no leader. */
    public static final int NOBODY = -1;
}
