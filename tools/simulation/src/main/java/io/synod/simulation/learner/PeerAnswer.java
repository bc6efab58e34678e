package io.synod.simulation.learner;

import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.peer.LogFrames;
import io.synod.node.learner.peer.PeerExchange;
import io.synod.node.learner.peer.PeerServer;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.simulation.random.SeededRandom;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One call of another learner to the product's {@link PeerServer}, with its answer. */
final class PeerAnswer implements PeerExchange {

    static final String ORIGINS_PATH = "/peer/origins";
    private static final String LOG_PATH = "/peer/log";

    private final URI target;
    private final Map<String, String> query = new HashMap<>();
    private final Map<String, String> headers = new HashMap<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private int status = HttpURLConnection.HTTP_OK;

    PeerAnswer(String target) {
        this.target = URI.create(target);
        for (String pair : Objects.requireNonNullElse(this.target.getRawQuery(), "=").split("&")) {
            String[] parts = pair.split("=", 2);
            query.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
    }

    /** Has a server answer. A failure after the headers breaks the body off, as it would break the connection. */
    void serve(LearnerPart learner) {
        PeerServer server = learner.calls().peerServer();
        try {
            switch (target.getPath()) {
                case LOG_PATH -> server.log(number("from"), this);
                case "/peer/snapshot" -> server.snapshot(number("instance"), (int) number("offset"), this);
                case "/peer/snapshots" -> server.snapshots(this);
                case "/peer/checkpoints" -> server.checkpoints(this);
                case "/peer/checkpoint" -> server.checkpoint(number("instance"), query.getOrDefault("name", ""), this);
                case "/peer/tail" -> server.tail(query.getOrDefault("name", ""), number("after"), this);
                case "/peer/stored" -> server.stored(learner.held().holding(), this);
                case "/peer/records" -> server.records(number("first"), number("last"), number("bytes"), this);
                case "/peer/holding" -> server.holding(learner.holdings().answer(), this);
                case "/peer/erasures" ->
                        server.erasures(learner.erasureRecord(), number("after"), number("through"), this);
                case ORIGINS_PATH -> server.origins(number("first"), number("last"), this);
                default -> throw new IllegalArgumentException("the simulation does not carry " + target);
            }
        } catch (ProblemException e) {
            status = e.status();
        } catch (IOException _) {
            status = headers.isEmpty() ? HttpURLConnection.HTTP_INTERNAL_ERROR : status;
        }
    }

    private long number(String name) {
        return Long.parseLong(Objects.requireNonNull(query.get(name)));
    }

    boolean listsCheckpoints() {
        return target.getPath().equals("/peer/checkpoints");
    }

    /** Returns the instance with which the body begins; 0 unless the body is a part of the log. */
    long firstInstance() {
        return target.getPath().equals(LOG_PATH) && status == HttpURLConnection.HTTP_OK ? number("from") : 0;
    }

    /** Returns the batches in the body; none unless the body is a part of the log. */
    List<Bytes> batches() throws IOException {
        List<Bytes> batches = new ArrayList<>();
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes()));
        while (firstInstance() > 0 && in.available() > 0) {
            batches.add(Objects.requireNonNull(LogFrames.read(firstInstance() + batches.size(), in)));
        }
        return batches;
    }

    /** Replaces the body with other batches from the same instance on. */
    void replaceBatches(List<Bytes> batches) throws IOException {
        body.reset();
        for (int at = 0; at < batches.size(); at++) {
            LogFrames.write(firstInstance() + at, batches.get(at), body);
        }
    }

    /** Flips a bit in a body that has checksums, or puts a proxy's page in place of the answer. */
    void disturb(SeededRandom random) {
        byte[] given = bytes();
        body.reset();
        if (given.length > 0 && (firstInstance() > 0 || headers.containsKey("Synod-Checksum"))
                && random.nextBoolean()) {
            given[random.between(0, given.length - 1)] ^= 1;
            body.writeBytes(given);
        } else {
            status = random.pick(HttpURLConnection.HTTP_UNAVAILABLE, HttpURLConnection.HTTP_NOT_FOUND,
                    HttpURLConnection.HTTP_OK);
            headers.clear();
            body.writeBytes("<html>Try again later</html>".getBytes(StandardCharsets.US_ASCII));
        }
    }

    int status() {
        return status;
    }

    byte[] bytes() {
        return body.toByteArray();
    }

    @Override
    public String target() {
        return target.toString();
    }

    @Override
    public @Nullable String requestHeader(String name) {
        return null;
    }

    @Override
    public void setHeader(String name, String value) {
        headers.put(name, value);
    }

    @Override
    public @Nullable String header(String name) {
        return headers.get(name);
    }

    @Override
    public OutputStream body() {
        return body;
    }
}
