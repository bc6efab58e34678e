package io.synod.learner.service;

import static io.synod.cluster.PaxosProperties.CLIENT_SERVICES;
import static io.synod.cluster.PaxosProperties.LEARNER_FREE_BYTES_MIN;
import static io.synod.cluster.PaxosProperties.SUBSCRIBERS_MAX;
import static io.synod.cluster.PaxosProperties.SUBSCRIBER_SILENCE_MAX;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.synod.cluster.PropertyValues;
import io.synod.cluster.ServiceCalls;
import io.synod.http.ProblemJson;
import io.synod.http.TicketController;
import io.synod.http.Tickets;
import io.synod.learner.log.DeliveredLog;
import io.synod.learner.log.LogWatch;
import io.synod.node.ServerNode;
import io.synod.node.learner.Backups;
import io.synod.node.learner.LearnerPart;
import io.synod.node.status.StoreProbe;
import java.time.Duration;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.json.JsonMapper;

/** The REST calls, WebSocket, endpoints and meters of a node's learner. A replica imports them too. */
@Configuration(proxyBeanMethods = false)
@Import(LearnerWebSocketConfiguration.class)
public class LearnerConfiguration {

    /** A page has about a megabyte, in a process whose memory the retained log may nearly fill. */
    private static final int PAGES_MAX = 32;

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

    /** Callers that wait for a read point are answered first of all, so that the web server need not wait for them. */
    @Bean
    ApplicationListener<ContextClosedEvent> readPointsEndFirst(LearnerPart learner) {
        return _ -> learner.readPoints().end("the service is about to end");
    }

    @Bean
    CheckpointController checkpointController(LearnerPart learner) {
        return new CheckpointController(learner.log(), learner.store(), learner.checkpoints());
    }

    @Bean
    LogStateController logStateController(LearnerPart learner) {
        return new LogStateController(learner.log(), learner.store(), learner.checkpoints());
    }

    @Bean
    PositionController positionController(LearnerPart learner) {
        return new PositionController(learner.readPoints());
    }

    @Bean
    PeerController peerController(LearnerPart learner) {
        return new PeerController(learner.peerServer());
    }

    @Bean
    TrimEndpoint trimEndpoint(LearnerPart learner) {
        return new TrimEndpoint(learner.trims());
    }

    @Bean
    BackupEndpoint backupEndpoint(LearnerPart learner) {
        return new BackupEndpoint(learner.backups());
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    private interface WithoutNulls {}

    /** A file of a backup that has no checksum has no such member in JSON. */
    @Bean
    static JsonMapperBuilderCustomizer backupFilesWithoutNulls() {
        return builder -> builder.addMixIn(Backups.BackupFile.class, WithoutNulls.class);
    }

    @Bean
    LearnerMetrics learnerMetrics(ServerNode node, LearnerPart learner, Subscribers subscribers,
            PropertyValues properties) {
        return new LearnerMetrics(node.views(), learner.probe(), learner.log(), subscribers, learner.readPoints(),
                learner.commitTimes(), learner.store(), properties.get(LEARNER_FREE_BYTES_MIN));
    }

    @Bean
    PageLimit pageLimit() {
        return new PageLimit(PAGES_MAX);
    }

    @Bean
    WebMvcConfigurer learnerWebConfigurer(PageLimit pageLimit) {
        return new WebMvcConfigurer() {
            @Override
            public void addInterceptors(InterceptorRegistry registry) {
                registry.addInterceptor(pageLimit);
            }
        };
    }

    @Bean
    ValuesController valuesController(
            DeliveredLog log, Subscribers subscribers, PageLimit pageLimit, JsonMapper mapper) {
        ValueStream streams = new ValueStream(log, subscribers, new ValueJson(mapper), new ProblemJson(mapper));
        return new ValuesController(log, subscribers.watch(), pageLimit, streams);
    }

    @Bean
    SubmissionController submissionController(PropertyValues properties, ServiceCalls calls) {
        return new SubmissionController(ClientServices.parse(properties.get(CLIENT_SERVICES)), calls);
    }

    @Bean
    TicketController ticketController(Tickets tickets) {
        return new TicketController(tickets);
    }

    @Bean
    LearnerProblemAdvice learnerProblemAdvice() {
        return new LearnerProblemAdvice();
    }

    @Bean
    Subscribers subscribers(DeliveredLog log, PropertyValues properties) {
        Duration silenceMax = properties.get(SUBSCRIBER_SILENCE_MAX);
        if (silenceMax.compareTo(Duration.ofNanos(2 * Subscriber.PING_NANOS)) < 0) {
            throw SUBSCRIBER_SILENCE_MAX.refuse(silenceMax.toMillis() + "ms",
                    "must be 30s or more, twice the time between two pings");
        }
        return new Subscribers(log, new LogWatch(log), properties.get(SUBSCRIBERS_MAX));
    }
}
