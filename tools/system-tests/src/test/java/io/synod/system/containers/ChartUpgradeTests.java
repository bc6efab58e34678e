package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.synod.system.support.Commands;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the chart refuses to do to a release. A small server stands in for the API of Kubernetes. */
@Tag(Tags.SLOW)
class ChartUpgradeTests {

    private static final Map<String, List<String>> KINDS = Map.of("/api/v1",
            List.of("Pod", "PersistentVolumeClaim", "ConfigMap"), "/apis/apps/v1", List.of("StatefulSet"));

    @TempDir
    private Path directory;

    private final Map<String, String> answers = new HashMap<>();

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = answers.get(exchange.getRequestURI().getPath());
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(body == null ? 404 : 200, 0);
            exchange.getResponseBody().write((body == null ? "" : body).getBytes(StandardCharsets.UTF_8));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # its certificate  | ready | values              | refusal
                               | 3     | replicas=3          | without a stop, add --set tls.enabled=false
                               | 3     | tls.enabled=true    | without a stop, add --set tls.enabled=false
                               | 3     | tls.enabled=false   |
                               | 0     | replicas=3          | To keep what it has, add --set tls.enabled=false
                               | 0     | tls.enabled=true    |
            own                | 3     | replicas=3          | To keep what it has, add --set tls.secretName=own
            own                | 3     | tls.secretName=own  |
            orders-certificate | 3     | replicas=3          |
            orders-certificate | 3     | tls.enabled=false   | without a stop, add --set tls.enabled=true
            """)
    void anUpdateNeverChangesTlsUnaskedNorMixesThePods(@Nullable String certificate, int ready, String values,
            @Nullable String refusal) throws IOException {
        answers.put("/apis/apps/v1/namespaces/shop/StatefulSets/orders", """
                {"apiVersion": "apps/v1", "kind": "StatefulSet", "status": {"readyReplicas": %d},
                 "spec": {"template": {"spec": {"volumes": [{"name": "%s", "secret": {"secretName": "%s"}}]}}}}
                """.formatted(ready, certificate == null ? "keys" : "tls", certificate));

        update(values, refusal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # stored | tag         | refusal
            3        | 0.7.0       | have format 3, which version 0.7.0 cannot open
            3        | v0.7.0-mine | which version v0.7.0-mine cannot open
            4        |             | have format 4
            3        |             |
            3        | 0.10.0      |
            3        | latest      |
            2        | 0.7.0       |
            """)
    void anUpdateTakesNoVersionThatCannotOpenTheStores(int stored, @Nullable String tag, @Nullable String refusal)
            throws IOException {
        answers.put("/api/v1/namespaces/shop/ConfigMaps/orders-members", """
                {"apiVersion": "v1", "kind": "ConfigMap", "data": {"store-format": "%d"}}""".formatted(stored));

        update(tag == null ? "replicas=3" : "image.tag=" + tag, refusal);
    }

    /** A function stands in for the command that lists the members. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # stored | opened | pods | refusal
            3        | 2      | 3    | The stores have format 3, which the version of this revision cannot open
            3        | 3      | 3    |
            3        | ''     | 3    |
                     | 2      | 3    |
            3        | 3      | 2    | This rollback would stop members: orders-2. No pod was changed
            """)
    void aRollbackKeepsEveryMemberAndItsStore(@Nullable String stored, String opened, int pods,
            @Nullable String refusal) throws IOException {
        if (stored != null) {
            Files.writeString(directory.resolve("store-format"), stored);
        }
        String script = "synod() { printf 'replica orders-%s.orders:7500\\n' 0 1 2; }\n"
                + Files.readString(Synod.root().resolve("deploy/helm/synod/files/before-rollback"));

        require(Commands.run(Duration.ofMinutes(1), List.of("env",
                "SYNOD_CLUSTER=" + directory.resolve("cluster.properties"), "bash", "-c", script, "before-rollback",
                "orders", opened, "orders=" + pods)), refusal);
    }

    private void update(String values, @Nullable String refusal) throws IOException {
        Requirement.HELM.orSkip(getClass(), Commands.exists("helm"));
        answers.put("/version", "{\"major\": \"1\", \"minor\": \"32\", \"gitVersion\": \"v1.32.0\"}");
        answers.put("/api", "{\"versions\": [\"v1\"]}");
        answers.put("/apis", "{\"groups\": []}");
        KINDS.forEach((path, kinds) -> answers.put(path, "{\"resources\": " + kinds.stream().map(kind -> """
                {"name": "%ss", "kind": "%s", "namespaced": true}""".formatted(kind, kind)).toList() + "}"));
        // The checks alone make no object, whose kind Helm would want to look up.
        Path chart = directory.resolve("synod");
        Files.createDirectories(chart.resolve("templates"));
        for (String file : List.of("Chart.yaml", "values.yaml", "templates/_names.tpl", "templates/checks.yaml")) {
            Files.copy(Synod.root().resolve("deploy/helm/synod").resolve(file), chart.resolve(file));
        }
        HttpServer api = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::answer);
        api.start();
        try {
            Path config = Files.writeString(directory.resolve("config"), """
                    ---
                    {clusters: [{name: a, cluster: {server: "http://127.0.0.1:%d"}}],
                     contexts: [{name: a, context: {cluster: a}}], current-context: a}
                    """.formatted(api.getAddress().getPort()));

            Commands.Ended helm = Commands.run(Duration.ofMinutes(1), List.of("env", "KUBECACHEDIR=" + directory,
                    "helm", "template", "orders", chart.toString(), "-n", "shop", "--kube-version", "1.32.0",
                    "--kubeconfig", config.toString(), "--dry-run=server", "--set", values));

            require(helm, refusal);
        } finally {
            api.stop(0);
        }
    }

    private static void require(Commands.Ended check, @Nullable String refusal) {
        if (refusal == null) {
            assertThat(check.exit()).as(check.output()).isZero();
        } else {
            assertThat(check.output()).contains(refusal);
            assertThat(check.exit()).isNotZero();
        }
    }
}
