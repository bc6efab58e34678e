package io.synod.internal.read;

import io.synod.cluster.ServiceCalls;
import io.synod.udp.PeerAddress;
import java.io.IOException;
import java.net.URI;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket to a learner. It asks for a new frame whenever the reader takes one, so a slow reader holds up only the
 * learner's thread for this connection, and no frames pile up here. One thread takes the frames.
 *
 * <p>A host that vanishes closes no connection, and a learner's own pings are too rare to show that soon. So a reader
 * that waits for a frame pings a quiet learner, and gives the learner up after about eight seconds without any sign of
 * life. Every WebSocket server answers pings (RFC 6455, 5.5.2), so this works with learners of all versions. While
 * other connections hear the same learner, a connection pings less often, so that thousands of readers stay cheap.
 */
final class LearnerConnection implements WebSocket.Listener, LearnerCalls.Subscription {

    private static final String PROTOCOL = "synod.binary.v2";

    /** Learners that know no time speak only this subprotocol. */
    private static final String FORMER_PROTOCOL = "synod.binary.v1";

    private static final int FRAMES_AHEAD = 8;
    private static final int SPARE_BYTES_MAX = 1 << 20;
    private static final ByteBuffer NONE = ByteBuffer.allocate(0);
    private static final Duration OPEN_MAX = Duration.ofSeconds(5);
    /** The learner is pinged when this time has passed since both its last sign of life and the last ping. */
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** A ping is left out if another connection has heard the learner within this time. */
    private static final long VOUCHED_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** After this silence a connection pings in any case, because it may be the only one that is broken. */
    private static final long OWN_SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    /**
     * Silence is counted in pings and not in time. Nothing is heard while the application is slow to take frames or
     * this process is paused, and that time must not count against the learner.
     */
    private static final int UNANSWERED_PINGS_MAX = 3;

    private final LongSupplier nanoClock;
    private final AtomicLong learnerHeardNanos;
    private final LinkedBlockingQueue<Object> frames = new LinkedBlockingQueue<>();
    /**
     * Keeps the buffers of read frames for later frames, because allocating a buffer costs more than reading its bytes.
     */
    private final ArrayBlockingQueue<ByteBuffer> spare = new ArrayBlockingQueue<>(FRAMES_AHEAD);
    private final AtomicBoolean ended = new AtomicBoolean();
    private final AtomicBoolean hasNewPart = new AtomicBoolean();
    /** Holds the parts of a frame that is not complete yet. */
    private ByteBuffer parts = NONE;
    /** The reader took this frame last, and may still use it. */
    private ByteBuffer taken = NONE;
    private volatile long heardNanos;
    private long pingedNanos;
    private final AtomicInteger unansweredPings = new AtomicInteger();
    private volatile @Nullable WebSocket socket;

    /** @param learnerHeardNanos when the learner was heard last; all connections to the learner share it */
    LearnerConnection(LongSupplier nanoClock, AtomicLong learnerHeardNanos) {
        this.nanoClock = nanoClock;
        this.learnerHeardNanos = learnerHeardNanos;
        this.pingedNanos = nanoClock.getAsLong();
        this.heardNanos = pingedNanos;
    }

    /**
     * Connects to a learner.
     *
     * @param query what to read, as {@code docs/applications.md} has it
     * @throws LearnerCalls.NotOpenedException if there is no connection
     */
    static LearnerConnection open(ServiceCalls calls, PeerAddress learner, String query, AtomicLong learnerHeardNanos)
            throws IOException, InterruptedException {
        LearnerConnection connection = new LearnerConnection(System::nanoTime, learnerHeardNanos);
        WebSocket.Builder builder =
                calls.client().newWebSocketBuilder().subprotocols(PROTOCOL, FORMER_PROTOCOL).connectTimeout(OPEN_MAX);
        String authorization = calls.authorization();
        if (authorization != null) {
            builder.header("Authorization", authorization);
        }
        URI uri = URI.create(calls.socketScheme() + "://" + learner + "/ws/values?" + query);
        try {
            connection.socket = builder.buildAsync(uri, connection).get(OPEN_MAX.toMillis(), TimeUnit.MILLISECONDS);
            return connection;
        } catch (ExecutionException | CompletionException e) {
            throw new LearnerCalls.NotOpenedException(refusal(learner, e.getCause()));
        } catch (TimeoutException e) {
            // The JDK completes the handshake in the common pool, whatever executor the client has.
            String doubt = ForkJoinPool.commonPool().hasQueuedSubmissions()
                    ? ", or this JVM's common ForkJoinPool has no free thread to complete the connection" : "";
            throw new LearnerCalls.NotOpenedException(
                    new Disconnection(Disconnection.BROKEN, learner + " does not answer" + doubt));
        }
    }

    private static Disconnection refusal(PeerAddress learner, @Nullable Throwable cause) {
        if (cause instanceof WebSocketHandshakeException handshake && handshake.getResponse() != null) {
            int status = handshake.getResponse().statusCode();
            String body = switch (handshake.getResponse().body()) {
                case String text -> text;
                case byte[] bytes -> new String(bytes, StandardCharsets.UTF_8);
                case null, default -> "";
            };
            return new Disconnection(status, learner + " answers " + status + (body.isBlank() ? "" : ": " + body));
        }
        return new Disconnection(Disconnection.BROKEN, learner + " cannot be reached: " + cause);
    }

    @Override
    public @Nullable Object take(long nanos) throws InterruptedException {
        giveBack(taken);
        taken = NONE;
        Object next = frames.poll();
        if (next == null) {
            next = await(nanos);
        }
        if (next instanceof ByteBuffer frame) {
            taken = frame;
            WebSocket connected = socket;
            if (connected != null) {
                connected.request(1);
            }
        }
        return next;
    }

    /** Waits as {@link #take} does, and pings the learner meanwhile. No frame is waiting, so an answer can be heard. */
    private @Nullable Object await(long nanos) throws InterruptedException {
        long begun = nanoClock.getAsLong();
        long left = nanos;
        do {
            Object next = frames.poll(Math.min(left, nanosUntilPing()), TimeUnit.NANOSECONDS);
            if (next != null) {
                return next;
            }
            if (nanosUntilPing() <= 0) {
                pingedNanos = nanoClock.getAsLong();
                if (!isVouchedFor(pingedNanos)) {
                    if (unansweredPings.getAndIncrement() >= UNANSWERED_PINGS_MAX) {
                        return new Disconnection(Disconnection.BROKEN, "the learner has fallen silent");
                    }
                    ping();
                }
            }
            left = Math.max(0, nanos) - (nanoClock.getAsLong() - begun);
        } while (left > 0);
        return null;
    }

    private long nanosUntilPing() {
        long now = nanoClock.getAsLong();
        return PING_NANOS - Math.min(now - heardNanos, now - pingedNanos);
    }

    private boolean isVouchedFor(long nowNanos) {
        return unansweredPings.get() == 0 && nowNanos - heardNanos < OWN_SILENCE_NANOS_MAX
                && nowNanos - learnerHeardNanos.get() < VOUCHED_NANOS;
    }

    private void ping() {
        WebSocket connected = socket;
        if (connected != null) {
            // A ping that cannot be sent stays unanswered, so its failure needs no other handling.
            var unused = connected.sendPing(ByteBuffer.allocate(0));
        }
    }

    private void heard() {
        heardNanos = nanoClock.getAsLong();
        learnerHeardNanos.set(heardNanos);
        unansweredPings.set(0);
    }

    private void giveBack(ByteBuffer buffer) {
        if (buffer.capacity() > 0 && buffer.capacity() <= SPARE_BYTES_MAX) {
            var unused = spare.offer(buffer);
        }
    }

    @Override
    public void onOpen(WebSocket webSocket) {
        socket = webSocket;
        heard();
        webSocket.request(FRAMES_AHEAD);
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket webSocket, ByteBuffer data, boolean last) {
        heard();
        if (parts.capacity() == 0) {
            ByteBuffer read = spare.poll();
            parts = read == null ? NONE : read.clear();
        }
        int bytes = parts.position() + data.remaining();
        if (bytes > parts.capacity()) {
            int capacity = last ? bytes : Math.max(bytes, 2 * parts.capacity());
            parts = ByteBuffer.allocate(capacity).put(parts.flip());
        }
        parts.put(data);
        if (last) {
            frames.add(parts.flip());
            parts = NONE;
        } else {
            hasNewPart.set(true);
            webSocket.request(1);
        }
        return null;
    }

    @Override
    public boolean takeNewsOfPart() {
        return hasNewPart.getAndSet(false);
    }

    @Override
    public @Nullable CompletionStage<?> onPing(WebSocket webSocket, ByteBuffer message) {
        heard();
        webSocket.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onPong(WebSocket webSocket, ByteBuffer message) {
        heard();
        webSocket.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket webSocket, int statusCode, String reason) {
        end(new Disconnection(statusCode, reason));
        return null;
    }

    @Override
    public void onError(WebSocket webSocket, Throwable error) {
        end(new Disconnection(Disconnection.BROKEN, String.valueOf(error)));
    }

    private void end(Disconnection end) {
        if (!ended.getAndSet(true)) {
            frames.add(end);
        }
    }

    @Override
    public void close() {
        WebSocket connected = socket;
        if (connected != null) {
            connected.abort();
        }
        end(new Disconnection(Disconnection.BROKEN, "closed"));
    }
}
