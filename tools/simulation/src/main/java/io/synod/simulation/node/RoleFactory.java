package io.synod.simulation.node;

import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.client.ClientSettings;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerSettings;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Continuation;
import io.synod.role.Role;
import io.synod.runtime.Node;
import io.synod.runtime.setup.NodeSettings;
import io.synod.simulation.check.TrimCheck;
import io.synod.simulation.option.ClusterOptions;
import io.synod.simulation.option.Options;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.Host;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes the roles of each host, configured by the options of the run. */
public final class RoleFactory {

    /** How many bytes of values an acceptor stores. */
    public static final long STORED_BYTES_MAX = 64L << 20;

    /** So few that acceptors read much back from their stores. */
    private static final long CACHED_BYTES_MAX = 16 << 10;

    /** How many heartbeat intervals a leader may be silent, as by default. */
    private static final int LEADER_TIMEOUT_BEATS = 6;

    private static final int CANDIDACY_BEATS = 120;
    private static final long OTHERS_FIRST_BEATS = 3;
    /** How long acceptors remember a learner that is silent. */
    static final long LEASE_NANOS = 3_000_000_000L;
    private static final long LEARNER_WINDOW_BYTES = 1 << 20;
    /** Soon, so that members can change often. */
    private static final long TAKE_OVER_NANOS = 500_000_000L;
    private static final int CLIENT_QUEUE_MAX = 1_000;
    private static final int CLIENT_QUEUE_TIGHT_MAX = 50;
    private static final int PROPOSER_QUEUE_TIGHT_MAX = 12;
    private static final int WAITING_TIGHT_MAX = 200;
    private static final int SNAPSHOT_SLICE_TIGHT_BYTES = 100;
    private static final int UNSTORED_MAX = 4_096;
    private static final int UNSTORED_TIGHT_MAX = 8;

    private final Options options;
    private final ClusterOptions cluster;
    private final Roles roles;
    private final Map<NodeId, ClusterLayout> startedAnew = new HashMap<>();
    private @Nullable Continuation continuation;
    /** The members with which the present log begins. */
    private ClusterLayout founders;
    private int formingLevel;
    private boolean raisesLevel;
    private final Map<NodeId, Continuation> misconfigured = new HashMap<>();

    public RoleFactory(Options options, Roles roles) {
        this.options = options;
        this.cluster = options.cluster();
        this.roles = roles;
        this.founders = cluster.layout();
        this.formingLevel = options.members().formingLevel();
    }

    /** Returns a factory that keeps the present configuration of every node. */
    public RoleFactory copy() {
        RoleFactory copy = new RoleFactory(options, roles);
        copy.startedAnew.putAll(startedAnew);
        copy.misconfigured.putAll(misconfigured);
        copy.continuation = continuation;
        copy.founders = founders;
        copy.formingLevel = formingLevel;
        copy.raisesLevel = raisesLevel;
        return copy;
    }

    /** What the log takes over from former ones; null for nothing. */
    public @Nullable Continuation continuation() {
        return continuation;
    }

    /** Nodes that start from now on are configured for another log, which takes {@code former} over. */
    public void continueWith(Continuation former, int level, ClusterLayout members) {
        formingLevel = level;
        founders = members;
        continuation = former;
        startedAnew.clear();
    }

    /** Proposers that start from now on raise a low protocol level (rule M27). Those of release 0.7.0 do not. */
    public void raiseLevel() {
        raisesLevel = true;
    }

    /** From its next start on a node is configured to take over more than the others do. Returns what corrects that. */
    public Runnable misconfigure(NodeId node) {
        Continuation right = Objects.requireNonNull(continuation);
        misconfigured.put(node, new Continuation(right.log(), right.instance() + 1, right.earlier()));
        return () -> misconfigured.remove(node);
    }

    /** What a node is configured to take over; null for nothing. */
    public @Nullable Continuation continuationOf(NodeId node) {
        return misconfigured.containsKey(node) ? misconfigured.get(node) : continuation;
    }

    /** The bounds of a node. */
    public NodeSettings.Bounds bounds() {
        NodeSettings.Bounds defaults = NodeSettings.Bounds.DEFAULT;
        return cluster.tight()
                ? new NodeSettings.Bounds(
                        2 * cluster.clients() + 2,
                        16,
                        defaults.reassemblyBytesMax(),
                        defaults.localMessagesMax(),
                        WAITING_TIGHT_MAX,
                        64 << 10,
                        4)
                : defaults;
    }

    /** How many values wait in a producer of a client at most. */
    int clientQueueMax() {
        return cluster.tight() ? CLIENT_QUEUE_TIGHT_MAX : CLIENT_QUEUE_MAX;
    }

    /** How many bytes wait in a learner at most. */
    long learnerWindowBytesMax() {
        return LEARNER_WINDOW_BYTES + ProtocolLimits.MESSAGE_BYTES_MAX;
    }

    /** What acceptors go by when they trim. */
    public TrimCheck.Limits trims() {
        return new TrimCheck.Limits(founders.learnerIds(),
                Math.min(cluster.trimQuorum(), founders.learnerIds().count()),
                cluster.learnerMemory() ? Math.max(1, cluster.trimMin()) : cluster.trimMin(), LEASE_NANOS,
                cluster.storedInstancesMax(), STORED_BYTES_MAX, continuation == null ? 0 : continuation.instance());
    }

    /** The roles of a configured node. */
    public HostedRoles configured(
            NodeType type, int id, long incarnation, AcceptorRecovery acceptorRecovery, LearnerRecovery learnerRecovery,
            SeededRandom random) {
        boolean replica = type == NodeType.REPLICA;
        return new HostedRoles(
                replica || type == NodeType.ACCEPTOR
                        ? roles.acceptor(acceptor(id), acceptorRecovery, random.fork("acceptor"))
                        : null,
                replica || type == NodeType.PROPOSER
                        ? roles.proposer(proposer(id), incarnation, random.fork("proposer"))
                        : null,
                replica || type == NodeType.LEARNER
                        ? roles.learner(learner(id), learnerRecovery, random.fork("learner"))
                        : null,
                null);
    }

    /** The node on a host, with its roles. */
    public Node node(NodeSettings settings, List<Role> hosted, Host host, SeededRandom random) {
        return roles.node(settings, hosted, host, host, host, random);
    }

    /** The roles of a client. */
    public HostedRoles client(int index, SeededRandom random) {
        return new HostedRoles(
                null, null, null, roles.client(client(index), random.fork("client")));
    }

    /**
     * An acceptor, a learner or a replica is started anew, to be added: from then on it knows the present members and
     * itself.
     */
    public void startsAnew(NodeType type, int id, ClusterLayout members) {
        startedAnew.put(NodeId.of(type, id), with(type, id, members));
    }

    private static ClusterLayout with(NodeType type, int id, ClusterLayout members) {
        return switch (type) {
            case ACCEPTOR -> new ClusterLayout(members.acceptorIds().with(id), members.proposerIds(),
                    members.learnerIds(), false);
            case LEARNER -> new ClusterLayout(members.acceptorIds(), members.proposerIds(),
                    members.learnerIds().with(id), false);
            case PROPOSER -> new ClusterLayout(members.acceptorIds(), members.proposerIds().with(id),
                    members.learnerIds(), false);
            case REPLICA -> new ClusterLayout(members.acceptorIds().with(id), members.proposerIds().with(id),
                    members.learnerIds().with(id), true);
            default -> members;
        };
    }

    /** The cluster as a node is configured: one that is to be added knows the members and itself. */
    public ClusterLayout layoutOf(NodeType type, int id) {
        return type == NodeType.CLIENT ? founders
                : startedAnew.getOrDefault(NodeId.of(type, id), with(type, id, founders));
    }

    public Quorums quorumsOf(NodeType type, int id) {
        return quorumsOf(layoutOf(type, id));
    }

    public Quorums quorumsOf(ClusterLayout layout) {
        return layout.acceptorIds().equals(cluster.layout().acceptorIds()) ? cluster.quorums()
                : Quorums.majority(layout.acceptorIds().count());
    }

    AcceptorSettings acceptor(int id) {
        NodeType type = cluster.layout().acceptor(id).type();
        ClusterLayout layout = layoutOf(type, id);
        // It may be configured with fewer learners than there were at first.
        int learners = layout.learnerIds().count();
        return AcceptorSettings.of(id, layout, quorumsOf(type, id))
                .withTrimQuorum(Math.min(cluster.trimQuorum(), learners), Math.min(cluster.trimMin(), learners))
                .withTiming(cluster.heartbeatNanos(), LEASE_NANOS)
                .withDatagramBytesMax(cluster.datagramBytesMax())
                .withStored(cluster.storedInstancesMax(), STORED_BYTES_MAX)
                .withCachedBytes(cluster.tight() ? 0 : CACHED_BYTES_MAX)
                .withContinuation(continuationOf(NodeId.of(type, id)))
                .withFormingLevel(formingLevel);
    }

    ProposerSettings proposer(int id) {
        NodeType type = cluster.layout().proposer(id).type();
        ProposerSettings settings = ProposerSettings.of(id, layoutOf(type, id), quorumsOf(type, id));
        long beat = cluster.heartbeatNanos();
        return settings.withSessionLimits(cluster.sessionLimits())
                .withTiming(new ProposerSettings.Timing(
                        beat,
                        LEADER_TIMEOUT_BEATS * beat,
                        CANDIDACY_BEATS * beat,
                        settings.timing().retryNanosMin(),
                        settings.timing().retryNanosMax()))
                .withBatching(new ProposerSettings.Batching(
                        cluster.valueBytesMax(),
                        ProposerSettings.Batching.batchBytes(cluster.datagramBytesMax()),
                        cluster.valuesPerInstanceMax(),
                        settings.batching().intervalNanosPerClient()))
                .withQueue(
                        cluster.tight()
                                ? new ProposerSettings.Queue(PROPOSER_QUEUE_TIGHT_MAX, 2 * cluster.valueBytesMax(), 4)
                                : settings.queue())
                .withWindow(settings.window().withInstancesMax(cluster.inFlightMax()))
                .withChanges(new ProposerSettings.Changes(
                        Math.max(options.members().distance(), cluster.inFlightMax()),
                        Math.max(1, cluster.trimMin()), raisesLevel));
    }

    private LearnerSettings learner(int id) {
        NodeType type = cluster.layout().learner(id).type();
        boolean trims = cluster.trimEvery() > 0 && (id == 0 || cluster.allTrim());
        return LearnerSettings.of(id, layoutOf(type, id), quorumsOf(type, id))
                .withSessionFloor(cluster.sessionFloor())
                .withLeaseNanos(LEASE_NANOS)
                .withWindow(cluster.learnerWindow(), LEARNER_WINDOW_BYTES)
                .withTrim(
                        trims
                                ? new LearnerSettings.Trim(
                                        true, cluster.trimEvery(), Long.MAX_VALUE, cluster.trimSlack(),
                                        Math.max(1, cluster.excludeNanos()),
                                        OTHERS_FIRST_BEATS * id * cluster.heartbeatNanos(), TAKE_OVER_NANOS)
                                : LearnerSettings.Trim.NEVER.withTakeOverNanos(TAKE_OVER_NANOS))
                .withCatchUp(cluster.layout().learners() + options.members().spareLearners() > 1)
                .withStoring(new LearnerSettings.Storing(
                        options.hasDisk(id),
                        cluster.snapshotInstances(),
                        options.learnerFaults().history().snapshotBytes(),
                        cluster.tight() ? SNAPSHOT_SLICE_TIGHT_BYTES
                                : LearnerSettings.Storing.MEMORY.snapshotSliceBytes(),
                        cluster.tight() ? UNSTORED_TIGHT_MAX : UNSTORED_MAX,
                        // The store gathers for a second until some megabytes wait, so long values need more room.
                        Math.max(LEARNER_WINDOW_BYTES, 10L * cluster.valueBytesMax())));
    }

    private ClientSettings client(int index) {
        List<NodeId> proposers = founders.proposerNodes();
        return ClientSettings.of(founders, quorumsOf(founders))
                .withLearner(LearnerSettings.ofClient(founders, quorumsOf(founders))
                        .withSessionFloor(cluster.sessionFloor())
                        .withLeaseNanos(LEASE_NANOS)
                        .withWindow(cluster.learnerWindow(), LEARNER_WINDOW_BYTES))
                .withProposer(proposers.get(index % proposers.size()).id())
                .withQueue(clientQueueMax(), 8 << 20)
                .withProducers(cluster.producers())
                .withWindow(cluster.clientWindow(), 1 << 20)
                .withDatagramBytesMax(cluster.datagramBytesMax())
                .withValueBytesMax(cluster.valueBytesMax())
                .withDeadlineNanos(options.load().deadlineNanos())
                .withIdleNanos(options.load().idleNanos());
    }
}
