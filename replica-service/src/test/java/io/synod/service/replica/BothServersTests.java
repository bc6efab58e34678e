package io.synod.service.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.embedded.internal.http.HttpPort;
import io.synod.node.ServerNode;
import io.synod.node.api.Api;
import io.synod.node.http.Call;
import io.synod.node.http.CallServer;
import io.synod.node.http.CallTable;
import io.synod.node.http.Parameter;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.stream.StreamLimits;
import io.synod.response.JsonDoc;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import tools.jackson.databind.JsonNode;

/** Puts the server of a service and the server of an embedded member in front of one node, and compares them. */
@Timeout(60)
class BothServersTests {

    private static final List<String> COMPARED_HEADERS = List.of("Content-Type", "Allow", "ETag", "Last-Modified",
            "Synod-Instance", "Synod-Log", "Content-Range", "Cache-Control", "X-Frame-Options");

    @JsonDoc(name = "Greeting")
    record Greeting(@JsonDoc("Who is greeted") String whom, long lastInstance) {}

    /** This is all that a new call needs. */
    private static final Call GREET = new Call("GET", "/api/greetings/{whom}", "greet", "Greet somebody")
            .at(RoleType.LEARNER).parameter(Parameter.text(Parameter.In.PATH, "whom", "Who is greeted."))
            .response(200, "The greeting", Call.Content.json(Greeting.class, null))
            .handledBy(served -> request -> request
                    .json(new Greeting(request.text("whom"), served.learner().log().last())));
    private static final CallTable TABLE =
            new CallTable(Stream.concat(Api.TABLE.calls().stream(), Stream.of(GREET)).toList());

    /** What a caller sees of an answer. */
    private record Seen(int status, Map<String, List<String>> headers, String body) {}

    @TempDir
    private static Path directory;
    private static HttpClient http;
    private static ConfigurableApplicationContext service;
    private static HttpPort member;
    private static int servicePort;
    private static int memberPort;
    private static long instance;

    @BeforeAll
    static void start() throws Exception {
        http = HttpClient.newHttpClient();
        int udpPort = freeMemberPort();
        memberPort = udpPort + NodeType.HTTP_ABOVE_UDP;
        SpringApplication replica = new SpringApplication(ReplicaApplication.class);
        replica.addInitializers((GenericApplicationContext context) -> context.registerBean("widerTable",
                CallTable.class, () -> TABLE, definition -> definition.setPrimary(true)));
        service = replica.run("--paxos.cluster.replicas=127.0.0.1:" + udpPort, "--server.port=0",
                "--paxos.acceptor.storage=memory", "--paxos.learner.data-directory=" + directory,
                "--management.endpoints.web.exposure.exclude=continue");
        servicePort = service.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
        ServerNode node = service.getBean(ServerNode.class);
        member = new HttpPort(node.core().description(), null, ServerSocket::new);
        member.serve(node, service.getBean(Subscribers.class), () -> TABLE);

        await().atMost(Duration.ofSeconds(30))
                .until(() -> send(servicePort, "POST /api/values", "hello", "").status() == 201);
        instance = json(send(servicePort, "GET /api/position", "", "")).path("instance").asLong();
        assertThat(send(memberPort, "PUT /api/checkpoints/" + instance, "state", "").status()).isEqualTo(201);
        assertThat(send(memberPort, "POST /actuator/backup", "{\"copy\":\"c\"}", "").status()).isEqualTo(200);
    }

    /** Returns a free UDP port whose HTTP port is free too. */
    static int freeMemberPort() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        while (true) {
            try (ServerSocket tcp = new ServerSocket(0, 1, loopback);
                    DatagramSocket udp = new DatagramSocket(tcp.getLocalPort() - NodeType.HTTP_ABOVE_UDP, loopback)) {
                return udp.getLocalPort();
            } catch (BindException _) {
                // The next round tries another pair.
            }
        }
    }

    @AfterAll
    static void stop() {
        http.close();
        member.close();
        service.close();
    }

    /** @param header as {@code Name: value}; empty for none */
    private static Seen send(int port, String call, String body, String header) throws Exception {
        String[] parts = call.replace("INSTANCE", Long.toString(instance)).split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body));
        if (!header.isEmpty()) {
            request.headers(header.split(": ", 2));
        }
        HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new Seen(answer.statusCode(),
                COMPARED_HEADERS.stream().collect(Collectors.toMap(name -> name, answer.headers()::allValues)),
                answer.body());
    }

    private static JsonNode json(Seen seen) {
        return ApiSchemas.JSON.readTree(seen.body());
    }

    @Test
    void aNewEntryWithItsHandlerAppearsOnBothServersAndInTheDocument() throws Exception {
        for (int port : List.of(servicePort, memberPort)) {
            JsonNode greeting = json(send(port, "GET /api/greetings/Ada", "", ""));
            assertThat(greeting.path("whom").asString()).isEqualTo("Ada");
            assertThat(greeting.path("lastInstance").asLong()).isGreaterThanOrEqualTo(instance);
        }

        JsonNode document = ApiSchemas.JSON.readTree(OpenApiDocument.of(TABLE));
        JsonNode operation = document.path("paths").path("/api/greetings/{whom}").path("get");
        assertThat(operation.path("operationId").asString()).isEqualTo("greet");
        assertThat(operation.path("x-role").asString()).isEqualTo("reader");
        assertThat(operation.path("responses").propertyNames()).containsExactly("200", "401", "403", "429");
        assertThat(operation.at("/responses/200/content/application~1json/schema/$ref").asString())
                .isEqualTo("#/components/schemas/Greeting");
        assertThat(document.at("/components/schemas/Greeting")).isEqualTo(ApiSchemas.object("""
                {'type':'object','required':['whom','lastInstance'],'properties':{
                'whom':{'type':'string','description':'Who is greeted'},
                'lastInstance':{'type':'integer','format':'int64'}}}"""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | GET /api/values?to=INSTANCE | '' | Accept: application/x-ndjson
            200 | HEAD /api/values?follow=true | '' | Accept: application/x-ndjson
            406 | GET /api/values | '' | Accept: text/html
            400 | GET /api/values?form=1 | '' | ''
            400 | GET /ws/values | '' | ''
            200 | GET /api/streams?prefix=none&after=a&limit=1 | '' | ''
            400 | GET /api/streams?prefix=%01 | '' | ''
            400 | GET /api/streams?stream=a | '' | ''
            400 | GET /api/retention?age=soon | '' | ''
            400 | POST /api/retention | {} | ''
            409 | POST /api/retention | {"age":"1s"} | ''
            200 | GET /api/erasures/latest | '' | ''
            200 | GET /api/erasures?after=0&limit=5 | '' | ''
            400 | GET /api/erasures?limit=0 | '' | ''
            409 | GET /api/erasures?after=1&log=00000000000000ff | '' | ''
            200 | GET /api/erasures/preview?stream=a | '' | ''
            400 | GET /api/erasures/preview?stream=a&upTo= | '' | ''
            200 | GET /api/erasures/remains | '' | ''
            400 | GET /api/erasures/-1 | '' | ''
            400 | POST /api/erasures | {} | ''
            400 | POST /api/erasures | {"stream":"user-*"} | ''
            400 | POST /api/erasures | {"stream":"a","upTo":""} | ''
            400 | POST /api/erasures | {"stream":"a","upTo":null} | ''
            400 | POST /api/erasures?upTo | {"stream":"a"} | ''
            400 | POST /actuator/trim | {"instance":null} | ''
            400 | POST /actuator/trim | {"instance":""} | ''
            400 | POST /api/erasures | {"stream":"a","upTo":"1"} | ''
            400 | POST /api/erasures | {"stream":"a","before":"1:0"} | ''
            400 | POST /api/erasures?through=1:0 | {"stream":"a"} | ''
            400 | POST /api/erasures | {"stream":"a","logId":"x"} | ''
            409 | POST /api/erasures | {"stream":"a"} | Synod-Log: 00000000000000ff
            200 | GET /api/consumers | '' | ''
            200 | GET /api/checkpoints?all=yes&unknown=1 | '' | ''
            200 | GET /api/consumers?_=1&t=2&ts=3&id=4&v=5&time=6&timestamp=7&nocache=%FC&utm_source=x | '' | ''
            200 | GET /api/consumers?stream=a | '' | ''
            400 | GET /api/checkpoints/latest?nmae=a | '' | ''
            400 | GET /api/checkpoints/latest?name=%FC | '' | ''
            400 | PUT /api/checkpoints/INSTANCE?log=0000000000000001 | x | ''
            400 | POST /actuator/backup | {"copy":"c","dorp":true} | ''
            400 | GET /api/checkpoints?name=a&name=b | '' | ''
            200 | GET /api/checkpoints/latest | '' | ''
            200 | HEAD /api/checkpoints/INSTANCE | '' | ''
            304 | GET /api/checkpoints/INSTANCE | '' | If-None-Match: *
            412 | PUT /api/checkpoints/INSTANCE | x | If-Match: "another"
            412 | PUT /api/checkpoints/INSTANCE | x | If-None-Match: *
            405 | DELETE /api/checkpoints | '' | ''
            200 | DELETE /api/checkpoints/1?name=other | '' | ''
            400 | DELETE /api/checkpoints/1?nmae=other | '' | ''
            400 | DELETE /api/checkpoints/1?name=synod-object/a | '' | ''
            200 | OPTIONS /api/checkpoints/1 | '' | ''
            200 | GET /actuator/members | '' | ''
            200 | GET /actuator/rejoin | '' | Accept: application/vnd.spring-boot.actuator.v3+json
            409 | POST /actuator/members | '' | ''
            409 | POST /actuator/members | {} | Content-Type: application/x-www-form-urlencoded
            400 | POST /actuator/members?level=x | {} | ''
            400 | POST /actuator/trim | {} | ''
            415 | POST /actuator/trim | instance=1 | Content-Type: text/plain
            204 | POST /actuator/backup | {"copy":"none","drop":true} | ''
            200 | GET /actuator/backup/store/identity.properties?copy=c | '' | ''
            206 | GET /actuator/backup/store/identity.properties?copy=c | '' | Range: bytes=10-
            416 | GET /actuator/backup/store/identity.properties?copy=c | '' | Range: bytes=999999-
            404 | GET /actuator/backup/nothing?copy=c | '' | ''
            200 | GET /api/consumers/state?name=none | '' | ''
            400 | POST /api/consumers/claim | {"name":"none","owner":"o","leaseMillis":1} | ''
            409 | POST /api/consumers/renew | {"name":"none","epoch":1} | ''
            200 | POST /api/consumers/release | {"name":"none","owner":"o"} | ''
            409 | POST /api/consumers/park | {"name":"none","epoch":1,"position":"1:0"} | ''
            400 | POST /api/consumers/unpark | {"name":"none","epoch":1} | ''
            400 | POST /api/consumers/reset | {"name":"none","from":"999999:0"} | ''
            404 | POST /api/consumers/delete | {"name":"none"} | ''
            404 | POST /api/consumers/skip | {"name":"none","position":"1:0"} | ''
            400 | POST /api/consumers/retry | {"name":"none","value":"1:0"} | ''
            400 | GET /api/values?consumer=none | '' | ''
            400 | GET /api/values?epoch=1 | '' | ''
            200 | GET /peer/failures | '' | ''
            400 | GET /peer/leases?claims=x | '' | ''
            200 | GET /peer/stored | '' | ''
            400 | GET /peer/log | '' | ''
            400 | GET /peer/checkpoint | '' | ''
            200 | GET /peer/checkpoints?later=1 | '' | ''
            200 | GET /actuator/health/liveness | '' | Accept: application/json
            200 | GET /actuator/health/readiness | '' | Accept: application/json
            200 | GET /actuator/health/member | '' | Accept: application/json
            """)
    void bothAnswerAlike(int status, String call, String body, String header) throws Exception {
        Seen ofService = send(servicePort, call, body, header);
        Seen ofMember = send(memberPort, call, body, header);

        assertThat(ofService.status()).as(ofService.body()).isEqualTo(status);
        if (call.contains("/health/") && status == 200) {
            // Spring Boot adds the components.
            assertThat(ofMember.status()).isEqualTo(status);
            assertThat(json(ofMember).path("status")).isEqualTo(json(ofService).path("status"));
        } else {
            assertThat(ofMember).isEqualTo(ofService);
        }
    }

    @ParameterizedTest
    @CsvSource({"bytes=2-4,2,5", "bytes=7-,7,0", "bytes=-3,-3,0", "bytes=5-999999,5,0"})
    void aRangeOfABackupFileIsThatPartOfTheFile(String range, int first, int end) throws Exception {
        String call = "GET /actuator/backup/store/identity.properties?copy=c";
        String whole = send(memberPort, call, "", "").body();

        assertThat(send(memberPort, call, "", "Range: " + range).body())
                .isEqualTo(whole.substring(Math.floorMod(first, whole.length()), end == 0 ? whole.length() : end));
    }

    @Test
    void aMemberServesEachCallOrGivesTheReasonOfItsEntry() throws Exception {
        for (Call call : Api.TABLE.calls()) {
            String why = call.whyNotEmbedded();
            Seen seen = send(memberPort, call.toString().replaceAll("\\{\\w+}", "x"), "", "");
            if (why == null) {
                assertThat(seen.body()).as("%s", call).doesNotContain("an embedded member has no");
                assertThat(seen.status()).as("%s", call).isNotIn(405, 500);
            } else {
                assertThat(seen.status()).as("%s", call).isEqualTo(404);
                assertThat(json(seen).path("detail").asString()).endsWith(why);
            }
        }
    }

    /** These handlers judge the whole query, and name their parameters when they refuse one. */
    @ParameterizedTest
    @CsvSource({"/api/values,''", "/api/values,Accept: application/x-ndjson", "/api/position,''", "/peer/values,''"})
    void anEntryDeclaresTheParametersThatItsHandlerTakes(String path, String header) throws Exception {
        String detail = json(send(servicePort, "GET " + path + "?unknown=1", "", header)).path("detail").asString();

        assertThat(Objects.requireNonNull(TABLE.find("GET", path)).parameters()).extracting(Parameter::name)
                .contains(detail.replaceFirst(".*the parameters are ", "").split(", ", -1));
    }

    @Test
    void aBodyInChunksIsBoundedAndReachesSpringBoot() throws Exception {
        assertThat(postInChunks(servicePort, "/actuator/loggers/x", "{\"configuredLevel\":\"TRACE\"}")).isEqualTo(204);
        assertThat(send(servicePort, "GET /actuator/loggers/x", "", "").body()).contains("TRACE");
        for (int port : List.of(servicePort, memberPort)) {
            assertThat(postInChunks(port, "/actuator/rejoin", " ".repeat(CallServer.BODY_BYTES_MAX))).isEqualTo(409);
            assertThat(postInChunks(port, "/actuator/rejoin", " ".repeat(CallServer.BODY_BYTES_MAX + 1)))
                    .isEqualTo(400);
        }
    }

    private static int postInChunks(int port, String path, String body) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.fromPublisher(HttpRequest.BodyPublishers.ofString(body))).build(),
                HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    @ParameterizedTest
    @CsvSource({"GET /actuator/health?from=lb&client=a&name=b&log=c&%ff=1,200", "GET /actuator/members?stream=a,200",
            "GET /actuator/health/readiness?wait=1000&nocache=%FC,200",
            "GET /actuator/prometheus?instance=a&name%5B%5D=up,200", "GET /api/consumers?client=shop,200",
            "GET /api/checkpoints/latest?from=lb,200", "GET /api/checkpoints/latest?nmae=a,400",
            "GET /api/checkpoints/latest?log=1,400", "POST /api/values?client=shop&from=web&name=a,201",
            "POST /actuator/trim?instance=1&from=1,400", "POST /actuator/backup?name=a,400",
            "GET /api/erasures/latest?stream=a,400"})
    void onlyAParameterThatMayChangeTheMeaningIsRefused(String call, int status) throws Exception {
        assertThat(send(servicePort, call, call.startsWith("POST") ? "{}" : "", "").status()).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Wed, 15 Jan 2020 08:49:37 GMT", "Wednesday, 15-Jan-20 08:49:37 GMT",
            "Wed Jan 15 08:49:37 2020", "Sun Jan  5 08:49:37 2020"})
    void aConditionHoldsInEachFormOfADate(String date) throws Exception {
        for (int port : List.of(servicePort, memberPort)) {
            assertThat(send(port, "PUT /api/checkpoints/" + instance, "other", "If-Unmodified-Since: " + date).status())
                    .isEqualTo(412);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"values?steam=a", "values?Stream=a", "values?streams=a", "values?stream%5B%5D=a",
            "values?headers.type=a", "values?stream=a&unchangedSince=1:0", "values?unchanged_since=1:0",
            "values?if-unchanged=a", "values?idempotencyKey=k", "values?key=k", "values?encoding=base64",
            "values?logId=1", "values?to=a", "values?value=a", "appends?stream=a", "appends?if=a"})
    void aWriteWithAParameterThatWouldHaveNoEffectIsRefused(String target) throws Exception {
        Seen seen = send(servicePort, "POST /api/" + target, "{}", "");
        assertThat(seen.status()).isEqualTo(400);
        assertThat(json(seen).path("detail").asString()).startsWith("there is no parameter");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            /api/values?header=a:1&header=a:2 ! x ! 400
            /api/values?header=a:1&header=a:1 ! x ! 201
            /api/appends ! {"if":[{"stream":"s","unchangedSince":"1:0"}],"if":[]} ! 400
            /api/appends ! {"values":[{"value":"v","headers":{"a":"1","a":"2"}}]} ! 400
            /api/appends ! {"values":[{"value":"v","value":"v"}],"if":[],"if":[]} ! 201
            /actuator/backup ! {"copy":"none","drop":false,"drop":true} ! 400
            /actuator/backup ! {"copy":"twice","copy":"twice"} ! 200
            """)
    void whatIsGivenTwiceMustBeTheSame(String target, String body, int status) throws Exception {
        Seen seen = send(servicePort, "POST " + target, body, "");
        assertThat(seen.status()).as(seen.body()).isEqualTo(status);
        assertThat(seen.body().contains("is given twice")).isEqualTo(status == 400);
    }

    @Test
    void positionsAreOfTheLogThatAHeaderNames() throws Exception {
        String own = json(send(servicePort, "GET /api/values?from=latest", "", "")).path("logId").asString();
        String append = "{\"if\":[{\"stream\":\"unused\",\"unchangedSince\":\"1:0\"}]}";
        String other = "Synod-Log: 0000000000000abc";
        assertThat(send(servicePort, "POST /api/appends", append, other).body()).contains("problem:other-log");
        assertThat(send(servicePort, "POST /api/appends", append, "Synod-Log: mine").status()).isEqualTo(400);
        assertThat(send(servicePort, "POST /api/appends", append, "Synod-Log: " + own).body()).contains(own, "index");
        for (int port : List.of(servicePort, memberPort)) {
            assertThat(send(port, "GET /api/values?from=1", "", other).body()).contains("problem:other-log");
            assertThat(send(port, "GET /api/values?from=1&log=" + own, "", other).status()).isEqualTo(200);
        }
    }

    @Test
    void aWriteIgnoresHarmlessParameters() throws Exception {
        assertThat(send(servicePort, "POST /api/values?_=1&cb=%FC&stream=a", "x", "").status()).isEqualTo(201);
        assertThat(send(servicePort, "POST /api/appends?_=1", "{}", "").status()).isEqualTo(201);
    }

    @Test
    void allLabelsThatAValueMayHaveFitIntoTheQuery() throws Exception {
        StringBuilder query = new StringBuilder();
        for (int i = 0; i < StreamLimits.STREAMS_A_VALUE_MAX; i++) {
            query.append("&stream=").append(i).append("%C3%BC".repeat(StreamLimits.NAME_BYTES_MAX / 2));
        }
        // The shortest names without texts give the most parameters, and so the longest query.
        for (int i = 0; i < StreamLimits.HEADER_BYTES_MAX / 2; i++) {
            query.append("&header=%%%02X%%%02X%%3A".formatted('@' + i / 50, '@' + i % 50));
        }
        Seen seen = send(servicePort, "POST /api/values?" + query, "x", "");
        assertThat(seen.status()).as(seen.body()).isEqualTo(201);
    }

    @Test
    void anAppendIsBoundedByItsBytesAndNotByTheirBase64() throws Exception {
        for (Map.Entry<Integer, Integer> size : Map.of(1_000_000, 201, 1_050_000, 413).entrySet()) {
            String value = Base64.getEncoder().encodeToString(new byte[size.getKey()]);
            assertThat(send(servicePort, "POST /api/appends",
                    "{\"values\":[{\"encoding\":\"base64\",\"value\":\"" + value + "\"}]}", "").status())
                    .isEqualTo(size.getValue());
        }
    }

    /** A tilde stands for the end of a line, and LONG for more bytes than a head may have. */
    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            nonsense ! '' ! ''
            GET /api/values?stream=a|b HTTP/1.1 ! '' ! RFC 3986
            GET /api/%zz HTTP/1.1 ! '' ! ''
            GET /api/a%00b HTTP/1.1 ! '' ! ''
            GET /api/a%2Fb HTTP/1.1 ! '' ! ''
            GET /../x HTTP/1.1 ! '' ! ''
            GET /api/values HTTP/3.0 ! '' ! ''
            TRACE /api/values HTTP/1.1 ! '' ! ''
            CONNECT /api/values HTTP/1.1 ! '' ! ''
            GET /api/values?stream=LONG HTTP/1.1 ! '' ! must have at most
            GET /api/values HTTP/1.1 ! Cookie: LONG~ ! must have at most
            GET /api/values HTTP/1.1 ! Authorization Bearer secret~ ! ''
            POST /actuator/trim HTTP/1.1 ! Content-Length: x~ ! ''
            POST /actuator/trim HTTP/1.1 ! Transfer-Encoding: gzip~ ! ''
            POST /actuator/trim HTTP/1.1 ! Transfer-Encoding: chunked~~no length~ ! ''
            POST /api/values HTTP/1.1 ! Transfer-Encoding: chunked~~no length~ ! ''
            POST /actuator/trim HTTP/1.1 ! Expect: more~ ! ''
            GET /actuator/metrics/none HTTP/1.1 ! '' ! ''
            GET /actuator/health/none HTTP/1.1 ! '' ! ''
            GET /console/none.js HTTP/1.1 ! Accept: text/html~ ! ''
            GET /ws/values HTTP/1.1 ! Upgrade: websocket~Sec-WebSocket-Key: k~Sec-WebSocket-Version: 13~ ! Connection
            GET /ws/values HTTP/1.1 ! Upgrade: websocket~Connection: upgrade~Sec-WebSocket-Version: 13~ ! Key
            GET /ws/values HTTP/1.1 ! Upgrade: websocket~Connection: upgrade~Sec-WebSocket-Key: k~ ! version 13
            """)
    void whatAServerItselfRefusesIsAProblemToo(String line, String headers, String detail) throws IOException {
        String request = (line + "~Host: 127.0.0.1~" + headers + "~").replace("~", "\r\n")
                .replace("LONG", "a".repeat(50_000));
        for (int port : List.of(servicePort, memberPort)) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                socket.shutdownOutput();
                assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .as(port == servicePort ? "the service" : "the member").containsPattern("^HTTP/1.1 [45]")
                        .contains("Content-Type: application/problem+json", "\"urn:synod:problem:", detail)
                        .doesNotContain("secret", "http-500");
            }
        }
    }

    @Test
    void anEmptyValueDoesNotDropACopy() throws Exception {
        assertThat(send(servicePort, "POST /actuator/backup?copy=kept&drop=", "", "").status()).isEqualTo(200);
    }

    @Test
    void aServiceHidesAnEndpointThatItsOperatorHasNotExposed() throws Exception {
        assertThat(send(servicePort, "POST /actuator/continue", "{}", "").status()).isEqualTo(404);
        assertThat(send(servicePort, "PUT /actuator/restore", "x", "").status()).isEqualTo(404);
        assertThat(send(servicePort, "POST /actuator/trim", "{}", "").status()).isEqualTo(400);
    }
}
