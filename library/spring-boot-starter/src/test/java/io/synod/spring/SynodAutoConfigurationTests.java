package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.synod.Codec;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.RefusedException;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.support.locks.LockRegistry;

class SynodAutoConfigurationTests {

    private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(
            AutoConfigurations.of(SynodAutoConfiguration.class, SynodIntegrationAutoConfiguration.class));

    @Test
    void anApplicationGetsAConnectionByTheNamesOfServices() {
        runner.withPropertyValues("paxos.cluster.acceptors[0]=127.0.0.1:1", "paxos.cluster.proposers=127.0.0.1:2",
                "paxos.cluster.learners=127.0.0.1:3,127.0.0.1:4", "synod.http.learner-0=127.0.0.1:5").run(context -> {
                    assertThat(context).hasSingleBean(Synod.class).hasSingleBean(HealthIndicator.class);
                    SimpleMeterRegistry registry = new SimpleMeterRegistry();
                    context.getBean(SynodMetrics.class).bindTo(registry);
                    assertThat(registry.get("synod.submissions").tag("outcome", "decided").functionCounter().count())
                            .isZero();
                });
    }

    @Test
    void whatDoesNotDescribeAClusterEndsTheStartInOneLine() {
        runner.withPropertyValues("synod.cluster-file=nowhere.properties").run(context -> assertThat(context)
                .getFailure().rootCause().hasMessageContaining("nowhere.properties"));
        runner.withPropertyValues("paxos.cluster.acceptors=127.0.0.1").run(context -> assertThat(context)
                .getFailure().rootCause().hasMessageContaining("paxos.cluster.acceptors"));
    }

    @Test
    void beansOfSpringIntegrationAreMadeWhenTheyAreAskedFor() {
        ApplicationContextRunner configured = runner.withPropertyValues("paxos.cluster.replicas=127.0.0.1:1");
        configured.run(context -> {
            assertThat(context).getBeanNames(LockRegistry.class).hasSize(1);
            assertThat(context).getBeanNames(MetadataStore.class).containsExactly("metadataStore");
        });
        configured.withClassLoader(new FilteredClassLoader(LockRegistry.class, HealthIndicator.class))
                .run(context -> assertThat(context).hasNotFailed().hasSingleBean(Synod.class)
                        .doesNotHaveBean(HealthIndicator.class));
    }

    @Test
    void withNothingConfiguredTheStartNamesTheChoices() {
        runner.run(context -> assertThat(
                new SynodFailureAnalyzer().analyze(Objects.requireNonNull(context.getStartupFailure()))).isNotNull()
                .extracting(FailureAnalysis::getDescription).asString()
                .contains("synod.embedded.directory", "synod.embedded.in-memory", "synod.cluster-file"));
    }

    @Test
    void anEmbeddedNodeKeepsItsLogFromOneStartToTheNext(@TempDir Path directory) {
        List<Position> positions = new ArrayList<>();
        for (int start = 0; start < 2; start++) {
            runner.withPropertyValues("synod.embedded.directory=" + directory, "paxos.limits.value-bytes-max=5")
                    .run(context -> {
                        Log<String> log = context.getBean(Synod.class).log(Codec.TEXT);
                        positions.add(log.append("hello").join());
                        assertThatThrownBy(log.append("too long")::join).hasCauseInstanceOf(RefusedException.class);
                    });
        }
        assertThat(positions.getFirst().isBefore(positions.getLast())).isTrue();
    }

    @Test
    @Timeout(60)
    void healthAndMetersShowAnEmbeddedMember() {
        runner.withPropertyValues("synod.embedded.in-memory=true").run(context -> {
            SimpleMeterRegistry registry = new SimpleMeterRegistry();
            context.getBean(SynodMetrics.class).bindTo(registry);
            Map<String, Object> leading = Map.of("id", 0, "state", "VOTING", "leader", 0, "members", Map.of(0, ""),
                    "instancesBehind", 0L, "problems", List.of());
            awaitHealth(context, health -> health.getStatus().equals(Status.UP)
                    && leading.equals(health.getDetails().get("member")));
            assertThat(memberGauges(registry)).containsExactly(1.0, 0.0, 1.0, 0.0, 0.0);
            context.getBean(Synod.class).close();
            assertThat(memberGauges(registry)).containsExactly(0.0, -1.0, 1.0, 0.0, 1.0);
        });
    }

    private static List<Double> memberGauges(SimpleMeterRegistry registry) {
        return Stream.of("votes", "leader", "members", "behind", "problems")
                .map(name -> registry.get("synod.member." + name).gauge().value()).toList();
    }

    @Test
    @Timeout(120)
    void aMemberThatHasLostItsDataIsOutOfService() {
        // The system gives no port of this range to a socket that asks for any.
        int port = ThreadLocalRandom.current().nextInt(22_000, 22_990);
        String members = "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d".formatted(port, port + 1, port + 2);
        try (Synod first = EmbeddedSynod.member(0, members).inMemory().start();
                Synod _ = EmbeddedSynod.member(1, members).inMemory().start()) {
            try (Synod _ = EmbeddedSynod.member(2, members).inMemory().start()) {
                first.log(Codec.TEXT).append("formed").join();
            }
            runner.withPropertyValues("synod.embedded.in-memory=true", "synod.embedded.id=2",
                    "synod.embedded.members=" + members).run(context -> {
                        awaitHealth(context, health -> health.getStatus().equals(Status.OUT_OF_SERVICE));
                        context.getBean(Synod.class).member().orElseThrow().rejoin();
                        awaitHealth(context, health -> health.getStatus().equals(Status.UP));
                    });
        }
    }

    private static void awaitHealth(ApplicationContext context, Predicate<Health> awaited) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Objects.requireNonNull(context.getBean(HealthIndicator.class).health()), awaited);
    }

    @ParameterizedTest
    @CsvSource({"synod.embedded.in-memory=true, synod.cluster-file=a, set only one of the two",
            "synod.embedded.in-memory=true, synod.embedded.directory=a, set either",
            "synod.embedded.in-memory=true, synod.embedded.members=127.0.0.1:1, go together",
            "synod.embedded.in-memory=true, synod.embedded.directroy=a, synod.embedded.directroy"})
    void embeddedPropertiesThatDoNotFitAreRefused(String one, String other, String cause) {
        runner.withPropertyValues(one, other)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(cause));
    }

    @Test
    void connectionDetailsWinOverProperties() {
        runner.withPropertyValues("synod.embedded.in-memory=true").withBean(SynodConnectionDetails.class,
                () -> new SynodConnectionDetails() {
                    @Override
                    public Path clusterFile() {
                        return Path.of("of-the-details");
                    }
                }).run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("of-the-details"));
    }

    @Test
    void tokenAndHttpAddressesCountBesideAClusterFile(@TempDir Path directory) throws IOException {
        List<String> shown = new CopyOnWriteArrayList<>();
        HttpServer learner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        learner.createContext("/", exchange -> {
            shown.add(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_FORBIDDEN, -1);
        });
        learner.start();
        Path file = Files.writeString(directory.resolve("cluster.properties"), "paxos.cluster.replicas=127.0.0.1:1");
        ApplicationContextRunner withFile = runner.withPropertyValues("synod.cluster-file=" + file);
        try {
            withFile.withPropertyValues("synod.http.replica-0=127.0.0.1:" + learner.getAddress().getPort(),
                    "synod.token-file=" + Files.writeString(directory.resolve("token"), "secret")).run(context -> {
                        try (LogReader<String> reader = context.getBean(Synod.class).log(Codec.TEXT).followAll()) {
                            assertThatThrownBy(() -> reader.poll(Duration.ofSeconds(20))).hasMessageContaining("403");
                        }
                    });
        } finally {
            learner.stop(0);
        }
        assertThat(shown).containsExactly("Bearer secret");
        withFile.withPropertyValues("synod.ca-file=missing.pem")
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("missing.pem"));
    }
}
