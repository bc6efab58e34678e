package io.synod.service.learner;

import static io.synod.cluster.property.PaxosProperties.SUBSCRIBERS_MAX;
import static io.synod.cluster.property.PaxosProperties.VALUE_BYTES_MAX;

import io.synod.boot.config.ActionLifecycle;
import io.synod.boot.config.ClientServices;
import io.synod.boot.endpoint.BackupEndpoint;
import io.synod.boot.endpoint.RepairEndpoint;
import io.synod.boot.endpoint.ScrubEndpoint;
import io.synod.boot.endpoint.TrimEndpoint;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.ServerNode;
import io.synod.node.api.SubmitApi;
import io.synod.node.http.Binding;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.sharing.Resource;
import io.synod.node.status.StoreProbe;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;

/** The WebSocket, the meters and the endpoints of a node's learner. A replica imports them too. */
@Configuration(proxyBeanMethods = false)
@Import({LearnerWebSocketConfiguration.class, ConnectionConfiguration.class, ScrubEndpoint.class, RepairEndpoint.class,
        TrimEndpoint.class, BackupEndpoint.class, LearnerMetrics.class, HistoryMetrics.class, ConsumerMetrics.class})
public class LearnerConfiguration {

    @Bean
    LearnerPart learnerPart(ServerNode node) {
        return node.learner();
    }

    /** The node closes its log. */
    @Bean(destroyMethod = "")
    DeliveredLog deliveredLog(LearnerPart learner) {
        return learner.log();
    }

    @Bean
    StoreProbe learnerStoreProbe(LearnerPart learner) {
        return learner.storeProbe();
    }

    /** Callers that wait for a read index are answered first of all, so that the web server need not wait for them. */
    @Bean
    ApplicationListener<ContextClosedEvent> readIndexesEndFirst(LearnerPart learner) {
        return _ -> learner.calls().readIndexes().end("the service is about to end");
    }

    /** A replica takes values itself. */
    @Bean
    @ConditionalOnProperty(name = "paxos.role", havingValue = "learner", matchIfMissing = true)
    Binding relayedValueCall(ClientServices services, ServiceCalls calls, PropertyValues properties,
            ServerNode node) {
        return new Binding(SubmitApi.VALUE, relay(services, calls, properties, node)::submit);
    }

    @Bean
    @ConditionalOnProperty(name = "paxos.role", havingValue = "learner", matchIfMissing = true)
    Binding relayedAppendCall(ClientServices services, ServiceCalls calls, PropertyValues properties,
            ServerNode node) {
        return new Binding(SubmitApi.APPEND, relay(services, calls, properties, node)::append);
    }

    private static SubmissionRelay relay(ClientServices services, ServiceCalls calls, PropertyValues properties,
            ServerNode node) {
        int valueBytesMax = Math.toIntExact(properties.get(VALUE_BYTES_MAX));
        node.sharing().pool(Resource.BODY_BYTES).setLimit(SubmissionRelay.checkedBytesMax(valueBytesMax), () -> 0);
        return new SubmissionRelay(services, calls, valueBytesMax);
    }

    @Bean
    Subscribers subscribers(DeliveredLog log, PropertyValues properties, ServerNode node) {
        Subscribers subscribers = new Subscribers(log, new LogWatch(log), properties.get(SUBSCRIBERS_MAX));
        subscribers.setLimits(node.sharing());
        return subscribers;
    }

    /** Subscribers are told of the stop first of all, so that the web server need not wait for them. */
    @Bean
    SmartLifecycle subscribersEndFirst(Subscribers subscribers) {
        return new ActionLifecycle(SmartLifecycle.DEFAULT_PHASE, () -> {}, subscribers::close);
    }
}
