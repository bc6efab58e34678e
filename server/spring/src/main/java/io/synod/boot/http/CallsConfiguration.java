package io.synod.boot.http;

import static io.synod.cluster.property.PaxosProperties.ALLOWED_ORIGINS;
import static io.synod.cluster.property.PaxosProperties.CLIENT_SERVICES;
import static io.synod.cluster.property.PaxosProperties.LEARNER_PEERS;

import io.synod.boot.endpoint.ContinueEndpoint;
import io.synod.boot.endpoint.LocalCalls;
import io.synod.boot.endpoint.PaxosEndpoint;
import io.synod.boot.jwt.JwtSettings;
import io.synod.boot.jwt.JwtVerifier;
import io.synod.cluster.ClusterAddresses;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.ServerNode;
import io.synod.node.access.TokenRegistry;
import io.synod.node.access.TokenVerifier;
import io.synod.node.api.Api;
import io.synod.node.http.Binding;
import io.synod.node.http.CallTable;
import io.synod.node.http.Guard;
import io.synod.node.http.ServedNode;
import io.synod.node.part.HttpTokens;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.report.NodeReport;
import io.synod.udp.address.PeerAddress;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The handlers of the table of calls, and the endpoints that every node has. JMX needs no web server. */
@Configuration(proxyBeanMethods = false)
@Import({PaxosEndpoint.class, ContinueEndpoint.class})
public class CallsConfiguration {

    @Bean
    CallTable callTable() {
        return Api.TABLE;
    }

    /** The declared type is the interface, so that Spring loads no class of Nimbus unless an issuer is configured. */
    @Bean
    @Nullable
    TokenVerifier jwtVerifier(PropertyValues properties, ServerNode node) {
        JwtSettings settings = JwtSettings.of(properties);
        return settings == null ? null
                : new JwtVerifier(settings, () -> Instant.ofEpochMilli(node.clock().presentMillis()));
    }

    @Bean
    Guard httpGuard(PropertyValues properties, ObjectProvider<TokenVerifier> verifier) {
        return Guard.ofService(HttpTokens.inForce(properties) ? new TokenRegistry(properties, System::nanoTime) : null,
                verifier.getIfAvailable(), properties.get(ALLOWED_ORIGINS), hosts(properties));
    }

    /** @param own the handlers that this service gives to calls whose entries have none */
    @Bean
    LocalCalls localCalls(CallTable table, ServerNode node, NodeReport report, Guard guard,
            ObjectProvider<Subscribers> subscribers, ObjectProvider<Binding> own) {
        ServedNode served = new ServedNode(node, report, guard.tickets(), subscribers.getIfAvailable());
        return new LocalCalls(table, table.bind(served, own.stream().toList()));
    }

    /** Where the configuration says that nodes of the cluster are. */
    private static List<String> hosts(PropertyValues properties) {
        List<String> hosts = new ArrayList<>();
        ClusterAddresses.of(properties).addresses().values()
                .forEach(address -> hosts.add(address.host()));
        properties.get(CLIENT_SERVICES).forEach(service -> hosts.add(PeerAddress.parse(service).host()));
        for (String peer : properties.get(LEARNER_PEERS)) {
            hosts.add(String.valueOf(URI.create(peer.strip()).getHost()));
        }
        return hosts;
    }
}
