package io.synod.service.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import java.lang.management.ManagementFactory;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A replica with tokens, a management port, JMX and Spring's metrics of requests. Its members are read-only. */
class ManagementTests {

    private static final String TOKEN = "o".repeat(HttpToken.CHARS_MIN);

    @TempDir
    private static Path directory;
    private static HttpClient http;
    private static ConfigurableApplicationContext service;
    private static int main;
    private static int management;

    @BeforeAll
    static void start() throws Exception {
        int udpPort;
        try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            udpPort = free.getLocalPort();
        }
        http = HttpClient.newHttpClient();
        service = SpringApplication.run(ReplicaApplication.class, "--paxos.cluster.replicas=127.0.0.1:" + udpPort,
                "--server.port=0", "--management.server.port=0", "--paxos.acceptor.storage=memory",
                "--paxos.learner.data-directory=" + directory.resolve("learner"), "--spring.jmx.enabled=true",
                "--management.endpoints.jmx.exposure.include=*", "--spring.autoconfigure.exclude=",
                "--management.endpoint.members.access=read-only",
                "--paxos.security.http-token-file=" + Files.writeString(directory.resolve("token"), TOKEN),
                "--paxos.security.tokens=" + new HttpToken("ops", HttpRole.OPERATOR, HttpToken.hashOf(TOKEN)).entry());
        main = service.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
        management = service.getEnvironment().getRequiredProperty("local.management.port", Integer.class);
        await().atMost(Duration.ofSeconds(30)).until(() -> send(main, "POST /api/values", TOKEN).statusCode() == 201);
    }

    @AfterAll
    static void stop() {
        http.close();
        service.close();
    }

    private static HttpResponse<String> send(int port, String call, @Nullable String token) throws Exception {
        String[] words = call.split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + words[1]))
                .method(words[0], HttpRequest.BodyPublishers.ofString(words[0].equals("GET") ? "" : "{}"));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static ObjectName bean(String endpoint) throws JMException {
        return new ObjectName("org.springframework.boot:type=Endpoint,name=" + endpoint);
    }

    private static JsonNode invoke(String endpoint, String operation, @Nullable Object... arguments)
            throws JMException {
        return JsonMapper.shared().valueToTree(ManagementFactory.getPlatformMBeanServer().invoke(bean(endpoint),
                operation, arguments, new String[0]));
    }

    @Test
    void springBootLinksEachEndpoint() throws Exception {
        assertThat(JsonMapper.shared().readTree(send(management, "GET /actuator", TOKEN).body()).path("_links")
                .propertyNames()).contains("paxos", "trim", "members", "backup", "rejoin", "continue", "scrub",
                        "repair", "health");
    }

    @Test
    void jmxRunsTheHandlersOfHttp() throws Exception {
        assertThat(invoke("Paxos", "paxos").at("/node/name").asString()).isEqualTo("replica-0");
        assertThat(invoke("Rejoin", "standing").at("/body/status").asString()).isEqualTo("VOTING");
        assertThat(invoke("Members", "members").at("/body/number").asInt()).isOne();
        assertThat(invoke("Trim", "trim", "1", null).at("/body/instance").asInt()).isOne();
        assertThat(invoke("Trim", "trim", "x", null).path("status").asInt()).isEqualTo(400);
        assertThat(invoke("Backup", "begin", "a", null).at("/body/files")).isNotEmpty();
        assertThat(invoke("Backup", "file", "a", new String[] {"store", "identity.properties"}).path("status").asInt())
                .isEqualTo(200);
        assertThat(invoke("Backup", "begin", "a", true).path("status").asInt()).isEqualTo(204);
        assertThat(invoke("Continue", "step", "check", "x", "y", 1, 1, "own", null).at("/body/detail").asString())
                .startsWith("the new log cannot be read");
    }

    @Test
    void readOnlyAccessHoldsAtEveryInterface() throws Exception {
        assertThat(ManagementFactory.getPlatformMBeanServer().getMBeanInfo(bean("Members")).getOperations()).hasSize(1);
        for (int port : new int[] {main, management}) {
            assertThat(send(port, "GET /actuator/members", TOKEN).statusCode()).isEqualTo(200);
            assertThat(send(port, "POST /actuator/members", TOKEN).statusCode()).isEqualTo(405);
        }
    }

    @Test
    void theManagementPortIsGuardedStaysOnTheLoopbackAndServesNoValues() throws Exception {
        assertThat(service.getEnvironment().getProperty("management.server.address")).isEqualTo("127.0.0.1");
        assertThat(send(management, "GET /actuator/health", null).statusCode()).isEqualTo(200);
        assertThat(send(management, "GET /actuator/loggers", null).statusCode()).isEqualTo(401);
        assertThat(send(management, "POST /actuator/trim", null).statusCode()).isEqualTo(401);
        assertThat(send(management, "GET /api/values", TOKEN).statusCode()).isEqualTo(404);
    }

    @Test
    void theMainPortKeepsTheProbesThatCommandsUse() throws Exception {
        assertThat(send(main, "GET /actuator/health/readiness", null).body()).isEqualTo("{\"status\":\"UP\"}");
        assertThat(send(main, "GET /actuator/prometheus", null).statusCode()).isEqualTo(404);
    }

    @Test
    void requestsAreCountedByTheirPathsAndEveryMetricHasAHelpText() throws Exception {
        var _ = send(main, "GET /api/checkpoints/7", TOKEN);

        await().untilAsserted(() -> assertThat(send(management, "GET /actuator/prometheus", null).body())
                .contains("uri=\"/api/values\"", "uri=\"/api/checkpoints/{instance}\""));
        assertThat(send(management, "GET /actuator/prometheus", null).body().lines())
                .filteredOn(line -> line.matches("# HELP (paxos|tomcat)\\S* *")).isEmpty();
    }
}
