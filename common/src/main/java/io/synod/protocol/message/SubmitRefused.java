package io.synod.protocol.message;

/**
 * Proposer to client: a submit was refused. The proposer that received the submit has proposed none of the entries in
 * it, and never will.
 *
 * @param attempt the client's number for the refused submit
 * @param reason why the submit was refused
 * @param leaderId the id of the proposer that leads as far as the sender knows, or {@link LeaderHint#NOBODY}
 */
public record SubmitRefused(long attempt, Reason reason, int leaderId) implements ClientMessage {

    /** Why a submit was refused. */
    public enum Reason {
        /** The proposer's queue has no room for all entries, or the acceptors are full. */
        OVERLOADED,
        /** Nobody leads at present. */
        NO_LEADER,
        /** A value exceeds the largest allowed size. */
        TOO_LARGE,
        /** The entries are malformed, or include a kind of entry that clients may not submit. */
        MALFORMED
    }
}
