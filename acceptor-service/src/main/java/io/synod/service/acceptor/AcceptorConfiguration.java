package io.synod.service.acceptor;

import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_FREE_BYTES_MIN;

import io.synod.boot.endpoint.RejoinEndpoint;
import io.synod.boot.endpoint.ScrubEndpoint;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.ServerNode;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The meters and the endpoints of a node's acceptor. A replica imports them too. */
@Configuration(proxyBeanMethods = false)
@Import({RejoinEndpoint.class, ScrubEndpoint.class})
public class AcceptorConfiguration {

    @Bean
    AcceptorMetrics acceptorMetrics(ServerNode node, PropertyValues properties) {
        return new AcceptorMetrics(node.views(), node.acceptor(), properties.get(ACCEPTOR_FREE_BYTES_MIN));
    }
}
