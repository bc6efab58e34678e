package io.synod.node.client;

import static io.synod.cluster.property.PaxosProperties.CLIENT_DEADLINE;
import static io.synod.cluster.property.PaxosProperties.CLIENT_IDLE_AFTER;
import static io.synod.cluster.property.PaxosProperties.CLIENT_PROPOSER;
import static io.synod.cluster.property.PaxosProperties.CLIENT_QUEUE_BYTES_MAX;
import static io.synod.cluster.property.PaxosProperties.CLIENT_QUEUE_VALUES_MAX;
import static io.synod.cluster.property.PaxosProperties.CLIENT_RESEND_MAX;
import static io.synod.cluster.property.PaxosProperties.CLIENT_RESEND_MIN;
import static io.synod.cluster.property.PaxosProperties.CLIENT_WINDOW;
import static io.synod.cluster.property.PaxosProperties.CLIENT_WINDOW_BYTES;

import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.client.view.ClientView;
import io.synod.cluster.ClusterTiming;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.cluster.property.Ranges;
import io.synod.learner.setup.LearnerSettings;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.NodeIdentity;
import io.synod.node.part.RolePart;
import io.synod.node.status.RoleProbe;
import io.synod.protocol.NodeType;
import io.synod.runtime.Node;
import io.synod.runtime.OutputSink;
import io.synod.runtime.loop.EventLoop;
import io.synod.submission.StreamCalls;
import io.synod.submission.Submissions;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The client of a node, through which other threads submit values. Thread-safe. */
public record ClientPart(ClientSettings settings, Submissions submissions, RoleProbe<ClientView> probe)
        implements RolePart {

    /** @param learners gives the learners that are asked about streams and keys */
    public static ClientPart of(NodeDescription description, Node node, EventLoop loop, Client role,
            Supplier<List<StreamCalls>> learners) {
        ClientSettings settings = settings(description);
        Submissions submissions =
                new Submissions(role, loop, settings.deadlineNanos(), () -> node.memberships().logId(), learners);
        return new ClientPart(settings, submissions, new ClientProbe(role, description.quorums()));
    }

    /**
     * Makes the client, before its node exists.
     *
     * @throws ConfigurationException if its properties do not fit each other or the cluster
     */
    public static Client newRole(NodeDescription description, NodeIdentity identity) {
        return new Client(settings(description), identity.newRandom());
    }

    /**
     * Returns the settings that a node's properties give a client.
     *
     * @throws ConfigurationException if they do not fit each other or the cluster
     */
    public static ClientSettings settings(NodeDescription description) {
        PropertyValues properties = description.properties();
        ClusterTiming timing = description.timing();
        Duration idleAfter = properties.get(CLIENT_IDLE_AFTER);
        Duration resendMin = properties.get(CLIENT_RESEND_MIN);
        Duration resendMax = properties.get(CLIENT_RESEND_MAX);
        if (resendMax.compareTo(resendMin) < 0) {
            throw CLIENT_RESEND_MAX.refuse(resendMax.toMillis() + "ms",
                    "must be " + CLIENT_RESEND_MIN + " or more, " + resendMin.toMillis() + "ms here");
        }
        LearnerSettings learner = (description.role() == NodeType.REPLICA
                ? LearnerSettings.ofClientAt(description.id(), description.layout(), description.quorums())
                : LearnerSettings.ofClient(description.layout(), description.quorums()))
                .withTiming(timing.heartbeatInterval().toNanos(), timing.learnerLease().toNanos());
        return ClientSettings.of(description.layout(), description.quorums())
                .withLearner(description.buffers().fit(learner))
                .withLeaderTimeoutNanos(timing.leaderTimeout().toNanos())
                .withProposer(Ranges.within(CLIENT_PROPOSER.name(), properties.get(CLIENT_PROPOSER), 0,
                        description.layout().proposers() - 1))
                .withWindow(properties.get(CLIENT_WINDOW), properties.get(CLIENT_WINDOW_BYTES))
                .withQueue(properties.get(CLIENT_QUEUE_VALUES_MAX), properties.get(CLIENT_QUEUE_BYTES_MAX))
                .withDatagramBytesMax(description.datagramBytesMax())
                .withValueBytesMax(description.valueBytesMax())
                .withDeadlineNanos(properties.get(CLIENT_DEADLINE).toNanos())
                .withIdleNanos(idleAfter.isZero() ? Long.MAX_VALUE : idleAfter.toNanos())
                .withResendNanos(resendMin.toNanos(), resendMax.toNanos());
    }

    @Override
    public OutputSink outputs() {
        return OutputSink.toAll(List.of(submissions, new ClientStatusLogger()));
    }
}
