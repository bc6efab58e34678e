package io.synod.acceptor;

import io.synod.role.Output;

/**
 * Tells the service to remove every trace of the trimmed batches from the acceptor's store (rule E5). The service does
 * that off the event loop, and then calls {@link Acceptor#purged} or {@link Acceptor#purgeFailed}. No other purge is
 * due before that call.
 *
 * @param trimPoint a trim point that is durable
 */
public record PurgeDue(long trimPoint) implements Output {}
