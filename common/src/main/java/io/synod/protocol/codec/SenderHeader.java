package io.synod.protocol.codec;

import io.synod.protocol.NodeType;

/**
 * The header fields that are the same in every datagram of a sender.
 *
 * @param clusterId the id of the sender's cluster
 * @param type the sender's type
 * @param id the sender's configured id; 0 for a client
 * @param incarnation the sender's incarnation, never 0
 */
public record SenderHeader(long clusterId, NodeType type, int id, long incarnation) {}
