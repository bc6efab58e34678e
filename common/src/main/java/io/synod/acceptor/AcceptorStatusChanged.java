package io.synod.acceptor;

import io.synod.protocol.message.AcceptorBeacon;
import io.synod.role.Output;

/**
 * An acceptor's status, or what it waits for, has changed.
 *
 * @param status whether it votes
 * @param reason a text that says which nodes the acceptor waits for to form or rejoin the log, which log it votes in,
 *     or why it stays out
 * @param remedy what an operator can do for it
 */
public record AcceptorStatusChanged(AcceptorBeacon.Status status, String reason, RejoinRemedy remedy)
        implements Output {}
