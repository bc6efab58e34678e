package io.synod.proposer;

import io.synod.protocol.LogId;
import io.synod.role.Output;

/**
 * Reports that a phase-1 quorum of acceptors names a different log than the proposer knew. This deserves a warning.
 *
 * @param from the proposer's former log
 * @param to the log that the proposer uses from now on
 */
public record LogChanged(LogId from, LogId to) implements Output {}
