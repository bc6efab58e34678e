package io.synod.torture.workload;

import io.synod.torture.cluster.Endpoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives the learners one address that outlasts their replacement. It passes each connection to the next learner, and
 * does not ask whether that learner is dead, halted or cut off. Thread-safe.
 */
final class Balancer implements AutoCloseable {

    private static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");
    private static final int CONNECT_MILLIS = 2_000;

    private final Endpoints endpoints;
    private final ServerSocket listener;
    private final Set<Socket> callers = ConcurrentHashMap.newKeySet();

    /** Begins to listen at a free port. */
    Balancer(Endpoints endpoints) {
        this.endpoints = endpoints;
        try {
            listener = new ServerSocket(0, 0, HOST);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start(this::accept);
    }

    /** Returns the connection string. */
    String url() {
        return "synod://" + HOST.getHostAddress() + ":" + listener.getLocalPort();
    }

    private static void start(Runnable task) {
        Thread.ofPlatform().name("balancer").daemon().start(task);
    }

    private void accept() {
        try {
            for (int turn = 0; !listener.isClosed(); turn++) {
                Socket caller = listener.accept();
                callers.add(caller);
                List<Endpoints.Entrance> learners = endpoints.readers();
                int port = learners.get(turn % learners.size()).port();
                start(() -> serve(caller, port));
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve(Socket caller, int port) {
        try (caller; Socket learner = new Socket()) {
            learner.connect(new InetSocketAddress(HOST, port), CONNECT_MILLIS);
            start(() -> copy(learner, caller));
            copy(caller, learner);
        } catch (IOException _) {
            // The learner is down, which the caller sees as a closed connection.
        } finally {
            callers.remove(caller);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from; to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has gone, which the other side sees as a closed connection.
        }
    }

    @Override
    public void close() {
        try {
            listener.close();
            for (Socket caller : callers) {
                caller.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
