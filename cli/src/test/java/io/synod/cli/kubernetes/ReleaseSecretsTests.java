package io.synod.cli.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.synod.cli.keys.CertificateAuthority;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.protocol.seal.KeyRing;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class ReleaseSecretsTests {

    private static final String PATH = "/api/v1/namespaces/shop/secrets";

    private final Map<String, byte[]> stored = new ConcurrentHashMap<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final SecretsApi api =
            new SecretsApi(ServiceCalls.plain(), new PeerAddress("127.0.0.1", server.getAddress().getPort()), "shop");
    private volatile int quota = Integer.MAX_VALUE;

    ReleaseSecretsTests() throws IOException {
        server.createContext(PATH, this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestMethod().equals("POST")) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                String name = JsonMapper.shared().readTree(body).at("/metadata/name").asString();
                exchange.sendResponseHeaders(
                        stored.size() >= quota ? 403 : stored.putIfAbsent(name, body) == null ? 201 : 409, -1);
                return;
            }
            String name = exchange.getRequestURI().getPath().substring(PATH.length() + 1);
            if (exchange.getRequestMethod().equals("PUT")) {
                stored.replace(name, exchange.getRequestBody().readAllBytes());
            }
            byte[] secret = stored.get(name);
            exchange.sendResponseHeaders(secret == null ? 404 : 200, 0);
            exchange.getResponseBody().write(secret == null ? new byte[0] : secret);
        }
    }

    private void create() throws IOException {
        new ReleaseSecrets("orders").createMissing(api, _ -> {});
    }

    private String file(String secret, String name) throws IOException {
        return requireNonNull(api.read("orders-" + secret, name));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void aRunThatWasInterruptedIsCompletedAndAThirdRunChangesNothing(int created) throws IOException {
        quota = created;
        assertThatThrownBy(this::create).hasMessageContainingAll("cannot create the secret orders-", "403");
        quota = Integer.MAX_VALUE;
        create();
        create();

        assertThat(stored).hasSize(5);
        assertThat(KeyRing.parse(file("client-keys", "client.keys")).text())
                .isEqualTo(KeyRing.parse(file("keys", "cluster.keys")).forClients().text());
        assertThat(file("http", "tokens").lines()).containsExactly(entry("cluster", HttpRole.SUBMITTER, "http"),
                entry("operator", HttpRole.OPERATOR, "operator"),
                entry("application", HttpRole.SUBMITTER, "application"));
    }

    private String entry(String owner, HttpRole role, String secret) throws IOException {
        return new HttpToken(owner, role, HttpToken.hashOf(file(secret, owner + ".token").strip())).entry();
    }

    private void certify(String host) throws IOException {
        new ReleaseSecrets("orders").provideCertificate(api, List.of(host), Instant.now(), _ -> {});
    }

    @Test
    @Tag("slow")
    void aCertificateGainsANameFromTheSameAuthorityAndNeverFromANewOne() throws IOException {
        certify("*.orders.shop.svc.wrong");
        String first = file("certificate", "tls.crt");
        String authority = file("certificate", "ca.crt");
        certify("*.orders.shop.svc.wrong");
        assertThat(file("certificate", "tls.crt")).isEqualTo(first);

        certify("*.orders.shop.svc.right");

        assertThat(CertificateAuthority.hostsOf(file("certificate", "tls.crt"))).contains("*.orders.shop.svc.wrong",
                "*.orders.shop.svc.right", "127.0.0.1").doesNotHaveDuplicates();
        assertThat(file("certificate", "ca.crt")).isEqualTo(authority).doesNotContain("PRIVATE KEY");

        stored.remove("orders-authority");
        assertThatThrownBy(() -> certify("another")).hasMessageContaining("orders-authority is missing");
        assertThat(stored).containsOnlyKeys("orders-certificate");
    }

    @Test
    void tokensThatWereMadeByHandStayTheOnlyOnes() throws IOException {
        api.create("orders-http", Map.of("tokens", "by hand"));
        create();

        assertThat(stored).containsOnlyKeys("orders-http", "orders-keys", "orders-client-keys");
    }

    @Test
    void noKeyIsMadeThatWouldNotFitTheClients() throws IOException {
        create();
        stored.remove("orders-keys");

        assertThatThrownBy(this::create).hasMessageContaining("would not fit orders-client-keys");
        assertThat(stored).doesNotContainKey("orders-keys");
    }
}
