package io.synod.node.part;

import io.synod.cluster.KeyFollower;
import io.synod.runtime.EventLoop;
import io.synod.runtime.Node;

/**
 * What the roles of a node share. It exists once all roles have recovered, and the part of each role is built on it.
 *
 * @param description who the node is
 * @param identity this incarnation of the node
 * @param node runs the roles
 * @param loop is the only way to the roles from other threads
 * @param keys the keys in use
 */
public record NodeCore(NodeDescription description, NodeIdentity identity, Node node, EventLoop loop,
        KeyFollower keys) {}
