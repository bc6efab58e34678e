package io.synod.torture.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The process of one client's driver, which works on any number of calls at once. Thread-safe. */
public final class Driver implements AutoCloseable {

    static final JsonMapper JSON = JsonMapper.shared();

    private final String name;
    private final Path errors;
    private final Process process;
    private final Writer input;
    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, Call> open = new ConcurrentHashMap<>();
    private volatile String whyEnded = "";

    /** @param errors takes the standard error of the process */
    Driver(String name, ProcessBuilder command, Path errors) throws IOException {
        this.name = name;
        this.errors = errors;
        this.process = command.redirectError(errors.toFile()).start();
        this.input = process.outputWriter(StandardCharsets.UTF_8);
        Thread.ofPlatform().daemon().name("driver-" + name).start(this::readOutput);
    }

    /** Begins a call, and does not wait for it. */
    Call start(ObjectNode request) {
        long id = ids.incrementAndGet();
        Call call = new Call(this, id);
        open.put(id, call);
        send(request.put("id", id));
        if (!isAlive()) {
            call.add(JSON.missingNode());
        }
        return call;
    }

    void cancel(long id) {
        if (open.containsKey(id)) {
            send(JSON.createObjectNode().put("call", "cancel").put("id", id));
        }
    }

    private synchronized void send(JsonNode request) {
        try {
            input.write(request + "\n");
            input.flush();
        } catch (IOException _) {
            // The process has ended, and the reader of its output tells the open calls.
        }
    }

    private void readOutput() {
        String why = "has ended";
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String text = lines.readLine(); text != null; text = lines.readLine()) {
                JsonNode line = JSON.readTree(text);
                long id = line.path("id").asLong();
                Call call = line.has("event") ? open.get(id) : open.remove(id);
                if (call == null) {
                    throw new IOException("a line belongs to no open call: " + text);
                }
                call.add(line);
            }
        } catch (IOException | JacksonException e) {
            why = "cannot be read (" + e + ")";
        }
        whyEnded = why;
        open.values().forEach(call -> call.add(JSON.missingNode()));
    }

    /** Returns whether the driver may still answer. */
    public boolean isAlive() {
        return whyEnded.isEmpty();
    }

    IOException ended() throws IOException {
        return new IOException(this + " " + whyEnded + ": " + complaints());
    }

    /** Returns what the process has written to its standard error, such as errors that nobody has handled. */
    public String complaints() throws IOException {
        return Files.readString(errors).strip();
    }

    /**
     * Ends the input, upon which the driver closes its clients. Returns whether the process then ends by itself with
     * the status 0, which shows that closed clients leave nothing running.
     */
    public boolean end(Duration wait) throws IOException, InterruptedException {
        input.close();
        return process.waitFor(wait) && process.exitValue() == 0;
    }

    /** Kills the process, if it still runs. */
    @Override
    public void close() {
        process.destroyForcibly();
    }

    @Override
    public String toString() {
        return name;
    }
}
