package io.synod.system.api.clients;

import static io.synod.system.api.clients.Clients.SOON;
import static io.synod.system.api.clients.Clients.assertRaises;
import static io.synod.system.api.clients.Clients.nextEntries;
import static io.synod.system.api.clients.Clients.of;
import static io.synod.system.api.clients.Clients.values;
import static io.synod.system.api.clients.SecuredReplicas.REPLICAS;
import static io.synod.torture.client.ClientError.Type.AUTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Codec;
import io.synod.ConnectOptions;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Synod;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.Http;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Tags;
import io.synod.system.support.http.OpenIdProvider;
import io.synod.torture.client.Call;
import io.synod.torture.client.Client;
import io.synod.torture.client.Connection;
import io.synod.torture.client.Connection.Append;
import io.synod.torture.client.Connection.Appended;
import io.synod.torture.client.Driver;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The clients use the JWTs of a provider at three replicas, while those tokens expire and are withdrawn. */
@Tag(Tags.API)
@Isolated("tokens last only seconds, while three replicas and the clients take the processors")
class ExpiringTokensIT {

    private static final Duration SHORT = Duration.ofSeconds(5);
    private static final Duration LONG = Duration.ofHours(1);
    private static final String[] RIGHTS = {"write:stream:own-", "write:consumer:own-"};

    @TempDir
    private static Path directory;

    private static OpenIdProvider provider;
    private static SecuredReplicas replicas;
    private static ProcessCluster cluster;
    private static Clients clients;

    /** The replicas must start, and serve listed tokens, while the provider hangs. */
    @BeforeAll
    static void start() throws Exception {
        Clients.require(ExpiringTokensIT.class, Client.TYPESCRIPT);
        Clients.require(ExpiringTokensIT.class, Client.PYTHON);
        Requirement.OPENSSL.orSkip(ExpiringTokensIT.class, Commands.exists("openssl"));
        provider = new OpenIdProvider();
        provider.setHanging(true);
        replicas = SecuredReplicas.up(directory, provider.environment());
        cluster = replicas.cluster();
        clients = new Clients(directory);
        String token = provider.token("early", LONG, RIGHTS);
        assertThat(position("replica-0", token).requireStatus(503).text()).contains("provider's keys");
        awaitStatus(replicas.guarded().token("reader"), 200);
        provider.setHanging(false);
        awaitStatus(token, 200);
        assertThat(cluster.log("replica-0")).contains("no JWT is accepted", "has not answered");
    }

    @AfterAll
    static void stop() {
        try (OpenIdProvider _ = provider; ProcessCluster _ = cluster) {
            if (clients != null) {
                clients.end();
            }
        }
    }

    @Test
    void aRollingRestartEndsAtTheFirstReplicaThatLacksTheKeys() throws Exception {
        long untouched = cluster.pid("replica-1");
        provider.setHanging(true);
        try {
            assertThat(cluster.synod().run("restart", "--timeout", "15").err()).contains("replica-0 accepts no JWT");
            assertThat(cluster.pid("replica-1")).isEqualTo(untouched);
        } finally {
            provider.setHanging(false);
        }
        awaitStatus(provider.token("late", LONG, RIGHTS), 200);
    }

    @Test
    void clientsGoOnWithoutLossThroughExpiriesAndAWithdrawal() throws Exception {
        Map<Driver, ClientLoad> loads = new ConcurrentHashMap<>();
        supply(LONG);
        clients.each(driver -> loads.put(driver,
                new ClientLoad(replicas.connect(driver, "").withTokensFrom(tokenFile()), "own-" + driver)));
        try {
            clients.each(driver -> of(loads, driver).awaitProgress());
            provider.replaceKey();
            for (int expiries = 0; expiries < 4; expiries++) {
                String token = supply(SHORT);
                awaitStatus(token, 200);
                // The next token comes only when this one has expired, so every client runs into every expiry.
                awaitStatus(token, 401);
            }
            supply(LONG);
            clients.each(driver -> of(loads, driver).awaitProgress());
            clients.each(driver -> of(loads, driver).requireEachOnce());
        } finally {
            loads.values().forEach(ClientLoad::close);
        }
        assertThat(cluster.exceptionsLogged()).isEmpty();
    }

    @Test
    void theJavaLibraryKeepsItsOrderItsReaderAndItsLockThroughExpiries() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        try (Synod synod = Synod.connect(replicas.url(""), ConnectOptions.DEFAULT.withTokens(() -> provider
                .token("java-" + asked.incrementAndGet(), SHORT, "write:stream:own-", "write:lock:own-")));
                Lease lease = new Locks(synod, "own-locks").acquire("job");
                LogReader<String> reader = synod.log(Codec.TEXT).stream("own-java").followAll()) {
            Log<String> log = synod.log(Codec.TEXT);
            for (int first = 0; asked.get() < 4; first += 100) {
                var appended = IntStream.range(first, first + 100)
                        .mapToObj(number -> log.append(io.synod.Append.of("" + number).to("own-java"))).toList();
                for (int i = 0; i < 100; i++) {
                    var entry = Objects.requireNonNull(reader.poll(SOON));
                    assertThat(entry.value()).isEqualTo("" + (first + i));
                    assertThat(entry.position()).isEqualTo(appended.get(i).join());
                }
            }
            assertThat(lease.isHeld()).isTrue();
        }
    }

    @Test
    void anOpenWebSocketEndsWhenItsTokenExpiresOrItsKeyIsDropped() throws Exception {
        HttpClient http = HttpClient.newBuilder().sslContext(replicas.certificates().trust()).build();
        try {
            CompletableFuture<Integer> lasting = closeCode(http, provider.token("lasting", LONG, RIGHTS));
            assertThat(closeCode(http, provider.token("brief", SHORT, RIGHTS))).succeedsWithin(SOON).isEqualTo(4401);
            assertThat(lasting).isNotDone();
            withdrawAll();
            assertThat(lasting).succeedsWithin(SOON).isEqualTo(4401);
        } finally {
            http.shutdownNow();
        }
    }

    @Test
    void aFixedTokenWorksWithinItsPrefixesUntilItIsWithdrawn() throws Exception {
        String token = provider.token("fixed", LONG, RIGHTS);
        Map<Driver, Call> followers = new ConcurrentHashMap<>();
        clients.each(driver -> {
            Connection log = replicas.connect(driver, token);
            String own = "own-fixed-" + driver;
            List<Appended> outcomes =
                    log.append(List.of(Append.of("1", own), Append.of("2", "other"), Append.of("3", own)));
            assertRaises(AUTH, outcomes.get(1)::position);
            assertRaises(AUTH, () -> log.append(Append.of("4", "other").withKey("k")));
            assertRaises(AUTH, () -> values(log, "other"));
            assertThat(values(log, own)).containsExactly("1", "3");
            assertThat(log.list("", null, 100).streams()).extracting(Connection.Listed::name).contains(own);
            followers.put(driver, log.follow(List.of(own), null));
            assertThat(nextEntries(of(followers, driver), 2)).hasSize(2);
        });
        withdrawAll();
        clients.each(driver -> {
            assertRaises(AUTH, () -> nextEntries(of(followers, driver), 1));
            assertRaises(AUTH, () -> replicas.connect(driver, token).append(Append.of("5", "own-late").withKey("k")));
        });
    }

    @Test
    void theAuditLogNamesTheSubjectOnOneLineAndNeverTheToken() {
        String token = provider.token("auth0|7\nrole=none", LONG, "synod:all:operator");
        replicas.guarded().send(request("replica-0", "/actuator/loggers/unused", token)
                .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString("{}")).build())
                .requireStatus(204);
        Await.until("the call is audited", SOON,
                () -> cluster.log("replica-0").contains("event=call who=jwt:auth0|7?role=none role=operator"));
        assertThat(cluster.log("replica-0")).doesNotContain(token);
        position("replica-0", provider.token("stranger", LONG, "operator")).requireStatus(403);
        assertThat(position("replica-0", provider.token("bare", LONG, "synod:operator")).requireStatus(403).text())
                .contains("synod:all:operator");
    }

    private static Path tokenFile() {
        return directory.resolve("supplied.jwt");
    }

    /** Puts a new token where the clients' suppliers read it. */
    private static String supply(Duration lifetime) throws IOException {
        String token = provider.token("application", lifetime, RIGHTS);
        Files.move(Files.writeString(directory.resolve("next.jwt"), token + "\n"), tokenFile(),
                StandardCopyOption.ATOMIC_MOVE);
        return token;
    }

    /** A token of the new key makes the replicas fetch the keys before their next turn. */
    private static void withdrawAll() throws Exception {
        provider.replaceKey();
        awaitStatus(provider.token("herald", LONG, RIGHTS), 200);
    }

    private static void awaitStatus(String token, int status) {
        Await.until("all replicas answer the token with " + status, SOON,
                () -> REPLICAS.stream().allMatch(replica -> position(replica, token).status() == status));
    }

    private static Http.Answer position(String replica, String token) {
        return replicas.guarded().send(request(replica, "/api/position", token).build());
    }

    private static HttpRequest.Builder request(String replica, String path, String token) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + cluster.httpPort(replica) + path))
                .timeout(SOON).header("Authorization", "Bearer " + token);
    }

    private static CompletableFuture<Integer> closeCode(HttpClient http, String token) {
        CompletableFuture<Integer> closed = new CompletableFuture<>();
        URI url = URI.create("wss://127.0.0.1:" + cluster.httpPort("replica-0") + "/ws/submit");
        http.newWebSocketBuilder().header("Authorization", "Bearer " + token).buildAsync(url, new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
                closed.complete(code);
                return closed;
            }
        }).join();
        return closed;
    }
}
