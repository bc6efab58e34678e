package io.synod.internal.remote;

import io.synod.cluster.http.Endpoint;
import io.synod.cluster.http.HttpEndpoint;
import io.synod.cluster.http.HttpStreamCalls;
import io.synod.cluster.http.ServiceCalls;
import io.synod.connection.CallHead;
import io.synod.connection.ChannelEndedException;
import io.synod.connection.Multiplexer;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.WebSocketHandshake;
import io.synod.protocol.stream.StreamListing;
import io.synod.read.PageRequest;
import io.synod.runtime.thread.Threads;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One learner of a library on UDP. While the library reads streams often, those reads share a {@link LearnerSocket},
 * which is opened in the background and closed when it is idle. Every other call, and every read without a socket, is
 * an HTTP request of its own. So a learner that takes no more connections serves all the same. Thread-safe.
 */
public final class PooledEndpoint implements Endpoint {

    private static final System.Logger LOG = System.getLogger(PooledEndpoint.class.getName());
    private static final long IDLE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
    /** For this time after a socket has ended or was refused, no socket is opened. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int HANDSHAKE_MILLIS_MAX = 5_000;
    /** These calls are frequent, and change nothing, so they may be made again by HTTP. */
    private static final List<String> CARRIED = Stream
            .of(PageRequest.LINEARIZABLE_PATH, PageRequest.LOCAL_PATH, HttpStreamCalls.PATH, StreamListing.PATH)
            .map(path -> path + "?").toList();

    /** The endpoints of one library. Thread-safe. */
    public static final class Pool implements AutoCloseable {

        private final ServiceCalls calls;
        private final Map<PeerAddress, PooledEndpoint> all = new ConcurrentHashMap<>();
        private volatile boolean isClosed;

        public Pool(ServiceCalls calls) {
            this.calls = calls;
        }

        /** Returns the endpoint of a learner's HTTP address, which stays the same through changes of members. */
        public Endpoint to(PeerAddress learner) {
            return all.computeIfAbsent(learner, address -> new PooledEndpoint(this, new HttpEndpoint(calls, address)));
        }

        @Override
        public void close() {
            isClosed = true;
            all.values().forEach(PooledEndpoint::disconnect);
        }
    }

    private final Pool pool;
    private final HttpEndpoint http;
    private volatile @Nullable LearnerSocket socket;
    private volatile long usedNanos = System.nanoTime() - IDLE_NANOS_MAX;
    private volatile long failedNanos = System.nanoTime() - PAUSE_NANOS;
    /** Opens and reads the socket. This object's monitor guards the field. */
    private @Nullable Thread reader;

    private PooledEndpoint(Pool pool, HttpEndpoint http) {
        this.pool = pool;
        this.http = http;
    }

    @Override
    public ServiceCalls.Response call(String path, @Nullable String json, Duration wait) throws IOException {
        LearnerSocket open = json == null ? socketFor(path) : null;
        return open == null ? http.call(path, json, wait) : new PooledRequest(open, http, path).answer(wait);
    }

    @Override
    public @Nullable Pending begin(String path) {
        LearnerSocket open = socket;
        if (open == null || !open.learner().trouble().isEmpty()) {
            // The reads may now be served by another learner's socket, and must find their way back to this one.
            if (System.nanoTime() - usedNanos < IDLE_NANOS_MAX) {
                var unused = socketFor(path);
            }
            return null;
        }
        usedNanos = System.nanoTime();
        return new PooledRequest(open, http, path);
    }

    @Override
    public Reply send(String method, String path, Map<String, String> headers, Body body, Duration wait)
            throws IOException, InterruptedException {
        LearnerSocket open = socketFor(path);
        if (open != null) {
            CallHead head = new CallHead(method + " " + path, body.bytes(), headers);
            try (ChannelEndpoint.Begun begun = ChannelEndpoint.begin(open, head, body, wait.toNanos())) {
                if (!PooledRequest.refusesToken(begun.status())) {
                    return begun.read(null);
                }
            } catch (ChannelEndedException ignored) {
                // HTTP may still get an answer, and otherwise says why there is none.
            }
        }
        return http.send(method, path, headers, body, wait);
    }

    /** Returns the socket if it is open and carries a call. A call that follows another soon has the socket opened. */
    private @Nullable LearnerSocket socketFor(String path) {
        if (CARRIED.stream().noneMatch(path::startsWith)) {
            return null;
        }
        LearnerSocket open = socket;
        boolean isFrequent = System.nanoTime() - usedNanos < IDLE_NANOS_MAX;
        usedNanos = System.nanoTime();
        if (open == null && isFrequent && System.nanoTime() - failedNanos >= PAUSE_NANOS) {
            connect();
        }
        return open;
    }

    private synchronized void connect() {
        if (!pool.isClosed && (reader == null || !reader.isAlive())) {
            reader = Thread.ofPlatform().name("synod-connection").daemon().inheritInheritableThreadLocals(false)
                    .start(this::read);
        }
    }

    private void read() {
        try {
            WebSocketHandshake.Request request = new WebSocketHandshake.Request(Multiplexer.PATH,
                    List.of(Multiplexer.PROTOCOL, Multiplexer.OPTIONAL), http.calls().authorization(),
                    HANDSHAKE_MILLIS_MAX);
            LearnerException end = new LearnerSocket(
                    WebSocketHandshake.open(WebSocketHandshake.Dialer.TCP, http.calls(), http.address(), request),
                    http.address(), new SecureRandom(), this::onHeartbeat).read();
            LOG.log(System.Logger.Level.DEBUG, "A lasting connection has ended: {0}", end.reason());
        } catch (IOException | InterruptedException e) {
            LOG.log(System.Logger.Level.DEBUG, "There is no lasting connection to {0}: {1}", http, e.toString());
        } finally {
            failedNanos = System.nanoTime();
            socket = null;
        }
    }

    private void onHeartbeat(LearnerSocket from) {
        socket = from;
        if (System.nanoTime() - usedNanos > IDLE_NANOS_MAX) {
            from.finish("it is idle");
        }
    }

    private void disconnect() {
        Thread ending;
        synchronized (this) {
            ending = reader;
        }
        if (ending != null) {
            ending.interrupt();
            Threads.awaitEnd(ending);
        }
    }

    @Override
    public Reply download(String path, OutputStream into, Duration wait) throws IOException {
        return http.download(path, into, wait);
    }

    @Override
    public URI uri(String path) {
        return http.uri(path);
    }

    @Override
    public String toString() {
        return http.toString();
    }
}
