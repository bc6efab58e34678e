package io.synod.role;

import io.synod.protocol.NodeId;
import java.util.function.Function;

/** A link with a round trip of a millisecond, whose other state a test sets. */
public final class ScriptedLink implements LinkState {

    public int batchBytes = Integer.MAX_VALUE;
    public int backlogBytes = Integer.MAX_VALUE;
    public boolean stalled;

    /** Returns the links of a node that uses links. */
    public static Links links(Function<NodeId, LinkState> states) {
        return new Links() {
            @Override
            public boolean areUsed() {
                return true;
            }

            @Override
            public LinkState to(NodeId peer) {
                return states.apply(peer);
            }
        };
    }

    @Override
    public long timeoutNanos() {
        return 1_000_000;
    }

    @Override
    public int batchBytes() {
        return batchBytes;
    }

    @Override
    public int backlogBytes() {
        return backlogBytes;
    }

    @Override
    public long nanosFor(long bytes, long nowNanos) {
        return 0;
    }

    @Override
    public boolean carries(long sentNanos, long nowNanos) {
        return false;
    }

    @Override
    public boolean isStalled(long nowNanos) {
        return stalled;
    }

    @Override
    public boolean isReceiving(long nowNanos) {
        return false;
    }
}
