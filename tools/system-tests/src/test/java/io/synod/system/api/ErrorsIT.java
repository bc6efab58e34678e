package io.synod.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Feed;
import io.synod.system.support.Http;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Provokes every error that the description of the API lists, on a real cluster: each is a problem of the type that the
 * description shows, and names what was wrong. One that is described and not provoked here fails the test.
 * {@link TokenErrorsIT} provokes the errors of tokens.
 */
@Tag(Tags.API)
@Isolated("its cluster has short deadlines")
class ErrorsIT {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String LEARNER = "learner-0";
    private static final String IN_MEMORY = "learner-1";
    private static final String CLIENT = "client-0";
    private static final String LARGE = "x".repeat(1_000_000);
    /**
     * CheckpointHandlersTests and ValueReadsTests provoke what needs a full or damaged disk, StreamListTests an
     * index that is not ready, and ReplicaApplicationTests a probe that is down and a service that is locked down.
     * StreamErasuresTests provokes what needs a learner that has stopped, and BackupsTests a file that is damaged after
     * its check. ReadsWithoutAQuorumTests provokes those of reads that get no read index. OpenApiIT provokes the rest.
     */
    private static final Set<String> ELSEWHERE = Set.of("PUT /api/checkpoints/{instance} 507", "GET /api/values 500",
            "GET /actuator/backup/{path} 404", "GET /actuator/health/{group} 503",
            "GET /api/checkpoints/latest 412", "GET /api/checkpoints/{instance} 412", "GET /api/streams 500",
            "GET /api/streams 503", "GET /api/erasures/latest 503", "GET /api/erasures/{instance} 503",
            "GET /api/erasures 503", "GET /api/erasures/preview 503", "GET /api/consumers 503",
            "POST /api/erasures 404", "POST /api/retention 404", "GET /api/retention 409",
            "GET /actuator/backup/{path} 409");
    /**
     * These need more streams than learners remember, as many WebSockets as a service takes, and a successor that hangs
     * just after it has answered.
     */
    private static final Set<String> TOO_COSTLY =
            Set.of("POST /api/appends 410", "GET /ws/submit 503", "POST /actuator/members/leader 504");
    private static final String ERASURES = "/api/erasures";
    private static final String RETENTION = "/api/retention";
    private static final String ERASURE = "{\"stream\":\"gone\"}";
    private static final String APPEND = "{\"values\":[{\"value\":\"x\",\"streams\":[\"s\"]}]}";
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "PAXOS_CLIENT_DEADLINE", "2s",
            "PAXOS_CLIENT_QUEUEBYTESMAX", "1500000",
            "PAXOS_LEARNER_SUBSCRIBERSMAX", "1",
            "PAXOS_LEARNER_ALLOWEDORIGINS", "https://console.example",
            "PAXOS_LEARNER_RETENTION_INSTANCES", "5000",
            "PAXOS_LEARNER_MEMORYINSTANCES", "4096",
            "PAXOS_PROPOSER_MAXVALUESPERINSTANCE", "1");

    @TempDir
    private Path directory;

    private final HttpClient http = HttpClient.newHttpClient();
    private final DescribedErrors errors = new DescribedErrors();
    private final Set<String> provoked = new TreeSet<>();

    @Test
    void everyErrorThatIsDescribedIsAProblemThatNamesWhatWasWrong() {
        Synod synod = new Synod(directory, ENVIRONMENT);
        try (ProcessCluster cluster = ProcessCluster.up(synod, "--learners", "2")) {
            submissions(cluster);
            appends(cluster);
            operations(cluster);
            reads(cluster);
            erasures(cluster);
            retention(cluster);
            subscriptions(cluster);
            checkpoints(cluster);
            requestsThatNoCallTakes(cluster);
            atALearnerThatKeepsNothing(cluster);
            ofWhatIsGone(cluster);
            ConsumerErrors consumers = new ConsumerErrors(http, errors, cluster.httpPort(LEARNER));
            consumers.refusals();
            whileNobodyLeads(cluster, consumers);
            withoutAQuorum(cluster, consumers);
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
        provoked.addAll(errors.provoked());
        provoked.addAll(ELSEWHERE);
        provoked.addAll(TOO_COSTLY);
        assertThat(provoked).isEqualTo(errors.described(false));
    }

    private void submissions(ProcessCluster cluster) {
        expect("POST /api/values 400", post(cluster, CLIENT, "/api/values", "x", "Idempotency-Key", "a b"),
                "Idempotency-Key is 'a b'; must be");
        expect("POST /api/values 400", post(cluster, LEARNER, "/api/values", "x", "Idempotency-Key", "a b"),
                "Idempotency-Key is 'a b'; must be");
        expect("POST /api/values 403", post(cluster, LEARNER, "/api/values", "x", "Origin", "https://other.example"),
                "https://other.example");
        expect("POST /api/tickets 403", post(cluster, LEARNER, "/api/tickets", "", "Origin", "https://other.example"),
                "https://other.example");
        HttpRequest tooLarge = request(cluster, CLIENT, "/api/values").POST(BodyPublishers.ofByteArray(
                new byte[1_100_000])).build();
        expect("POST /api/values 413", send(tooLarge), "The value has 1100000 bytes; it must have at most 1048576");
        assertThat(post(cluster, CLIENT, "/api/values", "one", "Idempotency-Key", "k").statusCode()).isEqualTo(201);
        expect("POST /api/values 422", post(cluster, LEARNER, "/api/values", "two", "Idempotency-Key", "k"),
                "A key names one value");
    }

    private void appends(ProcessCluster cluster) {
        assertThat(post(cluster, LEARNER, "/api/appends", APPEND, "Idempotency-Key", "a").statusCode()).isEqualTo(201);
        expect("POST /api/appends 422",
                post(cluster, CLIENT, "/api/appends", APPEND.replace("x", "y"), "Idempotency-Key", "a"),
                "A key names one value");
        expect("POST /api/values 422", post(cluster, LEARNER, "/api/values", "x", "Idempotency-Key", "a"),
                "a retry must use the same call");
        expect("POST /api/appends 400", json(cluster, LEARNER, "/api/appends", "{\"iff\":[]}"),
                "no other members than");
        expect("POST /api/appends 403",
                post(cluster, LEARNER, "/api/appends", APPEND, "Origin", "https://other.example"),
                "https://other.example");
        expect("POST /api/appends 409",
                json(cluster, LEARNER, "/api/appends", "{\"if\":[{\"stream\":\"s\",\"unchangedSince\":\"1:0\"}]}"),
                "read again");
        expect("POST /api/appends 413", json(cluster, CLIENT, "/api/appends", " ".repeat(2_200_000)),
                "it must have at most 2162688");
        expect("POST /api/appends 400", json(cluster, LEARNER, "/api/appends?stream=s", APPEND),
                "there is no parameter 'stream'");
        expect("GET /ws/submit 400", get(cluster, CLIENT, "/ws/submit"), "must be websocket");
    }

    private void operations(ProcessCluster cluster) {
        expect("POST /actuator/members 400", json(cluster, "proposer-0", "/actuator/members", "{\"remove\":\"x\"}"),
                "'x' is no node");
        expect("POST /actuator/members 409", json(cluster, "proposer-0", "/actuator/members", "{}"),
                "nothing would change");
        expect("POST /actuator/members/leader 400",
                json(cluster, "proposer-0", "/actuator/members/leader", "{\"leader\":-1}"),
                "the id of a proposer");
        expect("POST /actuator/members/leader 409",
                json(cluster, "proposer-0", "/actuator/members/leader", "{\"leader\":9}"), "proposer ");
        expect("POST /actuator/rejoin 409", json(cluster, "acceptor-0", "/actuator/rejoin", "{}"), "nothing to rejoin");
        expect("POST /actuator/backup 400", json(cluster, LEARNER, "/actuator/backup", "{\"copy\":\"a b\"}"),
                "up to 64 letters");
        assertThat(json(cluster, LEARNER, "/actuator/backup", "{\"copy\":\"c\"}").statusCode()).isEqualTo(200);
        expect("GET /actuator/backup/{path} 416",
                get(cluster, LEARNER, "/actuator/backup/store/identity.properties?copy=c", "Range", "bytes=999999-"),
                "after the last byte");
    }

    private void reads(ProcessCluster cluster) {
        expect("GET /api/values 400", get(cluster, LEARNER, "/api/values?limit=10001"),
                "limit is '10001'; must be between 1 and 10000");
        expect("GET /api/values 403", get(cluster, LEARNER, "/api/values", "Origin", "https://other.example"),
                "https://other.example");
        expect("GET /api/values 409", get(cluster, LEARNER, "/api/values?log=00000000000000ff"), "00000000000000ff");
        expect("GET /api/streams 400", get(cluster, LEARNER, "/api/streams?limit=1001"),
                "limit is '1001'; must be between 1 and 1000");
        expect("GET /api/consumers 400", get(cluster, LEARNER, "/api/consumers?linearizable=x"), "true or false");
        expect("GET /api/position 400", get(cluster, LEARNER, "/api/position?wait=0"),
                "wait is '0'; must be between 1 and 60000");
    }

    private void retention(ProcessCluster cluster) {
        expect("GET /api/retention 400", get(cluster, LEARNER, RETENTION + "?age=soon"), "age is 'soon'");
        expect("POST /api/retention 400", json(cluster, LEARNER, RETENTION, "{}"), "names none of age");
        expect("POST /api/retention 409", json(cluster, LEARNER, RETENTION, "{\"age\":\"1s\"}"), "that lowers age=");
    }

    private void erasures(ProcessCluster cluster) {
        expect("POST /api/erasures 400", json(cluster, LEARNER, ERASURES, "{\"stream\":\"s\",\"upTo\":\"999999:0\"}"),
                "upTo is 999999:0, but the log ends with instance");
        expect("POST /api/erasures 409", post(cluster, LEARNER, ERASURES, ERASURE, "Synod-Log", "00000000000000ff"),
                "00000000000000ff");
        expect("GET /api/erasures 400", get(cluster, LEARNER, ERASURES + "?limit=0"), "must be from 1 to 1000");
        expect("GET /api/erasures 409", get(cluster, LEARNER, ERASURES + "?after=1&log=00000000000000ff"),
                "00000000000000ff");
        expect("GET /api/erasures/preview 400", get(cluster, LEARNER, ERASURES + "/preview?stream=s&upTo=52"),
                "must be the position of a value");
        expect("GET /api/erasures/latest 400", get(cluster, LEARNER, ERASURES + "/latest?linearizable=x"),
                "true or false");
        expect("GET /api/erasures/{instance} 400", get(cluster, LEARNER, ERASURES + "/x"),
                "instance is 'x'; must be a whole number");
    }

    private void subscriptions(ProcessCluster cluster) {
        int port = cluster.httpPort(LEARNER);
        refused(port, "?from=x", "", 400, "from is 'x'; must be an instance from 1");
        refused(port, "", "Origin: https://other.example", 403, "https://other.example");
        refused(port, "?log=00000000000000ff", "", 409, "00000000000000ff");
        try (RawWebSocket open = RawWebSocket.open(port, "?from=latest", "")) {
            assertThat(open.status()).isEqualTo(101);
            awaitSubscribers(cluster, 1);
            refused(port, "", "", 503, "there are 1 subscribers");
            expect("GET /api/values 429", get(cluster, LEARNER, "/api/values", "Accept", "application/x-ndjson"),
                    "there are 1 subscribers");
            open.send(RawWebSocket.TEXT, "anything".getBytes(StandardCharsets.UTF_8), true);
            assertThat(open.readClose()).isEqualTo("1003 nothing is to be sent here");
        }
        closes(cluster, "1009", RawWebSocket.TEXT, new byte[600], true);
        closes(cluster, "1002", RawWebSocket.TEXT, new byte[1], false);
    }

    private static void closes(ProcessCluster cluster, String code, int opcode, byte[] payload, boolean masked) {
        awaitSubscribers(cluster, 0);
        try (RawWebSocket open = RawWebSocket.open(cluster.httpPort(LEARNER), "", "")) {
            open.send(opcode, payload, masked);
            assertThat(open.readClose()).startsWith(code + " ");
        }
    }

    /** A place is taken a moment after the upgrade is answered, and free a moment after the connection is closed. */
    private static void awaitSubscribers(ProcessCluster cluster, int count) {
        Await.until(count + " subscribers are counted", SOON,
                () -> cluster.get(LEARNER, "/api/cluster").json().path("subscribers").asInt() == count);
    }

    private void refused(int port, String query, String header, int status, String words) {
        try (RawWebSocket answer = RawWebSocket.open(port, query, (header.isEmpty() ? "" : header + "\n")
                + "Connection: close")) {
            String json = answer.body().substring(answer.body().indexOf('{'), answer.body().lastIndexOf('}') + 1);
            assertThat(answer.head()).contains("application/problem+json");
            errors.expect("GET /ws/values " + status, answer.status(), json, words);
        }
    }

    private void checkpoints(ProcessCluster cluster) {
        expect("GET /api/checkpoints/latest 404", get(cluster, LEARNER, "/api/checkpoints/latest"), "no checkpoint");
        expect("GET /api/checkpoints/{instance} 404", get(cluster, LEARNER, "/api/checkpoints/1"), "at instance 1");
        String named = "?name=" + "a".repeat(101);
        expect("GET /api/checkpoints 400", get(cluster, LEARNER, "/api/checkpoints" + named), "at most 100 bytes");
        expect("GET /api/checkpoints 400", get(cluster, LEARNER, "/api/checkpoints?all=x"),
                "all is 'x'; must be true or false");
        expect("GET /api/checkpoints/latest 400", get(cluster, LEARNER, "/api/checkpoints/latest" + named),
                "at most 100 bytes");
        expect("GET /api/checkpoints/{instance} 400", get(cluster, LEARNER, "/api/checkpoints/abc"),
                "instance is 'abc'; must be a whole number from 1");
        expect("DELETE /api/checkpoints/{instance} 400",
                send(request(cluster, LEARNER, "/api/checkpoints/abc").DELETE().build()), "instance is 'abc'");
        expect("PUT /api/checkpoints/{instance} 400", put(cluster, "abc"),
                "instance is 'abc'; must be a whole number from 1");
        expect("PUT /api/checkpoints/{instance} 409", put(cluster, "1000000"), "instance 1000000 is not delivered");
        try (HeldUpload held = storing(cluster)) {
            expect("PUT /api/checkpoints/{instance} 429", put(cluster, "1"), "another checkpoint is being stored");
            // 200 where one of our own attempts was stored before.
            assertThat(held.end()).isIn("HTTP/1.1 201 ", "HTTP/1.1 200 ");
        }
        expect("PUT /api/checkpoints/{instance} 412", put(cluster, "1", "If-None-Match", "*"),
                "not as the request asks");
    }

    /** A checkpoint that is being stored. Where one of our own attempts is in its way, it is sent again. */
    private HeldUpload storing(ProcessCluster cluster) {
        AtomicReference<HeldUpload> held = new AtomicReference<>(new HeldUpload(cluster.httpPort(LEARNER)));
        Await.until("another checkpoint is refused while one is stored", SOON, () -> {
            if (held.get().isAnswered()) {
                assertThat(held.get().end()).isEqualTo("HTTP/1.1 429 ");
                held.get().close();
                held.set(new HeldUpload(cluster.httpPort(LEARNER)));
            }
            return put(cluster, "1").statusCode() == 429;
        });
        return held.get();
    }

    private void requestsThatNoCallTakes(ProcessCluster cluster) {
        for (String service : new String[] {"acceptor-0", "proposer-0", LEARNER, CLIENT}) {
            problem(get(cluster, service, "/api/nothing"), 404, "not-found", "there is nothing at /api/nothing");
        }
        for (String service : new String[] {LEARNER, CLIENT}) {
            problem(send(request(cluster, service, "/api/values").DELETE().build()), 405, "method-not-allowed",
                    "there is no DELETE of /api/values here; use");
        }
        problem(get(cluster, LEARNER, "/api/values", "Accept", "text/html"), 406, "not-acceptable",
                "Accept is 'text/html'; use");
        problem(post(cluster, LEARNER, "/actuator/trim", "instance=1", "Content-Type", "text/plain"), 415,
                "unsupported-media-type", "Content-Type is 'text/plain'; use");
        problem(post(cluster, LEARNER, "/actuator/trim", "instance=1", "Content-Type", "application/json"), 400,
                "bad-request", "cannot be read as JSON");
    }

    private void atALearnerThatKeepsNothing(ProcessCluster cluster) {
        cluster.synod().run("stop", "learner", "1").requireOk();
        Map<String, String> environment = new HashMap<>(ENVIRONMENT);
        environment.put("PAXOS_LEARNER_STORAGE", "memory");
        environment.put("PAXOS_LEARNER_CANTRIM", "false");
        new Synod(directory, environment).run("start", "learner", "2").requireOk();
        expect("GET /api/checkpoints/latest 409", get(cluster, IN_MEMORY, "/api/checkpoints/latest"),
                "paxos.learner.storage=memory");
        expect("GET /api/checkpoints/{instance} 409", get(cluster, IN_MEMORY, "/api/checkpoints/1"),
                "paxos.learner.storage=memory");
        expect("DELETE /api/checkpoints/{instance} 409",
                send(request(cluster, IN_MEMORY, "/api/checkpoints/1").DELETE().build()),
                "paxos.learner.storage=memory");
        expect("POST /actuator/backup 409", json(cluster, IN_MEMORY, "/actuator/backup", "{}"),
                "paxos.learner.storage");
        expect("POST /actuator/scrub 409", json(cluster, IN_MEMORY, "/actuator/scrub", "{}"), "paxos.learner.storage");
        expect("POST /actuator/trim 403", trim(cluster, IN_MEMORY, "1"), "paxos.learner.can-trim=true");
        expect("POST /actuator/trim 400", trim(cluster, LEARNER, "0"), "instance is '0'; must be a whole number");
        expect("POST /actuator/trim 409", trim(cluster, LEARNER, "1000000"), "acceptors cannot trim up to instance");
    }

    private void ofWhatIsGone(ProcessCluster cluster) {
        Feed feed = Feed.start(cluster.synod(), "-o", "256");
        Await.until("the learner keeps the end of the log alone", SOON, () -> {
            feed.write(1_000);
            return cluster.get(LEARNER, "/api/values?from=latest").json().path("firstInstance").asLong() > 1;
        });
        feed.end().requireOk();
        expect("GET /api/values 410", get(cluster, LEARNER, "/api/values?from=2"), "the first retained instance is");
        expect("PUT /api/checkpoints/{instance} 410", put(cluster, "2"), "cannot be built any more");
        try (RawWebSocket gone = RawWebSocket.open(cluster.httpPort(LEARNER), "?from=2", "")) {
            assertThat(gone.readClose()).startsWith("4410 first retained instance is ").endsWith("; checkpoint at 1");
        }
    }

    private void whileNobodyLeads(ProcessCluster cluster, ConsumerErrors consumers) {
        cluster.kill("proposer-0");
        overloadedAndNotSubmitted(cluster, "/api/values", LARGE);
        overloadedAndNotSubmitted(cluster, "/api/appends", APPEND.replace("x", LARGE));
        HttpRequest raise = request(cluster, LEARNER, RETENTION)
                .POST(BodyPublishers.ofString("{\"age\":\"unlimited\"}")).build();
        CompletableFuture<HttpResponse<String>> raised = http.sendAsync(raise, BodyHandlers.ofString());
        consumers.whileNobodyLeads();
        tooManyErasuresWait(cluster);
        expect("POST /api/retention 504", raised.join(), "may be decided");
        cluster.synod().run("start", "proposer", "1").requireOk();
    }

    /** A learner keeps 256 erasures waiting. */
    private void tooManyErasuresWait(ProcessCluster cluster) {
        HttpRequest erase = request(cluster, LEARNER, ERASURES).POST(BodyPublishers.ofString(ERASURE)).build();
        List<HttpResponse<String>> answers = Stream.generate(() -> http.sendAsync(erase, BodyHandlers.ofString()))
                .limit(300).toList().stream().map(CompletableFuture::join).toList();
        for (HttpResponse<String> answer : answers) {
            boolean isRefused = answer.statusCode() == 429;
            expect("POST /api/erasures " + (isRefused ? 429 : 504), answer,
                    isRefused ? "too many erasures wait" : "may be decided");
        }
    }

    private void overloadedAndNotSubmitted(ProcessCluster cluster, String path, String body) {
        HttpRequest large = request(cluster, CLIENT, path).POST(BodyPublishers.ofString(body)).build();
        CompletableFuture<HttpResponse<String>> first = http.sendAsync(large, BodyHandlers.ofString());
        HttpResponse<String> second = send(large);
        HttpResponse<String> waited = first.join();
        boolean firstWaited = waited.statusCode() == 503;
        expect("POST " + path + " 429", firstWaited ? second : waited, "paxos.client.queue-bytes-max");
        expect("POST " + path + " 503", firstWaited ? waited : second, "before the deadline");
    }

    private void withoutAQuorum(ProcessCluster cluster, ConsumerErrors consumers) {
        Await.until("values are taken again", SOON,
                () -> post(cluster, CLIENT, "/api/values", "x", "Accept", "*/*").statusCode() == 201);
        cluster.signal("acceptor-1", "STOP");
        cluster.signal("acceptor-2", "STOP");
        try {
            // Both go out at once, while the client still knows a leader.
            CompletableFuture<HttpResponse<String>> append = http.sendAsync(
                    request(cluster, CLIENT, "/api/appends").POST(BodyPublishers.ofString(APPEND)).build(),
                    BodyHandlers.ofString());
            expect("POST /api/values 504", post(cluster, CLIENT, "/api/values", "x", "Accept", "*/*"),
                    "may be decided");
            expect("POST /api/appends 504", append.join(), "may be decided");
            expect("GET /api/position 503", get(cluster, LEARNER, "/api/position?wait=100"),
                    "only 1 of the 2 required acceptors told this learner what they accepted");
            expect("GET /api/values 503", get(cluster, LEARNER, "/api/values"), "only 1 of the 2 required");
            expect("POST /api/erasures 503", json(cluster, LEARNER, ERASURES, ERASURE), "only 1 of the 2 required");
            expect("POST /api/retention 503", json(cluster, LEARNER, RETENTION, "{\"age\":\"unlimited\"}"),
                    "only 1 of the 2 required");
            expect("POST /actuator/trim 503", trim(cluster, LEARNER, "1"), "too few acceptors answered");
            consumers.withoutAQuorum();
            Await.until("health says that there is no quorum", SOON,
                    () -> get(cluster, LEARNER, "/actuator/health").statusCode() == 503);
            provoked.add("GET /actuator/health 503");
        } finally {
            cluster.signal("acceptor-1", "CONT");
            cluster.signal("acceptor-2", "CONT");
        }
    }

    private void expect(String error, HttpResponse<String> answer, String words) {
        errors.expect(error, answer, words);
    }

    private static void problem(HttpResponse<String> answer, int status, String type, String words) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        JsonNode problem = JSON.readTree(answer.body());
        assertThat(problem.path("type").asString("")).isEqualTo("urn:synod:problem:" + type);
        assertThat(problem.path("detail").asString("")).contains(words);
    }

    private static HttpRequest.Builder request(ProcessCluster cluster, String service, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + cluster.httpPort(service) + path))
                .timeout(Duration.ofSeconds(30));
    }

    private HttpResponse<String> get(ProcessCluster cluster, String service, String path, String... headers) {
        HttpRequest.Builder request = request(cluster, service, path);
        return send((headers.length == 0 ? request : request.headers(headers)).build());
    }

    private HttpResponse<String> post(ProcessCluster cluster, String service, String path, String body,
            String... headers) {
        return send(request(cluster, service, path).headers(headers).POST(BodyPublishers.ofString(body)).build());
    }

    private HttpResponse<String> json(ProcessCluster cluster, String service, String path, String body) {
        return post(cluster, service, path, body, "Content-Type", "application/json");
    }

    private HttpResponse<String> trim(ProcessCluster cluster, String service, String instance) {
        return json(cluster, service, "/actuator/trim", "{\"instance\": " + instance + "}");
    }

    private HttpResponse<String> put(ProcessCluster cluster, String instance, String... headers) {
        HttpRequest.Builder request = request(cluster, LEARNER, "/api/checkpoints/" + instance);
        return send((headers.length == 0 ? request : request.headers(headers)).PUT(BodyPublishers.ofString("state"))
                .build());
    }

    private HttpResponse<String> send(HttpRequest request) {
        return Http.send(http, request);
    }
}
