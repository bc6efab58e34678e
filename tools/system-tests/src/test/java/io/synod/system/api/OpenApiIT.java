package io.synod.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.embedded.EmbeddedSynod;
import io.synod.protocol.NodeType;
import io.synod.system.support.Await;
import io.synod.system.support.FreePorts;
import io.synod.system.support.Http;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Holds the answers of a replica-service and of an embedded member against {@code openapi.json}. Each success and each
 * parameter that is described must be seen at both, unless the description says that a member lacks the call.
 * {@link ErrorsIT} provokes every error.
 */
@Tag(Tags.API)
@Tag(Tags.MAIN_PATH)
class OpenApiIT {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String REPLICA = "replica-0";
    private static final String LATE = "Fri, 01 Jan 2100 00:00:00 GMT";
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)=([^}]*)}");

    private static final Map<String, String> NOT_SEEN_HERE = Map.of(
            "POST /actuator/rejoin 200",
            "needs an acceptor that has lost its store, as in RejoinIT; GET has the same schema");

    /**
     * These are Spring Boot's list of links, the list that only this test exposes, the container's error page, and the
     * calls that only the command line may make.
     */
    private static final Set<String> NOT_DESCRIBED =
            Set.of("/actuator", "/actuator/mappings", "/error", "/actuator/continue", "/actuator/repair");

    private final ApiDescription api = new ApiDescription();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Set<String> seen = new TreeSet<>();
    private String address = "";
    private boolean isMember;

    @Test
    void aReplicaAnswersEveryCallAsItIsDescribed(@TempDir Path directory, @TempDir Path other) throws IOException {
        try (ProcessCluster old =
                ProcessCluster.up(new Synod(other, Map.of("SYNOD_JAVA_OPTS", "-Dpaxos.cluster.forming-level=3")),
                        "--replicas", "1", "--memory")) {
            address = "127.0.0.1:" + old.httpPort(REPLICA);
            raiseLevel();
        }
        Map<String, String> environment = Map.of("MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE", exposed() + ", mappings");
        try (http; ProcessCluster cluster = ProcessCluster.up(new Synod(directory, environment), "--replicas", "1")) {
            address = "127.0.0.1:" + cluster.httpPort(REPLICA);
            assertThat(api.calls().keySet()).containsAll(servedBySpring(cluster));
            call(201, "POST /api/values?stream=s", "x");
            appends();
            reads();
            subscription();
            submissions();
            checkpoints();
            operations();
            erasures();
            retention();
            owners();
            ofServices();
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
        requireAllSeen();
    }

    @Test
    void anEmbeddedMemberAnswersEveryCallAsItIsDescribed(@TempDir Path directory) throws IOException {
        isMember = true;
        int port = FreePorts.ofMember();
        address = "127.0.0.1:" + (port + NodeType.HTTP_ABOVE_UDP);
        try (var _ = EmbeddedSynod.member(0, "127.0.0.1:" + port).inMemory()
                .property("paxos.cluster.forming-level", "3").start()) {
            raiseLevel();
        }
        port = FreePorts.ofMember();
        address = "127.0.0.1:" + (port + NodeType.HTTP_ABOVE_UDP);
        try (http; var member = EmbeddedSynod.member(0, "127.0.0.1:" + port).directory(directory).start()) {
            Log<byte[]> log = member.log(Codec.BYTES);
            byte[] text = "text".getBytes(StandardCharsets.UTF_8);
            log.append(Append.of(text).to("other")).join();
            log.append(Append.of(text).to("seat-7", "show")).join();
            log.append(Append.of(text).to("seat-7").header("type", "Cancelled").and(new byte[] {-1}).to("seat-7"))
                    .join();
            reads();
            subscription();
            checkpoints();
            operations();
            erasures();
            retention();
            owners();
        }
        requireAllSeen();
    }

    private void requireAllSeen() {
        assertThat(seen).doesNotContainAnyElementsOf(NOT_SEEN_HERE.keySet());
        seen.addAll(NOT_SEEN_HERE.keySet());
        assertThat(seen).containsAll(successesAndParameters());
    }

    /** Returns the endpoints that services expose by default. */
    private static String exposed() throws IOException {
        String defaults = Files.readString(Synod.root().resolve("server/spring/src/main/resources/synod-defaults.yml"));
        return Pattern.compile("exposure:\\s+include: (.+)").matcher(defaults).results().findFirst().orElseThrow()
                .group(1);
    }

    /** Returns the calls that Spring Boot has mapped. They must be described too. */
    private static Set<String> servedBySpring(ProcessCluster cluster) {
        Set<String> calls = new TreeSet<>();
        for (JsonNode mapping : cluster.get(REPLICA, "/actuator/mappings").json()
                .findValues("requestMappingConditions")) {
            for (JsonNode pattern : mapping.path("patterns")) {
                String path = pattern.asString().replace("backup/**", "backup/{path}").replace("**", "{group}")
                        .replace("requiredMetricName", "name");
                if (!NOT_DESCRIBED.contains(path)) {
                    mapping.path("methods").forEach(method -> calls.add(method.asString() + " " + path));
                }
            }
        }
        return calls;
    }

    private Set<String> successesAndParameters() {
        Set<String> all = new TreeSet<>();
        api.calls().forEach((call, says) -> {
            if (isMember && says.has("x-not-embedded")) {
                return;
            }
            says.path("responses").propertyNames().stream().filter(status -> Integer.parseInt(status) < 400)
                    .forEach(status -> all.add(call + " " + status));
            says.path("parameters").forEach(parameter -> all.add(call + " " + parameter.path("name").asString()));
        });
        return all;
    }

    /** Raises a log without a disk, which its leader leaves at level 3 (rule M27). */
    private void raiseLevel() {
        Await.until("the member leads", SOON,
                () -> call(200, "GET /actuator/members", "").path("leads").asBoolean()
                        && call(200, "GET /api/values?linearizable=false", "").path("lastInstance").asLong() > 0);
        assertThat(List.of(call(503, "POST /api/erasures", "{\"stream\":\"seat-7\"}"),
                consumer(503, "claim", ",'owner':'a'"), consumer(503, "reset", ",'from':'earliest'")))
                .allSatisfy(problem -> assertThat(problem.path("detail").asString()).contains("try again"));
        call(400, "POST /actuator/members", "{\"remove\":\"x\"}");
        int number = call(200, "POST /actuator/members", "{\"level\":7}").path("number").asInt();
        Await.until("the upgrade is complete", SOON, () -> {
            JsonNode members = call(200, "GET /actuator/members", "");
            return members.path("number").asInt() == number && members.path("waitsFor").isNull();
        });
    }

    private void appends() {
        call(201, "POST /api/values?stream=seat-7&stream=show&header=type:Booked", "booked", "Idempotency-Key", "k");
        call(422, "POST /api/values", "another", "Idempotency-Key", "k");
        call(400, "POST /api/values?stream=seat-*", "x");
        JsonNode page = call(200, "GET /api/values?stream=seat-7", "");
        String append = """
                {"values":[{"value":"cancelled","streams":["seat-7"],"headers":{"type":"Cancelled"}},
                           {"value":"/w==","encoding":"base64","streams":["seat-7"]}],
                 "if":[{"stream":"seat-7","unchangedSince":"%1$s"}],
                 "moves":[{"consumer":"billing","from":null,"to":"%1$s"}],"log":"%2$s"}"""
                .formatted(page.path("next").asString(), page.path("logId").asString());
        call(201, "POST /api/appends", append, "Idempotency-Key", "a", "Synod-Log", page.path("logId").asString());
        assertThat(call(409, "POST /api/appends", append).path("conflicts")).hasSize(2);
        call(400, "POST /api/appends", "{\"iff\":[]}");
        assertThat(call(200, "GET /api/consumers", "").path("consumers")).hasSize(1);
    }

    private void reads() {
        call(200, "GET /api/consumers?linearizable=false", "");
        JsonNode position = call(200, "GET /api/position?wait=5000", "");
        JsonNode values = call(200, "GET /api/values?stream=seat-*&order=newest&limit=10&linearizable=true", "")
                .path("values");
        assertThat(values).hasSize(3);
        assertThat(values.findValues("time")).hasSize(3);
        assertThat(call(200, "GET /api/values?stream=seat-7&header=type:Cancelled", "").path("values")).hasSize(1);
        call(200, "GET /api/values?from=2020-01-01T00:00:00Z&wait=1&log=" + position.path("log").asString() + "&client="
                + values.path(0).path("session").asString(), "");
        HttpResponse<String> lines = send("GET /api/values?from=1&follow=true&to=" + position.path("instance").asLong(),
                "", "Accept", "application/x-ndjson");
        assertThat(lines.body()).contains("Cancelled").hasLineCount(4);
        JsonNode streams = call(200, "GET /api/streams?prefix=s&after=seat-6&limit=1&linearizable=true", "");
        assertThat(streams.at("/streams/0/time")).isEqualTo(values.at("/0/time"));
        assertThat(streams.path("next").asString()).isEqualTo("seat-7");
        assertThat(call(200, "GET /api/streams?after=show", "").path("next").isNull()).isTrue();
        call(400, "GET /api/streams?limit=0", "");
        call(400, "GET /api/values?order=x", "");
        call(409, "GET /api/values?log=00000000000000ff", "");
    }

    private void subscription() {
        JsonNode page = call(200, "GET /api/values?stream=seat-7", "");
        Frames values = open("GET /ws/values?from=1&stream=seat-7&progress=true&log=" + page.path("logId").asString()
                + "&client=" + page.at("/values/0/session").asString() + "&ticket=" + ticket());
        values.await("\"encoding\"");
        values.await("\"next\"");
        values.end();
        Frames filtered = open("GET /ws/values?from=1&header=type:Cancelled&ticket=" + ticket());
        filtered.await("Cancelled");
        filtered.end();
    }

    private void submissions() {
        Frames outcomes = open("GET /ws/submit?keys=feed&ticket=" + ticket());
        outcomes.send("{\"number\":1,\"values\":[\"a\",\"b\"],\"streams\":[\"feed\"],\"headers\":{\"type\":\"Fed\"}}");
        outcomes.await("\"instance\"");
        outcomes.send("{\"number\":3,\"append\":{\"if\":[{\"stream\":\"feed\",\"unchangedSince\":\"1:0\"}]}}");
        outcomes.await("\"conflicts\"");
        outcomes.end();
    }

    private String ticket() {
        return call(201, "POST /api/tickets", "").path("ticket").asString();
    }

    private void checkpoints() {
        call(404, "GET /api/checkpoints/latest", "");
        String store = "PUT /api/checkpoints/{instance=2}?name=orders";
        String log = call(201, store, "state").path("logId").asString();
        call(200, store, "state", "Synod-Log", log);
        call(200, store, "state", "If-Match", "*", "If-Unmodified-Since", LATE);
        call(412, store, "state", "If-None-Match", "*");
        call(409, store, "state", "Synod-Log", "0000000000000abc");
        assertThat(call(200, "GET /api/checkpoints?name=orders", "")).hasSize(1);
        assertThat(call(200, "GET /api/checkpoints?all=true", "")).hasSize(1);
        for (String fetch : List.of("GET /api/checkpoints/latest?name=orders",
                "GET /api/checkpoints/{instance=2}?name=orders")) {
            call(304, fetch, "", "If-None-Match", send(fetch, "").headers().firstValue("ETag").orElseThrow());
            call(304, fetch, "", "If-Modified-Since", LATE);
            call(412, fetch, "", "If-Unmodified-Since", "Thu, 01 Jan 1970 00:00:00 GMT");
        }
        assertThat(call(200, "DELETE /api/checkpoints/{instance=2}?name=other", "").path("found").asBoolean(true))
                .isFalse();
    }

    private void operations() {
        assertThat(call(200, "POST /actuator/scrub", "").path("pass").asLong()).isPositive();
        JsonNode backup = call(200, "POST /actuator/backup", "{\"copy\":\"c\"}");
        assertThat(backup.path("continues").asString())
                .isEqualTo(backup.path("log").asString() + ":" + backup.path("instance").asLong());
        String file = "GET /actuator/backup/{path=" + backup.at("/files/0/path").asString() + "}?copy=c";
        call(200, file, "", "Accept", "*/*");
        call(206, file, "", "Range", "bytes=1-");
        call(204, "POST /actuator/backup", "{\"copy\":\"c\",\"drop\":true}");
        call(404, file, "", "Accept", "*/*");
        call(200, "POST /actuator/members/leader", "{\"leader\":0}");
        call(200, "GET /actuator/rejoin", "");
        call(409, "POST /actuator/rejoin", "");
        call(200, "POST /actuator/trim", "{\"instance\":1}");
        call(200, "GET /actuator/paxos", "");
        call(200, "GET /actuator/health", "");
        call(200, "GET /actuator/health/{group=member}", "");
    }

    private void retention() {
        String lower = "{\"age\":\"6d\",\"bytes\":\"3GB\",\"instances\":\"unlimited\",\"confirm\":true}";
        assertThat(call(200, "GET /api/retention?age=6d&bytes=3GB&instances=unlimited", "").at("/lowering/from")
                .asString()).isEqualTo("age=unlimited,bytes=unlimited");
        assertThat(call(200, "GET /api/retention", "").has("retainedBytes")).isTrue();
        call(409, "POST /api/retention", "{\"age\":\"6d\"}");
        assertThat(call(200, "POST /api/retention", lower).path("limits").asString())
                .isEqualTo("age=6d,bytes=3GB,instances=unlimited");
        assertThat(call(200, "POST /api/retention", "{\"before\":2,\"confirm\":true}").path("droppedBefore").asLong())
                .isEqualTo(2);
    }

    private void erasures() {
        String all = "{\"stream\":\"seat-7\"}";
        assertThat(call(200, "GET /api/erasures/latest?linearizable=false", "").path("complete").asBoolean()).isTrue();

        // If any of these bounds were ignored, the whole stream would be erased.
        for (String bound : List.of("\"before\":\"2:0\"", "\"upTo\":\"\"", "\"upTo\":\"999999:0\"")) {
            call(400, "POST /api/erasures", "{\"stream\":\"seat-7\"," + bound + "}");
        }
        call(400, "POST /api/erasures?through=2:0", all);
        call(409, "POST /api/erasures", all, "Synod-Log", "00000000000000ff");
        JsonNode made = call(200, "POST /api/erasures", all);
        assertThat(made.path("found").asBoolean()).isTrue();
        long instance = made.path("instance").asLong();
        assertThat(call(200, "GET /api/erasures/latest", "").path("instance").asLong()).isEqualTo(instance);
        assertThat(call(200, "GET /api/erasures?after=0&limit=5&log=" + made.path("logId").asString(), "")
                .at("/erasures/0/stream").asString()).isEqualTo("seat-7");
        call(200, "GET /api/erasures/preview?stream=seat-7&upTo=2:0&linearizable=true", "");
        call(200, "GET /api/erasures?linearizable=false", "");
        call(200, "GET /api/erasures/remains", "");
        Await.until("the report has the erasure", SOON,
                () -> call(200, "GET /actuator/paxos", "").at("/roles/learner/erasure/instance").asLong() == instance);
        assertThat(call(200, "GET /api/erasures/{instance=" + (instance + 9) + "}", "").path("missing").toString())
                .contains("learner 0");
        assertThat(call(200, "POST /api/erasures", "{\"stream\":\"seat\",\"upTo\":\"2:0\"}", "Synod-Log",
                made.path("logId").asString()).path("found").asBoolean(true)).isFalse();
    }

    private void owners() {
        long epoch = consumer(200, "claim", ",'owner':'a','leaseMillis':60000").path("epoch").asLong();
        consumer(409, "claim", ",'owner':'b'");
        String read = "/values?from=1&consumer=mail&epoch=" + epoch;
        JsonNode page = call(200, "GET /api" + read, "");
        open("GET /ws" + read).end();
        String position = ",'position':'" + page.at("/values/0/instance") + ":0'";
        String value = ",'epoch':" + epoch + position;
        String fault = value + ",'stream':'s','error':'Bad','message':'why','hung':false,'attempts':2";
        consumer(200, "park", fault);
        assertThat(consumer(200, "retry", position).at("/parked/0/message").asString()).isEqualTo("why");
        consumer(200, "unpark", value);
        consumer(200, "renew", fault);
        assertThat(call(200, "GET /api/consumers", "").toString()).contains("STUCK", "why");
        if (!isMember) {
            assertThat(call(409, "POST /api/appends",
                    "{'moves':[{'consumer':'mail','from':null,'to':'2:0','epoch':1}]}".replace('\'', '"'))
                    .path("fenced").asBoolean()).isTrue();
        }
        consumer(200, "skip", position);
        call(409, "GET /api" + read, "");
        consumer(200, "release", ",'owner':'a'" + fault);
        consumer(200, "reset", ",'from':'latest','log':" + page.path("logId"));
        call(200, "GET /api/consumers/state?name=mail", "");
        consumer(200, "delete", "");
    }

    private JsonNode consumer(int status, String verb, String members) {
        return call(status, "POST /api/consumers/" + verb, ("{'name':'mail'" + members + "}").replace('\'', '"'));
    }

    private void ofServices() {
        call(200, "GET /api/cluster", "");
        for (String endpoint : List.of("info", "integrationgraph", "metrics", "loggers", "loggers/{name=io.synod}",
                "metrics/{name=paxos.loop.rounds}?tag=role:replica")) {
            call(200, "GET /actuator/" + endpoint, "");
        }
        call(204, "POST /actuator/integrationgraph", "");
        call(204, "POST /actuator/loggers/{name=some.logger}", "{\"configuredLevel\":\"DEBUG\"}");
        call(200, "GET /actuator/prometheus", "", "Accept", "text/plain");
    }

    private JsonNode call(int status, String request, String body, String... headers) {
        HttpResponse<String> answer = send(request, body, headers);
        assertThat(answer.statusCode()).as("%s: %s", request, answer.body()).isEqualTo(status);
        return contentType(answer).endsWith("json") ? JSON.readTree(answer.body()) : JSON.missingNode();
    }

    private static String contentType(HttpResponse<String> answer) {
        return answer.headers().firstValue("Content-Type").orElse("");
    }

    /**
     * Makes a call, and holds it and its answer against the description.
     *
     * @param request the method, the path with its variables as {@code {name=value}}, and the query
     */
    private HttpResponse<String> send(String request, String body, String... headers) {
        String call = callOf(request);
        HttpRequest.Builder builder = HttpRequest.newBuilder(uri("http", request)).timeout(SOON)
                .method(call.split(" ", 2)[0], body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                .header("Content-Type", "application/json");
        if (call.contains(" /actuator/")) {
            builder.header("Accept", "application/json");
        }
        for (int i = 0; i < headers.length; i += 2) {
            builder.setHeader(headers[i], headers[i + 1]);
            seen.add(call + " " + headers[i]);
        }
        HttpResponse<String> answer = Http.send(http, builder.build());
        api.requireAnswer(call, answer.statusCode(), contentType(answer), answer.body());
        if (answer.statusCode() < 400) {
            accepted(request, answer.statusCode());
            JsonNode schema = api.call(call).at("/requestBody/content/application~1json/schema");
            if (schema.isObject()) {
                api.requireValid(call, schema, body);
            }
        }
        return answer;
    }

    private static String callOf(String request) {
        return VARIABLE.matcher(request.split("\\?", 2)[0]).replaceAll("{$1}");
    }

    private URI uri(String scheme, String request) {
        return URI.create(scheme + "://" + address + VARIABLE.matcher(request.split(" ", 2)[1]).replaceAll("$2"));
    }

    /** Notes a success and its parameters, each of which must be described. */
    private void accepted(String request, int status) {
        String call = callOf(request);
        Set<String> names = new TreeSet<>();
        Matcher named = Pattern.compile("[{?&](\\w+)=").matcher(request);
        while (named.find()) {
            names.add(named.group(1));
        }
        assertThat(api.call(call).path("parameters").valueStream().map(parameter -> parameter.path("name").asString()))
                .as("the parameters of %s", call).containsAll(names);
        names.forEach(name -> seen.add(call + " " + name));
        seen.add(call + " " + status);
    }

    private Frames open(String request) {
        List<String> texts = new CopyOnWriteArrayList<>();
        WebSocket socket = http.newWebSocketBuilder().buildAsync(uri("ws", request), new WebSocket.Listener() {
            private final StringBuilder text = new StringBuilder();

            @Override
            public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
                text.append(part);
                if (isLast) {
                    texts.add(text.toString());
                    text.setLength(0);
                }
                from.request(1);
                return null;
            }
        }).join();
        accepted(request, 101);
        return new Frames(api, callOf(request), socket, texts);
    }

    /** The text frames of a WebSocket, whose schemas the description has under {@code x-frames}. */
    private record Frames(ApiDescription api, String call, WebSocket socket, List<String> texts) {

        void send(String frame) {
            api.requireValid(call, api.call(call).at("/x-frames/taken"), frame);
            socket.sendText(frame, true).join();
        }

        void await(String words) {
            Await.until("a frame has " + words, SOON, () -> texts.stream().anyMatch(text -> text.contains(words)),
                    () -> texts);
        }

        void end() {
            socket.abort();
            texts.forEach(text -> api.requireValid(call, api.call(call).at("/x-frames/sent"), text));
        }
    }
}
