package io.synod.cli.shared;

import io.synod.health.Survey;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Continuation;
import io.synod.udp.PeerAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A node, where it was asked, and what it said.
 *
 * @param udp where its datagrams go
 * @param http where it answers over HTTP
 * @param answer what came from there; it has no view if another node answered
 */
public record Sighting(NodeId node, PeerAddress udp, PeerAddress http, Survey.Answer<JsonNode> answer) {

    private static final List<String> FOLLOWS_THE_LOG = List.of("CURRENT", "BEHIND");

    /** Returns the node's answer to {@code GET /actuator/paxos}; missing if it gave none. */
    public JsonNode view() {
        JsonNode view = answer.view();
        return view == null ? MissingNode.getInstance() : view;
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
        return view().at("/roles/proposer/state").asString("").equals("LEADER");
    }

    /** Returns whether the node's learner follows the log, and can give all that it has. */
    boolean serves() {
        JsonNode learner = view().at("/roles/learner");
        return answer.ready() && FOLLOWS_THE_LOG.contains(learner.path("state").asString(""))
                && learner.path("detail").asString("").isEmpty() && !learner.has("damage");
    }

    long delivered() {
        return view().at("/roles/learner/delivered").asLong(-1);
    }

    /** Returns what the node's log takes over from former ones, as the node is configured; null for nothing. */
    public @Nullable Continuation continuation() {
        String text = view().at("/cluster/continues").asString("");
        return text.isEmpty() ? null : Continuation.parse(text);
    }
}
