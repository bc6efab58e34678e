package io.synod.internal.remote;

import io.synod.cluster.http.Endpoint;
import io.synod.cluster.http.HttpStreamCalls;
import io.synod.cluster.http.ProblemDetails;
import io.synod.cluster.http.ServiceCalls;
import io.synod.connection.CallHead;
import io.synod.connection.Channel;
import io.synod.connection.ChannelEndedException;
import io.synod.connection.ChannelInput;
import io.synod.connection.ChannelOutput;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.LearnerException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes calls within a connection. A call whose learner goes away, or cannot serve for now, is made again until the
 * connection's deadline. Each method throws {@link Failure.Denied} if the token does not allow the call.
 */
public final class ChannelEndpoint implements Endpoint {

    private static final long RETRY_MILLIS = 50;
    private static final long LAST_TRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final String OTHER_LOG = "urn:synod:problem:other-log";
    private static final String DAMAGED = "urn:synod:problem:damaged";
    private static final CallHead POSITION = new CallHead("GET /api/position", 0, Map.of());

    /** A response whose head has come. Its channel must be closed. */
    record Begun(LearnerSocket socket, Channel channel, int status, CallHead head, long waitNanos)
            implements AutoCloseable {

        /** Reads the body, into a stream if one is given and the status is 200. */
        Reply read(@Nullable OutputStream into) throws IOException {
            ByteArrayOutputStream body = new ByteArrayOutputStream(
                    into == null ? Math.clamp(head.bodyBytes(), 0, 2 << 20) : 0);
            new ChannelInput(channel, head.bodyBytes(), waitNanos)
                    .transferTo(into != null && status == HttpURLConnection.HTTP_OK ? into : body);
            channel.closeLazily();
            return new Reply(status, name -> head.headers().getOrDefault(name, ""), body.toByteArray());
        }

        @Override
        public void close() {
            channel.close(Channel.NORMAL, "");
        }
    }

    private final RemoteConnection connection;

    public ChannelEndpoint(RemoteConnection connection) {
        this.connection = connection;
    }

    @Override
    public ServiceCalls.Response call(String path, @Nullable String json, Duration wait) throws IOException {
        // A call with JSON changes something, so its caller decides whether it is made again.
        Reply reply = json == null ? uninterrupted(new CallHead("GET " + path, 0, Map.of()), Body.NONE, null, wait)
                : post(path, Body.of(json.getBytes(StandardCharsets.UTF_8)), wait);
        return new ServiceCalls.Response(reply.status(), reply.body());
    }

    private Reply post(String path, Body json, Duration wait) throws IOException {
        return uninterrupted(headOfPost(path, json), json, null, wait);
    }

    private static CallHead headOfPost(String path, Body json) {
        return new CallHead("POST " + path, json.bytes(), Map.of("Content-Type", "application/json"));
    }

    /** Makes one attempt, whatever the connection's deadline, and leaves a learner that does not answer in time. */
    ServiceCalls.Response callOnce(String path, @Nullable String json, Duration wait)
            throws IOException, InterruptedException {
        Body body = json == null ? Body.NONE : Body.of(json.getBytes(StandardCharsets.UTF_8));
        CallHead head = json == null ? new CallHead("GET " + path, 0, Map.of()) : headOfPost(path, body);
        LearnerSocket socket = connection.awaitSocket(System.nanoTime() + wait.toNanos());
        try (Begun begun = begin(socket, head, body, wait.toNanos())) {
            Reply reply = begun.read(null);
            if (movesOn(socket, head, reply)) {
                throw new IOException(HttpStreamCalls.refusal(reply.status(), reply.body()));
            }
            return new ServiceCalls.Response(reply.status(), reply.body());
        } catch (SocketTimeoutException e) {
            connection.tryAnother(socket, "it does not answer a call");
            throw e;
        }
    }

    @Override
    public Reply download(String path, OutputStream into, Duration wait) throws IOException {
        return uninterrupted(new CallHead("GET " + path, 0, Map.of()), Body.NONE, into, wait);
    }

    private Reply uninterrupted(CallHead head, Body body, @Nullable OutputStream into, Duration wait)
            throws IOException {
        try {
            return exchange(head, body, into, wait, body.bytes() == 0 && into == null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a response");
        }
    }

    @Override
    public Reply send(String method, String path, Map<String, String> headers, Body body, Duration wait)
            throws IOException, InterruptedException {
        return exchange(new CallHead(method + " " + path, body.bytes(), headers), body, null, wait, true);
    }

    /** @param isRepeatable whether the call may be made again although it may have been carried out */
    private Reply exchange(CallHead head, Body body, @Nullable OutputStream into, Duration wait, boolean isRepeatable)
            throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + connection.deadlineNanos();
        boolean hasMoved = false;
        while (true) {
            LearnerSocket socket = connection.awaitSocket(endNanos);
            // No other learner is asked meanwhile, so the call waits long enough for a hung one to be left.
            try (Begun begun = begin(socket, head, body, Math.max(wait.toNanos(), endNanos - System.nanoTime()))) {
                Reply reply = begun.read(into);
                boolean isUnavailable = reply.status() == HttpURLConnection.HTTP_UNAVAILABLE;
                boolean isLate = System.nanoTime() - endNanos > 0;
                if (isUnavailable && isLate && !hasMoved) {
                    // A learner that lags refuses only after the usual deadline, and another may answer at once.
                    connection.tryAnother(socket, HttpStreamCalls.refusal(reply.status(), reply.body()));
                    hasMoved = true;
                    isLate = socket.isOpen();
                    endNanos = System.nanoTime() + LAST_TRY_NANOS;
                }
                if (!(movesOn(socket, head, reply) || isUnavailable && isRepeatable) || isLate) {
                    return reply;
                }
            } catch (SocketTimeoutException e) {
                connection.tryAnother(socket, "it does not answer a call");
                throw e;
            } catch (ChannelEndedException e) {
                if (!isRepeatable || System.nanoTime() - endNanos > 0) {
                    throw e;
                }
            }
            if (socket.isOpen()) {
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
        }
    }

    /** Sends a request, and waits for the head of its response. */
    static Begun begin(LearnerSocket socket, CallHead request, Body body, long waitNanos)
            throws IOException, InterruptedException {
        Channel channel = socket.open(Channel.Kind.CALL, request.toMessage());
        try {
            if (body.bytes() > 0) {
                upload(body, channel, waitNanos);
            }
            CallHead head = awaitHead(socket, channel, waitNanos);
            return new Begun(socket, channel, Integer.parseInt(head.line()), head, waitNanos);
        } catch (IOException | InterruptedException | RuntimeException e) {
            channel.close(Channel.NORMAL, "");
            throw e;
        }
    }

    /** A call may be late for its own size, so a question for the log's end shows whether the learner is to blame. */
    private static CallHead awaitHead(LearnerSocket socket, Channel channel, long waitNanos)
            throws IOException, InterruptedException {
        long patienceNanos = socket.silenceNanosMax();
        if (patienceNanos >= Math.min(waitNanos, ConnectionHealth.SILENCE_NANOS_MAX)) {
            return CallHead.take(channel, waitNanos);
        }
        ByteBuffer early = channel.take(patienceNanos / 2);
        if (early != null) {
            return CallHead.read(early);
        }
        try {
            begin(socket, POSITION, Body.NONE, patienceNanos / 2).close();
        } catch (SocketTimeoutException e) {
            if (!channel.hasNews()) {
                socket.leave("it does not reach the end of the log");
            }
        }
        return CallHead.take(channel, waitNanos - patienceNanos / 2);
    }

    private static void upload(Body body, Channel channel, long waitNanos) throws IOException {
        try (InputStream source = body.source().get()) {
            source.transferTo(new ChannelOutput(channel, waitNanos));
        } catch (ChannelEndedException ignored) {
            // The learner may have answered before it had the whole body. Otherwise the wait for that answer fails.
        }
    }

    /** Leaves the socket if a new token or another learner may get a better answer, and returns whether it has. */
    boolean movesOn(LearnerSocket socket, CallHead request, Reply reply) {
        if (reply.status() < HttpURLConnection.HTTP_BAD_REQUEST) {
            return false;
        }
        ProblemDetails problem = ProblemDetails.parse(reply.body());
        String detail = Objects.requireNonNullElse(problem.detail(), "it answers " + reply.status());
        if (reply.status() == HttpURLConnection.HTTP_FORBIDDEN) {
            throw new Failure.Denied(detail);
        }
        if (reply.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            socket.leave(detail);
            return true;
        }
        return request.bodyBytes() == 0 && (reply.status() == HttpURLConnection.HTTP_GONE
                || OTHER_LOG.equals(problem.type()) || DAMAGED.equals(problem.type()))
                && !new LearnerException(reply.status(), detail).isLoss()
                && connection.onLack(socket, request.line(), detail);
    }

    @Override
    public URI uri(String path) {
        return connection.uri(path);
    }

    @Override
    public String toString() {
        return connection.toString();
    }
}
