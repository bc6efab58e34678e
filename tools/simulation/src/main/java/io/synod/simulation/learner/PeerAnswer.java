package io.synod.simulation.learner;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.peer.PeerExchange;
import io.synod.node.learner.peer.PeerServer;
import io.synod.node.learner.record.LogPart;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.simulation.random.SeededRandom;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One call of another learner to the product's {@link PeerServer}, with its answer. */
final class PeerAnswer implements PeerExchange {

    static final String ORIGINS_PATH = "/peer/origins";
    private static final String RECORDS_PATH = "/peer/records";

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
                case "/peer/snapshot" -> server.snapshot(number("instance"), (int) number("offset"), this);
                case "/peer/snapshots" -> server.snapshots(this);
                case "/peer/checkpoints" -> server.checkpoints(this);
                case "/peer/checkpoint" -> server.checkpoint(number("instance"), query.getOrDefault("name", ""), this);
                case "/peer/tail" -> server.tail(query.getOrDefault("name", ""), number("after"), this);
                case "/peer/stored" -> server.stored(learner.held().holding(), this);
                case RECORDS_PATH -> server.records(number("first"), number("last"), number("bytes"), this);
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

    /** Returns the instances in the body; none unless the body is a part of the log. */
    List<Delivered> instances() {
        return target.getPath().equals(RECORDS_PATH) && status == HttpURLConnection.HTTP_OK ? part().instances()
                : List.of();
    }

    private LogPart part() {
        return LogPart.of(bytes(), new InstanceRanges.Range(number("first"), number("last")));
    }

    /** Replaces the instances in the body, as if the peer had read those. */
    void replaceInstances(List<Delivered> instances) {
        byte[] replaced = new LogPart(instances, part().erasedThrough()).toBytes();
        body.reset();
        body.writeBytes(replaced);
        headers.put("Synod-Length", Integer.toString(replaced.length));
        headers.put("Synod-Checksum", Long.toHexString(Bytes.wrap(replaced).checksum()));
    }

    /** Flips a bit in a body that has checksums, or puts a proxy's page in place of the answer. */
    void disturb(SeededRandom random) {
        byte[] given = bytes();
        body.reset();
        if (given.length > 0 && headers.containsKey("Synod-Checksum") && random.nextBoolean()) {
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
