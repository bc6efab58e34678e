package io.synod.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.synod.acceptor.view.AcceptorView;
import io.synod.boot.observability.NodeHealth;
import io.synod.boot.observability.NodeMetrics;
import io.synod.boot.udp.UdpBatchInboundAdapter;
import io.synod.boot.udp.UdpBatchOutboundHandler;
import io.synod.node.Logged;
import io.synod.node.LoneNode;
import io.synod.node.ServerNode;
import io.synod.node.report.NodeReport;
import io.synod.node.status.Condition;
import io.synod.node.status.NodeViews;
import io.synod.node.status.RoleProbe;
import io.synod.protocol.RoleType;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import io.synod.response.NodeDescriptor;
import io.synod.runtime.Node;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.storage.MemoryStorage;
import io.synod.udp.DatagramBatch;
import io.synod.udp.UdpEndpoint;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.integration.autoconfigure.IntegrationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.integration.graph.IntegrationGraphServer;
import org.springframework.messaging.support.GenericMessage;

@ExtendWith(OutputCaptureExtension.class)
class NodeConfigurationTests {

    record IdleView(String says) {}

    /** What every service has, around an acceptor whose peers never answer. */
    @Configuration(proxyBeanMethods = false)
    @Import(NodeConfiguration.class)
    static class IdleService {

        @Bean
        MeterRegistry meterRegistry() {
            return new SimpleMeterRegistry();
        }

        @Bean
        IntegrationGraphServer graphServer() {
            return new IntegrationGraphServer();
        }
    }

    @AutoClose
    private final Logged logged = new Logged("io.synod");

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(IntegrationAutoConfiguration.class))
            .withUserConfiguration(IdleService.class)
            .withPropertyValues("paxos.role=acceptor", "paxos.id=0", "paxos.transport.port=0",
                    "paxos.acceptor.storage=memory")
            .withPropertyValues(LoneNode.peers().entrySet().stream().map(Object::toString).toArray(String[]::new));

    @Test
    void theLoopRunsWhileTheContextDoes() throws Exception {
        EventLoop[] loop = new EventLoop[1];
        UdpEndpoint[] endpoint = new UdpEndpoint[1];
        runner.run(context -> {
            loop[0] = context.getBean(EventLoop.class);
            endpoint[0] = context.getBean(UdpEndpoint.class);
            int answer = loop[0].call((_, _) -> 1, TimeUnit.SECONDS.toNanos(10));
            assertThat(answer).isEqualTo(1);
            assertThat(context.getBean(UdpBatchInboundAdapter.class).isListening()).isTrue();
        });
        assertThat(loop[0].state()).isEqualTo(EventLoop.State.STOPPED);
        assertThat(endpoint[0].isOpen()).isFalse();
    }

    @Test
    void theEndpointShowsViewsTakenOnTheLoopsThread() {
        runner.run(context -> {
            int _ = context.getBean(EventLoop.class).call((_, _) -> 1, TimeUnit.SECONDS.toNanos(10));
            NodeDescriptor shown = context.getBean(NodeReport.class).describe();
            assertThat(shown.node().name()).isEqualTo("acceptor-0");
            assertThat(shown.loop().state()).isEqualTo("running");
            assertThat(shown.roles().get("acceptor")).isInstanceOf(AcceptorView.class);
            assertThat(idleViews(context.getBean(ServerNode.class)).current(idleProbe(), IdleView.class))
                    .isEqualTo(new IdleView("paxos-loop"));
            assertThat(shown.peers()).hasSize(4);
        });
    }

    @Test
    void healthSaysWhatIsMissingAndAFailedLoopIsDown() {
        runner.run(context -> {
            int _ = context.getBean(EventLoop.class).call((_, _) -> 1, TimeUnit.SECONDS.toNanos(10));
            assertThat(health(context.getBean("loopHealthIndicator"))).extracting(Health::getStatus)
                    .isEqualTo(Status.UP);
            assertThat(health(context.getBean("transportHealthIndicator")).getStatus()).isEqualTo(Status.UP);
            assertThat(health(context.getBean("storageHealthIndicator")).getStatus()).isEqualTo(Status.UP);
            assertThat(health(context.getBean("quorumHealthIndicator"))).satisfies(quorum -> {
                assertThat(quorum.getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
                assertThat(quorum.getDetails()).containsEntry("acceptor",
                        "does not vote yet: waits for acceptor 1, acceptor 2");
            });
            assertThat(health(context.getBean("membershipHealthIndicator")).getDetails()).containsEntry("acceptor",
                    "does not vote yet: waits for acceptor 1, acceptor 2");
            ServerNode node = context.getBean(ServerNode.class);
            assertThat(health(NodeHealth.membership(idleViews(node), node.health(), null))).satisfies(membership -> {
                assertThat(membership.getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
                assertThat(membership.getDetails()).containsEntry("acceptor", "it rejoins");
            });

            EventLoop loop = context.getBean(EventLoop.class);
            loop.execute((_, _) -> {
                throw new IllegalStateException("rule S1 is broken");
            });
            assertThat(loop.awaitEnd(TimeUnit.SECONDS.toNanos(10))).isTrue();
            assertThat(health(context.getBean("loopHealthIndicator"))).satisfies(down -> {
                assertThat(down.getStatus()).isEqualTo(Status.DOWN);
                assertThat(down.getDetails().get("reason")).asString().contains("rule S1 is broken");
            });
            assertThat(health(context.getBean("transportHealthIndicator")).getStatus()).isEqualTo(Status.DOWN);
        });
    }

    @Test
    void storageIsDownAfterAFailedCommit() {
        Node node = mock(Node.class);
        when(node.storageFailure()).thenReturn(new IOException("the disk is gone"));
        runner.run(context -> {
            NodeViews views = new NodeViews(context.getBean(EventLoop.class), node, List.of());

            Health storage = health(NodeHealth.storage(views, new MemoryStorage(), List.of()));

            assertThat(storage.getStatus()).isEqualTo(Status.DOWN);
            assertThat(storage.getDetails().get("reason")).asString().contains("the disk is gone");
        });
    }

    /** An idle cluster has a hundred messages a second. */
    @Test
    void aMessageHasNoLineOfItsOwnWhenDebugging(CapturedOutput output) {
        Logger logger = (Logger) LoggerFactory.getLogger("io.synod");
        Level before = logger.getLevel();
        logger.setLevel(Level.DEBUG);
        try {
            runner.run(context -> {
                UdpEndpoint endpoint = context.getBean(UdpEndpoint.class);
                try (DatagramSocket sender = new DatagramSocket()) {
                    sender.send(new DatagramPacket(new byte[100], 100, endpoint.localAddress()));
                }
                await(() -> context.getBean(ServerNode.class).core().node().counters().rejectedTotal() == 1);
                DatagramBatch batch = endpoint.settings().newBatch();
                context.getBean(UdpBatchOutboundHandler.class).handleMessage(new GenericMessage<>(batch));
            });
        } finally {
            logger.setLevel(before);
        }
        assertThat(output).doesNotContain("received message");
    }

    @Test
    void keysAreReadAgainWhileTheNodeRunsAndABadFileChangesNothing(@TempDir Path directory)
            throws IOException {
        SealKey one = SealKey.draw(1, new SecureRandom());
        SealKey two = SealKey.draw(2, new SecureRandom());
        Path file = Files.writeString(directory.resolve("keys"), KeyRing.of(one).text());
        runner.withPropertyValues("paxos.security.key-file=" + file).run(context -> {
            HealthIndicator transport = (HealthIndicator) context.getBean("transportHealthIndicator");
            MeterRegistry registry = new SimpleMeterRegistry();
            context.getBean(NodeMetrics.class).bindTo(registry);
            assertThat(health(transport).getDetails()).containsEntry("datagrams", "sealed with cluster key 1");
            assertThat(registry.get("paxos.security.key.id").gauge().value()).isEqualTo(1);
            Files.writeString(file, KeyRing.of(two, one).text());
            await(() -> registry.get("paxos.security.key.id").gauge().value() == 2);
            Files.writeString(file, "2 cluster ?");
            await(() -> health(transport).getDetails().containsKey("keys.problem"));
            assertThat(health(transport).getDetails()).containsEntry("datagrams", "sealed with cluster key 2");
            Files.writeString(file, KeyRing.of(two).text());
            await(() -> !health(transport).getDetails().containsKey("keys.problem"));
            assertThat(Objects.requireNonNull(context.getBean(NodeReport.class).describe().transport().keys())
                    .accepted()).containsExactly(2);
        });
        assertThat(logged.text()).contains("sealed with cluster key 2 from now on")
                .doesNotContain(one.text().split(" ")[2])
                .doesNotContain(two.text().split(" ")[2]);
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited for too long").isLessThan(end);
            LockSupport.parkNanos(10_000_000);
        }
    }

    @Test
    void theFlowIsInTheIntegrationGraph() {
        runner.run(context -> assertThat(context.getBean(IntegrationGraphServer.class).getGraph().nodes())
                .extracting(node -> node.getName())
                .contains("paxosInbound", "paxosInboundChannel", "paxosNode", "paxosOutboundChannel", "paxosSocket"));
    }

    @Test
    void metersHaveTheirNames() {
        runner.run(context -> {
            MeterRegistry registry = context.getBean(MeterRegistry.class);
            context.getBean(io.synod.boot.observability.NodeMetrics.class).bindTo(registry);
            assertThat(registry.get("paxos.datagrams.received").functionCounter().count()).isZero();
            await(() -> registry.get("paxos.datagrams.sent").functionCounter().count() > 0);
            assertThat(registry.get("paxos.datagrams.rejected").tag("reason", "cluster").functionCounter().count())
                    .isZero();
        });
    }

    private static Health health(Object indicator) {
        Health health = ((HealthIndicator) indicator).health();
        assertThat(health).isNotNull();
        return java.util.Objects.requireNonNull(health);
    }

    /** Stands for an acceptor that rejoins. */
    private static RoleProbe<IdleView> idleProbe() {
        return new RoleProbe<>() {
            @Override
            public RoleType role() {
                return RoleType.ACCEPTOR;
            }

            @Override
            public IdleView view(long nowNanos) {
                return new IdleView(Thread.currentThread().getName());
            }

            @Override
            public Condition quorum(IdleView view) {
                return Condition.notOk("nobody is there");
            }

            @Override
            public @Nullable String absence(IdleView view) {
                return "it rejoins";
            }
        };
    }

    private static NodeViews idleViews(ServerNode node) {
        return new NodeViews(node.loop(), node.core().node(), List.of(idleProbe()));
    }
}
