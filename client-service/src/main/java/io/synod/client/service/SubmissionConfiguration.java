package io.synod.client.service;

import io.synod.client.ClientSettings;
import io.synod.node.client.ClientPart;
import io.synod.node.status.NodeViews;
import io.synod.protocol.LogId;
import io.synod.submission.ByteBudget;
import io.synod.submission.ConditionalAppends;
import io.synod.submission.StreamCalls;
import io.synod.submission.ValueSubmissions;
import jakarta.servlet.http.HttpServlet;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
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
     * @param views those of the node that runs it
     * @param learners gives those who are asked about streams
     * @param log gives the log that the cluster has now
     */
    public record Source(ClientPart client, NodeViews views, Supplier<List<StreamCalls>> learners,
            Supplier<LogId> log) {}

    /** Holds the servlet, which as a bean of its own Spring Boot would map to a path. */
    public record Posts(HttpServlet servlet) {}

    @Bean
    ClientSettings clientSettings(Source source) {
        return source.client().settings();
    }

    @Bean
    ValueSubmissions valueSubmissions(Source source) {
        return source.client().submissions();
    }

    @Bean
    ClientMetrics clientMetrics(ValueSubmissions submissions, Source source) {
        return new ClientMetrics(submissions, source.views(), source.client().probe());
    }

    /** What bodies may take that have no outcome yet. */
    @Bean
    ByteBudget byteBudget(ClientSettings settings) {
        return new ByteBudget(settings.queueBytesMax());
    }

    @Bean
    Submitters submitters(ValueSubmissions submissions, ClientSettings settings, Source source) {
        return new Submitters(submissions::submit, settings.queueValuesMax(), settings.queueBytesMax(),
                submitter -> new ConditionalAppends(submitter, source.learners(), source.log(),
                        settings.deadlineNanos()));
    }

    @Bean
    Posts posts(ValueSubmissions submissions, ClientSettings settings, ByteBudget budget, JsonMapper mapper,
            Source source) {
        Duration wait = Duration.ofNanos(settings.deadlineNanos()).plus(OUTCOME_MARGIN);
        PostedValues posted = new PostedValues(submissions::submit);
        ConditionalAppends appends =
                new ConditionalAppends(submissions::submit, source.learners(), source.log(), settings.deadlineNanos());
        return new Posts(new ValuesServlet(posted::submit, appends, settings.valueBytesMax(), budget, wait, mapper));
    }
}
