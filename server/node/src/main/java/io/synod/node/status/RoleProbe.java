package io.synod.node.status;

import io.synod.protocol.RoleType;
import org.jspecify.annotations.Nullable;

/**
 * Shows the state of a role; each role has one probe. A view is an immutable record, because the role's state itself is
 * never read outside the loop's thread.
 *
 * @param <V> the role's view
 */
public interface RoleProbe<V> {

    RoleType role();

    /** Takes the view. The loop's thread calls it. */
    V view(long nowNanos);

    /**
     * Returns whether the role takes part and sees the nodes that it needs: a quorum of acceptors, a leader, or the
     * other acceptors while the log forms. Any thread may call it.
     */
    Condition quorum(V view);

    /**
     * Returns why the role does not take part though other nodes do; null while it takes part or only waits for other
     * nodes. Any thread may call it.
     */
    default @Nullable String absence(V view) {
        return null;
    }

    /**
     * Returns what a role that is not {@linkplain #absence absent} still lacks before the cluster can count on it; null
     * if it lacks nothing. Any thread may call it.
     */
    default @Nullable String pending(V view) {
        return null;
    }

    /**
     * Describes the removal of a role that has a store of the log but is no longer a member; returns null for any other
     * role. Any thread may call it.
     */
    default @Nullable String removal(V view) {
        return null;
    }
}
