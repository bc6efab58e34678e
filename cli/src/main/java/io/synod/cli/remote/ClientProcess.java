package io.synod.cli.remote;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClientNode;
import io.synod.cluster.ClusterFile;
import io.synod.role.Role;
import io.synod.runtime.IncompatibleNodeException;
import io.synod.runtime.loop.EventLoop;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The client node of a command, whose failures are the command's. */
public final class ClientProcess implements AutoCloseable {

    private final ClientNode node;

    private ClientProcess(ClientNode node) {
        this.node = node;
    }

    /** Starts the loop. Nobody takes what the role hands out. */
    public static ClientProcess start(ClusterFile cluster, Role role) {
        ClientNode node = ClientNode.of(cluster, role);
        try {
            node.start();
            return new ClientProcess(node);
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot open a UDP socket: " + e.getMessage(), e);
        }
    }

    public EventLoop loop() {
        return node.loop();
    }

    /** Throws if the loop has failed, because no outcome comes any more then. */
    public void requireAlive() {
        requireAlive(loop());
    }

    /** Throws if the loop of any client node has failed. */
    public static void requireAlive(EventLoop loop) {
        @Nullable Throwable failure = loop.failure();
        if (failure instanceof IncompatibleNodeException) {
            throw new CommandFailure(ExitStatus.FAILED, "" + failure.getMessage(), failure);
        }
        if (loop.state() == EventLoop.State.FAILED) {
            throw new CommandFailure(ExitStatus.FAILED, "the client failed: " + failure);
        }
    }

    /** Says goodbye and closes the socket. */
    @Override
    public void close() {
        node.close();
    }
}
