package io.synod.protocol.message;

import io.synod.protocol.Ballot;

/**
 * Acceptor to proposer: an accept was refused though its ballot was high enough, and nothing has changed.
 *
 * @param ballot the ballot of the accept
 * @param instance its instance
 * @param reason why
 */
public record AcceptRefused(Ballot ballot, long instance, Reason reason) implements ProposerMessage {

    /** Why an acceptor does not accept. */
    public enum Reason {
        /** The acceptor's store has no room, or too much waits for its disk. A trim frees room in the store. */
        STORAGE_FULL,
        /** The acceptor does not vote, because the log is not formed or the acceptor stays out. */
        NOT_VOTING
    }
}
