package io.synod.cli.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.FreePorts;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A shell stands for the process of each replica, and a server in this JVM answers its readiness probe. */
@Timeout(60)
class StartUpTests {

    private static final int TIMEOUT_SECONDS = 2;

    private final ClusterPlan plan = FreePorts.plan(offset -> new ClusterPlan("slow", 0, 0, 0, 5, offset, null, false));
    private final List<HttpServer> probes = new ArrayList<>();
    private final DataDirectory data;

    StartUpTests(@TempDir Path folder) {
        data = DataDirectory.of(folder);
    }

    @AfterEach
    void end() {
        LocalCluster.stop(data, plan.services());
        probes.forEach(probe -> probe.stop(0));
    }

    @Test
    void aStartOutlastsItsTimeoutWhileServicesKeepBecomingReady() {
        start(id -> Duration.ofMillis(700L * (id + 1)));

        assertThat(plan.services()).allMatch(service -> data.living(service) != null);
    }

    @Test
    void aServiceThatHangsEndsTheStart() {
        assertThatThrownBy(() -> start(id -> id == 4 ? Duration.ofDays(1) : Duration.ZERO))
                .isInstanceOf(CommandFailure.class).hasMessage("not ready: replica-4 after 2 s");

        assertThat(plan.services()).allMatch(service -> data.living(service) == null);
    }

    private void start(IntFunction<Duration> readyAfter) {
        data.write(plan);
        long beganNanos = System.nanoTime();
        LocalCluster cluster = new LocalCluster(data, (service, token) -> {
            serveProbe(service, beganNanos + readyAfter.apply(service.id()).toNanos());
            return List.of("sh", "-c", "while sleep 0.1; do :; done", token);
        });
        Progress progress = new Progress(new PrintWriter(Writer.nullWriter()), false);
        new StartUp(data, plan, cluster, progress, TIMEOUT_SECONDS).startMissing(plan.services());
    }

    private void serveProbe(ServiceName service, long readyNanos) {
        try {
            HttpServer probe = HttpServer.create(new InetSocketAddress("127.0.0.1", plan.httpPort(service)), 0);
            probes.add(probe);
            probe.createContext("/actuator/health/readiness", exchange -> {
                boolean isReady = System.nanoTime() - readyNanos >= 0;
                byte[] body = "{\"status\":\"%s\"}".formatted(isReady ? "UP" : "DOWN").getBytes(StandardCharsets.UTF_8);
                try (exchange) {
                    exchange.sendResponseHeaders(isReady ? 200 : 503, body.length);
                    exchange.getResponseBody().write(body);
                }
            });
            probe.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
