package io.synod.system.api.clients;

import static io.synod.system.api.clients.Clients.SOON;
import static io.synod.system.api.clients.Clients.of;
import static io.synod.system.api.clients.SecuredReplicas.REPLICAS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Codec;
import io.synod.Log;
import io.synod.system.library.ExampleLoad;
import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.Http;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Certificates;
import io.synod.torture.DatagramDrop;
import io.synod.torture.client.Client;
import io.synod.torture.client.ClientError;
import io.synod.torture.client.Connection;
import io.synod.torture.client.Connection.Append;
import io.synod.torture.client.Driver;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Applications in all three languages reach three replicas only through the manual's nginx, with TLS and a token. */
@Tag(Tags.API)
@Isolated("calls must outlast each fault within their usual deadlines")
class ProxyIT {

    private static final String PAGE = "https://shop.example";
    private static final Map<String, String> ONLY_THE_PREFIX = Map.of("{ proxy_pass", "{ internal; proxy_pass");

    /** No other process has this group, so the firewall's rule meets only the examples. */
    private static final long GROUP = 1_000_000_000 + ProcessHandle.current().pid();
    private static final List<String> IN_GROUP = List.of("setpriv", "--regid=" + GROUP, "--keep-groups");

    @TempDir
    private static Path directory;
    private static Certificates certificates;
    private static ProcessCluster cluster;
    private static Nginx nginx;
    private static String token;

    @BeforeAll
    static void start() throws Exception {
        Requirement.NGINX.orSkip(ProxyIT.class, Nginx.isPossible());
        Requirement.OPENSSL.orSkip(ProxyIT.class, Commands.exists("openssl"));
        Requirement.FIREWALL.orSkip(ProxyIT.class, DatagramDrop.isPossible());
        certificates = Certificates.make(directory);
        cluster = ProcessCluster.up(new Synod(directory, Map.of("PAXOS_LEARNER_ALLOWEDORIGINS", PAGE)), "--replicas",
                "3", "--tokens");
        token = Files.readString(cluster.synod().data().resolve("keys/http/application.token")).strip();
        nginx = new Nginx(cluster, certificates, Map.of());
    }

    @AfterAll
    static void stop() throws Exception {
        try (ProcessCluster _ = cluster) {
            if (nginx != null) {
                nginx.close();
            }
        }
    }

    private static String url() {
        return url(nginx, "");
    }

    private static String url(Nginx proxy, String prefix) {
        return "synods://" + token + "@" + proxy.address() + prefix + "?ca=" + certificates.authority();
    }

    private static void withEachClient(String url, ThrowingConsumer<Connection> steps) throws Exception {
        Clients.require(ProxyIT.class, Client.TYPESCRIPT);
        Clients.require(ProxyIT.class, Client.PYTHON);
        Clients clients = new Clients(directory);
        try (AutoCloseable _ = clients::end) {
            clients.each(driver -> steps.accept(new Connection(driver, url, SOON, Connection.Codec.TEXT)));
        }
    }

    /** Requires that a call fails long before its timeout. */
    private static void assertFailsAtOnce(String cause, ThrowingCallable call) {
        long begunNanos = System.nanoTime();
        assertThatThrownBy(call).isInstanceOf(ClientError.class).hasMessageContaining(cause);
        assertThat(Duration.ofNanos(System.nanoTime() - begunNanos)).isLessThan(SOON.dividedBy(6));
    }

    @Test
    void aProxyWithAPrefixServesJavaAndTheCommands() throws Exception {
        try (Nginx proxy = new Nginx(cluster, certificates, ONLY_THE_PREFIX);
                var synod = io.synod.Synod.connect(url(proxy, "/synod"))) {
            Log<String> log = synod.log(Codec.TEXT);
            log.append(io.synod.Append.of("one").to("java")).join();
            cluster.synod().run("submit", "--url", url(proxy, "/synod/"), "--stream", "java", "two").requireOk();

            assertThat(log.stream("java").read().values()).containsExactly("one", "two");
            try (var follower = log.stream("java").followAll(); var consumer = log.consumer("java").streams("java")) {
                assertThat(follower.iterator().next().value()).isEqualTo("one");
                Runnable stop = consumer::close;
                consumer.forEach(_ -> stop.run());
                assertThat(consumer.position()).isNotNull();
            }
            assertThat(cluster.synod().run("streams", "--url", url(proxy, "")).err()).contains("404", "wrong path");
        }
    }

    @Test
    void aProxyWithAPrefixServesTheOtherClients() throws Exception {
        try (Nginx proxy = new Nginx(cluster, certificates, ONLY_THE_PREFIX)) {
            withEachClient(url(proxy, "/synod"), log -> {
                try (ClientLoad load = new ClientLoad(log, "prefixed-" + log.driver())) {
                    load.awaitProgress();
                    load.requireEachOnce();
                }
            });
        }
    }

    @Test
    void aProxyWithoutWebSocketsIsNamedAtOnce() throws Exception {
        try (Nginx proxy = new Nginx(cluster, certificates, Map.of("proxy_set_header Upgrade $http_upgrade;", "",
                "proxy_set_header Connection $synod_connection;", ""))) {
            Synod.Result submit = cluster.synod().run("submit", "--url", url(proxy, ""), "lost");
            assertThat(submit.err()).contains("does not pass WebSockets on");
            assertThat(submit.exit()).isEqualTo(5);

            withEachClient(url(proxy, ""), log -> assertFailsAtOnce("WebSocket",
                    () -> Clients.positions(log.append(Clients.appendsOf(Clients.numbers(20), "lost")))));
        }
    }

    @Test
    void aProxyWithALimitOnBodiesIsNotAskedAgain() throws Exception {
        String large = "x".repeat(10_000);
        try (Nginx proxy = new Nginx(cluster, certificates, Map.of("body_size 32m", "body_size 100"));
                var synod = io.synod.Synod.connect(url(proxy, ""))) {
            assertThat(synod.log(Codec.TEXT).append(large, "within-a-socket")).succeedsWithin(SOON);
            withEachClient(url(proxy, ""), log -> {
                // Appends travel on a WebSocket, which has no such limit. An erasure is a POST.
                log.append(Append.of(large, "large").withKey("within-a-socket-" + log.driver()));
                assertFailsAtOnce("413", () -> log.erase("s".repeat(100), null));
            });
        }
    }

    @Test
    void submitWaitsForASlowInputAndSaysWhereASignalHasStoppedIt() throws Exception {
        Synod.Running submit = cluster.synod().startWithPipe("submit", "--url", url(), "--deadline", "4s");
        try (var input = submit.process().outputWriter(StandardCharsets.UTF_8)) {
            input.append("one\n").flush();
            Await.until("the first line is delivered", SOON, () -> submit.out().contains("one"));
            // The pause exceeds the deadline, and the silence that the proxy allows.
            Thread.sleep(Duration.ofSeconds(5));
            input.append("two\n").flush();
            Await.until("the second line is delivered", SOON, () -> submit.out().contains("two"));
            submit.process().toHandle().destroy();

            assertThat(submit.await(SOON).err()).contains("by a signal after line 2 of the input: 2 delivered");
        }
    }

    @Test
    void theJavaExamplesNeedNoUdpAndOutlastKillsAndHangs() throws Throwable {
        try (DatagramDrop udp = DatagramDrop.sentByGroup(GROUP);
                ExampleLoad load = new ExampleLoad(directory, url(), IN_GROUP)) {
            Stream<String> send = Stream.of("env", "LC_ALL=C", "bash", "-c",
                    "echo > /dev/udp/127.0.0.1/" + cluster.udpPort("replica-0"));
            assertThat(Commands.run(SOON, Stream.concat(IN_GROUP.stream(), send).toList()).output())
                    .contains("write error: Operation not permitted");

            // Each fault meets every replica, and so also the leader and the replica that has the connection.
            killAndHang(REPLICAS, load::awaitProgress);
            load.requireEachOnce();
            assertThat(udp.dropped()).as("the test's own datagram, and none of the examples").isEqualTo(1);
        }
    }

    @Test
    void theOtherClientsOutlastAKillAndAHang() throws Throwable {
        Clients.require(ProxyIT.class, Client.TYPESCRIPT);
        Clients.require(ProxyIT.class, Client.PYTHON);
        Clients clients = new Clients(directory);
        Map<Driver, ClientLoad> loads = new ConcurrentHashMap<>();
        try (AutoCloseable _ = clients::end; AutoCloseable _ = () -> loads.values().forEach(ClientLoad::close)) {
            clients.each(driver -> loads.put(driver, new ClientLoad(
                    new Connection(driver, url(), Duration.ofSeconds(30), Connection.Codec.TEXT), "of-" + driver)));

            // These clients make many requests, which nginx spreads, so any replica has some of them.
            killAndHang(List.of("replica-0"), () -> clients.each(driver -> of(loads, driver).awaitProgress()));
            clients.each(driver -> of(loads, driver).requireEachOnce());
        }
    }

    /** The hangs come first, because nginx avoids a replica for a while after a kill. */
    private static void killAndHang(List<String> replicas, Executable awaitProgress) throws Throwable {
        awaitProgress.execute();
        for (String replica : replicas) {
            cluster.signal(replica, "STOP");
            try (AutoCloseable _ = () -> cluster.signal(replica, "CONT")) {
                awaitProgress.execute();
            }
            awaitProgress.execute();
        }
        for (String replica : replicas) {
            cluster.kill(replica);
            try (AutoCloseable _ = cluster::startMissing) {
                awaitProgress.execute();
            }
        }
    }

    @Test
    void theTicketOfAPageReachesTheReplicaThatGaveIt() throws Exception {
        HttpClient http = HttpClient.newBuilder().sslContext(certificates.trust()).build();
        try (AutoCloseable _ = http::shutdownNow) {
            for (String path : List.of("/ws/submit", "/ws/values")) {
                String ticket = Http.call(http, request("/api/tickets").header("Authorization", "Bearer " + token)
                        .header("Origin", PAGE).POST(HttpRequest.BodyPublishers.noBody()).build())
                        .json().path("ticket").asString();
                URI socket = URI.create("wss://" + nginx.address() + path + "?ticket=" + ticket);
                assertThat(http.newWebSocketBuilder().header("Origin", PAGE)
                        .buildAsync(socket, new WebSocket.Listener() {})).succeedsWithin(SOON);
            }
        }
    }

    @Test
    void aCallerWithoutATokenGetsNeitherValuesNorMetrics() throws Exception {
        try (HttpClient http = HttpClient.newBuilder().sslContext(certificates.trust()).build()) {
            Http.call(http, request("/api/values").build()).requireStatus(401);
            Http.call(http, request("/actuator/prometheus").build()).requireStatus(404);
        }
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("https://" + nginx.address() + path)).timeout(SOON);
    }
}
