package io.synod.protocol.message;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;

/**
 * Phase 1a, proposer to acceptors: promise {@code ballot} for every instance, and report what was accepted at or above
 * {@code from}. A promise is sent in pages. To get another page, the proposer sends another prepare at the same ballot,
 * with {@code from} set to the first instance of that page. The proposer does this to get the next page, to get a lost
 * page again, or to extend phase 1 to lower instances.
 *
 * @param ballot the ballot to promise
 * @param from the first instance that the answer is to cover, 1 or more
 * @param logId the log the proposer knows, or {@link LogId#UNKNOWN}
 */
public record Prepare(Ballot ballot, long from, LogId logId) implements AcceptorMessage {}
