package io.synod.proposer.service;

import io.synod.node.ServerNode;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The endpoint and the meters of a node's proposer. A replica imports them too. */
@Configuration(proxyBeanMethods = false)
public class ProposerConfiguration {

    @Bean
    MembersEndpoint membersEndpoint(ServerNode node) {
        return new MembersEndpoint(node.proposer().members());
    }

    @Bean
    ProposerMetrics proposerMetrics(ServerNode node) {
        return new ProposerMetrics(node.views(), node.proposer().probe());
    }
}
