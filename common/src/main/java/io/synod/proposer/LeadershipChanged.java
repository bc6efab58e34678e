package io.synod.proposer;

import io.synod.protocol.Ballot;
import io.synod.role.Output;

/**
 * Reports that a proposer has changed its state, so that the change can be logged.
 *
 * @param from the previous state
 * @param to the new state
 * @param ballot the ballot of the candidacy or leadership that begins or ends
 * @param firstInstance for a new leader, the first instance that it proposes in; otherwise the next instance to be
 *     decided
 * @param reason why the state changed, as text
 */
public record LeadershipChanged(
        Proposer.State from, Proposer.State to, Ballot ballot, long firstInstance, String reason) implements Output {}
