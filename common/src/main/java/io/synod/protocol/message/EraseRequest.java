package io.synod.protocol.message;

import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;

/**
 * Configured learner to proposers, from protocol level 4 on: propose an erasure (rule E1). Only the leader acts, and
 * nobody answers. The learner repeats the request until it has delivered an equal entry.
 *
 * @param logId the log in which the erasure's place lies
 * @param delivered the last instance that the learner has delivered. A leader that has proposed the erasure in a later
 *     instance does not propose it again
 */
public record EraseRequest(LogId logId, long delivered, LogEntry.Erasure erasure) implements ProposerMessage {}
