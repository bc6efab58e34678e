package io.synod.protocol.message;

import io.synod.protocol.LogId;

/**
 * Configured learner to an acceptor, from protocol level 4 on: trim through the instance of an erasure as soon as rule
 * S9 allows it, and purge the store (rule E5). The learner repeats the request until a {@link Purged} covers it.
 *
 * @param instance the instance of an erasure that the learner has delivered
 */
public record PurgeRequest(LogId logId, long instance) implements AcceptorMessage {}
