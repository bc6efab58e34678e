package io.synod.client.service;

import io.synod.client.ClientSettings;
import io.synod.node.client.ClientPart;
import io.synod.node.status.NodeViews;
import io.synod.submission.ByteBudget;
import io.synod.submission.Submissions;
import jakarta.servlet.http.HttpServlet;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.json.JsonMapper;

/**
 * The calls that submit values through a {@link ClientPart}, and the client's meters. A replica imports them too. Whoever imports
 * them gives a {@link Source}, and has the servlet of {@link Posts} answer {@code POST /api/values}.
 */
@Configuration(proxyBeanMethods = false)
@Import(SubmitWebSocketConfiguration.class)
public class SubmissionConfiguration {

    /** The path at which values are posted. */
    public static final String PATH = ValuesServlet.PATH;

    /** The path at which appends are posted. */
    public static final String APPENDS_PATH = ValuesServlet.APPENDS_PATH;

    /** Time for an outcome that falls at the deadline to come out of the loop. */
    private static final Duration OUTCOME_MARGIN = Duration.ofSeconds(2);

    /**
     * The client that takes the values.
     *
     * @param views the views of the node that runs the client
     */
    public record Source(ClientPart client, NodeViews views) {}

    /** Holds the servlet, which as a bean of its own Spring Boot would map to a path. */
    public record Posts(HttpServlet servlet) {}

    @Bean
    ClientSettings clientSettings(Source source) {
        return source.client().settings();
    }

    @Bean
    Submissions submissions(Source source) {
        return source.client().submissions();
    }

    @Bean
    ClientMetrics clientMetrics(Submissions submissions, Source source) {
        return new ClientMetrics(submissions, source.views(), source.client().probe());
    }

    /** What bodies may take that have no outcome yet. */
    @Bean
    ByteBudget byteBudget(ClientSettings settings) {
        return new ByteBudget(settings.queueBytesMax());
    }

    @Bean
    Submitters submitters(Submissions submissions, ClientSettings settings) {
        return new Submitters(submissions, submissions::submit, settings.queueValuesMax(), settings.queueBytesMax());
    }

    @Bean
    Posts posts(Submissions submissions, ClientSettings settings, ByteBudget budget, JsonMapper mapper) {
        Duration wait = Duration.ofNanos(settings.deadlineNanos()).plus(OUTCOME_MARGIN);
        return new Posts(new ValuesServlet(submissions::submitInTurn, submissions, settings.valueBytesMax(), budget,
                wait, mapper));
    }
}
