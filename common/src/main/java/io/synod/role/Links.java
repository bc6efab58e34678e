package io.synod.role;

import io.synod.protocol.NodeId;

/**
 * A role's view of its node's links. From protocol level 3 on, a node has a link to each peer. The link carries the
 * messages that contain values, keeps those messages in order, and resends lost fragments. A link still drops messages
 * when its queue is full, and when its peer is silent or restarts. Roles must therefore resend messages too. A role
 * holds off as long as the link is still delivering the message and the peer is answering. Use this interface only on
 * the event loop's thread.
 */
public interface Links {

    /** The view for a role whose node has no links. */
    Links NONE = new Links() {
        @Override
        public boolean areUsed() {
            return false;
        }

        @Override
        public LinkState to(NodeId peer) {
            return LinkState.NONE;
        }
    };

    /**
     * The size limit, in bytes, for a leader's batch or a client's block of values. A batch or block with only one
     * value may be larger.
     */
    int BATCH_BYTES_MAX = 128 << 10;

    /** Returns whether the node sends at a protocol level that has links. */
    boolean areUsed();

    /**
     * Returns the state of the link to a peer; {@link LinkState#NONE} for this node itself, or if no link is used. The
     * result is valid only in the present round of the event loop.
     */
    LinkState to(NodeId peer);

    /**
     * Returns the size limit, in bytes, for a leader's batch or a client's block of values that is sent to this peer.
     * The limit does not apply if the batch or block holds only one value.
     *
     * @param datagramShare how many bytes fit into a single datagram; the method returns this number if links are not
     *     used
     */
    default int batchBytes(NodeId peer, int datagramShare) {
        return areUsed() ? Math.max(datagramShare, Math.min(to(peer).batchBytes(), BATCH_BYTES_MAX)) : datagramShare;
    }
}
