package io.synod.service.replica;

import static io.synod.service.replica.GuardedReplica.OPS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.connection.Channel;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.service.replica.GuardedReplica.Frames;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Withdraws and changes tokens while their connections are open, at both servers. */
@Timeout(60)
class EndedTokenTests {

    /** This leaves room for a busy machine, and is still shorter than the time to any heartbeat. */
    private static final Duration SOON = Duration.ofSeconds(6);
    private static final int LARGE_VALUES = 40;
    private static final Map<String, String> LINES = Map.of("Accept", "application/x-ndjson");

    @TempDir
    private static Path directory;
    private static GuardedReplica replica;

    @BeforeAll
    static void start() throws IOException {
        replica = new GuardedReplica(directory, "idle submitter", "blocked reader");
    }

    @AfterAll
    static void stop() {
        replica.close();
    }

    private static HttpResponse<InputStream> follow(int port, String token, String from) {
        return replica.begin(port, token, "GET /api/values?follow=true&from=" + from, "", "Accept",
                "application/x-ndjson").join();
    }

    private static String withTicket(int port) throws IOException {
        return "/ws/values?ticket="
                + replica.send(port, "idle", "POST /api/tickets", "").json().path("ticket").asString();
    }

    @Test
    void idleConnectionsEndWhenTheirTokenIsNarrowedAndOthersStay() throws Exception {
        int service = replica.servicePort;
        var page = replica.begin(service, "idle", "GET /api/values?stream=late&wait=50000", "");
        List<Frames> sockets = List.of(new Frames(), new Frames(), new Frames());
        replica.open(service, "idle", "/ws/submit", sockets.get(0));
        replica.open(service, null, withTicket(service), sockets.get(1));
        replica.open(replica.memberPort, "idle", "/ws/values", sockets.get(2));
        var lines = replica.ports().stream().map(port -> follow(port, "idle", "latest")).toList();
        String spare = withTicket(service);
        Frames kept = new Frames();
        WebSocket keptSocket = replica.open(service, OPS, "/ws/values?stream=late", kept);

        replica.put("idle submitter write:stream:own");

        for (Frames frames : sockets) {
            assertThat(frames.closed).succeedsWithin(SOON).isEqualTo(4401);
        }
        await().atMost(SOON).until(() -> replica.service.getBean(Subscribers.class).count() == 1);
        for (HttpResponse<InputStream> begun : lines) {
            assertThat(GuardedReplica.finish(begun).body().strip()).startsWith("{\"problem\"").contains("wrong-token");
        }
        assertThatThrownBy(() -> replica.open(service, null, spare, new Frames())).cause()
                .isInstanceOfSatisfying(WebSocketHandshakeException.class,
                        refusal -> assertThat(refusal.getResponse().statusCode()).isEqualTo(401));
        replica.send(service, OPS, "POST /api/values?stream=late", "late");
        assertThat(GuardedReplica.finish(page.join()).status()).isEqualTo(401);
        assertThat(kept.received.take()).contains("late");
        keptSocket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRenewedConnectionKeepsItsReadersAndEndsWithItsNewToken(int server) throws Exception {
        int port = replica.ports().get(server);
        String stream = "own-" + server;
        replica.put("first reader read:stream:own");
        replica.put("narrow reader read:stream:own-x");
        replica.put("next reader read:stream:own");
        await().atMost(SOON).pollInterval(Duration.ofMillis(300))
                .until(() -> replica.send(port, "next", "GET /api/position", "").status() == 200);
        try (RawConnection renewed = new RawConnection(port, "first");
                RawConnection refused = new RawConnection(port, "first");
                RawConnection narrowed = new RawConnection(port, "first")) {
            List<Channel> readers = List.of(renewed.begin("/peer/subscription?from=1&stream=" + stream, Map.of()),
                    renewed.begin("/api/values?follow=true&stream=" + stream, LINES));
            assertThat(List.of(renewed.renew("next"), refused.renew("unknown"), narrowed.renew("narrow")))
                    .containsExactly(200, 401, 409);
            await().atMost(SOON).until(narrowed::hasEnded);
            assertThat(refused.send("GET /api/position", "").status()).isEqualTo(200);

            replica.withdraw("first");
            await().atMost(SOON).until(refused::hasEnded);
            assertThat(renewed.send("GET /api/position", "").status()).isEqualTo(200);
            replica.send(replica.servicePort, OPS, "POST /api/values?stream=" + stream, "later");
            for (Channel reader : readers) {
                await().atMost(SOON).until(reader::poll,
                        next -> next != null && StandardCharsets.ISO_8859_1.decode(next).toString().contains(stream));
            }

            replica.withdraw("next");
            await().atMost(SOON).until(renewed::hasEnded);
        }
        await().atMost(SOON).until(() -> replica.service.getBean(Subscribers.class).count() == 0);
    }

    @Test
    void readersThatTakeNothingEndWhenTheirTokenIsWithdrawn() throws Exception {
        Subscribers subscribers = replica.service.getBean(Subscribers.class);
        List<WebSocket> sockets = new ArrayList<>();
        for (int port : replica.ports()) {
            sockets.add(replica.open(port, "blocked", "/ws/values", new WebSocket.Listener() {
                @Override
                public void onOpen(WebSocket socket) {
                    // This client asks for no frame, so the buffers of TCP fill.
                }
            }));
        }
        HttpResponse<InputStream> atMember = follow(replica.memberPort, "blocked", "latest");
        HttpResponse<InputStream> atService = follow(replica.servicePort, "blocked", "latest");
        for (int i = 0; i < LARGE_VALUES; i++) {
            assertThat(replica.send(replica.servicePort, OPS, "POST /api/values", "x".repeat(500_000)).status())
                    .isEqualTo(201);
        }
        await().atMost(SOON).until(() -> subscribers.count() == 4 && subscribers.values() > 2);

        replica.withdraw("blocked");

        // Tomcat cannot abort a write of lines, so that one reader ends only when it reads again.
        await().atMost(SOON).until(() -> subscribers.count() == 1);
        List<String> rest = GuardedReplica.finish(atService).body().lines().toList();
        assertThat(rest.size()).isLessThan(LARGE_VALUES);
        assertThat(rest.getLast()).contains("wrong-token");
        atMember.body().close();
        sockets.forEach(WebSocket::abort);
    }
}
