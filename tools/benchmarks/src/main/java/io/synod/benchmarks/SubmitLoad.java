package io.synod.benchmarks;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Submits values of 64 bytes over one WebSocket, 100 in a frame and 4,000 under way, and prints how many are decided a second. Fails if one
 * is not.
 *
 * <pre>
 *   SubmitLoad ws://127.0.0.1:8900/ws/submit binary|json WARMUP-SECONDS SECONDS
 * </pre>
 */
public final class SubmitLoad implements WebSocket.Listener {

    private static final int VALUE_BYTES = 64;
    private static final int FRAME_VALUES = 100;
    private static final int OUTSTANDING = 4_000;
    private static final int SILENT_SECONDS_MAX = 10;
    private static final int RUN_BYTES = 25;
    private static final int COUNT_AT = 9;
    private static final String TEXTS =
            String.join(",", Collections.nCopies(FRAME_VALUES, '"' + "v".repeat(VALUE_BYTES) + '"'));

    private final Semaphore room = new Semaphore(OUTSTANDING);
    private final AtomicLong decided = new AtomicLong();
    private final StringBuilder text = new StringBuilder();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private volatile @Nullable String problem;
    private long number;

    private SubmitLoad() {}

    public static void main(String[] arguments) throws InterruptedException {
        boolean binary = switch (arguments[1]) {
            case "binary" -> true;
            case "json" -> false;
            default -> throw new IllegalArgumentException("no such format: " + arguments[1] + " (binary, json)");
        };
        SubmitLoad load = new SubmitLoad();
        WebSocket socket = HttpClient.newHttpClient().newWebSocketBuilder()
                .buildAsync(URI.create(arguments[0]), load).join();
        load.submit(socket, binary, Long.parseLong(arguments[2]));
        long seconds = Long.parseLong(arguments[3]);
        System.out.println(load.submit(socket, binary, seconds) / seconds);
        socket.abort();
    }

    /** Returns how many values were decided meanwhile. */
    private long submit(WebSocket socket, boolean binary, long seconds) throws InterruptedException {
        long before = decided.get();
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        for (; System.nanoTime() - endNanos < 0; number += FRAME_VALUES) {
            if (!room.tryAcquire(FRAME_VALUES, SILENT_SECONDS_MAX, TimeUnit.SECONDS) || problem != null) {
                throw new IllegalStateException(problem == null ? "no outcome came" : "not decided: " + problem);
            }
            if (binary) {
                socket.sendBinary(binaryFrame(), true).join();
            } else {
                socket.sendText("{\"number\":" + number + ",\"values\":[" + TEXTS + "]}", true).join();
            }
        }
        return decided.get() - before;
    }

    private ByteBuffer binaryFrame() {
        ByteBuffer frame = ByteBuffer.allocate(1 + Long.BYTES + FRAME_VALUES * (Integer.BYTES + VALUE_BYTES));
        frame.put((byte) 1).putLong(number);
        while (frame.hasRemaining()) {
            frame.putInt(VALUE_BYTES).position(frame.position() + VALUE_BYTES);
        }
        return frame.flip();
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
        text.append(data);
        if (last) {
            for (JsonNode run : JsonMapper.shared().readTree(text.toString()).path("outcomes")) {
                ended(run.path("count").asInt(), run.has("problem") ? run.toString() : null);
            }
            text.setLength(0);
        }
        from.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
        while (data.hasRemaining()) {
            bytes.write(data.get());
        }
        if (last) {
            ByteBuffer frame = ByteBuffer.wrap(bytes.toByteArray());
            for (int at = 1; at < frame.limit(); at += RUN_BYTES) {
                ended(frame.getInt(at + COUNT_AT), frame.get(at) == 0 ? null : "status " + frame.get(at));
            }
            bytes.reset();
        }
        from.request(1);
        return null;
    }

    private void ended(int count, @Nullable String why) {
        if (why == null) {
            decided.addAndGet(count);
        } else {
            problem = why;
        }
        room.release(count);
    }
}
