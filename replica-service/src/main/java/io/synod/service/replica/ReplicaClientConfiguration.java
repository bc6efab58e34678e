package io.synod.service.replica;

import io.synod.boot.config.ActionLifecycle;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.ServerNode;
import io.synod.node.client.InProcessStreamCalls;
import io.synod.node.client.RemoteLearners;
import io.synod.node.client.ReplicaClient;
import io.synod.node.reading.StreamChecks;
import io.synod.service.client.SubmissionConfiguration;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.catalina.connector.Connector;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Has a replica take values itself, through a client in its own process. */
@Configuration(proxyBeanMethods = false)
@Import(SubmissionConfiguration.class)
class ReplicaClientConfiguration {

    /** The client starts right after the replica's node, and so stops right before it. */
    private static final int PHASE = Integer.MAX_VALUE / 2 + 2;

    @Bean
    ReplicaClient replicaClient(ServerNode node, ServiceCalls calls) {
        return new ReplicaClient(node.core().description(), node.placement(),
                new RemoteLearners(node.core(), calls, new InProcessStreamCalls(new StreamChecks(node.learner()))));
    }

    @Bean
    SubmissionConfiguration.Source submissionSource(ReplicaClient client) {
        return new SubmissionConfiguration.Source(client.part(), client.views());
    }

    @Bean
    SmartLifecycle replicaClientLifecycle(ReplicaClient client) {
        return new ActionLifecycle(PHASE, () -> {
            try {
                client.start();
            } catch (IOException e) {
                throw new UncheckedIOException("the replica's client cannot open a UDP socket", e);
            }
        }, client::close);
    }

    /**
     * The second port gets the address, limits and TLS of the first, which only the factory itself can give to a
     * connector.
     */
    @Bean
    @ConditionalOnProperty("paxos.client.http-port")
    TomcatServletWebServerFactory webServerWithSecondPort(PropertyValues properties) {
        return new TomcatServletWebServerFactory() {
            @Override
            public WebServer getWebServer(ServletContextInitializer... initializers) {
                Connector second = new Connector(getProtocol());
                second.setThrowOnFailure(true);
                customizeConnector(second);
                second.setPort(properties.get(PaxosProperties.CLIENT_HTTP_PORT));
                addAdditionalConnectors(second);
                return super.getWebServer(initializers);
            }
        };
    }
}
