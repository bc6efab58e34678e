package io.synod.node.connection;

import io.synod.cluster.BufferSizes;
import io.synod.connection.Channel;
import io.synod.connection.LearnerHeartbeat;
import io.synod.connection.Multiplexer;
import io.synod.learner.output.ReadIndex;
import io.synod.node.ServerNode;
import io.synod.node.access.Caller;
import io.synod.node.access.Rights;
import io.synod.node.http.CallServer;
import io.synod.node.http.Exchange;
import io.synod.node.http.PageProtocols;
import io.synod.node.http.Request;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.subscription.EndingWebSocket;
import io.synod.node.reading.subscription.SubscriberSocket;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.reading.subscription.SubscriptionEnd;
import io.synod.node.sharing.Resource;
import io.synod.protocol.LogId;
import io.synod.response.ProblemType;
import io.synod.submission.concurrent.ByteBudget;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The applications that are connected to a learner, and what their connections share. Thread-safe. */
public final class Connections implements AutoCloseable {

    /** A connection takes about 200 kB while it is idle. */
    private static final int CONNECTIONS_MAX = 1_024;
    private static final long RELAYED_BYTES_MAX = BufferSizes.ofThisHeap().of(32L << 20);

    /** What the handshake of a connection has shown. {@link ConnectionToken} has the present token. */
    public record Handshake(@Nullable Caller caller, @Nullable String authorization, String source, String host) {

        /** The header has the token. */
        @Override
        public String toString() {
            return source;
        }
    }

    /** They are told on the loop's thread what becomes of the applications' writes. */
    public record WriteListeners(LongConsumer delivered, Runnable refused, LongConsumer latencyNanos) {}

    private final ServerNode node;
    private final Supplier<CallServer> calls;
    private final Executor threads;
    private final long silenceNanosMax;
    private final ByteBudget relayed = new ByteBudget(RELAYED_BYTES_MAX);
    private final Set<ApplicationConnection> open = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;
    private volatile WriteListeners listeners = new WriteListeners(count -> {}, () -> {}, nanos -> {});

    /**
     * @param calls gives the server of the node's calls, which does not exist yet when this object is made
     * @param threads gives each task a thread at once
     */
    public Connections(ServerNode node, Supplier<CallServer> calls, Executor threads) {
        this.node = node;
        this.calls = calls;
        this.threads = threads;
        node.sharing().pool(Resource.CONNECTIONS).setLimit(CONNECTIONS_MAX, open::size);
        node.sharing().pool(Resource.RELAYED_BYTES).setLimit(RELAYED_BYTES_MAX, relayed::taken);
        this.silenceNanosMax = Subscribers.silenceNanosMax(node.core().description().properties());
    }

    /**
     * Reads a request before its connection becomes a WebSocket.
     *
     * @throws ProblemException if the request lacks the subprotocol, or there is no place
     */
    public Handshake admit(Request request) {
        Exchange exchange = request.exchange();
        List<String> offered = PageProtocols.offered(exchange);
        if (!offered.contains(Multiplexer.PROTOCOL)) {
            throw ProblemException.badRequest("this WebSocket needs the subprotocol " + Multiplexer.PROTOCOL);
        }
        if (isClosed) {
            throw ProblemException.unavailable("this node is stopping");
        }
        // Libraries on UDP must leave places to the applications that have no other way.
        int places = offered.contains(Multiplexer.OPTIONAL) ? CONNECTIONS_MAX / 2 : CONNECTIONS_MAX;
        if (open.size() >= places) {
            throw ProblemException.unavailable(ProblemType.OVERLOADED,
                    places + " applications are connected to this learner, and no more are taken");
        }
        request.take(Resource.CONNECTIONS, 1);
        return new Handshake(request.caller(), exchange.requestHeader("Authorization"), exchange.source(),
                exchange.host());
    }

    /**
     * Begins to serve a WebSocket, whose {@link SubscriberSocket#sendBinary} must not keep the buffer. The caller
     * watches the token, since only it can break off a send that waits.
     */
    public ApplicationConnection start(Handshake handshake, SubscriberSocket socket) {
        ApplicationConnection connection = new ApplicationConnection(this, handshake, socket);
        open.add(connection);
        if (isClosed) {
            connection.end(SubscriptionEnd.Kind.SERVICE_STOPS);
        }
        threads.execute(() -> {
            try {
                connection.write();
            } finally {
                open.remove(connection);
            }
        });
        return connection;
    }

    /** Sets the listeners for the sessions that begin from now on. */
    public void setListeners(WriteListeners listeners) {
        this.listeners = listeners;
    }

    /** Returns how many applications are connected. */
    public int count() {
        return open.size();
    }

    /** Returns after how many nanoseconds without a sign of life an application is let go. */
    public long silenceNanosMax() {
        return silenceNanosMax;
    }

    Executor threads() {
        return threads;
    }

    CompletableFuture<ReadIndex> askReadIndex() {
        return node.learner().calls().readIndexes().ask();
    }

    CallServer calls() {
        return calls.get();
    }

    SessionChannel sessionOf(Channel channel, @Nullable Caller caller) {
        return new SessionChannel(channel, Rights.of(caller), node, relayed, threads, node.sharing().shareOf(caller),
                new SessionMeter(listeners));
    }

    LearnerHeartbeat heartbeat(SicknessNotice notice) {
        DeliveredLog log = node.learner().log();
        return new LearnerHeartbeat(log.hasFormerName() ? LogId.UNKNOWN : log.logId(), node.core().description().id(),
                node.core().node().memberships().newest().layout().learnerIds().count(),
                trouble(log, notice), log.clock().presentMillis());
    }

    private String trouble(DeliveredLog log, SicknessNotice notice) {
        String paused = log.availability().halted();
        if (paused != null) {
            return paused;
        }
        return node.learner().isCatchingUp() ? "it is catching up from another learner"
                : notice.next(node.health().reasonToAvoid());
    }

    /** Sends all applications to other learners, and waits a little until they are told. */
    @Override
    public void close() {
        isClosed = true;
        List<ApplicationConnection> leaving = List.copyOf(open);
        leaving.forEach(connection -> connection.end(SubscriptionEnd.Kind.SERVICE_STOPS));
        relayed.close();
        EndingWebSocket.awaitAll(leaving);
    }
}
