package io.synod.node.part;

import io.synod.cluster.key.KeyFollower;
import io.synod.logging.Logger;
import io.synod.node.problem.ProblemException;
import io.synod.runtime.Node;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.loop.LoopCall;
import io.synod.runtime.loop.LoopUnavailableException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds the objects that the roles of a node share. The core is created once all roles have recovered, and each role's
 * part is built on it.
 *
 * @param description the node's checked properties
 * @param identity this incarnation of the node
 * @param node runs the roles
 * @param loop is the only way to the roles from other threads
 * @param keys the keys in use
 * @param placement where the node is
 */
public record NodeCore(NodeDescription description, NodeIdentity identity, Node node, EventLoop loop,
        KeyFollower keys, Placement placement) {

    /** How long {@link #call} waits for the loop. */
    public static final long ANSWER_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /**
     * Runs an operator's call on the loop, and waits for its result. Any thread but the loop's may call.
     *
     * @throws ProblemException if the loop does not answer
     */
    public <T extends @Nullable Object> T call(LoopCall<T> call) {
        try {
            return loop.call(call, ANSWER_NANOS_MAX);
        } catch (LoopUnavailableException e) {
            throw ProblemException.unavailable(e);
        }
    }

    /** Returns the logger for the changes of state of a role. A node without sockets leaves out routine changes. */
    public Logger statusLog(Class<?> source) {
        return placement.hasSockets() ? Logger.of(source) : Logger.of(source).quiet();
    }
}
