package io.synod.protocol.message;

/**
 * Proposer to client: the proposer that received this attempt has not proposed any of its entries, and never will.
 *
 * @param attempt the attempt of the submit
 * @param reason why
 * @param leaderId the id of the proposer that leads as far as the sender knows, or {@link LeaderHint#NOBODY}
 */
public record SubmitRefused(long attempt, Reason reason, int leaderId) implements ClientMessage {

    /** Why a submit was refused. */
    public enum Reason {
        /** The proposer's queue is full, or the acceptors are full. */
        OVERLOADED,
        /** Nobody leads at present. */
        NO_LEADER,
        /** A value exceeds the largest allowed size. */
        TOO_LARGE,
        /** The entries are malformed, or include a kind of entry that clients may not submit. */
        MALFORMED
    }
}
