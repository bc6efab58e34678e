package io.synod.learner.service;

import io.synod.cluster.ConfigurationException;
import io.synod.cluster.Ranges;
import io.synod.cluster.ServiceCalls;
import io.synod.cluster.SpokenLevels;
import io.synod.config.NodeDescription;
import io.synod.config.PaxosProperties;
import io.synod.config.PaxosProperties.Storage;
import io.synod.http.ProblemJson;
import io.synod.http.TicketController;
import io.synod.http.Tickets;
import io.synod.learner.Learner;
import io.synod.learner.LearnerRecovery;
import io.synod.learner.LearnerSettings;
import io.synod.learner.SuspectLog;
import io.synod.learner.log.DeliveredLog;
import io.synod.learner.log.LogWatch;
import io.synod.learner.service.checkpoint.CheckpointController;
import io.synod.learner.service.checkpoint.LogStateController;
import io.synod.learner.service.peer.CatchUpClient;
import io.synod.learner.service.peer.PeerController;
import io.synod.learner.service.peer.PeerMembership;
import io.synod.learner.service.peer.PeerSeals;
import io.synod.learner.storage.CheckpointStore;
import io.synod.learner.storage.Checkpoints;
import io.synod.learner.storage.DurableLearnerStore;
import io.synod.learner.storage.LearnerStore;
import io.synod.learner.storage.MemoryLearnerStore;
import io.synod.learner.storage.Retention;
import io.synod.node.NodeIdentity;
import io.synod.observability.KeyProbe;
import io.synod.observability.NodeViews;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.runtime.EventLoop;
import io.synod.runtime.Node;
import io.synod.runtime.StoreUnusableException;
import io.synod.storage.CommitTimes;
import io.synod.storage.DiskWatch;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.json.JsonMapper;

/**
 * The learner and what stands around it, for a learner service or a replica: the role, the delivered log, REST and
 * WebSocket, metrics, the trim endpoint. It needs {@link io.synod.node.NodeConfiguration} beside it.
 */
@Configuration(proxyBeanMethods = false)
@Import(LearnerWebSocketConfiguration.class)
public class LearnerConfiguration {

    /** Of about a megabyte each, in a process whose memory the retained log may nearly fill. */
    private static final int PAGES_MAX = 32;
    private static final int SUBSCRIBERS_MAX = 100_000;
    private static final long OTHERS_FIRST_BEACONS = 3;

    @Bean
    LearnerSettings learnerSettings(NodeDescription description, PaxosProperties properties) {
        PaxosProperties.Learner learner = properties.learner();
        Ranges.atLeast("paxos.learner.trim-every", learner.trimEvery(), 1);
        Ranges.atLeast("paxos.learner.trim-every-bytes", learner.trimEveryBytes().toBytes(), 1);
        return LearnerSettings.of(description.id(), description.layout(), description.quorums())
                .withTiming(
                        properties.timing().heartbeatInterval().toNanos(),
                        properties.timing().learnerLease().toNanos())
                .withCatchUp(learner.catchUp())
                .withStoring(LearnerSettings.Storing.MEMORY.withDurable(learner.storage() == Storage.DURABLE))
                .withTrim(trim(description, properties));
    }

    private static LearnerSettings.Trim trim(NodeDescription description, PaxosProperties properties) {
        PaxosProperties.Learner learner = properties.learner();
        PaxosProperties.Acceptor acceptor = properties.acceptor();
        // Only a learner that was told to trim is refused with more than half of what acceptors store.
        long every = Math.min(learner.trimEvery(), acceptor.instancesMax() / 2);
        long everyBytes = Math.min(learner.trimEveryBytes().toBytes(), acceptor.bytesMax() / 2);
        long slack = Math.min(LearnerSettings.Trim.NEVER.slackInstances(), every / 2);
        // Where every learner may ask, one does, and acceptors show the others in their beacons that it was done.
        long beacons = learner.canTrim() == null ? OTHERS_FIRST_BEACONS * description.id() : 0;
        return new LearnerSettings.Trim(learner.mayTrim(), every, everyBytes, slack,
                learner.excludeAfter().toNanos(), beacons * properties.timing().heartbeatInterval().toNanos());
    }

    @Bean
    CommitTimes learnerCommitTimes() {
        return new CommitTimes();
    }

    @Bean(destroyMethod = "close")
    LearnerStore learnerStore(NodeDescription description, PaxosProperties properties, NodeIdentity identity,
            CommitTimes learnerCommitTimes) {
        PaxosProperties.Retention retention = properties.learner().retention();
        return switch (properties.learner().storage()) {
            case DURABLE -> new DurableLearnerStore(
                    NodeDescription.learnerDirectory(properties),
                    StoreIdentity.draw(description.cluster().name(), RoleType.LEARNER, description.id(),
                            identity.drawStorageId(), identity.secureRandom()),
                    new Retention(retention.instances(), retention.bytes().toBytes(), retention.age().toMillis()),
                    System::currentTimeMillis,
                    learnerCommitTimes,
                    properties.cluster().continuation());
            case MEMORY -> new MemoryLearnerStore(identity.drawStorageId());
        };
    }

    @Bean
    Learner learnerRole(LearnerSettings learnerSettings, LearnerStore learnerStore, NodeIdentity identity) {
        LearnerRecovery recovery = learnerStore.recover();
        try {
            return new Learner(learnerSettings, recovery, identity.newRandom());
        } catch (IllegalArgumentException e) {
            throw new StoreUnusableException("the store in " + learnerStore.state().directory()
                    + " is damaged, and what is left of it is not used: " + e.getMessage(), e);
        }
    }

    @Bean
    LearnerStoreReports learnerStoreReports(Learner learner, LearnerStore learnerStore, EventLoop loop,
            Checkpoints checkpoints, NodeIdentity identity) {
        LearnerStoreReports reports = new LearnerStoreReports(learner, loop, checkpoints, identity.secureRandom());
        learnerStore.attach(reports);
        return reports;
    }

    @Bean
    DiskWatch learnerDiskWatch(Learner learner, LearnerStore learnerStore, PaxosProperties properties, EventLoop loop,
            DeliveredLog log) {
        return new DiskWatch("paxos.learner.free-bytes-min", "the learner delivers nothing more",
                learnerStore::freeBytes, properties.learner().freeBytesMin().toBytes(),
                nearlyFull -> loop.execute((_, _) -> {
                    learner.diskNearlyFull(nearlyFull);
                    log.pause(nearlyFull ? Learner.DISK_NEARLY_FULL : null);
                }));
    }

    @Bean
    LearnerStoreProbe learnerStoreProbe(LearnerStore learnerStore) {
        return new LearnerStoreProbe(learnerStore);
    }

    /** Where applications' checkpoints are; nowhere in memory. */
    @Bean
    Checkpoints checkpoints(PaxosProperties properties, Learner learner, LearnerStore learnerStore,
            ObjectProvider<DeliveredLog> log) {
        long freeBytesMin = properties.learner().freeBytesMin().toBytes();
        return new Checkpoints(properties.learner().storage() == Storage.DURABLE
                ? new CheckpointStore(NodeDescription.learnerDirectory(properties).resolve(CheckpointStore.DIRECTORY),
                        properties.learner().checkpointsKept(), () -> log.getObject().logId(),
                        () -> learnerStore.freeBytes() - freeBytesMin, System::currentTimeMillis,
                        properties.cluster().continuation())
                : null);
    }

    @Bean
    CheckpointController checkpointController(DeliveredLog log, LearnerStore learnerStore, Checkpoints checkpoints) {
        return new CheckpointController(log, learnerStore, checkpoints);
    }

    @Bean
    LogStateController logStateController(DeliveredLog log, LearnerStore learnerStore, Checkpoints checkpoints) {
        return new LogStateController(log, learnerStore, checkpoints);
    }

    /** The role is made before, since what its store recovers is where the log continues. */
    @Bean
    DeliveredLog deliveredLog(PaxosProperties properties, Learner learner, LearnerStore learnerStore,
            Checkpoints checkpoints) {
        PaxosProperties.Learner own = properties.learner();
        DeliveredLog log = new DeliveredLog(own.memoryInstances(), own.memoryBytes().toBytes(), learnerStore,
                checkpoints);
        Continuation former = properties.cluster().continuation();
        // Until acceptors name the new log, what is there is the former one's.
        log.nameLog(former != null && !learner.logId().isKnown() && learnerStore.stored() > 0
                ? former.log()
                : learner.logId());
        log.takesOver(former);
        SuspectLog suspect = learner.suspectLog();
        if (suspect != null) {
            log.stop(suspect.text(), true);
        }
        return log;
    }

    /** A node that has failed delivers nothing more, and its readers must not take the log for one that is merely idle. */
    @Bean
    InitializingBean deliveredLogEndsWithItsNode(EventLoop loop, DeliveredLog log) {
        return () -> loop.whenEnded(() -> {
            Throwable failure = loop.failure();
            if (failure != null) {
                log.stop("the learner has failed: " + failure.getMessage(), log.isSuspect());
            }
        });
    }

    @Bean
    TrimRequests trimRequests(Learner learner) {
        return new TrimRequests(learner);
    }

    @Bean
    ReadPoints readPoints(Learner learner) {
        return new ReadPoints(learner);
    }

    @Bean
    PositionController positionController(EventLoop loop, Learner learner, ReadPoints readPoints, DeliveredLog log) {
        return new PositionController(loop, learner, readPoints, log);
    }

    /** The node has the keys, and is made after this. */
    @Bean
    PeerSeals peerSeals(ObjectProvider<KeyProbe> keys, NodeDescription description, NodeIdentity identity) {
        return new PeerSeals(() -> keys.getObject().ring(), description.clusterId(), identity.secureRandom());
    }

    @Bean
    PeerMembership peerMembership(ObjectProvider<Node> node) {
        return new PeerMembership(() -> node.getObject().memberships(), SpokenLevels.ofThisProcess());
    }

    @Bean
    CatchUpClient catchUp(Learner learner, ObjectProvider<EventLoop> loop, NodeDescription description,
            PaxosProperties properties, Checkpoints checkpoints, ServiceCalls calls, PeerSeals peerSeals,
            PeerMembership peerMembership, ObjectProvider<Node> node) {
        // A wrong address ends the start.
        var _ = description.learnerPeers(properties, List.of());
        return new CatchUpClient(learner, loop::getObject,
                () -> description.learnerPeers(properties, node.getObject().memberships().learners()), calls,
                checkpoints, peerSeals, peerMembership);
    }

    @Bean
    PeerController peerController(DeliveredLog log, LearnerStore learnerStore, Checkpoints checkpoints,
            PeerSeals peerSeals, PeerMembership peerMembership) {
        return new PeerController(log, learnerStore, checkpoints, peerSeals, peerMembership);
    }

    @Bean
    LearnerOutputs learnerOutputs(Learner learner, DeliveredLog log, LearnerStore learnerStore, TrimRequests trims,
            ReadPoints readPoints, CatchUpClient catchUp) {
        return new LearnerOutputs(learner, log, learnerStore, trims, readPoints, catchUp);
    }

    @Bean
    LearnerProbe learnerProbe(Learner learner, NodeDescription description) {
        return new LearnerProbe(learner, description.quorums());
    }

    @Bean
    LearnerMetrics learnerMetrics(NodeViews views, LearnerProbe probe, DeliveredLog log, Subscribers subscribers,
            ReadPoints readPoints, CommitTimes learnerCommitTimes, LearnerStore learnerStore,
            PaxosProperties properties) {
        return new LearnerMetrics(views, probe, log, subscribers, readPoints, learnerCommitTimes, learnerStore,
                properties.learner().freeBytesMin().toBytes());
    }

    @Bean
    TrimEndpoint trimEndpoint(EventLoop loop, TrimRequests trims, NodeDescription description,
            LearnerSettings learnerSettings, Node node) {
        // No acceptor takes a learner for gone before its lease is over.
        long goneNanos = Math.max(learnerSettings.trim().goneNanos(), learnerSettings.leaseNanos());
        return new TrimEndpoint(loop, trims, description.id(),
                () -> node.memberships().newest().layout().learners(),
                Duration.ofNanos(goneNanos));
    }

    @Bean
    BackupEndpoint backupEndpoint(NodeDescription description, PaxosProperties properties, DeliveredLog log,
            LearnerStore learnerStore, Checkpoints checkpoints) throws IOException {
        return new BackupEndpoint(description.cluster().name(), description.id(),
                NodeDescription.learnerDirectory(properties), log, learnerStore, checkpoints);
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
    SubmissionController submissionController(PaxosProperties properties, ServiceCalls calls) {
        return new SubmissionController(ClientServices.parse(properties.learner().clientServices()), calls);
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
    Subscribers subscribers(DeliveredLog log, PaxosProperties properties) {
        PaxosProperties.Learner learner = properties.learner();
        Ranges.within("paxos.learner.subscribers-max", learner.subscribersMax(), 1, SUBSCRIBERS_MAX);
        if (learner.subscriberSilenceMax().toMillis() < 2 * TimeUnit.NANOSECONDS.toMillis(Subscriber.PING_NANOS)) {
            throw new ConfigurationException("paxos.learner.subscriber-silence-max", learner.subscriberSilenceMax(),
                    "must be 30s or more, twice the time between two pings");
        }
        return new Subscribers(log, new LogWatch(log), learner.subscribersMax());
    }
}
