package io.synod.system.api.clients;

import static io.synod.system.api.clients.Clients.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.synod.system.support.Commands;
import io.synod.system.support.Requirement;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Certificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the manual's nginx sends requests, and which it repeats. Small servers stand in for the replicas. */
@Tag(Tags.API)
@Tag(Tags.SLOW)
class ProxyRoutingIT {

    /** So many draws miss a replica less than once in a hundred million runs. */
    private static final int CALLS = 50;
    private static final int HANGS = 0;
    private static final int BREAKS = 1;

    @TempDir
    private static Path directory;
    private static Certificates certificates;
    private static SSLContext shown;

    private final List<HttpServer> replicas = new ArrayList<>();
    private final List<Integer> called = new CopyOnWriteArrayList<>();
    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private final AtomicInteger probes = new AtomicInteger();

    @BeforeAll
    static void makeCertificates() throws Exception {
        Requirement.NGINX.orSkip(ProxyRoutingIT.class, Nginx.isPossible());
        Requirement.OPENSSL.orSkip(ProxyRoutingIT.class, Commands.exists("openssl"));
        certificates = Certificates.make(directory);
        shown = certificates.server();
    }

    @AfterEach
    void stop() {
        replicas.forEach(replica -> replica.stop(0));
    }

    private void addReplicas(int count, int probeStatus, int callStatus) throws IOException {
        for (int i = 0; i < count; i++) {
            int id = replicas.size();
            HttpsServer replica = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", call -> {
                called.add(id);
                bodies.add(new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                answer(call, callStatus);
            });
            replica.createContext("/actuator/health/member", probe -> {
                probes.incrementAndGet();
                answer(probe, probeStatus);
            });
            replica.setHttpsConfigurator(new HttpsConfigurator(shown));
            replica.start();
            replicas.add(replica);
        }
    }

    private static void answer(HttpExchange exchange, int status) throws IOException {
        if (status == BREAKS) {
            throw new IOException("the replica dies before it answers");
        }
        if (status != HANGS) {
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        }
    }

    /** Makes calls with different bodies, to the paths in turn, and returns their statuses. */
    private List<Integer> call(String method, String... paths) throws Exception {
        List<Integer> statuses = new ArrayList<>();
        try (Nginx nginx = new Nginx(id -> replicas.get(id).getAddress().getPort(), "https", certificates,
                Map.of());
                HttpClient http = HttpClient.newBuilder().sslContext(certificates.trust()).build()) {
            for (int i = 0; i < CALLS; i++) {
                URI uri = URI.create("https://" + nginx.address() + paths[i % paths.length]);
                HttpRequest request = HttpRequest.newBuilder(uri).timeout(SOON)
                        .method(method, HttpRequest.BodyPublishers.ofString("value " + i)).build();
                statuses.add(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode());
            }
        }
        return statuses;
    }

    @ParameterizedTest
    @ValueSource(ints = {503, HANGS, BREAKS})
    void aReplicaWhoseProbeFailsGetsNoAppend(int probeStatus) throws Exception {
        addReplicas(1, probeStatus, 504);
        addReplicas(2, 200, 201);

        assertThat(call("POST", "/api/values", "/synod/api/appends")).containsOnly(201);
        assertThat(called).containsOnly(1, 2);
        assertThat(probes).as("probes are cached").hasValueLessThan(CALLS / 2);
    }

    @Test
    void aReplicaThatPassesItsProbeIsAvoidedAfterAFailedCall() throws Exception {
        addReplicas(1, 200, BREAKS);
        addReplicas(2, 200, 201);

        assertThat(call("POST", "/api/values")).filteredOn(status -> status != 201).hasSizeBetween(1, 4);
    }

    @Test
    void allReplicasServeWhileAllProbesFail() throws Exception {
        addReplicas(3, 503, 201);

        assertThat(call("POST", "/api/values")).containsOnly(201);
        assertThat(called).containsOnly(0, 1, 2);
    }

    @Test
    void anAppendThatWasSentIsNeverRepeated() throws Exception {
        addReplicas(1, 200, BREAKS);
        addReplicas(1, 200, 503);
        addReplicas(1, 200, 504);

        assertThat(call("POST", "/api/values")).containsOnly(502, 503, 504);
        assertThat(bodies).hasSize(CALLS).doesNotHaveDuplicates();
    }

    @Test
    void aReadIsRepeatedUntilAReplicaServesIt() throws Exception {
        addReplicas(1, 200, BREAKS);
        addReplicas(1, 200, 503);
        addReplicas(1, 200, 200);

        assertThat(call("GET", "/api/values")).containsOnly(200);
    }

    @Test
    void aPageStaysAtOneReplicaAlsoUnderAPrefix() throws Exception {
        addReplicas(3, 200, 200);

        assertThat(call("GET", "/api/tickets", "/ws/values?ticket=a", "/synod/api/tickets",
                "/synod/ws/submit?ticket=b")).containsOnly(200);
        assertThat(called).containsOnly(called.getFirst());
    }
}
