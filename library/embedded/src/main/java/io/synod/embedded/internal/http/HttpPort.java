package io.synod.embedded.internal.http;

import io.synod.cluster.property.ConfigurationException;
import io.synod.logging.Logger;
import io.synod.node.ServerNode;
import io.synod.node.api.Api;
import io.synod.node.api.ConnectionApi;
import io.synod.node.api.HealthProbes;
import io.synod.node.api.ReadApi;
import io.synod.node.connection.Connections;
import io.synod.node.http.Binding;
import io.synod.node.http.CallServer;
import io.synod.node.http.CallTable;
import io.synod.node.http.Guard;
import io.synod.node.http.ServedNode;
import io.synod.node.part.NodeDescription;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.report.NodeReport;
import io.synod.node.sharing.Resource;
import io.synod.protocol.NodeType;
import io.synod.runtime.thread.PeriodicTask;
import io.synod.runtime.thread.Threads;
import io.synod.submission.concurrent.Workers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP port of a member, 1,000 above its UDP port and at the same address. Each connection has a thread and
 * carries one request ({@code docs/decisions/0028-http-of-an-embedded-member.md}). Thread-safe.
 */
public final class HttpPort implements AutoCloseable {

    private static final Logger log = Logger.of(HttpPort.class);
    private static final int CONNECTIONS_MAX = 8_192;

    /**
     * So many connections get platform threads, which run even while the application occupies all carriers. Further
     * connections get virtual threads, so that a crowd of callers cannot use up the threads of the process.
     */
    private static final int PLATFORM_THREADS_MAX = 256;

    /** After a failover many applications connect at once, and the kernel may reset connections beyond the backlog. */
    private static final int BACKLOG = 4_096;
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(100);

    /** Opens a TCP port, as the constructor of {@link ServerSocket} does. */
    @FunctionalInterface
    public interface Binder {
        ServerSocket bind(int port, int backlog, InetAddress address) throws IOException;
    }

    private final Guard guard;
    private final long silenceNanosMax;
    private final ServerSocket listener;
    private final @Nullable SSLContext tls;
    private final Map<Connection, Thread> connections = new ConcurrentHashMap<>();
    private final Workers channels = new Workers("synod-channel", Integer.MAX_VALUE);
    private final AtomicInteger channelTasks = new AtomicInteger();
    private volatile @Nullable Connections applications;
    private final PeriodicTask accepting = new PeriodicTask("synod-http");
    private final PeriodicTask watching = new PeriodicTask("synod-http-watch");

    /**
     * Binds the port, which answers once {@link #serve} is called.
     *
     * @param tls null for plain HTTP
     * @throws ConfigurationException if the tokens are wrong, or the port would be open to all by accident
     * @throws UncheckedIOException if the port cannot be bound
     */
    public HttpPort(NodeDescription description, @Nullable SSLContext tls, Binder binder) {
        this.guard = MemberAccess.guard(description, tls != null);
        this.silenceNanosMax = Subscribers.silenceNanosMax(description.properties());
        this.tls = tls;
        InetSocketAddress udp = description.udp().bind();
        int port = udp.getPort() + NodeType.HTTP_ABOVE_UDP;
        try {
            this.listener = binder.bind(port, BACKLOG, udp.getAddress());
        } catch (IOException | IllegalArgumentException e) {
            throw new UncheckedIOException("TCP port " + port + " at " + udp.getHostString()
                    + ", for HTTP, cannot be opened: " + e.getMessage(), new IOException(e));
        }
    }

    /** Begins to answer the calls to a replica. */
    public void serve(ServerNode node, Subscribers subscribers) {
        serve(node, subscribers, () -> Api.TABLE);
    }

    /** Begins to answer the calls of a table, which is asked for when the first call comes. */
    public void serve(ServerNode node, Subscribers subscribers, Supplier<CallTable> table) {
        subscribers.setLimits(node.sharing());
        node.sharing().pool(Resource.HTTP_CONNECTIONS).setLimit(CONNECTIONS_MAX, connections::size);
        // The table and the JSON library take long to load, and the start of the node should not wait for them.
        Supplier<CallServer> server = new Supplier<>() {
            private @Nullable CallServer made;

            @Override
            public synchronized CallServer get() {
                if (made == null) {
                    made = newServer(table.get(), node, subscribers,
                            new Connections(node, this, task -> runChannel(task, subscribers)));
                }
                return made;
            }
        };
        accepting.start(() -> accept(server), Duration.ZERO, AFTER_FAILURE);
        watching.start(() -> connections.keySet().forEach(Connection::closeIfOverdue), BETWEEN_LOOKS, BETWEEN_LOOKS);
    }

    private CallServer newServer(CallTable table, ServerNode node, Subscribers subscribers, Connections byUrl) {
        applications = byUrl;
        List<Binding> own = new ArrayList<>(HealthProbes.of(node));
        own.add(new Binding(ReadApi.WEB_SOCKET,
                request -> ServerWebSocket.serve(request, subscribers, node.learner().log(), silenceNanosMax)));
        own.add(new Binding(ConnectionApi.WEB_SOCKET, request -> ServerWebSocket.serve(request, byUrl)));
        ServedNode served = new ServedNode(node, new NodeReport(node, List::of, null), guard.tickets(), subscribers);
        return new CallServer(table, guard, table.bind(served, own).stream()
                .filter(binding -> binding.call().whyNotEmbedded() == null).toList(), node.sharing());
    }

    /** A subscriber gets a thread of the kind that has served its call, so subscribers count against the bound too. */
    private void runChannel(Runnable task, Subscribers subscribers) {
        Executor threads = channelTasks.incrementAndGet() + subscribers.count() <= PLATFORM_THREADS_MAX ? channels
                : Thread.ofVirtual().name("synod-channel")::start;
        threads.execute(() -> {
            try {
                task.run();
            } finally {
                channelTasks.decrementAndGet();
            }
        });
    }

    private void accept(Supplier<CallServer> server) {
        try {
            while (true) {
                Connection connection = new Connection(listener.accept(), silenceNanosMax);
                if (connections.size() >= CONNECTIONS_MAX) {
                    connection.abort();
                } else {
                    Thread.Builder kind = connections.size() < PLATFORM_THREADS_MAX ? Thread.ofPlatform().daemon()
                            : Thread.ofVirtual();
                    Thread thread = kind.name("synod-http-call").unstarted(() -> run(connection, server));
                    connections.put(connection, thread);
                    thread.start();
                }
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                log.warn("No connection is accepted at {}: {}", listener.getLocalSocketAddress(), e.toString());
            }
        }
    }

    private void run(Connection connection, Supplier<CallServer> server) {
        try {
            connection.begin(tls);
            answer(new SocketExchange(connection), server);
            connection.end();
        } catch (IOException e) {
            log.debug("A connection from {} has ended: {}", connection.source(), e.toString());
        } finally {
            connection.abort();
            connections.remove(connection);
        }
    }

    private static void answer(SocketExchange exchange, Supplier<CallServer> server) throws IOException {
        try {
            exchange.readHead();
        } catch (ProblemException e) {
            server.get().refuse(exchange, e);
            return;
        }
        server.get().serve(exchange);
        exchange.finish();
    }

    /** Closes the port and all connections, and waits a moment for calls that are under way. */
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            log.warn("The HTTP port cannot be closed: {}", e.toString());
        }
        accepting.close();
        watching.close();
        connections.forEach((connection, thread) -> {
            connection.abort();
            thread.interrupt();
        });
        Threads.awaitEndOfAll(connections.values());
        Connections byUrl = applications;
        if (byUrl != null) {
            byUrl.close();
        }
        channels.endThreads();
    }
}
