package io.synod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class ProxyAnswersTests {

    @ParameterizedTest
    @ValueSource(ints = {200, 401, 403, 404, 502})
    void aProxysOwnAnswerIsAnOutage(int status) throws IOException {
        List<String> paths = new CopyOnWriteArrayList<>();
        HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                paths.add(exchange.getRequestURI().getPath());
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write("{\"type\":\"about:blank\"}".getBytes(StandardCharsets.UTF_8));
            }
        });
        proxy.start();
        try (Synod synod = Synod.connect("synod://127.0.0.1:" + proxy.getAddress().getPort() + "/shop/",
                ConnectOptions.DEFAULT.withDeadline(Duration.ofMillis(100)))) {
            // Three refusals of a token would be final.
            while (paths.size() <= 3) {
                assertThat(synod.log(Codec.TEXT).append("early")).failsWithin(Duration.ofSeconds(20));
            }
            assertThatThrownBy(synod.log(Codec.TEXT).append("late")::join).cause()
                    .isInstanceOf(RefusedException.class).hasMessageContainingAll("answers " + status, "proxy");
            assertThat(paths).containsOnly("/shop/ws/connect");
        } finally {
            proxy.stop(0);
        }
    }
}
