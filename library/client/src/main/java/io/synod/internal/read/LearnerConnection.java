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
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket to a learner. It asks for a new frame whenever the reader takes one, so a slow reader holds up only the learner's thread for this
 * connection, and no frames pile up here. One thread takes the frames.
 */
final class LearnerConnection implements WebSocket.Listener, LearnerCalls.Subscription {

    private static final String PROTOCOL = "synod.binary.v2";

    /** Learners that know no time speak only this subprotocol. */
    private static final String FORMER_PROTOCOL = "synod.binary.v1";

    private static final int FRAMES_AHEAD = 8;
    private static final int SPARE_BYTES_MAX = 1 << 20;
    private static final ByteBuffer NONE = ByteBuffer.allocate(0);
    private static final Duration OPEN_MAX = Duration.ofSeconds(5);
    /** A learner pings every 15 seconds. */
    private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(40);

    private final LinkedBlockingQueue<Object> frames = new LinkedBlockingQueue<>();
    /** Keeps the buffers of read frames for later frames, because allocating a buffer costs more than reading its bytes. */
    private final ArrayBlockingQueue<ByteBuffer> spare = new ArrayBlockingQueue<>(FRAMES_AHEAD);
    private final AtomicBoolean ended = new AtomicBoolean();
    /** Holds the parts of a frame that is not complete yet. */
    private ByteBuffer parts = NONE;
    /** The reader took this frame last, and may still use it. */
    private ByteBuffer taken = NONE;
    private volatile long heardNanos = System.nanoTime();
    private @Nullable WebSocket socket;

    LearnerConnection() {}

    /**
     * Connects to a learner.
     *
     * @param query what to read, as {@code docs/applications.md} has it
     * @throws LearnerCalls.NotOpenedException if there is no connection
     */
    static LearnerConnection open(ServiceCalls calls, PeerAddress learner, String query)
            throws IOException, InterruptedException {
        LearnerConnection connection = new LearnerConnection();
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
            throw new LearnerCalls.NotOpenedException(
                    new Disconnection(Disconnection.BROKEN, learner + " does not answer"));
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
            next = frames.poll(nanos, TimeUnit.NANOSECONDS);
        }
        if (next instanceof ByteBuffer frame) {
            taken = frame;
            WebSocket connected = socket;
            if (connected != null) {
                connected.request(1);
            }
        } else if (next == null && System.nanoTime() - heardNanos > SILENCE_NANOS_MAX) {
            return new Disconnection(Disconnection.BROKEN, "the learner has fallen silent");
        }
        return next;
    }

    private void giveBack(ByteBuffer buffer) {
        if (buffer.capacity() > 0 && buffer.capacity() <= SPARE_BYTES_MAX) {
            var unused = spare.offer(buffer);
        }
    }

    @Override
    public void onOpen(WebSocket webSocket) {
        webSocket.request(FRAMES_AHEAD);
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket webSocket, ByteBuffer data, boolean last) {
        heardNanos = System.nanoTime();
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
            webSocket.request(1);
        }
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onPing(WebSocket webSocket, ByteBuffer message) {
        heardNanos = System.nanoTime();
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
