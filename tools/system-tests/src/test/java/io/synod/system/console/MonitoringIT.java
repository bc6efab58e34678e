package io.synod.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.system.support.http.PrometheusApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/**
 * Dashboards and alert rules: well-formed, documented, and each of their queries answered by a Prometheus that scrapes
 * a cluster under load. The overview is followed while that cluster dies.
 */
@Tag(Tags.CONSOLE)
@Isolated("its queries need timely scrapes")
class MonitoringIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration PROMTOOL_MAX = Duration.ofSeconds(60);
    private static final Path PROMETHEUS = Path.of("deploy/prometheus");
    private static final Pattern METRIC = Pattern.compile("\\b(?:paxos|disk|jvm|process)_[a-z_0-9]+\\b");
    private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");
    private static final int GRID_COLUMNS = 24;

    @TempDir
    private Path directory;

    @Test
    void everyPanelSaysWhatItShows() {
        Set<String> uids = new HashSet<>();
        for (Dashboard dashboard : Dashboard.all()) {
            JsonNode json = dashboard.json();
            assertThat(json.path("schemaVersion").asInt(0)).as(dashboard.file()).isGreaterThanOrEqualTo(39);
            assertThat(uids.add(json.path("uid").asString(""))).as("uid of " + dashboard.file()).isTrue();
            assertThat(json.path("templating").path("list").path(0).path("name").asString("")).isEqualTo("instance");
            Set<Integer> ids = new HashSet<>();
            for (JsonNode panel : dashboard.panels()) {
                assertThat(ids.add(panel.path("id").asInt(0))).as("id of " + dashboard.name(panel)).isTrue();
                panelIsWhole(dashboard.name(panel), panel);
            }
            panelsDoNotOverlap(dashboard);
        }
        assertThat(uids).hasSize(4);
    }

    private static void panelIsWhole(String name, JsonNode panel) {
        assertThat(panel.path("type").asString("")).as(name).isIn("timeseries", "stat");
        assertThat(panel.path("title").asString("")).as(name).isNotBlank();
        assertThat(panel.path("description").asString("")).as(name).endsWith(".");
        assertThat(panel.path("fieldConfig").path("defaults").path("unit").asString("")).as(name).isNotBlank();
        assertThat(panel.path("datasource").path("uid").asString("")).as(name).isEqualTo("synod-prometheus");
        assertThat(panel.path("targets")).as(name).isNotEmpty();
        assertThat(panel.at("/options/legend/calcs").toString()).as(name + " keeps the last value of a dead service")
                .doesNotContain("lastNotNull");
        Set<String> refs = new HashSet<>();
        for (JsonNode target : panel.path("targets")) {
            assertThat(target.path("legendFormat").asString("")).as(name).isNotBlank();
            assertThat(refs.add(target.path("refId").asString(""))).as(name).isTrue();
        }
    }

    private static void panelsDoNotOverlap(Dashboard dashboard) {
        Map<List<Integer>, String> cells = new HashMap<>();
        for (JsonNode panel : dashboard.panels()) {
            JsonNode grid = panel.path("gridPos");
            int right = grid.path("x").asInt(-1) + grid.path("w").asInt(0);
            assertThat(right).as(dashboard.name(panel)).isBetween(1, GRID_COLUMNS);
            for (int x = grid.path("x").asInt(-1); x < right; x++) {
                for (int y = grid.path("y").asInt(-1); y < grid.path("y").asInt(-1) + grid.path("h").asInt(0); y++) {
                    assertThat(cells.put(List.of(x, y), dashboard.name(panel))).as(dashboard.name(panel)).isNull();
                }
            }
        }
    }

    @Test
    void everyAlertHasAUnitTestAndAParagraph() throws IOException {
        Requirement.PROMETHEUS.orSkip(getClass(), PrometheusProcess.isPossible());
        Commands.Ended rules = Commands.run(PROMTOOL_MAX,
                List.of("promtool", "test", "rules", PROMETHEUS.resolve("tests/synod_test.yml").toString(),
                        PROMETHEUS.resolve("tests/minutes_test.yml").toString(),
                        PROMETHEUS.resolve("tests/days_test.yml").toString()));
        assertThat(rules.exit()).as(rules.output()).isZero();
        Commands.Ended configuration = Commands.run(PROMTOOL_MAX,
                List.of("promtool", "check", "config", PROMETHEUS.resolve("prometheus.yml").toString()));
        assertThat(configuration.exit()).as(configuration.output()).isZero();

        String tests =
                read(PROMETHEUS.resolve("tests/synod_test.yml")) + read(PROMETHEUS.resolve("tests/days_test.yml"));
        String page = read(Path.of("docs/reference/alerts.md"));
        for (String alert : found(ALERT, read(PROMETHEUS.resolve("rules/synod.yml")))) {
            assertThat(tests).contains("alertname: " + alert + "\n        exp_alerts:\n");
            assertThat(tests).contains("alertname: " + alert + "\n        exp_alerts: []");
            assertThat(page).contains("### `" + alert + "`\n");
        }
    }

    @Test
    void theDashboardsAreTrueAndEveryMetricIsDocumented() throws IOException {
        Requirement.PROMETHEUS.orSkip(getClass(), PrometheusProcess.isPossible());
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--proposers", "2", "--learners", "2");
                PrometheusProcess prometheus = PrometheusProcess.start(directory.resolve("prometheus"), cluster)) {
            PrometheusApi api = prometheus.api();
            for (String service : cluster.services()) {
                Await.until(service + " is scraped", SOON, () -> api.value("up{instance=\"" + service + "\"}") == 1);
            }
            try (var application = io.synod.Synod.connect(Files.readString(cluster.synod().data().resolve("url")))) {
                Log<String> log = application.log(Codec.TEXT);
                everyWriteIsCountedOnce(api, cluster, log);
                cluster.synod().run("consumers", "set", "billing", "latest").requireOk();
                everyPanelHasData(api, cluster.services().size(), () -> {
                    post(cluster, "client-0", 1);
                    log.append(Append.of("more")).join();
                });
            }
            everyRuleIsWell(api);
            everyMetricIsDocumented(api);
            theTilesFollowTheDeaths(api, cluster);
        }
    }

    private static void post(ProcessCluster cluster, String service, int values) {
        for (int i = 0; i < values; i++) {
            assertThat(cluster.post(service, "/api/values", "1").status()).isEqualTo(201);
        }
    }

    private static void everyWriteIsCountedOnce(PrometheusApi api, ProcessCluster cluster, Log<String> log) {
        long startNanos = System.nanoTime();
        post(cluster, "client-0", 30);
        post(cluster, "learner-0", 20);
        for (int i = 0; i < 40; i++) {
            log.append(Append.of("first").withKey("key-" + i)).join();
        }
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        assertThat(log.append(Append.of("other").withKey("key-0"))).failsWithin(SOON);

        Dashboard overview = Dashboard.overview();
        Map.of("delivered by HTTP", 50, "refused by HTTP", 0, "unknown by HTTP", 0, "delivered by URL", 40,
                "refused by URL", 1)
                .forEach((line, count) -> Await.until(count + " are " + line, SOON,
                        () -> api.value(overview.total(line)) == count, () -> api.value(overview.total(line))));
        // The writes ran one after the other, so their latencies add up to no more than the whole time.
        assertThat(50 * api.value(overview.total("mean by HTTP"))).isStrictlyBetween(0.0, seconds);
        assertThat(40 * api.value(overview.total("mean by URL"))).isStrictlyBetween(0.0, seconds);
    }

    private static void theTilesFollowTheDeaths(PrometheusApi api, ProcessCluster cluster) {
        List<String> proposers = new ArrayList<>(List.of("proposer-0", "proposer-1"));
        Supplier<String> leader = () -> cluster.leader(proposers) + " green";
        Supplier<String> last =
                () -> Math.max(cluster.delivered("learner-0"), cluster.delivered("learner-1")) + " text";
        awaitTiles(api, () -> List.of(leader.get(), "all 3 green", "up 8 green, down 0 green", last.get(), "0 green"));

        String first = cluster.leader(proposers);
        proposers.remove(first);
        cluster.kill(first);
        awaitTiles(api, () -> List.of(leader.get(), "all 3 green", "up 7 green, down 1 red", last.get(), "1 red"));

        cluster.kill("acceptor-0");
        awaitTiles(api,
                () -> List.of(leader.get(), "a quorum 2 orange", "up 6 green, down 2 red", last.get(), "2 red"));

        // SynodNoLeader and SynodNoQuorum join the alerts of the dead services.
        cluster.kill("acceptor-1", proposers.getFirst());
        awaitTiles(api, () -> List.of("nobody red", "no quorum 1 red", "up 4 green, down 4 red", last.get(), "6 red"));

        // SynodNoQuorum ends, because no service tells the size of a quorum.
        cluster.kill("acceptor-2", "learner-0", "learner-1", "client-0");
        awaitTiles(api, () -> List.of("nobody red", "no quorum 0 red", "up 0 red, down 8 red", "unknown", "9 red"));
    }

    /** @param expected gives the tiles Leader, Voting acceptors, Services up, Delivered and Alerts */
    private static void awaitTiles(PrometheusApi api, Supplier<List<String>> expected) {
        Dashboard overview = Dashboard.overview();
        Await.until("the tiles show " + expected.get(), SOON, () -> overview.tiles(api).equals(expected.get()),
                () -> overview.tiles(api) + " " + api.results("ALERTS"));
    }

    private static void everyPanelHasData(PrometheusApi api, int services, Runnable write) {
        for (Dashboard dashboard : Dashboard.all()) {
            for (JsonNode panel : dashboard.panels().stream().filter(one -> !Dashboard.isTile(one)).toList()) {
                for (String query : Dashboard.queries(panel)) {
                    Await.until(dashboard.name(panel) + " has data: " + query, SOON, () -> {
                        write.run();
                        return !api.values(query.replaceFirst(" > 0$", "")).isEmpty();
                    });
                    assertThat(api.values("(" + query + ") == 0")).as("lines of zeros in " + dashboard.name(panel))
                            .hasSizeLessThanOrEqualTo(services);
                }
            }
            String variable = dashboard.json().path("templating").path("list").path(0).path("definition").asString("");
            String series = variable.substring("label_values(".length(), variable.lastIndexOf(','));
            assertThat(api.values(series)).as(dashboard.file() + " " + variable).isNotEmpty();
        }
    }

    private static void everyRuleIsWell(PrometheusApi api) throws IOException {
        List<String> unwell = new ArrayList<>();
        for (JsonNode group : api.data("/api/v1/rules").path("groups")) {
            for (JsonNode rule : group.path("rules")) {
                if (!rule.path("health").asString("").equals("ok")) {
                    unwell.add(rule.toString());
                }
            }
        }
        assertThat(unwell).isEmpty();
        for (String metric : found(METRIC, read(PROMETHEUS.resolve("rules/synod.yml")))) {
            assertThat(api.values(metric)).as(metric).isNotEmpty();
        }
    }

    /** The reference lists the metrics of the project: all of them, and no other. */
    private static void everyMetricIsDocumented(PrometheusApi api) throws IOException {
        Set<String> exposed = new TreeSet<>();
        for (JsonNode name : api.data("/api/v1/label/__name__/values")) {
            if (name.asString().startsWith("paxos_")) {
                exposed.add(name.asString().replaceFirst("_seconds_(bucket|count|sum|max)$", "_seconds"));
            }
        }
        String page = read(Path.of("docs/reference/metrics.md"));
        Set<String> documented = new TreeSet<>(found(Pattern.compile("(?m)^\\| `(paxos_\\w+)"), page));
        assertThat(documented).isEqualTo(exposed);
    }

    private static String read(Path file) throws IOException {
        return Files.readString(Synod.root().resolve(file));
    }

    /** Returns what a pattern finds: its first group, if it has one. */
    private static Set<String> found(Pattern pattern, String text) {
        Set<String> found = new LinkedHashSet<>();
        try (Stream<String> all = pattern.matcher(text).results()
                .map(match -> match.groupCount() > 0 ? match.group(1) : match.group())) {
            all.forEach(found::add);
        }
        return found;
    }
}
