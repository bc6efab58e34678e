package io.synod.protocol.message;

import io.synod.protocol.Ballot;

/**
 * Acceptor to proposer: an {@link Accept} was refused although its ballot was high enough. The acceptor's state has not
 * changed.
 *
 * @param ballot the ballot of the accept
 * @param instance the instance of the accept
 * @param reason why the accept was refused
 */
public record AcceptRefused(Ballot ballot, long instance, Reason reason) implements ProposerMessage {

    /** Why an acceptor does not accept. */
    public enum Reason {
        /**
         * The acceptor's store has no room, or too much data is waiting to be written to its disk. A trim frees room in
         * the store.
         */
        STORAGE_FULL,
        /**
         * The acceptor does not vote, because the log is not formed yet, or because the acceptor is barred from voting,
         * for example after it lost its store.
         */
        NOT_VOTING
    }
}
