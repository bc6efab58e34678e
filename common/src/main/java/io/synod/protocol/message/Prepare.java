package io.synod.protocol.message;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;

/**
 * 1A, proposer to acceptors: promise {@code ballot} for every instance, and report what was accepted at or above {@code from}. A
 * further prepare at the same ballot asks for the page of the promise that begins at {@code from}. That may be a lost page, the next
 * page, or a page below the {@code from} of the first prepare.
 *
 * @param ballot the ballot to promise
 * @param from the first instance that the answer is to cover, 1 or more
 * @param logId the log the proposer knows, or {@link LogId#UNKNOWN}
 */
public record Prepare(Ballot ballot, long from, LogId logId) implements AcceptorMessage {}
