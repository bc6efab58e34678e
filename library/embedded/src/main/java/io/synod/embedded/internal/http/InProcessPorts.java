package io.synod.embedded.internal.http;

import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.read.learner.WebSocketHandshake;
import io.synod.runtime.transport.InProcessHost;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The TCP ports of a network that exists only inside this process. All hosts of that network share one range of ports,
 * as the members of a cluster on the loopback do. Thread-safe.
 */
public final class InProcessPorts {

    private final Map<Integer, Listener> listeners = new ConcurrentHashMap<>();

    /** An open port. It has the methods of a server socket that {@link HttpPort} uses. */
    private final class Listener extends ServerSocket {

        private final InProcessHost host;
        private final int port;
        /** The connections that are not accepted yet. An empty element says that the port is closed. */
        private final BlockingQueue<Optional<InProcessSocket>> backlog = new LinkedBlockingQueue<>();
        private volatile boolean closed;

        Listener(InProcessHost host, int port) throws IOException {
            this.host = host;
            this.port = port;
        }

        synchronized InProcessSocket connect(InProcessHost caller) throws ConnectException {
            if (closed) {
                throw refused(port);
            }
            InProcessSocket.Pair pair = InProcessSocket.pair(caller, host);
            backlog.add(Optional.of(pair.callee()));
            return pair.caller();
        }

        @Override
        public Socket accept() throws IOException {
            try {
                Optional<InProcessSocket> next = closed ? Optional.empty() : backlog.take();
                return next.orElseThrow(() -> new SocketException("the port is closed"));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for a connection");
            }
        }

        @Override
        public boolean isClosed() {
            return closed;
        }

        @Override
        public synchronized void close() {
            closed = true;
            listeners.remove(port, this);
            backlog.forEach(waiting -> waiting.ifPresent(InProcessSocket::close));
            backlog.add(Optional.empty());
        }
    }

    /** Returns what opens ports at a host. */
    public HttpPort.Binder binderAt(InProcessHost host) {
        return (port, backlog, address) -> {
            Listener listener = new Listener(host, port);
            if (listeners.putIfAbsent(port, listener) != null) {
                throw new BindException("port " + port + " is in use");
            }
            return listener;
        };
    }

    /** Returns what carries the calls that a host makes. */
    public ServiceCalls.Connector connectorAt(InProcessHost host) {
        return url -> new InProcessCall(url, () -> connect(host, url.getPort()));
    }

    /** Returns what carries the connection of an application at a host. */
    public WebSocketHandshake.Dialer dialerAt(InProcessHost host) {
        return (learner, scheme, timeoutMillis) -> connect(host, learner.port());
    }

    private InProcessSocket connect(InProcessHost host, int port) throws ConnectException {
        Listener listener = listeners.get(port);
        if (listener == null) {
            throw refused(port);
        }
        return listener.connect(host);
    }

    private static ConnectException refused(int port) {
        return new ConnectException("no member listens at port " + port);
    }
}
