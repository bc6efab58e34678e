package io.synod.cli.remote;

import io.synod.acceptor.view.AcceptorView;
import io.synod.client.view.ClientView;
import io.synod.health.ServiceView;
import io.synod.learner.view.LearnerView;
import io.synod.proposer.ProposerView;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.response.HistoryStatus;
import io.synod.response.NodeDescriptor;
import io.synod.response.NodeDescriptor.ClusterInfo;
import io.synod.response.NodeDescriptor.KeyInfo;
import io.synod.response.NodeDescriptor.LevelRange;
import io.synod.response.NodeDescriptor.MembersInfo;
import io.synod.response.NodeDescriptor.NodeInfo;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A node's response to {@code GET /actuator/paxos}, with the view of each role as its record. Thread-safe. */
public final class NodeView {

    /** The view of a node that gave none. It has no role, and its texts and lists are empty. */
    public static final NodeView NONE = new NodeView(MissingNode.getInstance());

    private static final MembersInfo NO_MEMBERS =
            new MembersInfo(0, List.of(), List.of(), List.of(), Map.of(), List.of());

    private final JsonNode json;
    private final NodeDescriptor descriptor;
    private final @Nullable AcceptorView acceptor;
    private final @Nullable ProposerView proposer;
    private final @Nullable LearnerView learner;
    private final @Nullable ClientView client;

    public NodeView(JsonNode json) {
        this.json = json;
        descriptor = ResponseReader.read(json, NodeDescriptor.class);
        acceptor = role(descriptor, RoleType.ACCEPTOR, AcceptorView.class);
        proposer = role(descriptor, RoleType.PROPOSER, ProposerView.class);
        learner = role(descriptor, RoleType.LEARNER, LearnerView.class);
        client = role(descriptor, RoleType.CLIENT, ClientView.class);
    }

    /** Returns null also for a role that has failed to give its view, since the node then sends a text. */
    private static <T extends Record> @Nullable T role(NodeDescriptor descriptor, RoleType role, Class<T> type) {
        return ResponseReader.readPart(descriptor.roles().get(NodeDescriptor.keyOf(role)), type);
    }

    public boolean isNone() {
        return json.isMissingNode();
    }

    /** Returns the response in the form from which health is judged, which keeps the states of later versions. */
    public ServiceView fields() {
        return pointer -> json.at(pointer).asString("");
    }

    public NodeDescriptor descriptor() {
        return descriptor;
    }

    public NodeInfo node() {
        return descriptor.node();
    }

    public ClusterInfo cluster() {
        return descriptor.cluster();
    }

    /** Returns the members; none, with the number 0, if the node does not say. */
    public MembersInfo members() {
        return Objects.requireNonNullElse(cluster().members(), NO_MEMBERS);
    }

    public @Nullable KeyInfo keys() {
        return descriptor.transport().keys();
    }

    public @Nullable AcceptorView acceptor() {
        return acceptor;
    }

    public @Nullable ProposerView proposer() {
        return proposer;
    }

    public @Nullable LearnerView learner() {
        return learner;
    }

    /** Returns null without a learner. */
    public @Nullable Holding holding() {
        HistoryStatus history = descriptor.history();
        return history == null ? null : HoldingLines.read(history.holding().iterator());
    }

    /** Returns null without a learner, and for a learner in memory. */
    public HistoryStatus.@Nullable ScrubStatus scrub() {
        HistoryStatus history = descriptor.history();
        return history == null ? null : history.scrub();
    }

    public @Nullable ClientView client() {
        return client;
    }

    /** Returns the highest protocol level that the node speaks; 0 if it does not say. */
    public int highestLevel() {
        LevelRange levels = node().levels();
        return levels == null ? 0 : levels.highest();
    }

    /** Returns whether the node has an acceptor whose status is {@code VOTING}. */
    public boolean isVoting() {
        return acceptor != null && acceptor.status() == AcceptorBeacon.Status.VOTING;
    }

    /** Returns what the node's log takes over from former ones, as the node is configured; null for nothing. */
    public @Nullable Continuation continuation() {
        String text = cluster().continues();
        return text == null || text.isEmpty() ? null : Continuation.parse(text);
    }
}
