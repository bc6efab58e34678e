package io.synod.proposer.service;

import io.synod.cluster.Ranges;
import io.synod.config.NodeDescription;
import io.synod.config.PaxosProperties;
import io.synod.node.NodeIdentity;
import io.synod.observability.NodeViews;
import io.synod.proposer.Proposer;
import io.synod.proposer.ProposerSettings;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.membership.Memberships;
import io.synod.runtime.EventLoop;
import io.synod.runtime.Node;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The proposer's part of a node: the role, and what it shows. A replica imports it too. */
@Configuration(proxyBeanMethods = false)
public class ProposerConfiguration {

    private static final Logger log = LoggerFactory.getLogger(ProposerConfiguration.class);
    /** One less than may be undecided: that one is for a change of members, which must not wait for the others (rules M2, M25). */
    private static final int INSTANCES_IN_FLIGHT_MAX = Memberships.ALPHA - 1;

    @Bean
    Proposer proposer(NodeDescription description, PaxosProperties properties, NodeIdentity identity) {
        if (properties.proposer().instancesInFlightMax() > INSTANCES_IN_FLIGHT_MAX) {
            log.warn("paxos.proposer.instances-in-flight-max is '{}' and counts as {}: no more may be undecided",
                    properties.proposer().instancesInFlightMax(), INSTANCES_IN_FLIGHT_MAX);
        }
        return new Proposer(settings(description, properties), identity.incarnation(), identity.newRandom());
    }

    @Bean
    ProposerProbe proposerProbe(Proposer proposer) {
        return new ProposerProbe(proposer);
    }

    @Bean
    MembersEndpoint membersEndpoint(EventLoop loop, Node node, Proposer proposer) {
        return new MembersEndpoint(loop, node, proposer);
    }

    @Bean
    ProposerStatusLogger proposerStatusLogger(NodeDescription description) {
        return new ProposerStatusLogger(description.id());
    }

    @Bean
    ProposerMetrics proposerMetrics(NodeViews views, ProposerProbe proposerProbe) {
        return new ProposerMetrics(views, proposerProbe);
    }

    static ProposerSettings settings(NodeDescription description, PaxosProperties properties) {
        PaxosProperties.Proposer own = properties.proposer();
        ProposerSettings.Timing timing = ProposerSettings.Timing.DEFAULT.withIntervals(
                properties.timing().heartbeatInterval().toNanos(),
                properties.timing().leaderTimeout().toNanos());
        ProposerSettings.Batching batching = new ProposerSettings.Batching(description.valueBytesMax(),
                ProposerSettings.Batching.batchBytes(description.datagramBytesMax()),
                within("max-values-per-instance", own.maxValuesPerInstance(), 1, ProtocolLimits.VALUES_MAX));
        int bytesInFlightMax = within("bytes-in-flight-max", own.bytesInFlightMax().toBytes(), 1 << 10, 1 << 30);
        ProposerSettings.Window window = ProposerSettings.Window.DEFAULT
                .withInstancesMax(Math.min(INSTANCES_IN_FLIGHT_MAX,
                        within("instances-in-flight-max", own.instancesInFlightMax(), 1, 1 << 16)))
                .withPartialInstancesMax(
                        within("partial-instances-in-flight-max", own.partialInstancesInFlightMax(), 1, 1 << 16))
                .withBytes(Math.min(ProposerSettings.Window.DEFAULT.bytesMin(), bytesInFlightMax), bytesInFlightMax);
        ProposerSettings.Queue queue = ProposerSettings.Queue.DEFAULT.with(
                within("queued-entries-max", own.queuedEntriesMax(), 1, 1 << 24),
                within("queued-bytes-max", own.queuedBytesMax().toBytes(), description.valueBytesMax(), 1 << 30));
        return ProposerSettings.of(description.id(), description.layout(), description.quorums())
                .withSessionLimits(description.sessionLimits())
                .withTiming(timing)
                .withBatching(batching)
                .withWindow(window)
                .withQueue(queue)
                // Where it only follows from paxos.quorum.trim, it shrinks with the learners as that does.
                .withChanges(new ProposerSettings.Changes(Memberships.ALPHA,
                        properties.quorum().trimMin() == null ? 1 : description.trimMin()));
    }

    private static int within(String name, long value, long min, long max) {
        return (int) Ranges.within("paxos.proposer." + name, value, min, max);
    }
}
