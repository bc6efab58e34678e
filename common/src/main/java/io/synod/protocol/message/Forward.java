package io.synod.protocol.message;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;

/**
 * Proposer to leader: a client's {@link Submit}, passed on by a proposer that is not the leader. A submit is forwarded
 * at most once.
 *
 * @param logId the log that the entries are for
 * @param client the client's incarnation, the random number that identifies it
 * @param attempt the client's number for the submit, or {@link #NO_ATTEMPT} for entries that a former leader had
 *     queued. If those entries are refused, nobody is told
 * @param entries the entries of the submit
 */
public record Forward(LogId logId, long client, long attempt, Bytes entries) implements ProposerMessage {

    /** The value of {@code attempt} if no client waits for an answer. Clients number their attempts from 1. */
    public static final long NO_ATTEMPT = 0;
}
