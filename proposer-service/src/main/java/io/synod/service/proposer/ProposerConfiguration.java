package io.synod.service.proposer;

import io.synod.boot.endpoint.MembersEndpoint;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The meters and the endpoint of a node's proposer. A replica imports them too. */
@Configuration(proxyBeanMethods = false)
@Import({MembersEndpoint.class, ProposerMetrics.class})
public class ProposerConfiguration {}
