package io.synod.cli.remote;

import io.synod.health.Survey;
import io.synod.learner.view.LearnerView;
import io.synod.proposer.ProposerView;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Continuation;
import io.synod.udp.address.PeerAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A node, where it was asked, and what it said.
 *
 * @param udp where its datagrams go
 * @param http where it answers over HTTP
 * @param answer what came from there; it has no view if another node answered
 */
public record NodeResponse(NodeId node, PeerAddress udp, PeerAddress http, Survey.Answer<NodeView> answer) {

    /** Returns the node's response to {@code GET /actuator/paxos}; {@link NodeView#NONE} if it gave none. */
    public NodeView view() {
        NodeView view = answer.view();
        return view == null ? NodeView.NONE : view;
    }

    /** Returns whether the node has said how it is. */
    public boolean hasView() {
        return answer.view() != null;
    }

    /** Returns whether the node is known to give no answer at all, not even a refusal. */
    public boolean isSilent() {
        return answer.status() == 0 && answer.problem() != null;
    }

    boolean leads() {
        ProposerView proposer = view().proposer();
        return proposer != null && proposer.isLeader();
    }

    /** Returns whether the node's learner follows the log, and can give all that it has. */
    boolean serves() {
        LearnerView learner = view().learner();
        return answer.ready() && learner != null
                && (learner.state() == LearnerView.State.CURRENT || learner.state() == LearnerView.State.BEHIND)
                && Objects.toString(learner.detail(), "").isEmpty() && learner.damage() == null;
    }

    long delivered() {
        LearnerView learner = view().learner();
        return learner == null ? -1 : learner.delivered();
    }

    /** Returns what the node's log takes over from former ones, as the node is configured; null for nothing. */
    public @Nullable Continuation continuation() {
        return view().continuation();
    }
}
