package io.synod.role;

import io.synod.protocol.NodeId;

/**
 * The sender of a message.
 *
 * @param node the sending node, to which any answer is sent
 * @param incarnation the random number that the sender's process drew when it started
 */
public record Sender(NodeId node, long incarnation) {

    /** The sender's configured id. */
    public int id() {
        return node.id();
    }
}
