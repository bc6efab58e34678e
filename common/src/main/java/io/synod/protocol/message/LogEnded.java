package io.synod.protocol.message;

import io.synod.protocol.LogId;

/**
 * Acceptor to a node of a former log, from protocol level 4 on: that log has ended (rule R2). The sender's memberships
 * follow, but they name only the log that directly precedes the sender's log, and the ended log may be older.
 *
 * @param log the log that has ended
 */
public record LogEnded(LogId log) implements NodeMessage {}
