package io.synod.service.acceptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.synod.acceptor.view.AcceptorView;
import io.synod.boot.NodeConfiguration;
import io.synod.boot.observability.NodeMetrics;
import io.synod.node.ServerNode;
import io.synod.node.acceptor.Rejoins;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogId;
import io.synod.protocol.message.AcceptorBeacon.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.integration.autoconfigure.IntegrationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

class AcceptorConfigurationTests {

    @Configuration(proxyBeanMethods = false)
    @Import({NodeConfiguration.class, AcceptorConfiguration.class})
    static class Service {

        @Bean
        MeterRegistry meterRegistry(List<MeterFilter> filters) {
            MeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            filters.forEach(registry.config()::meterFilter);
            return registry;
        }
    }

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(IntegrationAutoConfiguration.class))
            .withUserConfiguration(Service.class)
            .withPropertyValues("paxos.role=acceptor", "paxos.id=0", "paxos.transport.port=0",
                    "paxos.acceptor.storage=memory");

    @TempDir
    private Path temporary;

    private ApplicationContextRunner durable(Path directory) {
        return runner.withPropertyValues("paxos.cluster.acceptor-count=1", "paxos.acceptor.storage=durable",
                "paxos.acceptor.data-directory=" + directory);
    }

    @Test
    void aDurableAcceptorComesBackToTheLogThatItVotedIn() {
        List<LogId> logs = new ArrayList<>();
        for (int run = 0; run < 2; run++) {
            durable(temporary).run(context -> {
                AcceptorView view = Objects.requireNonNull(context.getBean(ServerNode.class).views()
                        .current(context.getBean(ServerNode.class).acceptor().probe(), AcceptorView.class));
                assertThat(view.status()).isEqualTo(Status.VOTING);
                logs.add(view.logId());
                assertThat(Objects.requireNonNull(
                        context.getBean("storageHealthIndicator", HealthIndicator.class).health()).getDetails())
                        .containsEntry("engine", "wal").containsEntry("directory", temporary.toString())
                        .containsKeys("freeBytes", "usedBytes");
            });
        }
        assertThat(logs).hasSize(2).allMatch(logs.getFirst()::equals);
    }

    @Test
    void rejoinIsRefusedWithTheReasonWhereThereIsNothingToRejoin() {
        runner.run(context -> {
            Rejoins rejoins = context.getBean(ServerNode.class).acceptor().rejoins();
            assertThatThrownBy(rejoins::rejoin)
                    .hasMessageContaining("acceptor 0 cannot rejoin: its log is being formed")
                    .isInstanceOfSatisfying(ProblemException.class,
                            refusal -> assertThat(refusal.status()).isEqualTo(409));
            assertThat(rejoins.standing().status()).isEqualTo(Status.FORMING);
        });
    }

    @Test
    void metersHaveTheNamesOfTheDesign() {
        runner.withPropertyValues("paxos.cluster.acceptor-count=1").run(context -> {
            PrometheusMeterRegistry registry = context.getBean(PrometheusMeterRegistry.class);
            context.getBean(AcceptorMetrics.class).bindTo(registry);
            String scrape = registry.scrape();
            for (String name : List.of("promises_total", "accepts_total", "preemptions_total", "repeats_total",
                    "trimmed_instance", "stored_instances", "commit_seconds_count")) {
                assertThat(scrape).contains("\npaxos_acceptor_" + name + "{");
            }
            assertThat(scrape).contains("paxos_acceptor_voting{id=\"0\",role=\"acceptor\"} 1.0");
            context.getBean(NodeMetrics.class).bindTo(registry);
            assertThat(registry.scrape()).contains("paxos_cluster_acceptors{id=\"0\",role=\"acceptor\"} 1.0");
        });
    }
}
