package io.synod.torture.client;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A call that a driver has been given. It yields any number of events, and then ends. One thread at a time uses it. */
public final class Call implements AutoCloseable {

    /** This is far more than a client needs to give up by itself. */
    private static final Duration RESULT_MAX = Duration.ofMinutes(3);

    private final Driver driver;
    private final long id;
    private final BlockingQueue<JsonNode> lines = new LinkedBlockingQueue<>();
    private @Nullable JsonNode last;

    Call(Driver driver, long id) {
        this.driver = driver;
        this.id = id;
    }

    /** Takes a line that the driver has written for this call; a missing node says that the driver has ended. */
    void add(JsonNode line) {
        lines.add(line);
    }

    /**
     * Returns the next event; null if none comes in time.
     *
     * @throws ClientError if the call has ended with an error, or without any although it should go on
     */
    public @Nullable JsonNode poll(Duration wait) throws IOException, InterruptedException {
        JsonNode line = next(wait);
        if (line != null && line.has("result")) {
            throw new ClientError(
                    Driver.JSON.createObjectNode().put("error", "Ended").put("message", "the call has ended early"));
        }
        return line == null ? null : line.path("event");
    }

    /**
     * Waits for the end of the call, passes over its remaining events, and returns its result.
     *
     * @throws ClientError if the call has ended with an error
     */
    public JsonNode result() throws IOException, InterruptedException {
        while (true) {
            JsonNode line = next(RESULT_MAX);
            if (line == null) {
                throw new IOException(driver + " has not ended a call within " + RESULT_MAX);
            }
            if (line.has("result")) {
                return line.path("result");
            }
        }
    }

    private @Nullable JsonNode next(Duration wait) throws IOException, InterruptedException {
        JsonNode line = last == null ? lines.poll(wait.toNanos(), TimeUnit.NANOSECONDS) : last;
        if (line == null || line.has("event")) {
            return line;
        }
        last = line;
        if (line.isMissingNode()) {
            throw driver.ended();
        }
        if (line.has("error")) {
            throw new ClientError(line);
        }
        return line;
    }

    /** Asks a reader or a consumer to stop, and does not wait for that. */
    @Override
    public void close() {
        driver.cancel(id);
    }
}
