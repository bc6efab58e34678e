package io.synod.service.proposer;

import io.synod.boot.endpoint.MembersEndpoint;
import io.synod.node.ServerNode;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The meters and the endpoint of a node's proposer. A replica imports them too. */
@Configuration(proxyBeanMethods = false)
@Import(MembersEndpoint.class)
public class ProposerConfiguration {

    @Bean
    ProposerMetrics proposerMetrics(ServerNode node) {
        return new ProposerMetrics(node.views(), node.proposer().probe());
    }
}
