package io.synod.node.proposer;

import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_STORAGE;
import static io.synod.cluster.property.PaxosProperties.BATCH_INTERVAL_PER_CLIENT;
import static io.synod.cluster.property.PaxosProperties.BYTES_IN_FLIGHT_MAX;
import static io.synod.cluster.property.PaxosProperties.INSTANCES_IN_FLIGHT_MAX;
import static io.synod.cluster.property.PaxosProperties.PARTIAL_INSTANCES_IN_FLIGHT_MAX;
import static io.synod.cluster.property.PaxosProperties.QUEUED_BYTES_MAX;
import static io.synod.cluster.property.PaxosProperties.QUEUED_ENTRIES_MAX;
import static io.synod.cluster.property.PaxosProperties.QUORUM_TRIM_MIN;
import static io.synod.cluster.property.PaxosProperties.VALUES_PER_INSTANCE_MAX;
import static io.synod.cluster.property.PaxosProperties.VALUE_BYTES_MAX;

import io.synod.cluster.SpokenLevels;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.cluster.property.StorageKind;
import io.synod.logging.Logger;
import io.synod.node.part.NodeCore;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.NodeIdentity;
import io.synod.node.part.RolePart;
import io.synod.node.status.RoleProbe;
import io.synod.proposer.Proposer;
import io.synod.proposer.ProposerView;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Levels;
import io.synod.protocol.membership.Memberships;
import io.synod.runtime.OutputSink;
import io.synod.udp.address.PeerDirectory;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The proposer of a node, which has no store. Thread-safe. */
public record ProposerPart(MemberCalls members, LeaderCalls leader, RoleProbe<ProposerView> probe, OutputSink outputs)
        implements RolePart {

    private static final Logger log = Logger.of(ProposerPart.class);

    /**
     * One undecided instance is kept free for a change of members, which must not wait for the others (rules M2, M25).
     */
    private static final int UNDECIDED_MAX = Memberships.ALPHA - 1;

    public static ProposerPart of(NodeCore core, Proposer role, PeerDirectory peers, LeavingLearners.Survey survey) {
        OutputSink statusLogger =
                new ProposerStatusLogger(core.description().id(), core.statusLog(ProposerStatusLogger.class));
        MemberCalls members = new MemberCalls(core, role, peers, new LeavingLearners(survey,
                core.description().properties().get(ACCEPTOR_STORAGE) == StorageKind.DURABLE));
        LeaderCalls leader = new LeaderCalls(core, role);
        return new ProposerPart(members, leader, new ProposerProbe(role),
                OutputSink.toAll(List.of(statusLogger, leader)));
    }

    /**
     * Makes the proposer, before its node exists.
     *
     * @throws ConfigurationException if its queue could not hold the largest value
     */
    public static Proposer newRole(NodeDescription description, NodeIdentity identity) {
        int configured = description.properties().get(INSTANCES_IN_FLIGHT_MAX);
        if (configured > UNDECIDED_MAX) {
            log.warn("{} is '{}' and counts as {}: no more may be undecided", INSTANCES_IN_FLIGHT_MAX, configured,
                    UNDECIDED_MAX);
        }
        return new Proposer(settings(description), identity.incarnation(), identity.newRandom());
    }

    static ProposerSettings settings(NodeDescription description) {
        PropertyValues properties = description.properties();
        ProposerSettings.Timing timing = ProposerSettings.Timing.DEFAULT.withIntervals(
                description.timing().heartbeatInterval().toNanos(), description.timing().leaderTimeout().toNanos());
        ProposerSettings.Batching batching = new ProposerSettings.Batching(description.valueBytesMax(),
                ProposerSettings.Batching.batchBytes(description.datagramBytesMax()),
                properties.get(VALUES_PER_INSTANCE_MAX),
                TimeUnit.NANOSECONDS.convert(properties.get(BATCH_INTERVAL_PER_CLIENT)));
        ProposerSettings.Window window = ProposerSettings.Window.DEFAULT
                .withInstancesMax(Math.min(UNDECIDED_MAX, properties.get(INSTANCES_IN_FLIGHT_MAX)))
                .withPartialInstancesMax(properties.get(PARTIAL_INSTANCES_IN_FLIGHT_MAX))
                .withBytesMax(properties.get(BYTES_IN_FLIGHT_MAX).intValue());
        long queuedBytesMin = properties.find(QUEUED_BYTES_MAX) == null ? description.valueBytesMax() : 0;
        int queuedBytesMax = (int) Math.max(queuedBytesMin, description.buffers().of(properties, QUEUED_BYTES_MAX));
        if (queuedBytesMax < description.valueBytesMax()) {
            throw QUEUED_BYTES_MAX.refuse(queuedBytesMax + " bytes",
                    "must be " + VALUE_BYTES_MAX + " or more, " + description.valueBytesMax() + " bytes here");
        }
        return ProposerSettings.of(description.id(), description.layout(), description.quorums())
                .withSessionLimits(description.sessionLimits())
                .withTiming(timing)
                .withBatching(batching)
                .withWindow(window)
                .withQueue(ProposerSettings.Queue.DEFAULT.with(properties.get(QUEUED_ENTRIES_MAX), queuedBytesMax))
                // A minimum that nobody has set by its own property shrinks with the learners.
                .withChanges(new ProposerSettings.Changes(Memberships.ALPHA,
                        properties.find(QUORUM_TRIM_MIN) == null ? 1 : description.trimMin(),
                        SpokenLevels.ofThisProcess().speaks(Levels.FLOOR)));
    }
}
