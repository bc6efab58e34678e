package io.synod.client.service;

import io.synod.client.ClientSettings;
import io.synod.http.ApiPageConfiguration;
import io.synod.http.ProblemJson;
import io.synod.http.TicketController;
import io.synod.http.Tickets;
import io.synod.node.ServerNode;
import io.synod.service.NodeConfiguration;
import io.synod.submission.ByteBudget;
import io.synod.submission.ValueSubmissions;
import java.time.Duration;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.json.JsonMapper;

/** The calls that submit values through a node's client, and the client's meters. */
@Configuration(proxyBeanMethods = false)
@Import({NodeConfiguration.class, ApiPageConfiguration.class, SubmitWebSocketConfiguration.class})
class ClientConfiguration {

    /** Time for an outcome that falls at the deadline to come out of the loop. */
    private static final Duration OUTCOME_MARGIN = Duration.ofSeconds(2);

    @Bean
    ClientSettings clientSettings(ServerNode node) {
        return node.client().settings();
    }

    @Bean
    ValueSubmissions valueSubmissions(ServerNode node) {
        return node.client().submissions();
    }

    @Bean
    ClientMetrics clientMetrics(ValueSubmissions submissions, ServerNode node) {
        return new ClientMetrics(submissions, node.views(), node.client().probe());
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
