package io.synod.service.replica;

import static io.synod.service.replica.GuardedReplica.OPS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.synod.connection.Channel;
import io.synod.connection.ChannelEndedException;
import io.synod.learner.relay.SessionReport;
import io.synod.node.api.Api;
import io.synod.node.http.Call;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import io.synod.response.JsonDoc;
import io.synod.service.replica.GuardedReplica.Answer;
import io.synod.service.replica.GuardedReplica.Frames;
import java.io.IOException;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Tries every call of the table, at both servers, with a token for another prefix. That token has the highest role, so
 * only its grant can stop it. Each refused request is also made with the token that owns the prefix, and must succeed
 * then. Every name and value that the other token must not see contains the word "secret".
 */
@Timeout(60)
class LimitedTokenTests {

    private static final String OWNER = "owner";
    private static final String OTHER = "other";
    private static final String REFUSAL = "role-too-small";

    /** The calls that concern the whole log or the cluster. */
    private static final Set<String> REFUSED = Set.of("listErasureRemains", "readRetentionPolicy", "setRetentionPolicy",
            "deleteCheckpoint", "trim", "listMembers", "changeMembers", "moveLeader", "readRejoin", "rejoin",
            "takeBackup", "fetchBackupFile", "continueLog", "restoreFile", "readCluster", "describeNode",
            "readIntegrationGraph", "rebuildIntegrationGraph", "listMetrics", "readMetric", "listLoggers", "readLogger",
            "setLogger", "transferLog", "transferSnapshot", "listSnapshots", "listNewestCheckpoints",
            "transferCheckpoint", "readRetention", "readStored", "transferErasures", "transferOrigins", "transferState",
            "findKeys",
            "readEnvelopes", "transferFailures", "readHolding", "transferRecords", "scrub", "repair", "repairFile",
            "renewLeases", "listConsumerNames", "transferTail", "scrubNode");

    @TempDir
    private static Path directory;
    private static GuardedReplica replica;
    private static long instance;
    private static String failing = "";

    @BeforeAll
    static void start() throws IOException {
        replica = new GuardedReplica(directory,
                "owner operator write:stream:secret write:consumer:secret write:object:secret write:stream:both",
                "other operator write:stream:own write:consumer:own write:lock:own write:stream:both",
                "bob operator erase:stream:games skip:object:games write:stream:shop write:object:shop",
                "auditor reader",
                "renewed submitter write:stream:own", "watcher reader read:consumer:secret",
                "lister reader read:stream:x read:stream:b- read:stream:b-1 read:stream:d- read:stream:c-");
        for (String stream : List.of("secret", "own", "a-1", "b-1", "b-2", "bb", "d-1", "e-1")) {
            succeed(OPS, "POST /api/values?stream=" + stream, stream);
        }
        failing = succeed(OPS, "POST /api/values?stream=secret", "secret").path("instance") + ":0";
        succeed(OPS, "POST /api/appends", move("secret"));
        succeed(OPS, "POST /api/erasures", "{'stream':'secret-erased'}");
        instance = succeed(OPS, "GET /api/position", "").path("instance").asLong();
        for (String name : List.of("", "secret", "synod-object/secret", "synod-skips/secret")) {
            succeed(OPS, "PUT /api/checkpoints/" + instance + "?name=" + name, "secret");
        }
    }

    @AfterAll
    static void stop() {
        replica.close();
    }

    private static JsonNode succeed(String token, String call, String body, String... headers) throws IOException {
        Answer answer = replica.send(replica.servicePort, token, call, json(body), headers);
        assertThat(answer.status()).as("%s: %s", call, answer).isBetween(200, 201);
        return answer.json();
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static String move(String consumer) {
        return "{'moves':[{'consumer':'" + consumer + "','from':null,'to':'1:0'}]}";
    }

    /** Returns appends that name the foreign prefix in each place where an append has a name. */
    private static List<String> foreignAppends(String route) {
        return List.of("{'values':[{'value':'v','streams':['both']},{'value':'v','streams':['both','secret']}]}",
                "{'values':[{'value':'v','streams':['both']}],'if':[{'stream':'secret-new','unchangedSince':'1:0'}]}",
                move("secret-" + route));
    }

    private static List<Bytes> foreignQuestions(String route) {
        LogPosition first = LogPosition.atStartOf(1);
        return List.of(
                AtomicAppend.of(true, List.of(), List.of(), List.of(new AtomicAppend.Condition("secret-new", first)))
                        .toBytes(),
                AtomicAppend.of(true, List.of(),
                        List.of(new AtomicAppend.Move("secret-" + route, LogPosition.NOWHERE, first)), List.of())
                        .toBytes());
    }

    /** One call at one server, by plain HTTP or within a connection. */
    private record Route(Call call, int port, boolean inConnection) {

        Answer send(String token, String query, String body, String... headers) throws IOException {
            String path = call.path().replace("{instance}", Long.toString(instance))
                    .replace("{group...}", "liveness").replace("{file...}", "access.js").replaceAll("\\{.*}", "x");
            if (!inConnection) {
                return replica.send(port, token, call.method() + " " + path + query, body, headers);
            }
            try (RawConnection connection = new RawConnection(port, token)) {
                return connection.send(call.method() + " " + path + query, body, headers);
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        void refuses(String query, String body, String... headers) throws IOException {
            Answer answer = send(OTHER, query, body, headers);
            assertThat(answer.status()).as("%s %s %s: %s", this, query, body, answer).isEqualTo(403);
            assertThat(answer.body()).contains(REFUSAL, "the token of other may not");
        }

        void admitsOnlyOwner(String query, String body, String... headers) throws IOException {
            refuses(query, body, headers);
            Answer answer = send(OWNER, query, body, headers);
            assertThat(answer.status()).as("%s %s %s: %s", this, query, body, answer).isBetween(200, 201);
        }

        void hides(String query, String... headers) throws IOException {
            Answer answer = send(OTHER, query, "", headers);
            assertThat(answer.status()).as("%s %s: %s", this, query, answer).isBetween(200, 201);
            assertThat(answer.body()).doesNotContain("secret");
        }

        void filters(String query) throws IOException {
            hides(query);
            assertThat(send(OWNER, query, "").body()).contains("secret");
        }
    }

    static List<Call> calls() {
        return Api.TABLE.calls();
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aTokenForAnotherPrefixGetsNothingFrom(Call call) throws Exception {
        for (int port : call.whyNotEmbedded() == null ? replica.ports() : List.of(replica.servicePort)) {
            for (Route route : List.of(new Route(call, port, false), new Route(call, port, true))) {
                if (route.inConnection && !call.path().matches("/(api|peer)/.*")) {
                    assertThat(route.send(OPS, "", "").status()).as("%s", route).isEqualTo(404);
                } else if (REFUSED.contains(call.id())) {
                    route.refuses("", "");
                } else {
                    probe(route);
                }
            }
        }
    }

    private static void probe(Route route) throws Exception {
        switch (route.call.id()) {
            case "submitValue" -> {
                route.refuses("", "plain");
                route.refuses("?header=a:b", "v");
                route.admitsOnlyOwner("?stream=both&stream=secret", "v");
                route.admitsOnlyOwner("", text(ObjectLayout.head("secret", false)));
            }
            case "append" -> {
                for (String append : foreignAppends("post-" + route.inConnection)) {
                    route.admitsOnlyOwner("", json(append));
                }
            }
            case "checkAppend" -> {
                for (Bytes question : foreignQuestions("check")) {
                    route.admitsOnlyOwner("", text(question.toByteArray()));
                }
            }
            case "submitByWebSocket" -> probeFrames(route);
            case "connect" -> probeChannels(route);
            case "subscribeInConnection" -> {
                refusesWideReads(route);
                if (route.inConnection) {
                    route.admitsOnlyOwner("?from=1&stream=secret", "");
                    route.admitsOnlyOwner("?from=1&progress=true&object=secret", "");
                    route.hides("?from=1&stream=own*");
                    route.hides("?from=1&object=own");
                }
            }
            case "findNewestCheckpoint" -> {
                route.admitsOnlyOwner("?name=synod-object/secret", "");
                route.admitsOnlyOwner("?name=secret", "");
            }
            case "readExtent" -> route.hides("");
            // A raw connection shows the operator's token in each call.
            case "renewToken" ->
                    assertThat(route.send(OTHER, "", "").status()).isEqualTo(route.inConnection ? 409 : 400);
            case "subscribe" -> probeSubscription(route);
            case "readValues", "readBinaryPage", "readLocalBinaryPage" -> {
                for (String type : List.of("*/*", "application/x-ndjson")) {
                    refusesWideReads(route, "Accept", type);
                    route.admitsOnlyOwner("?stream=secret*", "", "Accept", type);
                    route.hides("?stream=own*", "Accept", type);
                }
            }
            case "listStreams", "readBinaryStreams" -> {
                route.filters("");
                route.filters("?prefix=secret");
                route.filters("?after=r&limit=1");
            }
            case "listConsumers", "listErasures" -> route.filters("");
            case "listCheckpoints" -> {
                route.filters("?all=true");
                route.filters("?name=synod-object/secret");
                assertThat(route.send(OTHER, "", "").body()).isEqualTo("[]");
            }
            case "fetchLatestCheckpoint", "fetchCheckpoint", "storeCheckpoint" -> {
                route.refuses("", "");
                route.refuses("?name=synod-object/absent", "");
                route.admitsOnlyOwner("?name=synod-object/secret", "");
                route.admitsOnlyOwner("?name=synod-skips/secret", "");
                assertThat(route.send(OWNER, "?name=secret", "").status()).isEqualTo(403);
            }
            case "readConsumer" -> route.admitsOnlyOwner("?name=secret", "");
            case "claimConsumer", "renewConsumer", "releaseConsumer", "parkConsumer", "unparkConsumer", "resetConsumer",
                    "deleteConsumer", "skipConsumer", "retryConsumer" -> probeConsumer(route);
            case "readObjectHistory" -> route.admitsOnlyOwner("?name=secret", "");
            case "previewErasure" -> route.admitsOnlyOwner("?stream=secret", "");
            case "eraseStream" -> {
                route.admitsOnlyOwner("", json("{'stream':'secret-erased'}"));
                route.admitsOnlyOwner("?stream=secret-erased", "");
            }
            case "readHealth" -> assertThat(route.send(OTHER, "", "").body()).contains("UP").doesNotContain("details");
            case "readPosition", "readLevel", "readLatestErasure", "readErasure", "takeTicket", "probeHealth",
                    "scrapeMetrics", "readInfo", "showConsole", "fetchConsoleFile", "showApi", "describeApi" ->
                    route.hides("");
            default -> fail("%s needs a probe here, or a place in REFUSED", route.call.id());
        }
    }

    /** Claims a new consumer, parks a value, and returns the epoch as a member of a body. */
    private static String claimAndPark(String name) throws IOException {
        String epoch = ",'epoch':"
                + succeed(OWNER, "POST /api/consumers/claim", "{'name':'" + name + "','owner':'o'}").path("epoch");
        succeed(OWNER, "POST /api/consumers/park", "{'name':'" + name + "'" + epoch + ",'position':'" + failing
                + "','stream':'secret-stream','error':'Bad','message':'secret-message'}");
        return epoch;
    }

    private static void probeConsumer(Route route) throws IOException {
        String name = "secret-" + route.call.id() + route.port + route.inConnection;
        String epoch = claimAndPark(name);
        String position = ",'position':'" + failing + "'";
        route.admitsOnlyOwner("", json("{'name':'" + name + "'" + switch (route.call.id()) {
            case "claimConsumer", "releaseConsumer" -> ",'owner':'o'";
            case "renewConsumer", "parkConsumer", "unparkConsumer" -> epoch + position;
            case "resetConsumer" -> ",'from':'earliest'";
            case "skipConsumer" -> position;
            default -> "";
        } + "}"));
    }

    private static void refusesWideReads(Route route, String... headers) throws IOException {
        for (String query : List.of("", "?stream=*", "?stream=ow*", "?stream=own&stream=secret", "?stream=own%0Asecret",
                "?client=1/0", "?object=secret", "?stream=own&object=secret", "?stream=own&consumer=secret&epoch=1")) {
            route.refuses(query, "", headers);
        }
    }

    private static void probeSubscription(Route route) throws Exception {
        refusesWideReads(route);
        String ticket = replica.send(route.port, OTHER, "POST /api/tickets", "").json().path("ticket").asString();
        assertThatThrownBy(() -> replica.open(route.port, null, "/ws/values?ticket=" + ticket, new Frames())).cause()
                .isInstanceOfSatisfying(WebSocketHandshakeException.class,
                        refusal -> assertThat(refusal.getResponse().statusCode()).isEqualTo(403));
        Frames frames = new Frames();
        WebSocket socket = replica.open(route.port, OTHER, "/ws/values?from=earliest&stream=own", frames);
        assertThat(frames.received.take()).contains("own").doesNotContain("secret");
        socket.abort();
    }

    /** The calls within a connection are routes of their own, so only the values of sessions are left to try. */
    private static void probeChannels(Route route) throws Exception {
        assertThat(Channel.Kind.values()).as("a new kind of channel needs a probe here")
                .containsOnly(Channel.Kind.CALL, Channel.Kind.SESSION);
        List<Bytes> values = new ArrayList<>(foreignQuestions("session-" + route.port));
        values.add(Bytes.wrap(ObjectLayout.head("secret", false)));
        values.add(new Labels(List.of("both", "secret"), Map.of()).attachTo(Bytes.EMPTY));
        try (RawConnection other = new RawConnection(route.port, OTHER);
                RawConnection owner = new RawConnection(route.port, OWNER)) {
            for (Bytes value : values) {
                assertThat(other.submit(value, "k")).isInstanceOf(SessionReport.Rejected.class);
                assertThat(other.submit(value, null)).isInstanceOf(SessionReport.Rejected.class);
                assertThat(owner.submit(value, "k")).isNotInstanceOf(SessionReport.Rejected.class);
            }
            assertThatThrownBy(() -> other.send("POST /api/values?x=1#&stream=own", "v"))
                    .isInstanceOf(ChannelEndedException.class);
            assertThat(other.submit(Bytes.ofUtf8("plain"), null)).isInstanceOf(SessionReport.Rejected.class);
            assertThat(other.submit(new Labels(List.of("own"), Map.of()).attachTo(Bytes.EMPTY), "k"))
                    .as("the owner has used that key too").isInstanceOf(SessionReport.Placed.class);
        }
    }

    private static void probeFrames(Route route) throws Exception {
        Class<?> taken = Objects.requireNonNull(Objects.requireNonNull(route.call.frames()).taken());
        assertThat(Stream.of(taken.getAnnotation(JsonDoc.class).oneOf())
                .flatMap(frame -> Stream.of(frame.getRecordComponents())))
                .as("a new member of a frame needs a probe here").extracting(member -> member.getName())
                .containsOnly("number", "values", "encoding", "streams", "headers", "append", "key");
        List<Bytes> raw = new ArrayList<>(foreignQuestions("binary"));
        raw.add(Bytes.wrap(ObjectLayout.head("secret", false)));
        raw.add(new Labels(List.of("secret"), Map.of()).attachTo(Bytes.EMPTY));
        List<String> texts = new ArrayList<>(List.of("'values':['v'],'streams':['both','secret'],'headers':{'a':'b'}",
                "'encoding':'base64','values':['" + Base64.getEncoder().encodeToString(raw.getLast().toByteArray())
                        + "']"));
        foreignAppends("frame").forEach(append -> texts.add("'append':" + append));
        texts.add("'key':'probe','append':{'values':[{'value':'v','streams':['secret']}]}");
        for (String token : List.of(OTHER, OWNER)) {
            Frames frames = new Frames();
            WebSocket socket = replica.open(route.port, token, "/ws/submit?keys=probe", frames);
            long number = 0;
            for (String members : texts) {
                socket.sendText(json("{'number':" + number++ + "," + members + "}"), true).join();
                assertThat(frames.received.take()).as(members).contains(token.equals(OWNER) ? "instance" : REFUSAL);
            }
            for (Bytes value : raw) {
                socket.sendBinary(ByteBuffer.allocate(1_000).put((byte) 1).putLong(number++).putInt(value.length())
                        .put(value.toByteArray()).flip(), true).join();
                int outcome = frames.received.take().charAt(1);
                // This route has never promised to decide an append that comes as a raw value.
                assertThat(outcome == 6).as("%s gets %d for %s", token, outcome, value).isEqualTo(token.equals(OTHER));
            }
            socket.abort();
        }
    }

    @Test
    void aFailureShowsItsStreamAndMessageOnlyToWhoMayReadThatStream() throws IOException {
        claimAndPark("secret-failing");
        for (String call : List.of("GET /api/consumers", "GET /api/consumers/state?name=secret-failing")) {
            assertThat(succeed(OWNER, call, "").toString()).contains("secret-stream", "secret-message");
            assertThat(succeed("watcher", call, "").toString()).contains("Bad").doesNotContain("secret-stream",
                    "secret-message");
        }
    }

    @Test
    void anOperatorErasesAndSkipsOnlyWhereItsRightsSaySo() throws IOException {
        succeed("bob", "POST /api/values?stream=shop", "v");
        for (String call : List.of("POST /api/erasures?stream=",
                "PUT /api/checkpoints/" + instance + "?name=synod-skips/")) {
            succeed("bob", call + "games", "");
            assertThat(replica.send(replica.servicePort, "bob", call + "shop", "").status()).isEqualTo(403);
        }
    }

    @Test
    @Tag("slow")
    void aQuestionOfATokenThatOnlyReadsEndsNoOwner() throws Exception {
        String name = "{'name':'secret-late'";
        String renewal = name + ",'epoch':"
                + succeed(OWNER, "POST /api/consumers/claim", name + ",'owner':'o','leaseMillis':1000}").path("epoch")
                + "}";
        AtomicAppend.Move move = new AtomicAppend.Move("secret-late", LogPosition.NOWHERE, LogPosition.atStartOf(1));
        String question = text(AtomicAppend.of(true, List.of(), List.of(move), List.of()).toBytes().toByteArray());
        Route check =
                new Route(calls().stream().filter(call -> call.id().equals("checkAppend")).findAny().orElseThrow(),
                        replica.servicePort, false);
        for (String token : List.of("watcher", "auditor", OWNER)) {
            await().until(() -> !succeed(OWNER, "GET /api/consumers/state?name=secret-late", "").hasNonNull("owner"));
            assertThat(check.send(token, "", question).status()).isEqualTo(200);
            assertThat(replica.send(replica.servicePort, OWNER, "POST /api/consumers/renew", json(renewal)).status())
                    .as(token).isEqualTo(token.equals(OWNER) ? 409 : 200);
        }
    }

    @Test
    void aPathWithoutAnEntryIsRefused() throws IOException {
        assertThat(replica.send(replica.servicePort, OTHER, "GET /actuator", "").status()).isEqualTo(403);
    }

    @Test
    void aLibraryLearnsThatItsNewObjectHasNoSnapshotOfAnyFormat() throws IOException {
        for (String name : List.of("synod-object/own", "synod-skips/own", "own")) {
            assertThat(replica.send(replica.servicePort, OTHER, "HEAD /api/checkpoints/latest?name=" + name, "")
                    .status()).isEqualTo(404);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void pagesOfStreamsJoinTheGrantedPrefixes(int limit) throws IOException {
        List<String> names = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = succeed("lister", "GET /api/streams?limit=" + limit + "&after=" + after, "");
            assertThat(page.path("streams").size()).isLessThanOrEqualTo(limit);
            page.path("streams").forEach(stream -> names.add(stream.path("name").asString()));
            after = page.path("next").stringValue("");
            assertThat(after).isIn("", names.getLast());
        } while (!after.isEmpty());
        assertThat(names).containsExactly("b-1", "b-2", "d-1");
    }

    @Test
    void aKeyMeetsNoForeignKeyAndSurvivesAChangeOfTokenAndInterface() throws Exception {
        String append = "{'values':[{'value':'v','streams':['own']}]}";
        succeed(OPS, "POST /api/values?stream=secret", "first", "Idempotency-Key", "k:1");
        JsonNode value = succeed(OTHER, "POST /api/values?stream=own", "v", "Idempotency-Key", "\"k:1\"");
        JsonNode appended = succeed(OTHER, "POST /api/appends", append, "Idempotency-Key", "k:2");
        succeed(OWNER, "POST /api/values?stream=secret", "second", "Idempotency-Key", "k:1");
        succeed(OPS, "POST /api/values", "third", "Idempotency-Key", "k:2");

        Frames frames = new Frames();
        WebSocket socket = replica.open(replica.servicePort, "renewed", "/ws/submit?keys=k", frames);
        socket.sendText(json("{'number':1,'values':['v'],'streams':['own']}"), true).join();
        assertThat(frames.received.take()).contains("\"instance\":" + value.path("instance") + ",");
        socket.sendText(json("{'number':2,'append':" + append + "}"), true).join();
        assertThat(frames.received.take()).contains("\"instance\":" + appended.path("instance") + ",");
        socket.sendText(json("{'number':1,'values':['changed'],'streams':['own']}"), true).join();
        assertThat(frames.received.take()).contains("key-of-another-value");
        socket.abort();
    }

    @Test
    void theDocumentedSettingKeepsConsumersOutOfTheMetrics() {
        MeterRegistry registry = replica.service.getBean(MeterRegistry.class);
        registry.counter("paxos.consumer.probe").increment();
        assertThat(registry.find("paxos.consumer.probe").meters()).isEmpty();
    }
}
