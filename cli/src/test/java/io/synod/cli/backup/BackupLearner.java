package io.synod.cli.backup;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.synod.response.ProblemType;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Answers at {@code /actuator/backup} as a learner does, with files that are short texts. */
final class BackupLearner implements AutoCloseable {

    private static final JsonMapper JSON = new JsonMapper();
    private static final String ENDPOINT = "/actuator/backup";

    /** What the next copy will have, by path. */
    final Map<String, String> files = new ConcurrentHashMap<>();
    /** The copies that have not been dropped, by name. */
    final Map<String, Map<String, String>> copies = new ConcurrentHashMap<>();
    final List<String> fetched = new CopyOnWriteArrayList<>();
    volatile String continues = "00000000000000aa:100";
    volatile int id;
    volatile long first = 1;
    /** The holes that it knows of, and those that it finds when it makes a copy. */
    volatile String holes = "";
    volatile String unnoticed = "";
    /** Is given each file's content before it is sent. */
    volatile UnaryOperator<String> sending = UnaryOperator.identity();
    /** How many of the next requests for a copy are refused because of an erasure. */
    final AtomicInteger erasing = new AtomicInteger();
    /** Whether it cannot confirm that it has delivered all that was acknowledged. */
    volatile boolean lags;
    /** Up to which instance it has delivered when it confirms that. Its copy may end earlier. */
    volatile long readIndex;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;

    BackupLearner() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(ENDPOINT, this::answer);
        server.createContext("/api/position", exchange -> send(exchange, lags ? 503 : 200,
                lags ? "{\"detail\":\"no quorum answered\"}" : "{\"instance\":" + readIndex + "}"));
        server.setExecutor(threads);
        server.start();
    }

    /** Answers at a further path. */
    void serve(String path, IntSupplier status, Supplier<String> body) {
        server.createContext(path, exchange -> send(exchange, status.getAsInt(), body.get()));
    }

    /** Returns the answer of a current learner at {@code /actuator/paxos}. */
    static String view(Holding holding, int level) {
        return """
                {"roles": {"learner": {"state": "CURRENT", "delivered": 100, "level": %d}}, "history": %s}"""
                .formatted(level, JSON.valueToTree(Map.of("holding", HoldingLines.of(holding))));
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        if (erasing.getAndUpdate(count -> Math.max(0, count - 1)) > 0) {
            send(exchange, 503, "{\"detail\":\"an erasure is being carried out\"}");
            return;
        }
        JsonNode request = JSON.readTree(exchange.getRequestBody().readAllBytes());
        synchronized (this) {
            holes += unnoticed;
            unnoticed = "";
        }
        if (request.size() == 1 && !holes.isEmpty()) {
            send(exchange, 409, "{\"type\":\"" + ProblemType.DAMAGED.uri() + "\"}");
            return;
        }
        String body = exchange.getRequestMethod().equals("POST") ? post(request) : get(exchange);
        send(exchange, body.isEmpty() ? 404 : 200, body);
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private String get(HttpExchange exchange) {
        String name = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "").replace("copy=", "");
        String path = exchange.getRequestURI().getPath().substring(ENDPOINT.length() + 1);
        fetched.add(path);
        return sending.apply(copies.getOrDefault(name, Map.of()).getOrDefault(path, ""));
    }

    private String post(JsonNode request) {
        String name = request.path("copy").asString("");
        if (request.has("drop")) {
            copies.remove(name);
            return "{}";
        }
        Map<String, String> copy = Map.copyOf(files);
        copies.put(name, copy);
        ObjectNode answer =
                JSON.createObjectNode().put("cluster", "orders").put("learner", id).put("continues", continues);
        ArrayNode listed = answer.putArray("files");
        copy.forEach((path, content) -> listed.addObject().put("path", path).put("bytes", content.length())
                .put("sha256", sha256(content)));
        return answer.put("first", first).put("holes", holes).toString();
    }

    private static String sha256(String content) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
