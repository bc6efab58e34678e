package io.synod.proposer;

import io.synod.proposer.queue.SubmitQueue;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.message.Forward;
import io.synod.protocol.message.ForwardRefused;
import io.synod.protocol.message.LeaderHint;
import io.synod.protocol.message.Submit;
import io.synod.protocol.message.SubmitRefused;
import io.synod.role.Effects;
import io.synod.role.MonotonicTime;
import io.synod.role.Sender;
import org.jspecify.annotations.Nullable;

/**
 * Handles the entries that clients submit, directly or through another proposer. A leader queues or refuses them. Any
 * other proposer forwards the entries to the known leader, or refuses them. Entries that another proposer has forwarded
 * are not forwarded again. This class also forwards the entries that were still queued when a leadership ended.
 */
final class SubmitHandler {

    /** The maximum number of bytes of queued entries that are forwarded to the next leader. */
    private static final int LEFTOVER_BYTES_MAX = 1 << 20;

    private ProposerSettings settings;
    private final Election election;
    private final SubmitQueue queue;
    private long leftoverUntilNanos = MonotonicTime.NO_DEADLINE;
    private long rejections;
    private long forwarded;

    SubmitHandler(ProposerSettings settings, Election election, SubmitQueue queue) {
        this.settings = settings;
        this.election = election;
        this.queue = queue;
    }

    /** Switches to the settings of a new membership. */
    void use(ProposerSettings members) {
        settings = members;
    }

    /** Queues or refuses a submit while this proposer leads. {@code open} tells whether the acceptors have room. */
    void onSubmitToLeader(Sender from, Submit submit, boolean open, long nowNanos, Effects out) {
        NodeId client = from.node();
        SubmitRefused.Reason refusal = isTooLarge(submit)
                ? SubmitRefused.Reason.TOO_LARGE
                : offer(submit.logId(), from.incarnation(), submit.entries(), open, nowNanos);
        if (refusal != null) {
            refuse(client, submit.attempt(), refusal, settings.id(), out);
        }
    }

    /**
     * Queues entries, or returns why they are refused. Entries for another log are refused with {@code NO_LEADER}. Such
     * entries must not be queued, because a session of the other log may have the same id as a session of this log.
     */
    private SubmitRefused.@Nullable Reason offer(LogId logId, long client, Bytes entries, boolean open, long nowNanos) {
        return logId.equals(election.logId())
                ? queue.offer(client, entries, open, nowNanos)
                : SubmitRefused.Reason.NO_LEADER;
    }

    /** Handles a submit while this proposer does not lead. The submit is forwarded to the leader, or refused. */
    void onSubmitElsewhere(Sender from, Submit submit, long nowNanos, Effects out) {
        NodeId client = from.node();
        int leaderId = election.otherLeaderId(nowNanos);
        if (isTooLarge(submit) || leaderId == LeaderHint.NOBODY) {
            SubmitRefused.Reason reason =
                    isTooLarge(submit) ? SubmitRefused.Reason.TOO_LARGE : SubmitRefused.Reason.NO_LEADER;
            refuse(client, submit.attempt(), reason, leaderId, out);
            return;
        }
        forwarded++;
        // The leader's refusal finds its way back only to a client. A learner follows the hint, or repeats the submit.
        long attempt = client.type() == NodeType.CLIENT ? submit.attempt() : Forward.NO_ATTEMPT;
        out.send(
                settings.layout().proposer(leaderId),
                new Forward(submit.logId(), from.incarnation(), attempt, submit.entries()));
        out.send(client, new LeaderHint(leaderId));
    }

    /**
     * Whether a submit is too large to be forwarded. The leader refuses such a submit too, so that the outcome does not
     * depend on which proposer the client chose.
     */
    private static boolean isTooLarge(Submit submit) {
        return submit.entries().length() > ProtocolLimits.BATCH_BYTES_MAX;
    }

    private void refuse(NodeId client, long attempt, SubmitRefused.Reason reason, int leaderId, Effects out) {
        rejections++;
        out.send(client, new SubmitRefused(attempt, reason, leaderId));
    }

    /**
     * Queues or refuses a forwarded submit while this proposer leads. {@code open} tells whether the acceptors have
     * room.
     */
    void onForwardToLeader(Sender from, Forward forward, boolean open, long nowNanos, Effects out) {
        SubmitRefused.Reason refusal =
                offer(forward.logId(), forward.client(), forward.entries(), open, nowNanos);
        answerForward(from, forward, refusal, settings.id(), out);
    }

    /** Refuses a forwarded submit because this proposer does not lead. A submit is never forwarded twice. */
    void onForwardElsewhere(Sender from, Forward forward, long nowNanos, Effects out) {
        answerForward(from, forward, SubmitRefused.Reason.NO_LEADER, election.otherLeaderId(nowNanos), out);
    }

    private void answerForward(
            Sender from, Forward forward, SubmitRefused.@Nullable Reason refusal, int leaderId, Effects out) {
        if (refusal != null && forward.attempt() != Forward.NO_ATTEMPT) {
            rejections++;
            out.send(from.node(), new ForwardRefused(forward.client(), forward.attempt(), refusal, leaderId));
        }
    }

    /** Passes the leader's refusal of a forwarded submit on to the client. */
    void onForwardRefused(ForwardRefused refused, Effects out) {
        if (refused.client() == 0 || refused.attempt() == Forward.NO_ATTEMPT) {
            return;
        }
        boolean leaderKnown = settings.layout().proposerIds().contains(refused.leaderId());
        int leaderId = leaderKnown ? refused.leaderId() : LeaderHint.NOBODY;
        out.send(
                NodeId.client(refused.client()), new SubmitRefused(refused.attempt(), refused.reason(), leaderId));
    }

    /** Records that this proposer has been elected. It will propose the queued entries itself. */
    void onLead() {
        queue.forgetTaken();
        leftoverUntilNanos = MonotonicTime.NO_DEADLINE;
    }

    /** Records that a candidacy or leadership has ended. The queued entries now wait for the next leader. */
    void onFollow(long nowNanos) {
        queue.forgetTaken();
        leftoverUntilNanos =
                queue.isEmpty() ? MonotonicTime.NO_DEADLINE : nowNanos + 2 * settings.timing().leaderTimeoutNanos();
    }

    /**
     * Once another leader is known, forwards the entries that were still queued when this proposer stopped leading.
     * Drops the entries if no leader becomes known within two leader timeouts.
     */
    void forwardLeftover(long nowNanos, Effects out) {
        if (queue.isEmpty()) {
            leftoverUntilNanos = MonotonicTime.NO_DEADLINE;
            return;
        }
        int leaderId = election.otherLeaderId(nowNanos);
        if (leaderId != LeaderHint.NOBODY) {
            NodeId leader = settings.layout().proposer(leaderId);
            queue.drain(
                    LEFTOVER_BYTES_MAX,
                    (client, entries) -> out.send(leader,
                            new Forward(election.logId(), client, Forward.NO_ATTEMPT, entries)));
        } else if (nowNanos >= leftoverUntilNanos) {
            drop();
        }
    }

    /** Drops the queued entries. Clients know which of their values are undelivered, and send those again. */
    void drop() {
        queue.drain(0, (client, entry) -> {});
    }

    /** The time by which {@link #forwardLeftover} must be called again. */
    long leftoverUntilNanos() {
        return leftoverUntilNanos;
    }

    long rejections() {
        return rejections;
    }

    long forwarded() {
        return forwarded;
    }
}
