package io.synod.role;

import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the writes, messages and outputs that roles produce in a round of the event loop. Messages are sorted into
 * two lists: those that may be sent now, and those that must wait until everything written so far is durable (rule S2).
 * {@link Durability} chooses the list by the type of the message. Not thread-safe.
 */
public final class Effects {

    /**
     * A message and its destination. The destination is the sender's own node if the message is for another role of
     * that node.
     *
     * @param mayWait whether the node may hold the message back briefly; see {@link Effects#sendVote}
     */
    public record Outgoing(NodeId to, Message message, boolean mayWait) {}

    private final List<Write> writes = new ArrayList<>();
    private final List<Outgoing> now = new ArrayList<>();
    private final List<Outgoing> afterCommit = new ArrayList<>();
    private final List<Output> outputs = new ArrayList<>();
    private @Nullable Memberships memberships;

    /**
     * Sends a message, either at once or after all earlier writes are durable. {@link Durability} decides which, by the
     * type of the message.
     */
    public void send(NodeId to, Message message) {
        add(new Outgoing(to, message, false));
    }

    /** Sends a message to each of several nodes. */
    public void send(List<NodeId> to, Message message) {
        for (int i = 0; i < to.size(); i++) {
            send(to.get(i), message);
        }
    }

    /**
     * Sends a vote like any other message, unless {@code mayWait} is true. The node may then hold the vote back for a
     * few milliseconds, so that the next votes can share its datagram.
     */
    public void sendVote(NodeId to, Accepted vote, boolean mayWait) {
        add(new Outgoing(to, vote, mayWait));
    }

    private void add(Outgoing outgoing) {
        (Durability.of(outgoing.message()) == Durability.NOW ? now : afterCommit).add(outgoing);
    }

    /** Records a write; it becomes durable with the next group commit. */
    public void write(Write write) {
        writes.add(write);
    }

    /** Hands an output to the service. */
    public void output(Output output) {
        outputs.add(output);
    }

    /**
     * Makes the node use new memberships, because a log was formed, a change was decided, or the role changed to
     * another log.
     */
    public void adopt(Memberships newMemberships) {
        memberships = newMemberships;
    }

    /** Clears the memberships given to {@link #adopt}, once the node has adopted them. */
    public void adopted() {
        memberships = null;
    }

    /** The memberships last given to {@link #adopt}; null if there are none to adopt. */
    public @Nullable Memberships memberships() {
        return memberships;
    }

    public List<Write> writes() {
        return writes;
    }

    /** The messages that may be sent now. */
    public List<Outgoing> now() {
        return now;
    }

    /** Messages that wait until everything written before them is durable. */
    public List<Outgoing> afterCommit() {
        return afterCommit;
    }

    public List<Output> outputs() {
        return outputs;
    }

    public boolean isEmpty() {
        return writes.isEmpty() && now.isEmpty() && afterCommit.isEmpty() && outputs.isEmpty() && memberships == null;
    }

    /** Forgets everything recorded. */
    public void clear() {
        writes.clear();
        now.clear();
        afterCommit.clear();
        outputs.clear();
        memberships = null;
    }
}
