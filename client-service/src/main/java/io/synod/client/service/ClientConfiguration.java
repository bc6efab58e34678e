package io.synod.client.service;

import io.synod.http.ApiPageConfiguration;
import io.synod.http.TicketController;
import io.synod.http.Tickets;
import io.synod.node.ServerNode;
import io.synod.service.NodeConfiguration;
import jakarta.servlet.http.HttpServlet;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** A node whose only role is a client, and the calls that submit values through it. */
@Configuration(proxyBeanMethods = false)
@Import({NodeConfiguration.class, ApiPageConfiguration.class, SubmissionConfiguration.class})
class ClientConfiguration {

    @Bean
    SubmissionConfiguration.Source submissionSource(ServerNode node) {
        return new SubmissionConfiguration.Source(node.client(), node.views());
    }

    @Bean
    TicketController ticketController(Tickets tickets) {
        return new TicketController(tickets);
    }

    @Bean
    ServletRegistrationBean<HttpServlet> valuesServlet(SubmissionConfiguration.Posts posts) {
        return new ServletRegistrationBean<>(posts.servlet(), SubmissionConfiguration.PATH,
                SubmissionConfiguration.APPENDS_PATH);
    }
}
