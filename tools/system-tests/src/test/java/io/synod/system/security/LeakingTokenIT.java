package io.synod.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.Position;
import io.synod.Synod;
import io.synod.cluster.key.HttpToken;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.system.support.Await;
import io.synod.system.support.Http;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * One token leaks each shared resource until it is refused, and another team goes on. The replicas have the default
 * heap. Where one replica is enough for a leak, there is no second one to which that team could escape.
 */
@Tag(Tags.SECURITY)
@Isolated("the leaks keep both cores busy")
@SuppressWarnings("NullAway.Init") // the test sets the fields first
class LeakingTokenIT {

    private static final String REPLICA = "replica-0";
    private static final String SECOND_REPLICA = "replica-1";
    private static final String LARGE = "x".repeat(400_000);
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String LINES = "Accept: application/x-ndjson\r\n";
    private static final String MEGABYTE = "Content-Length: 1000000\r\n";

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final BlockingQueue<String> consumed = new LinkedBlockingQueue<>();
    private ProcessCluster cluster;
    private int port;
    private Log<String> orders;
    private Lease lease;

    private interface Step {
        void take(int number) throws Exception;
    }

    @Test
    void anotherTeamGoesOnWhileOneTokenLeaksEachResource(@TempDir Path home) throws Throwable {
        leakBesideTheShop(home, 1, () -> {
            leakConnections();
            // The metric of objects is renewed ever more seldom as consumers are added.
            leakObjects();
            leakParkedValues();
            leakConsumersAndSubscriptions();
            leakMemory();
        });
    }

    /** Writes pile up only while nothing is decided, so this cluster has a second replica that can be halted. */
    @Test
    void anotherTeamGoesOnWhileOneTokenPilesUpUndecidedWrites(@TempDir Path home) throws Throwable {
        leakBesideTheShop(home, 2, () -> {
            pileUpSubmittedValues();
            pileUpRelayedValues();
            pileUpErasures();
        });
    }

    private void leakBesideTheShop(Path home, int replicas, Executable leaks) throws Throwable {
        // The other team's calls have deadlines under load, so the replicas need the JVM options that users get.
        var launcher = io.synod.system.support.Synod.asShipped(home, Map.of());
        try (http; ProcessCluster started = ProcessCluster.up(launcher, "--replicas", "" + replicas, "--tokens")) {
            cluster = started;
            port = cluster.httpPort(REPLICA);
            addTeam("games");
            addTeam("shop");
            try (Synod shop = connect("shop");
                    Locks locks = new Locks(shop, "shop-locks");
                    LogConsumer<String> mail = shop.log(Codec.TEXT).consumer("shop-mail").streams("shop-orders")) {
                orders = shop.log(Codec.TEXT);
                lease = locks.acquire("leader");
                Thread.ofPlatform().daemon().start(() -> mail.forEach(entry -> consumed.add(entry.value())));
                leaks.execute();
            }
            assertThat(cluster.synod().run("status").requireOk().out()).contains("A token has used up its share.",
                    "'games' has used up its share");
            assertThat(cluster.log(REPLICA)).contains("the token of games holds").doesNotContain("token of shop",
                    "OutOfMemoryError");
        }
    }

    private void pileUpSubmittedValues() throws Exception {
        WebSocket socket = http.newWebSocketBuilder().header("Authorization", "Bearer " + secretOf("games"))
                .buildAsync(URI.create("ws://127.0.0.1:" + port + "/ws/submit"), new WebSocket.Listener() {}).join();
        try {
            pileUp("submitted_bytes", 1, i -> socket.sendText("""
                    {"number":%d,"streams":["games-large"],"values":["%s"]}""".formatted(i + 1, LARGE), true).join());
        } finally {
            socket.abort();
        }
    }

    private void pileUpRelayedValues() throws Exception {
        // One session may have less under way than its token's share.
        List<Synod> sessions = Stream.generate(() -> connect("games")).limit(8).toList();
        try {
            List<Log<String>> logs = sessions.stream().map(session -> session.log(Codec.TEXT)).toList();
            logs.forEach(log -> log.append(Append.of("opens the session").to("games-large")).join());
            pileUp("relayed_bytes", 128,
                    i -> logs.get(i % logs.size()).append(Append.of(LARGE).to("games-large")).join());
        } finally {
            sessions.forEach(Synod::close);
        }
    }

    private void pileUpErasures() throws Exception {
        pileUp("erasures", 300, _ -> {
            if (call("games", "/api/erasures", "{'stream':'games-gone'}").status() == 429) {
                // The answer asks for a pause before the next attempt.
                Thread.sleep(1_000);
            }
        });
        assertThat(metric("refused_total", "erasures")).isPositive();
    }

    /** Lets writers fill the token's share while nothing is decided. They write on while the other team is tried. */
    private void pileUp(String resource, int writers, Step write) throws Exception {
        double limit = metric("limit", resource);
        AtomicInteger numbers = new AtomicInteger();
        AtomicBoolean isOver = new AtomicBoolean();
        Callable<Boolean> writer = () -> {
            while (!isOver.get()) {
                write.take(numbers.getAndIncrement());
            }
            return true;
        };
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            cluster.signal(SECOND_REPLICA, "STOP");
            List<Future<Boolean>> running = Stream.generate(() -> threads.submit(writer)).limit(writers).toList();
            try {
                awaitShareAndResume(resource, limit);
                assertShopGoesOn();
                call("shop", "/api/erasures", "{'stream':'shop-gone'}").requireStatus(200);
            } finally {
                isOver.set(true);
            }
            assertThat(running).allSatisfy(one -> assertThat(one).succeedsWithin(SOON));
        }
    }

    private void awaitShareAndResume(String resource, double limit) {
        try {
            Await.until("the token has its share of " + resource, SOON, () -> metric("used", resource) > 0.7 * limit);
            // Without a share, the writers would take the rest within these looks.
            for (int look = 0; look < 20; look++) {
                assertThat(metric("used", resource)).as(resource).isLessThan(0.85 * limit);
            }
        } finally {
            cluster.signal(SECOND_REPLICA, "CONT");
        }
    }

    private void leakParkedValues() throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (int i = 0; i < 32; i++) {
                String named = "{'name':'games-parks-" + i + "',";
                String owned = named + "'epoch':"
                        + call("games", "/api/consumers/claim", named + "'owner':'a'}").json().path("epoch");
                threads.execute(() -> IntStream.range(0, 400)
                        .forEach(at -> call("games", "/api/consumers/park", owned + ",'position':'1:" + at + "'}")));
            }
        }
        assertThat(metric("refused_total", "parked_values")).isPositive();
        assertShopGoesOn();
    }

    private void leakConsumersAndSubscriptions() throws Exception {
        try (Synod games = connect("games")) {
            Log<String> log = games.log(Codec.TEXT);
            Position first = log.append(Append.of("first").to("games-small")).join();
            for (int i = 0; i < 16; i++) {
                log.append(Append.of("x".repeat(900_000)).to("games-large")).join();
            }
            leak("consumers", 100, i -> {
                // Closing the client would report each refusal that nobody has handled.
                var made = log.append(Append.<String>empty().moving("games-" + i, null, first))
                        .exceptionally(_ -> first);
                if (i % 100 == 99) {
                    var _ = made.join();
                }
            });
            leak("subscriptions", 50, _ -> log.stream("games-small").followAll().poll(Duration.ofMillis(50)));
        }
    }

    /** Sends only the beginning of each definition, since the test's heap has no room for so many copies. */
    private void leakObjects() throws Exception {
        try (LeakedSockets sockets = sockets()) {
            leak("objects", 1, frame -> {
                // A frame takes its time, and the leak must not run far ahead of the replica.
                Await.until("the former frame is admitted or refused", SOON, () -> metric("used", "objects") >= 2_500
                        * frame || metric("refused_total", "objects") > 0);
                ByteBuffer values = ByteBuffer.allocate(1 << 18).put((byte) 1).putLong(1);
                for (int i = 0; i < 2_500; i++) {
                    byte[] head = ObjectLayout.head("games-" + frame + "-" + i, true);
                    values.putInt(head.length + 19).put(head).putLong(1).putLong(-1).put(new byte[] {2, '#', 2});
                }
                LeakedSockets.sendFrame(sockets.upgrade("/ws/submit"), values.flip(), true);
            });
        }
    }

    private void leakConnections() throws Exception {
        assertThat(metric("used", "http_connections")).as("idle connections count").isGreaterThan(1);
        try (LeakedSockets sockets = sockets()) {
            for (int i = 0; i < 8_300; i++) {
                sockets.call("GET /peer/extent", "");
            }
            assertThat(metric("used", "http_connections")).isLessThan(4_200);
            assertShopGoesOn();
        }
        try (LeakedSockets sockets = sockets()) {
            leak("connections", 100, _ -> sockets.upgrade("/ws/connect"));
        }
        try (LeakedSockets sockets = sockets()) {
            leak("submit_sockets", 100, _ -> sockets.upgrade("/ws/submit"));
        }
        try (LeakedSockets sockets = sockets()) {
            leak("connection_bytes", 200, _ -> sockets.upgrade("/ws/values?stream=games-idle"));
        }
        try (LeakedSockets sockets = sockets()) {
            leak("connection_bytes", 100, _ -> sockets.begin("GET /api/values?stream=games-idle&wait=60000", ""));
            call("shop", "/api/values?stream=shop-orders", "").requireStatus(200);
        }
        // A page notices that its client has left only when it has a value to send.
        cluster.synod().run("submit", "-s", "games-idle", "wake").requireOk();
    }

    /** Holds all that takes memory at the same time. */
    private void leakMemory() throws Exception {
        try (LeakedSockets sockets = sockets()) {
            long last = call("games", "/api/position", "").json().path("instance").asLong();
            leak("uploads", 1,
                    i -> sockets.begin("PUT /api/checkpoints/" + last + "?name=synod-object/games-" + i, MEGABYTE));
            leak("body_bytes", 5, _ -> sockets.begin("POST /api/values?stream=games-1", MEGABYTE).getOutputStream()
                    .write(new byte[990_000]));
            leak("frame_bytes", 5, _ -> leakFrame(sockets.upgrade("/ws/submit")));
            leak("reader_bytes", 10, _ -> sockets.call("GET /api/values?stream=games-large", LINES));
            leak("connection_bytes", 100, _ -> sockets.upgrade("/ws/connect"));
        }
    }

    private static void leakFrame(Socket socket) throws IOException {
        try {
            LeakedSockets.sendFrame(socket, ByteBuffer.allocate(1_000_000), false);
        } catch (SocketException _) {
            // The replica closes a WebSocket whose frame it refuses.
        }
    }

    /** Leaks until the token is refused the resource, and then tries the other team. */
    private void leak(String resource, int stepsALook, Step step) throws Exception {
        double before = metric("refused_total", resource);
        for (int look = 0; metric("refused_total", resource) == before; look++) {
            assertThat(look).as("looks without a refusal of %s", resource).isLessThan(100);
            for (int i = 0; i < stepsALook; i++) {
                step.take(look * stepsALook + i);
            }
        }
        assertShopGoesOn();
        assertThat(metric("used", resource)).as(resource).isLessThan(metric("limit", resource));
    }

    /** What the team has open goes on, and it can also open more of everything. */
    private void assertShopGoesOn() throws InterruptedException {
        String name = "shop-" + System.nanoTime();
        orders.append(Append.of(name).to("shop-orders")).join();
        assertThat(consumed.poll(SOON.toSeconds(), TimeUnit.SECONDS)).isEqualTo(name);
        call("shop", "/api/values?stream=" + name, "posted").requireStatus(201);
        call("shop", "/api/consumers/reset", "{'name':'" + name + "','from':'latest'}").requireStatus(200);
        try (Synod another = connect("shop"); Locks locks = new Locks(another, name)) {
            assertThat(another.log(Codec.TEXT).stream(name).followAll().poll(SOON)).isNotNull();
            assertThat(locks.tryAcquire("new", SOON)).isNotNull();
        }
        assertThat(lease.isHeld()).isTrue();
    }

    private LeakedSockets sockets() {
        Await.until("the former leak is given back", SOON, () -> metric("used", "connection_bytes") < 1e6);
        return new LeakedSockets(port, secretOf("games"));
    }

    private double metric(String name, String resource) {
        String meter = "paxos_shared_" + name;
        String line = call("shop", "/actuator/prometheus?includedNames=" + meter.replace("_total", ""), "").text()
                .lines().filter(one -> one.startsWith(meter) && one.contains('"' + resource + '"')).findFirst()
                .orElseThrow();
        assertThat(line).doesNotContain("games");
        return Double.parseDouble(line.substring(line.lastIndexOf(' ')));
    }

    private Http.Answer call(String team, String target, String body) {
        return Http.call(http, HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target)).timeout(SOON)
                .header("Authorization", "Bearer " + secretOf(team))
                .method(body.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build());
    }

    private Synod connect(String team) {
        return Synod.connect("synod://" + secretOf(team) + "@127.0.0.1:" + port);
    }

    private static String secretOf(String team) {
        return team + "-".repeat(HttpToken.CHARS_MIN);
    }

    private void addTeam(String team) throws IOException {
        Files.writeString(cluster.synod().data().resolve("keys/http/tokens"),
                team + ":operator:" + HexFormat.of().formatHex(HttpToken.hashOf(secretOf(team)))
                        + " write:stream:T- erase:stream:T- write:consumer:T- write:object:T-\n".replace("T", team),
                StandardOpenOption.APPEND);
        Await.until("the token counts", SOON, () -> call(team, "/api/position", "").status() == 200);
    }
}
