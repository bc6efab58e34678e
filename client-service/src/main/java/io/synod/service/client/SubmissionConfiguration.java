package io.synod.service.client;

import io.synod.client.ClientSettings;
import io.synod.node.ServerNode;
import io.synod.node.api.SubmitApi;
import io.synod.node.client.ClientPart;
import io.synod.node.http.Binding;
import io.synod.node.sharing.Resource;
import io.synod.node.status.NodeViews;
import io.synod.service.client.socket.SubmitWebSocketConfiguration;
import io.synod.service.client.socket.Submitters;
import io.synod.submission.Submissions;
import io.synod.submission.concurrent.ByteBudget;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * The calls that submit values through a {@link ClientPart}, and the client's meters. A replica imports them too.
 * The importing configuration gives a {@link Source}.
 */
@Configuration(proxyBeanMethods = false)
@Import({SubmitWebSocketConfiguration.class, ClientMetrics.class})
public class SubmissionConfiguration {

    /** Time for an outcome that falls at the deadline to come out of the loop. */
    private static final Duration OUTCOME_MARGIN = Duration.ofSeconds(2);

    /**
     * The client that takes the values.
     *
     * @param views the views of the node that runs the client
     */
    public record Source(ClientPart client, NodeViews views) {}

    @Bean
    ClientSettings clientSettings(Source source) {
        return source.client().settings();
    }

    @Bean
    Submissions submissions(Source source) {
        return source.client().submissions();
    }

    /** What bodies may take that have no outcome yet. */
    @Bean
    ByteBudget byteBudget(ClientSettings settings, ServerNode node) {
        ByteBudget budget = new ByteBudget(settings.queueBytesMax());
        node.sharing().pool(Resource.BODY_BYTES).setLimit(settings.queueBytesMax(), budget::taken);
        return budget;
    }

    @Bean
    Submitters submitters(Submissions submissions, ClientSettings settings, ServerNode node) {
        Submitters submitters = new Submitters(submissions, submissions::submit, settings.queueValuesMax(),
                settings.queueBytesMax());
        submitters.setLimits(node.sharing());
        return submitters;
    }

    @Bean
    SubmitHandlers submitHandlers(Submissions submissions, ClientSettings settings, ByteBudget budget) {
        Duration wait = Duration.ofNanos(settings.deadlineNanos()).plus(OUTCOME_MARGIN);
        return new SubmitHandlers(submissions::submitInBatch, submissions, settings.valueBytesMax(), budget, wait);
    }

    @Bean
    Binding valueCall(SubmitHandlers handlers) {
        return new Binding(SubmitApi.VALUE, handlers::value);
    }

    @Bean
    Binding appendCall(SubmitHandlers handlers) {
        return new Binding(SubmitApi.APPEND, handlers::append);
    }
}
