package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.synod.Codec;
import io.synod.DeniedException;
import io.synod.Log;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.cluster.key.HttpToken;
import io.synod.embedded.EmbeddedSynod;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.integration.channel.QueueChannel;
import org.springframework.messaging.support.GenericMessage;

/** The starter connects by URL to a member that demands tokens. */
@Timeout(60)
class UrlConfigurationTests {

    private static final String SECRET = "secret".repeat(8);
    private static final String FULL = SECRET + "-full";
    private static final String LIMITED = SECRET + "-limited";
    private static final String FORMER = SECRET + "-former";
    private static final Duration SOON = Duration.ofSeconds(30);

    /** The limited token has the rights that {@code docs/build/spring.md} lists. */
    private static final String LASTING = entry("full", FULL, "") + entry("limited", LIMITED,
            " write:lock:shop-locks write:object:shop-metadata write:stream:orders write:consumer:billing");

    @TempDir
    private static Path directory;
    private static Synod member;
    private static String host;

    private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(
            AutoConfigurations.of(SynodAutoConfiguration.class, SynodIntegrationAutoConfiguration.class));

    private record Details(String url, Map<String, String> properties) implements SynodConnectionDetails {}

    @BeforeAll
    static void start() throws IOException {
        int port = MemberPorts.next();
        host = "127.0.0.1:" + (port + 1_000);
        member = EmbeddedSynod.member(0, "127.0.0.1:" + port).directory(directory.resolve("member"))
                .tokensFile(write("tokens", LASTING + entry("former", FORMER, "")))
                .tokenFile(write("member.token", FULL)).start();
        member.log(Codec.TEXT).append("formed").join();
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static String entry(String name, String token, String rights) {
        return name + ":submitter:" + HexFormat.of().formatHex(HttpToken.hashOf(token)) + rights + "\n";
    }

    private static Path write(String file, String text) throws IOException {
        return Files.move(Files.writeString(directory.resolve("next"), text), directory.resolve(file),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private static String url(String token) {
        return "synod://" + token + "@" + host;
    }

    private static void append(ApplicationContext context) {
        context.getBean(Synod.class).log(Codec.TEXT).append("a value").join();
    }

    private static Health health(ApplicationContext context) {
        return Objects.requireNonNull(context.getBean(HealthIndicator.class).health());
    }

    @Test
    void everyPartWorksWithALimitedToken() {
        ApplicationContextRunner named =
                runner.withPropertyValues("synod.locks.name=shop-locks", "synod.metadata-store.name=shop-metadata");
        named.withPropertyValues("synod.url=" + url(LIMITED)).run(context -> {
            SynodLock lock = context.getBean(SynodLockRegistry.class).obtain("a");
            assertThat(lock.tryLock(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
            lock.unlock();
            SynodMetadataStore store = context.getBean(SynodMetadataStore.class);
            store.put("key", "value");
            assertThat(store.get("key")).isEqualTo("value");

            Log<String> log = context.getBean(Synod.class).log(Codec.TEXT);
            LogMessageHandler<String> out = new LogMessageHandler<>(log, String.class);
            out.setStreams("orders");
            out.handleMessage(new GenericMessage<>("an order", Map.of(LogMessageHandler.KEY, "order-1")));
            assertThat(firstOrder(new LogMessageProducer<>(log, "billing"), context)).isEqualTo("an order");
            assertThat(firstOrder(new LogMessageProducer<>(log, store, "reader"), context)).isEqualTo("an order");

            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            context.getBean(SynodMetrics.class).bindTo(meters);
            assertThat(meters.get("synod.submissions").tag("outcome", "decided").functionCounter().count())
                    .isGreaterThanOrEqualTo(4);
            assertThat(health(context).getStatus()).isEqualTo(Status.UP);
            assertThat(health(context).getDetails()).containsOnlyKeys("log", "instance");
            assertThatThrownBy(() -> append(context)).hasCauseInstanceOf(DeniedException.class);
        });
    }

    private static Object firstOrder(LogMessageProducer<String> in, ApplicationContext context) {
        QueueChannel channel = new QueueChannel();
        in.setStreams("orders");
        in.setOutputChannel(channel);
        in.setBeanFactory(context);
        in.afterPropertiesSet();
        in.start();
        try {
            return Objects.requireNonNull(channel.receive(SOON.toMillis())).getPayload();
        } finally {
            in.stop();
        }
    }

    @Test
    void theTokenFileIsReadAgainWhenItsTokenHasEnded() throws IOException {
        runner.withPropertyValues("synod.url=synod://" + host, "synod.token-file=" + write("own.token", FORMER))
                .run(context -> {
                    append(context);
                    write("tokens", LASTING);
                    await().atMost(SOON).until(() -> health(context).getStatus().equals(Status.DOWN));

                    write("own.token", "\uFEFF" + FULL + "\r\n");

                    append(context);
                });
    }

    @Test
    void aBeanSuppliesTheTokensOfAnyUrlWithoutOne() {
        ApplicationContextRunner supplied = runner.withBean(SynodTokenSupplier.class, () -> () -> FULL);

        supplied.withPropertyValues("synod.url=synod://" + host).run(UrlConfigurationTests::append);
        supplied.withBean(Details.class, () -> new Details("synod://" + host, Map.of()))
                .run(UrlConfigurationTests::append);
        assertRefused(supplied.withPropertyValues("synod.url=" + url(FULL)), "SynodTokenSupplier each give a token");
        assertRefused(supplied.withPropertyValues("synod.cluster-file=a"), "works only with synod.url");
    }

    @Test
    void connectionDetailsWinOverPropertiesAndTheSupplier() {
        runner.withPropertyValues("synod.url=of-production", "synod.token-file=missing", "synod.ca-file=missing")
                .withBean(SynodTokenSupplier.class, () -> () -> "of-production")
                .withBean(Details.class, () -> new Details(url(FULL), Map.of())).run(UrlConfigurationTests::append);
        assertRefused(runner.withBean(Details.class, () -> new Details(url(FULL), Map.of("a", "b"))), "only one");
    }

    @Test
    void aProfileCanTakeTheUrlBackAndKeepTheDeadline() {
        runner.withPropertyValues("synod.url=", "synod.embedded.in-memory=true", "synod.deadline=20s")
                .run(UrlConfigurationTests::append);
    }

    /** @param defaults are ranked below the environment, as those of {@code application.properties} are */
    private ApplicationContextRunner withVariable(String url, String... defaults) {
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        Map<String, Object> ofFile = new HashMap<>();
        Stream.of(defaults).map(line -> line.split("=", 2)).forEach(pair -> ofFile.put(pair[0], pair[1]));
        return runner.withInitializer(context -> {
            MutablePropertySources sources = context.getEnvironment().getPropertySources();
            sources.replace(name, new SystemEnvironmentPropertySource(name, Map.of("SYNOD_URL", url)));
            sources.addLast(new MapPropertySource("application", ofFile));
        });
    }

    @Test
    void theVariableMustBeAConnectionString() {
        withVariable(url(FULL)).run(UrlConfigurationTests::append);
        assertRefused(withVariable("http://" + FULL + "@" + host), "SYNOD_URL: the connection string has another form");
        assertRefused(withVariable(FULL, "synod.embedded.in-memory=true"), "SYNOD_URL: the connection string");
        assertRefused(withVariable(url(FULL) + "?a=b"), "has a parameter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"synod.embedded.in-memory=true", "synod.embedded.members=127.0.0.1:1",
            "paxos.cluster.replicas=127.0.0.1:1", "synod.http.replica-0=127.0.0.1:1"})
    void theVariableBesideAnotherClusterStopsTheStart(String property) {
        assertRefused(withVariable(url(FULL), property), "SYNOD_URL names synod://" + host + ", but ");
    }

    @Test
    void theVariableMayNameTheClusterOfTheFile() throws IOException {
        int port = PeerAddress.parse(host).port();
        String lines = "synod.token-file=member.token\npaxos.cluster.replicas=127.0.0.1:";
        withVariable("synod://localhost:" + port, "synod.cluster-file=" + write("same", lines + (port - 1_000)))
                .run(UrlConfigurationTests::append);
        assertRefused(withVariable(url(FULL), "synod.cluster-file=" + write("other", lines + 1)),
                "but synod.cluster-file names");
    }

    @Test
    void theCommandLineOrATestDecidesAgainstTheVariable() {
        ApplicationContextRunner denied = withVariable(url(SECRET));
        denied.withPropertyValues("synod.embedded.in-memory=true").run(UrlConfigurationTests::append);
        withVariable(url(SECRET), "synod.embedded.in-memory=true").withPropertyValues("synod.url=")
                .run(UrlConfigurationTests::append);
        assertRefused(denied.withPropertyValues("synod.cluster-file=missing.properties"), "missing.properties");
        assertRefused(denied.withPropertyValues("synod.cluster-file=a", "synod.url=${SYNOD_URL}"), "set only one");
        assertRefused(withVariable(url(SECRET), "synod.embedded.directory=a")
                .withPropertyValues("synod.embedded.in-memory=false"), "SYNOD_URL names");
    }

    @Test
    void healthNamesARefusalAndNothingShowsTheToken() {
        ApplicationContextRunner named =
                runner.withPropertyValues("synod.locks.name=locks", "synod.metadata-store.name=metadata");
        named.withPropertyValues("synod.url=" + url(SECRET)).run(context -> {
            await().atMost(SOON).untilAsserted(
                    () -> assertThat(health(context).toString()).contains("DOWN", "401").doesNotContain(SECRET));
            for (String bean : context.getBeanDefinitionNames()) {
                assertThat(context.getBean(bean).toString()).doesNotContain(SECRET);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"synod.deadline", "paxos.client.deadline"})
    void theDeadlineEndsACallThatNobodyAnswers(String property) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            runner.withPropertyValues("synod.url=synod://127.0.0.1:" + silent.getLocalPort(), property + "=100ms")
                    .run(context -> assertThat(context.getBean(Synod.class).log(Codec.TEXT).append("late"))
                            .failsWithin(Duration.ofSeconds(5)).withThrowableThat()
                            .withCauseInstanceOf(SynodException.class));
        }
    }

    @ParameterizedTest
    @CsvSource({"synod://TOKEN@HOST, synod.cluster-file=a, and synod.cluster-file each",
            "synod://TOKEN@HOST, synod.http.replica-0=a, and synod.http each",
            "synod://TOKEN@HOST, paxos.cluster.name=a, and paxos.cluster.name each",
            "synod://TOKEN@HOST, synod.embedded.in-memory=true, and synod.embedded.* each",
            "synod://TOKEN@HOST, synod.token-file=a, each give a token",
            "synod://HOST, synod.token-file=missing, missing cannot be used",
            "synod://TOKEN@HOST, synod.ca-file=a, uses no TLS",
            "synods://TOKEN@HOST?ca=a, synod.ca-file=a, each name the authorities",
            "synods://TOKEN@HOST, synod.ca-file=R&D + more.pem, R&D + more.pem",
            "synod://TOKEN@HOST, synod.deadline=0s, synod.deadline must be",
            "https://TOKEN@HOST, synod.deadline=1s, synod.url: the connection string has another form"})
    void settingsThatDoNotFitStopTheStart(String url, String other, String cause) {
        assertRefused(runner.withPropertyValues("synod.url=" + url.replace("TOKEN", FULL).replace("HOST", host), other),
                cause);
    }

    /** A failure analysis is made of the messages in the stack trace. */
    private static void assertRefused(ApplicationContextRunner application, String cause) {
        application.run(
                context -> assertThat(Throwables.getStackTrace(Objects.requireNonNull(context.getStartupFailure())))
                        .contains(cause).doesNotContain(SECRET));
    }
}
