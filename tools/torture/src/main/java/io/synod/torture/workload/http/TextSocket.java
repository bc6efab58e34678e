package io.synod.torture.workload.http;

import io.synod.torture.cluster.Endpoints.Entrance;
import java.io.IOException;
import java.net.URI;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A WebSocket that carries frames of JSON. One thread uses it. */
public final class TextSocket implements AutoCloseable {

    /** The other side has refused the connection with an HTTP status, or has ended it with a close code. */
    public static final class ClosedException extends IOException {

        private static final long serialVersionUID = 1L;

        public final int code;

        private ClosedException(int code, String reason) {
            super("the WebSocket ends with " + code + " " + reason);
            this.code = code;
        }
    }

    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

    private record Event(String frame, @Nullable IOException end) {}

    private final WebSocket socket;
    private final BlockingQueue<Event> events;

    private TextSocket(WebSocket socket, BlockingQueue<Event> events) {
        this.socket = socket;
        this.events = events;
    }

    public static TextSocket open(Entrance entrance, String path) throws IOException, InterruptedException {
        Frames frames = new Frames();
        try {
            // The builder's timeout ends the attempt first, so no connection can open after the wait.
            return new TextSocket(Http.await(Http.CLIENT.newWebSocketBuilder().connectTimeout(ANSWER_MAX)
                    .buildAsync(URI.create("ws://127.0.0.1:" + entrance.port() + path), frames),
                    ANSWER_MAX.multipliedBy(2)), frames.events);
        } catch (WebSocketHandshakeException e) {
            throw new ClosedException(e.getResponse().statusCode(), String.valueOf(e.getResponse().body()));
        }
    }

    public void send(JsonNode frame) throws IOException, InterruptedException {
        var _ = Http.await(socket.sendText(frame.toString(), true), ANSWER_MAX);
    }

    /** Returns the next frame; null if none came in time. */
    public @Nullable JsonNode poll(Duration wait) throws IOException, InterruptedException {
        Event event = events.poll(wait.toMillis(), TimeUnit.MILLISECONDS);
        if (event != null && event.end != null) {
            throw event.end;
        }
        return event == null ? null : Http.parse(event.frame);
    }

    /** Breaks the connection off, as a client does that dies. */
    @Override
    public void close() {
        socket.abort();
    }

    private static final class Frames implements WebSocket.Listener {

        private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
        private final StringBuilder frame = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            frame.append(part);
            if (last) {
                events.add(new Event(frame.toString(), null));
                frame.setLength(0);
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            events.add(new Event("", new ClosedException(code, reason)));
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            events.add(new Event("", new IOException(error)));
        }
    }
}
