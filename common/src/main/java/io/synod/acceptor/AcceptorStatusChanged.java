package io.synod.acceptor;

import io.synod.protocol.message.AcceptorBeacon;
import io.synod.role.Output;

/**
 * Reports that an acceptor's status, or the reason for that status, has changed.
 *
 * @param status whether the acceptor votes
 * @param reason explains the status: which nodes the acceptor is waiting for, which log it votes in, or why it does not
 *     vote
 * @param remedy what an operator must do so that the acceptor votes again
 */
public record AcceptorStatusChanged(AcceptorBeacon.Status status, String reason, RejoinRemedy remedy)
        implements Output {}
