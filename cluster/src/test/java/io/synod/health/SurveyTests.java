package io.synod.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.synod.cluster.http.ServiceCalls;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class SurveyTests {

    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(5);

    private final List<HttpServer> servers = new ArrayList<>();
    private final CountDownLatch over = new CountDownLatch(1);

    @AfterEach
    void stop() {
        over.countDown();
        servers.forEach(server -> server.stop(0));
    }

    /** Neither service answers before both have been asked. */
    @Test
    void servicesAreAskedSideBySideAndEachSaysWhetherItIsReady() throws Exception {
        Phaser both = new Phaser(2);
        List<PeerAddress> services = new ArrayList<>();
        for (int readiness : new int[] {200, 503}) {
            services.add(serve(exchange -> {
                both.arriveAndAwaitAdvance();
                boolean view = exchange.getRequestURI().getPath().equals("/actuator/paxos");
                answer(exchange, view ? 200 : readiness, "view " + readiness);
            }));
        }
        assertThat(survey(ServiceCalls.plain(), LONG_TIMEOUT).ask(services))
                .map(answer -> answer.view() + " " + answer.ready())
                .containsExactly("view 200 true", "view 503 false");
    }

    @Test
    void aServiceThatIsSilentOrNeverEndsItsAnswerIsGivenUp() throws Exception {
        PeerAddress silent = serve(_ -> {});
        PeerAddress endless = serve(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (over.getCount() > 0) {
                exchange.getResponseBody().write(' ');
                exchange.getResponseBody().flush();
                LockSupport.parkNanos(20_000_000);
            }
        });
        assertThat(survey(ServiceCalls.plain(), Duration.ofMillis(200)).ask(List.of(silent, endless)))
                .map(Survey.Answer::problem).containsExactly("does not answer in time", "does not answer in time");
    }

    @Test
    void aTokenThatIsRefusedOrCannotBeReadIsNamed(@TempDir Path directory) throws Exception {
        List<PeerAddress> guarded = List.of(serve(exchange -> answer(exchange, 401, "{}")));
        assertThat(survey(ServiceCalls.plain(), LONG_TIMEOUT).ask(guarded).getFirst().wantsToken()).isTrue();
        assertThat(survey(new ServiceCalls(directory.resolve("gone"), null), LONG_TIMEOUT).ask(guarded).getFirst()
                .problem())
                .isEqualTo("is not asked: the token file cannot be read");
    }

    private static Survey<String> survey(ServiceCalls calls, Duration wait) {
        return new Survey<>(calls, "the token file", wait, 100_000, body -> new String(body, UTF_8),
                Thread.ofVirtual().factory());
    }

    private PeerAddress serve(HttpHandler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", handler);
        server.start();
        servers.add(server);
        return new PeerAddress("127.0.0.1", server.getAddress().getPort());
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
