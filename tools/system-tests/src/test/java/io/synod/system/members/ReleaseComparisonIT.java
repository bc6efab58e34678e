package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Http;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes the same requests and runs the same commands with the last release and with this version. Each status,
 * media type, header, field and metric that the release has shown must be shown again, unless the changelog
 * lists its removal. More may be shown.
 */
@Tag(Tags.MEMBERS)
class ReleaseComparisonIT {

    /** Each line has a method and a target, and then perhaps a body and a header. The first value is in instance 3. */
    private static final String REQUESTS = """
            POST /api/values?stream=seat&header=type:Booked | one
            POST /api/values?nocache=1 | two | Idempotency-Key: k
            POST /api/values | three | Idempotency-Key: k
            POST /api/values?steam=seat | four
            POST /api/appends | {"values":[{"value":"v","streams":["guest"]}],"moves":[{"consumer":"c","from":null,\
            "to":"3:0"}]}
            POST /api/appends | {"values":[{"value":"v"}],"if":[{"stream":"seat","unchangedSince":"1:0"}]}
            POST /api/tickets
            PUT /api/checkpoints/3?name=a | state
            PUT /api/checkpoints/3?name=a | state | If-None-Match: *
            GET /api/checkpoints?all=true
            GET /api/checkpoints/latest?name=a
            GET /api/checkpoints/latest?name=missing
            GET /api/values?from=earliest
            GET /api/values?from=latest&order=newest&stream=s*
            GET /api/values?from=x
            GET /api/position
            GET /api/streams
            GET /api/consumers
            GET /openapi.json/missing
            GET /actuator
            GET /actuator/health
            GET /actuator/health/readiness
            GET /actuator/info
            GET /actuator/paxos
            GET /actuator/members
            GET /actuator/rejoin
            GET /actuator/loggers/ROOT
            GET /actuator/prometheus
            POST /actuator/rejoin
            POST /actuator/members | {}
            POST /actuator/backup | {"copy":"a"}
            GET /actuator/backup/store/identity.properties?copy=a
            POST /actuator/trim | {"instance":1}
            GET /actuator/trim
            POST /api/erasures | {"stream":"guest"}
            """;

    private static final List<String> COMMANDS = List.of("status --ready", "members --format json",
            "submit --stream seat five", "tail --from earliest --format json", "streams --format json",
            "consumers --format json", "trim 1", "backup copy", "backup --verify copy", "upgrade", "erase seat",
            "no-such-command");

    /** The changelog has an upgrade step for each of these. */
    private static final List<String> REMOVED = List.of("GET /actuator/paxos: .cluster.olderClients is ARRAY",
            "GET /actuator/paxos: .log.hasStreams is BOOLEAN");

    private static final Pattern METRIC = Pattern.compile("(?m)^(paxos_\\w+)(\\{.*})? ");
    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

    @TempDir
    private Path directory;

    static List<String> settings() {
        return List.of("SPRING_MAIN_BANNERMODE=off", "MANAGEMENT_ENDPOINT_MEMBERS_ACCESS=read-only",
                "MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_EXCLUDE=backup,rejoin,loggers");
    }

    @ParameterizedTest
    @MethodSource("settings")
    void allThatTheLastReleaseShowsIsShownAgain(String setting) throws IOException {
        Release release = Release.last(getClass());
        Set<String> before = observe(release.script(), directory.resolve("before"), setting);
        Set<String> after = observe(Synod.root().resolve("synod"), directory.resolve("after"), setting);

        assertThat(before).hasSizeGreaterThan(1_000);
        assertThat(before.stream().filter(fact -> !after.contains(fact))).containsExactlyElementsOf(REMOVED);
    }

    private static Set<String> observe(Path script, Path folder, String setting) throws IOException {
        Map<String, String> environment = new HashMap<>(Map.of("SYNOD_JAVA_OPTS", Synod.QUICK_START, "SYNOD_DATA",
                Files.createDirectory(folder).resolve("data").toString()));
        environment.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        Synod synod = Synod.asShipped(script, folder, environment);
        Set<String> facts = new TreeSet<>();
        try (ProcessCluster cluster = ProcessCluster.up(synod, "--replicas", "1");
                HttpClient http = HttpClient.newHttpClient()) {
            // The first scrub ends some seconds after the start, and adds a field.
            Await.until("the first scrub has ended", Duration.ofSeconds(60),
                    () -> cluster.paxos("replica-0").at("/history/scrub/passes").asLong(0) > 0);
            for (String request : REQUESTS.lines().toList()) {
                if (request.endsWith("/prometheus")) {
                    Await.until("the consumer has its metrics", Duration.ofSeconds(30), () -> cluster
                            .get("replica-0", "/actuator/metrics").text().contains("paxos.consumer"));
                }
                factsOf(send(http, cluster.httpPort("replica-0"), request))
                        .forEach(fact -> facts.add(request + ": " + fact));
            }
            for (String command : COMMANDS) {
                Synod.Result result = synod.run(command.split(" "));
                facts.add(command + ": exit " + result.exit());
                if (command.endsWith("json")) {
                    JsonMapper.shared().readerFor(JsonNode.class).<JsonNode>readValues(result.out())
                            .forEachRemaining(json -> fieldsOf(json, command + ": ", facts));
                }
            }
        }
        return facts;
    }

    private static HttpResponse<String> send(HttpClient http, int port, String line) {
        String[] parts = line.split(" \\| ", -1);
        String[] call = parts[0].split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + call[1]))
                .method(call[0], HttpRequest.BodyPublishers.ofString(parts.length > 1 ? parts[1] : ""));
        if (parts.length > 1 && parts[1].startsWith("{")) {
            request.header("Content-Type", "application/json");
        }
        if (parts.length > 2) {
            request.headers(parts[2].split(": ", 2));
        }
        return Http.send(http, request.build());
    }

    private static List<String> factsOf(HttpResponse<String> answer) {
        String type = answer.headers().firstValue("Content-Type").orElse("").split(";", 2)[0];
        Set<String> facts = new TreeSet<>(List.of("status " + answer.statusCode(), "type " + type));
        answer.headers().map().keySet().stream().filter(name -> !name.matches("content-length|transfer-encoding"))
                .forEach(name -> facts.add("header " + name));
        if (type.endsWith("json")) {
            JsonNode json = JsonMapper.shared().readTree(answer.body());
            fieldsOf(json, "", facts);
            facts.add("problem " + (answer.statusCode() < 400 ? "" : json.path("type")));
        }
        for (Matcher metric = METRIC.matcher(answer.body()); metric.find();) {
            String name = metric.group(1);
            LABEL.matcher(metric.group()).results().forEach(label -> facts.add(name + " by " + label.group(1)));
        }
        return new ArrayList<>(facts);
    }

    private static void fieldsOf(JsonNode json, String path, Set<String> facts) {
        if (!json.isNull()) {
            facts.add(path + " is " + json.getNodeType());
        }
        if (json.isArray()) {
            json.forEach(element -> fieldsOf(element, path + "[]", facts));
        }
        json.properties().forEach(member -> fieldsOf(member.getValue(), path + "." + member.getKey(), facts));
    }
}
