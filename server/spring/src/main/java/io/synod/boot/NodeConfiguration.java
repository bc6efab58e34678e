package io.synod.boot;

import io.synod.boot.config.PaxosEnvironment;
import io.synod.boot.config.Restart;
import io.synod.boot.http.CallsConfiguration;
import io.synod.boot.http.HttpConfiguration;
import io.synod.boot.udp.FlowTransport;
import io.synod.boot.udp.UdpBatchInboundAdapter;
import io.synod.boot.udp.UdpBatchOutboundHandler;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.ServerNode;
import io.synod.node.api.OperatorApi;
import io.synod.node.http.Binding;
import io.synod.node.part.NodeDescription;
import io.synod.runtime.loop.EventLoop;
import io.synod.udp.UdpEndpoint;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.integration.channel.DirectChannel;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.messaging.MessageChannel;

/**
 * Binds a {@link ServerNode} to Spring. The node takes its properties from the environment, and its datagrams pass
 * through Spring Integration. A service imports this configuration, and adds HTTP and meters for the roles that it has.
 */
@Configuration(proxyBeanMethods = false)
@Import({NodeObservabilityConfiguration.class, CallsConfiguration.class, HttpConfiguration.class})
public class NodeConfiguration {

    @Bean
    PropertyValues paxosProperties(Environment environment) {
        return PaxosEnvironment.bind(environment);
    }

    @Bean
    NodeDescription nodeDescription(PropertyValues properties) {
        return NodeDescription.of(properties);
    }

    @Bean(destroyMethod = "close")
    UdpEndpoint udpEndpoint(NodeDescription description) {
        return new UdpEndpoint(description.udp());
    }

    @Bean
    UdpBatchInboundAdapter paxosInbound(UdpEndpoint endpoint,
            @Qualifier("paxosInboundChannel") MessageChannel paxosInboundChannel) {
        UdpBatchInboundAdapter adapter = new UdpBatchInboundAdapter(endpoint);
        adapter.setOutputChannel(paxosInboundChannel);
        adapter.setAutoStartup(false);
        return adapter;
    }

    @Bean
    UdpBatchOutboundHandler paxosOutbound(UdpEndpoint endpoint) {
        return new UdpBatchOutboundHandler(endpoint);
    }

    @Bean
    MessageChannel paxosInboundChannel() {
        return unloggedChannel();
    }

    @Bean
    MessageChannel paxosOutboundChannel() {
        return unloggedChannel();
    }

    /** A channel that may log would ask the logger's filters for each batch. */
    private static MessageChannel unloggedChannel() {
        DirectChannel channel = new DirectChannel();
        channel.setLoggingEnabled(false);
        return channel;
    }

    @Bean
    FlowTransport flowTransport(NodeDescription description, UdpEndpoint endpoint, UdpBatchInboundAdapter paxosInbound,
            @Qualifier("paxosOutboundChannel") MessageChannel paxosOutboundChannel) {
        return new FlowTransport(endpoint, ServerNode.peers(description), paxosInbound, paxosOutboundChannel);
    }

    @Bean
    ServerNode serverNode(NodeDescription description, FlowTransport transport, ObjectProvider<ServiceCalls> calls) {
        return ServerNode.open(description, transport, calls.getIfAvailable(ServiceCalls::plain));
    }

    @Bean
    EventLoop eventLoop(ServerNode node) {
        return node.loop();
    }

    @Bean
    IntegrationFlow paxosInboundFlow(UdpBatchInboundAdapter paxosInbound, EventLoop loop, FlowTransport transport) {
        paxosInbound.setEventLoop(loop);
        return IntegrationFlow.from(paxosInbound)
                .handle(new NodeInboundHandler(transport), endpoint -> endpoint.id("paxosNode"))
                .get();
    }

    @Bean
    IntegrationFlow paxosOutboundFlow(UdpBatchOutboundHandler paxosOutbound,
            @Qualifier("paxosOutboundChannel") MessageChannel paxosOutboundChannel) {
        return IntegrationFlow.from(paxosOutboundChannel)
                .handle(paxosOutbound, endpoint -> endpoint.id("paxosSocket"))
                .get();
    }

    @Bean
    NodeLifecycle nodeLifecycle(ServerNode node, UdpBatchInboundAdapter paxosInbound) {
        return new NodeLifecycle(node, paxosInbound);
    }

    @Bean
    NewLogHandlers newLogHandlers(ServerNode node, ObjectProvider<Restart> restart) {
        return new NewLogHandlers(node.newLogs(), restart.getIfAvailable());
    }

    @Bean
    Binding continueCall(NewLogHandlers handlers) {
        return new Binding(OperatorApi.CONTINUE, handlers::step);
    }

    @Bean
    Binding restoreCall(NewLogHandlers handlers) {
        return new Binding(OperatorApi.RESTORE, handlers::put);
    }
}
