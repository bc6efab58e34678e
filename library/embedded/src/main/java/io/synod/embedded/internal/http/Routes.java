package io.synod.embedded.internal.http;

import io.synod.cluster.HttpStreamCalls;
import io.synod.learner.peer.PeerServer;
import io.synod.learner.storage.Checkpoint;
import io.synod.node.ServerNode;
import io.synod.node.learner.CheckpointCalls;
import io.synod.node.learner.LearnerPart;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import io.synod.node.reading.BinaryPages;
import io.synod.node.reading.PageRooms;
import io.synod.node.reading.ReadParameters;
import io.synod.node.reading.ReadPosition;
import io.synod.node.reading.StreamChecks;
import io.synod.node.reading.Subscribers;
import io.synod.node.reading.ValuePages;
import io.synod.node.report.NodeJson;
import io.synod.node.report.NodeReport;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.json.JsonMapper;

/** Gives each call to the class of the node that a replica-service gives it to. Thread-safe. */
final class Routes {

    private static final String BYTES = "application/octet-stream";
    private static final String CHECKPOINT = "/api/checkpoints/";
    private static final String BACKUP_FILE = "/actuator/backup/";

    private final ServerNode node;
    private final LearnerPart learner;
    private final NodeReport report;
    private final ValuePages pages;
    private final PageRooms rooms = new PageRooms(PageRooms.USUAL);
    private final Subscribers subscribers;
    private final long silenceNanosMax;

    Routes(ServerNode node, Subscribers subscribers, long silenceNanosMax) {
        this.node = node;
        this.learner = node.learner();
        this.report = new NodeReport(node, List::of);
        this.pages = new ValuePages(learner.log(), subscribers.watch());
        this.subscribers = subscribers;
        this.silenceNanosMax = silenceNanosMax;
    }

    /** @throws ProblemException if the call is refused */
    void answer(Exchange exchange) throws IOException, InterruptedException {
        RequestHead head = exchange.head();
        String method = head.method().equals("HEAD") ? "GET" : head.method();
        if (head.path().startsWith(CHECKPOINT) && (method.equals("GET") || method.equals("PUT"))) {
            checkpoint(exchange, head.path().substring(CHECKPOINT.length()));
        } else if (head.path().startsWith(BACKUP_FILE) && method.equals("GET")) {
            backupFile(exchange, head.path().substring(BACKUP_FILE.length()));
        } else if (method.equals("GET")) {
            get(exchange);
        } else if (method.equals("POST")) {
            post(exchange);
        } else {
            throw unknown(head);
        }
    }

    private void get(Exchange exchange) throws IOException, InterruptedException {
        RequestHead head = exchange.head();
        switch (head.path()) {
            case "/actuator/paxos" ->
                    exchange.json(HttpURLConnection.HTTP_OK, NodeJson.VIEWS.writeValueAsBytes(report.describe()));
            case "/actuator/health", "/actuator/health/readiness" -> readiness(exchange);
            case "/actuator/members" -> ok(exchange, node.proposer().members().members());
            case "/actuator/rejoin" -> ok(exchange, node.acceptor().rejoins().standing());
            case "/api/position" -> ok(exchange, ReadPosition.await(learner.readPoints(), head.query()));
            case "/api/values" -> page(exchange);
            case "/api/checkpoints" -> {
                ReadParameters given = new ReadParameters(head.query(), "name", "all");
                ok(exchange, learner.checkpointCalls().list(name(given), given.flag("all")));
            }
            case "/ws/values" -> ServerWebSocket.serve(exchange, subscribers, learner.log(), silenceNanosMax);
            case "/api/consumers" -> ok(exchange, learner.consumers().list());
            case HttpStreamCalls.PATH -> bytes(exchange, new byte[] {(byte) new StreamChecks(learner).level()});
            case "/peer/values" ->
                    bytes(exchange, new BinaryPages(learner.log(), new StreamChecks(learner)).page(head.query()));
            case "/peer/state" -> bytes(exchange, learner.states().newest());
            default -> peer(exchange);
        }
    }

    private void peer(Exchange exchange) throws IOException {
        PeerServer server = learner.peerServer();
        Map<String, String[]> query = exchange.head().query();
        // A later version may send parameters that this one does not know.
        ReadParameters given = new ReadParameters(query, query.keySet().toArray(String[]::new));
        switch (exchange.head().path()) {
            case "/peer/log" -> server.log(given.number("from", 0, 0, Long.MAX_VALUE), exchange);
            case "/peer/snapshot" -> server.snapshot(given.number("instance", 0, 0, Long.MAX_VALUE),
                    (int) given.number("offset", 0, 0, Integer.MAX_VALUE), exchange);
            case "/peer/snapshots" -> server.snapshots(exchange);
            case "/peer/checkpoints" -> server.checkpoints(exchange);
            case "/peer/checkpoint" ->
                    server.checkpoint(given.number("instance", 0, 0, Long.MAX_VALUE), name(given), exchange);
            default -> throw unknown(exchange.head());
        }
    }

    private void post(Exchange exchange) throws IOException, InterruptedException {
        switch (exchange.head().path()) {
            case "/actuator/members" -> {
                JsonBody body = JsonBody.of(exchange);
                ok(exchange, node.proposer().members().change(body.text("put"), body.text("remove"),
                        body.number("phase1"), body.number("phase2"), body.number("level"), exchange::audit));
            }
            case "/actuator/rejoin" -> ok(exchange, node.acceptor().rejoins().rejoin());
            case "/actuator/trim" -> {
                JsonBody body = JsonBody.of(exchange);
                ok(exchange, learner.trims().trim(Objects.requireNonNullElse(body.text("instance"), ""),
                        body.text("exclude"), exchange::audit));
            }
            case HttpStreamCalls.PATH ->
                    bytes(exchange, new StreamChecks(learner).check(exchange.head().query(), exchange.requestBody()));
            case "/actuator/backup" -> backup(exchange, JsonBody.of(exchange));
            default -> throw unknown(exchange.head());
        }
    }

    private static ProblemException unknown(RequestHead head) {
        return ProblemException.notFound(ProblemType.NOT_FOUND, "an embedded member has no " + head.method() + " of "
                + head.path() + "; it serves other members, the library and the command line");
    }

    private static void ok(Exchange exchange, Object body) throws IOException {
        exchange.json(HttpURLConnection.HTTP_OK, JsonMapper.shared().writeValueAsBytes(body));
    }

    private static void bytes(Exchange exchange, byte[] body) throws IOException {
        exchange.body(HttpURLConnection.HTTP_OK, BYTES, body.length).write(body);
    }

    private static String name(ReadParameters given) {
        return Objects.requireNonNullElse(given.text("name"), "");
    }

    /** Anyone may ask, so the reason stays in {@code /actuator/paxos} and in the log. */
    private void readiness(Exchange exchange) throws IOException {
        boolean ready = report.isReady(learner.storeProbe());
        exchange.json(ready ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE,
                JsonMapper.shared().writeValueAsBytes(Map.of("status", ready ? "UP" : "OUT_OF_SERVICE")));
    }

    private void page(Exchange exchange) throws IOException, InterruptedException {
        ValuePages.Room room = rooms.newRoom();
        try {
            ok(exchange, pages.page(exchange.head().query(), room));
        } finally {
            room.leave();
        }
    }

    private void checkpoint(Exchange exchange, String which) throws IOException {
        CheckpointCalls calls = learner.checkpointCalls();
        String name = name(new ReadParameters(exchange.head().query(), "name"));
        if (exchange.head().method().equals("PUT")) {
            CheckpointCalls.requireWhole(exchange.requestHeader("Content-Range"));
            if (exchange.head().headers().keySet().stream().anyMatch(header -> header.startsWith("if-"))) {
                throw ProblemException.badRequest("an embedded member takes no conditions such as If-Match");
            }
            CheckpointCalls.Stored stored = calls.put(name, CheckpointCalls.instance(which),
                    exchange.requestHeader(CheckpointCalls.LOG_HEADER), replaced -> exchange.requestBody());
            exchange.json(stored.isNew() ? HttpURLConnection.HTTP_CREATED : HttpURLConnection.HTTP_OK,
                    JsonMapper.shared().writeValueAsBytes(CheckpointCalls.Described.of(stored.checkpoint())));
            return;
        }
        Checkpoint found =
                which.equals("latest") ? calls.latest(name) : calls.at(name, CheckpointCalls.instance(which));
        exchange.setHeader("Last-Modified", Exchange.date(found.timeMillis()));
        exchange.setHeader("Synod-Instance", Long.toString(found.instance()));
        exchange.setHeader(CheckpointCalls.LOG_HEADER, found.logId().toString());
        OutputStream body = exchange.body(HttpURLConnection.HTTP_OK, BYTES, found.bytes());
        if (exchange.head().method().equals("GET")) {
            calls.writeTo(found, body);
        }
    }

    private void backup(Exchange exchange, JsonBody body) throws IOException, InterruptedException {
        String copy = Objects.requireNonNullElse(body.text("copy"), "");
        if ("true".equals(body.text("drop"))) {
            learner.backups().release(copy);
            exchange.noContent();
        } else {
            ok(exchange, learner.backups().take(copy));
        }
    }

    private void backupFile(Exchange exchange, String path) throws IOException {
        String copy = new ReadParameters(exchange.head().query(), "copy").text("copy");
        Path file = learner.backups().file(Objects.requireNonNullElse(copy, ""), path);
        if (file == null) {
            throw ProblemException.notFound(ProblemType.NOT_FOUND,
                    "the copy has no such file, or there is no such copy");
        }
        Files.copy(file, exchange.body(HttpURLConnection.HTTP_OK, BYTES, Files.size(file)));
    }
}
