package io.synod.boot;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.config.MeterFilter;
import io.synod.boot.config.ClientServices;
import io.synod.boot.logging.LineCounts;
import io.synod.boot.observability.HelpTexts;
import io.synod.boot.observability.Meters;
import io.synod.boot.observability.NodeHealth;
import io.synod.boot.observability.NodeMetrics;
import io.synod.node.ServerNode;
import io.synod.node.access.TokenVerifier;
import io.synod.node.part.NodeDescription;
import io.synod.node.report.NodeReport;
import io.synod.node.status.DatagramAccess;
import io.synod.node.status.StoreProbe;
import io.synod.response.Sickness;
import io.synod.runtime.loop.EventLoop;
import io.synod.udp.address.PeerAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.jackson.EndpointJsonMapper;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import tools.jackson.databind.json.JsonMapper;

/** Metrics, health and the report of a node. */
@Configuration(proxyBeanMethods = false)
class NodeObservabilityConfiguration {

    @Bean
    static MeterFilter paxosMeterTags(NodeDescription description) {
        return MeterFilter
                .commonTags(Tags.of("role", description.role().label(), "id", Integer.toString(description.id())));
    }

    @Bean
    static MeterFilter helpTexts() {
        return new HelpTexts();
    }

    @Bean
    NodeMetrics nodeMetrics(ServerNode node) {
        return new NodeMetrics(node.core(), node.transport().endpoint());
    }

    @Bean
    MeterBinder loggingMetrics() {
        return LineCounts.OF_PROCESS;
    }

    @Bean
    MeterBinder sicknessMetrics(ServerNode node) {
        return registry -> {
            for (Sickness.Cause cause : Sickness.Cause.values()) {
                new Meters(registry).gauge("paxos.member.sick", () -> {
                    Sickness now = node.health().sickness();
                    return now != null && now.is(cause) ? 1 : 0;
                }, "cause", cause.label());
            }
        };
    }

    /** Anyone may read the metrics, so they name no token. */
    @Bean
    MeterBinder sharingMetrics(ServerNode node) {
        return registry -> node.sharing().pools().forEach(pool -> {
            Meters meters = new Meters(registry);
            String[] tags = {"resource", pool.resource().tag()};
            meters.gauge("paxos.shared.used", pool::used, tags);
            meters.gauge("paxos.shared.limit", pool::limit, tags);
            meters.counter("paxos.shared.refused", pool::refused, tags);
        });
    }

    @Bean
    HealthIndicator loopHealthIndicator(EventLoop loop) {
        return NodeHealth.loop(loop);
    }

    @Bean
    HealthIndicator transportHealthIndicator(ServerNode node) {
        return NodeHealth.transport(node.transport(), node.core().keys());
    }

    /** {@code datagrams} in {@code /actuator/info}. */
    @Bean
    InfoContributor datagramsInfoContributor(NodeDescription description, ServerNode node) {
        return info -> info.withDetail("datagrams",
                DatagramAccess.of(node.core().keys().ring(), description.udp().bind()));
    }

    @Bean
    HealthIndicator storageHealthIndicator(ServerNode node, ObjectProvider<StoreProbe> stores) {
        return NodeHealth.storage(node.views(), node.storage(), stores.orderedStream().toList());
    }

    @Bean
    HealthIndicator quorumHealthIndicator(ServerNode node) {
        return NodeHealth.quorum(node.views());
    }

    @Bean
    HealthIndicator membershipHealthIndicator(ServerNode node, ObjectProvider<TokenVerifier> verifier) {
        return NodeHealth.membership(node.views(), node.health(), verifier.getIfAvailable());
    }

    /** Shows whether this node can judge JWTs. Both gauges are 0 where it takes none. */
    @Bean
    MeterBinder providerMetrics(ObjectProvider<TokenVerifier> provider) {
        TokenVerifier verifier = provider.getIfAvailable();
        return registry -> {
            Meters meters = new Meters(registry);
            meters.gauge("paxos.security.jwt.keys.missing",
                    () -> verifier != null && verifier.outage() != null ? 1 : 0);
            meters.gauge("paxos.security.jwt.fetch.failing", () -> verifier != null && verifier.isCutOff() ? 1 : 0);
        };
    }

    @Bean
    HealthIndicator removalHealthIndicator(ServerNode node) {
        return NodeHealth.removal(node.views());
    }

    @Bean
    EndpointJsonMapper endpointJsonMapper() {
        JsonMapper withoutNulls = JsonMapper.builder().changeDefaultPropertyInclusion(
                inclusion -> inclusion.withValueInclusion(Include.NON_NULL).withContentInclusion(Include.NON_NULL))
                .build();
        return () -> withoutNulls;
    }

    @Bean
    ClientServices clientServices(ConfigurableEnvironment environment) {
        return new ClientServices(environment, System::nanoTime);
    }

    @Bean
    NodeReport nodeReport(ServerNode node, ClientServices clientServices, ObjectProvider<TokenVerifier> verifier) {
        return new NodeReport(node, () -> clientServices.get().stream().map(PeerAddress::toString).toList(),
                verifier.getIfAvailable());
    }

    /**
     * {@code stopping} in {@code /actuator/info} of a pod: whether the image's {@code before-stop} has announced a
     * stop. {@code synod status --ok-to-stop} does not count on such a member.
     */
    @Bean
    InfoContributor stoppingInfoContributor() {
        String file = System.getProperty("synod.stopping-file");
        return info -> {
            if (file != null) {
                info.withDetail("stopping", Files.exists(Path.of(file)));
            }
        };
    }
}
