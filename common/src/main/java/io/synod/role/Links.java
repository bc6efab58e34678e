package io.synod.role;

import io.synod.protocol.NodeId;

/**
 * A role's view of its node's links. From protocol level 3 on, a link to each peer carries the messages that contain
 * values, in order, and repeats what the network loses. A link still drops messages at its bounds, and when its peer is
 * silent or restarts. So roles repeat messages too, but only those that no link still carries. Use this only on the
 * loop's thread.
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

    /** The longest batch or block of several values, in bytes. */
    int BATCH_BYTES_MAX = 128 << 10;

    /** Returns whether the node writes a protocol level that has links. */
    boolean areUsed();

    /**
     * Returns the link to a peer, valid in this round; {@link LinkState#NONE} for this node itself, or if no link is
     * used.
     */
    LinkState to(NodeId peer);

    /**
     * Returns how long a batch or block of several values for a peer may be, in bytes.
     *
     * @param datagramShare how many bytes fit into a single datagram, which is the result if links are not used
     */
    default int batchBytes(NodeId peer, int datagramShare) {
        return areUsed() ? Math.max(datagramShare, Math.min(to(peer).batchBytes(), BATCH_BYTES_MAX)) : datagramShare;
    }
}
