package io.synod.client.service;

import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.cluster.ConfigurationException;
import io.synod.cluster.Ranges;
import io.synod.config.NodeDescription;
import io.synod.config.PaxosProperties;
import io.synod.http.ApiPageConfiguration;
import io.synod.http.ProblemJson;
import io.synod.http.TicketController;
import io.synod.http.Tickets;
import io.synod.learner.LearnerSettings;
import io.synod.node.NodeConfiguration;
import io.synod.node.NodeIdentity;
import io.synod.observability.NodeViews;
import io.synod.protocol.SessionLimits;
import io.synod.runtime.EventLoop;
import io.synod.submission.ByteBudget;
import io.synod.submission.ValueSubmissions;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.json.JsonMapper;

/** The client's role and what is around it. */
@Configuration(proxyBeanMethods = false)
@Import({NodeConfiguration.class, ApiPageConfiguration.class, SubmitWebSocketConfiguration.class})
class ClientConfiguration {

    /** Time for an outcome that falls at the deadline to come out of the loop. */
    private static final Duration OUTCOME_MARGIN = Duration.ofSeconds(2);

    @Bean
    ClientSettings clientSettings(NodeDescription node, PaxosProperties properties) {
        PaxosProperties.Client client = properties.client();
        Ranges.within("paxos.client.proposer", client.proposer(), 0, node.layout().proposers() - 1);
        Ranges.within("paxos.client.window", client.window(), 1, SessionLimits.FLOOR.windowMax());
        Ranges.within("paxos.client.window-bytes", client.windowBytes().toBytes(), 1, Integer.MAX_VALUE);
        Ranges.within("paxos.client.queue-values-max", client.queueValuesMax(), 1, Integer.MAX_VALUE / 2);
        Ranges.within("paxos.client.queue-bytes-max", client.queueBytesMax().toBytes(), 1, Integer.MAX_VALUE);
        Ranges.positive("paxos.client.deadline", client.deadline());
        if (client.idleAfter().isNegative()) {
            throw new ConfigurationException(
                    "paxos.client.idle-after", client.idleAfter(), "must be a time such as 5s, or 0 for never");
        }
        Ranges.positive("paxos.client.resend-min", client.resendMin());
        if (client.resendMax().compareTo(client.resendMin()) < 0) {
            throw new ConfigurationException(
                    "paxos.client.resend-max",
                    client.resendMax(),
                    "must be paxos.client.resend-min or more, " + client.resendMin() + " here");
        }
        LearnerSettings learner = LearnerSettings.ofClient(node.layout(), node.quorums())
                .withTiming(
                        properties.timing().heartbeatInterval().toNanos(),
                        properties.timing().learnerLease().toNanos());
        return ClientSettings.of(node.layout(), node.quorums())
                .withLearner(learner)
                .withLeaderTimeoutNanos(properties.timing().leaderTimeout().toNanos())
                .withProposer(client.proposer())
                .withWindow(client.window(), client.windowBytes().toBytes())
                .withQueue(client.queueValuesMax(), client.queueBytesMax().toBytes())
                .withDatagramBytesMax(node.datagramBytesMax())
                .withValueBytesMax(node.valueBytesMax())
                .withDeadlineNanos(client.deadline().toNanos())
                .withIdleNanos(client.idleAfter().isZero() ? Long.MAX_VALUE : client.idleAfter().toNanos())
                .withResendNanos(client.resendMin().toNanos(), client.resendMax().toNanos());
    }

    @Bean
    Client client(ClientSettings settings, NodeIdentity identity) {
        return new Client(settings, identity.newRandom());
    }

    @Bean
    ValueSubmissions valueSubmissions(Client client, ObjectProvider<EventLoop> loop) {
        return new ValueSubmissions(client, loop::getObject);
    }

    @Bean
    ClientStatusLogger clientStatusLogger() {
        return new ClientStatusLogger();
    }

    @Bean
    ClientProbe clientProbe(Client client, NodeDescription node) {
        return new ClientProbe(client, node.quorums());
    }

    @Bean
    ClientMetrics clientMetrics(ValueSubmissions submissions, NodeViews views, ClientProbe probe) {
        return new ClientMetrics(submissions, views, probe);
    }

    /** What bodies may take that have no outcome yet. */
    @Bean
    ByteBudget byteBudget(ClientSettings settings) {
        return new ByteBudget(settings.queueBytesMax());
    }

    @Bean
    Submitters submitters(ValueSubmissions submissions, ClientSettings settings) {
        return new Submitters(submissions::submit, settings.queueValuesMax(), settings.queueBytesMax());
    }

    @Bean
    TicketController ticketController(Tickets tickets) {
        return new TicketController(tickets);
    }

    @Bean
    ServletRegistrationBean<ValuesServlet> valuesServlet(
            ValueSubmissions submissions, ClientSettings settings, ByteBudget budget, JsonMapper mapper) {
        Duration wait = Duration.ofNanos(settings.deadlineNanos()).plus(OUTCOME_MARGIN);
        PostedValues posted = new PostedValues(submissions::submit);
        return new ServletRegistrationBean<>(new ValuesServlet(
                posted::submit, settings.valueBytesMax(), budget, wait, new ProblemJson(mapper)),
                ValuesServlet.PATH);
    }
}
