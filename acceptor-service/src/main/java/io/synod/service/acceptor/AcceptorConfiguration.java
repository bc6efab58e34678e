package io.synod.service.acceptor;

import io.synod.boot.endpoint.RejoinEndpoint;
import io.synod.boot.endpoint.ScrubEndpoint;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The meters and the endpoints of a node's acceptor. A replica imports them too. */
@Configuration(proxyBeanMethods = false)
@Import({RejoinEndpoint.class, ScrubEndpoint.class, AcceptorMetrics.class})
public class AcceptorConfiguration {}
