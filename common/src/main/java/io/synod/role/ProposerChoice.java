package io.synod.role;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Submit;
import io.synod.protocol.message.SubmitRefused;
import java.util.Arrays;

/**
 * Chooses the proposer that the client sends to. The client prefers the leader, which it learns from the proposers'
 * hints and the acceptors' beacons. If the chosen proposer is silent, the client changes to another proposer. The
 * client then avoids the silent proposer for a while, even if hints name it as the leader. The leader may be reachable
 * for other nodes but not for this client. If the silent proposer wins a new election, the client returns to it at
 * once. A learner that relays the values of applications chooses in the same way.
 */
public final class ProposerChoice {

    private static final long AVOID_NANOS_MIN = 1_000_000_000L;
    private static final long AVOID_NANOS_MAX = 16_000_000_000L;

    /**
     * How long the client stays with a proposer that acknowledges blocks and forwards them, while nothing is delivered.
     * Such a proposer may hear the leader without being able to reach it.
     */
    private static final long FORWARDING_NANOS_MAX = 3_000_000_000L;

    private static final int NO_LEADER = -1;

    /** The last send of a block of values. */
    public static class Sent {

        /** The id of the proposer that the block was last sent to. */
        public int proposer;

        /** The value of {@link ProposerChoice#moves()} at the last send. */
        public long moves;

        public long lastSentNanos;
    }

    private ClusterLayout layout;
    private final long leaderTimeoutNanos;
    private final long[] avoidUntilNanos;
    /** By proposer: for how long it was avoided the last time. */
    private final long[] avoidNanos = new long[Ids.MAX + 1];
    private int current;
    private int leader = NO_LEADER;
    private Ballot leaderBallot = Ballot.NONE;
    /** The log that {@link #leaderBallot} belongs to. */
    private LogId leaderLog = LogId.UNKNOWN;
    private long answeredNanos;
    private long moves;
    /** The value of {@link #moves} just after the last move to a newly elected leader. */
    private long movesAtElection;
    private LogId logId = LogId.UNKNOWN;
    private Links links = Links.NONE;

    /**
     * @param first the id of the proposer to begin with
     * @param leaderTimeoutNanos how long a leader may be silent. If a beacon reports a longer silence, the client
     *     ignores the leader that the beacon names. The chosen proposer must be silent for at least half this time
     *     before the client gives up on it
     */
    public ProposerChoice(ClusterLayout layout, int first, long leaderTimeoutNanos) {
        this.layout = layout;
        this.leaderTimeoutNanos = leaderTimeoutNanos;
        this.current = first;
        this.avoidUntilNanos = new long[Ids.MAX + 1];
    }

    public void onStart(long nowNanos) {
        answeredNanos = nowNanos;
        Arrays.fill(avoidUntilNanos, nowNanos);
    }

    public NodeId node() {
        return layout.proposer(current);
    }

    public void useLinks(Links newLinks) {
        links = newLinks;
    }

    /**
     * Returns the size limit, in bytes, for a block with more than one value. {@code datagramShare} is the size of a
     * block that fits into one datagram.
     */
    public int blockBytes(int datagramShare) {
        return links.batchBytes(node(), datagramShare);
    }

    /**
     * Returns the earliest time at which to resend a block, allowing for the time that it spends in the link to the
     * proposer. The result is {@code nowNanos} or earlier if the block may be resent now, or if links are not used.
     *
     * @param bytes how many of the producer's bytes are sent but not yet delivered
     */
    public long heldUntilNanos(LinkWait wait, Sent block, long answerNanos, long bytes, long nowNanos) {
        // Allow time for the rest of the path too. The leader sends one copy of the bytes to each acceptor, perhaps all
        // through the same network connection, and one acceptor sends a copy to the client.
        long onward = bytes * (layout.acceptors() + 1);
        // After a hint, the block is still in the link to the former proposer.
        NodeId to = block.moves == moves && isProposer(block.proposer) ? layout.proposer(block.proposer) : node();
        return links.areUsed() ? wait.dueNanos(links.to(to), block.lastSentNanos, answerNanos, onward, nowNanos)
                : nowNanos;
    }

    /** Returns whether the block was last sent to the chosen proposer, and may still be on its way there. */
    public boolean isOnItsWay(Sent block, long nowNanos) {
        return block.proposer == current && links.to(node()).carries(block.lastSentNanos, nowNanos);
    }

    /** Returns whether the block was last sent over the link to the chosen proposer, with no election since. */
    public boolean wasGiven(Sent block) {
        return links.areUsed() && block.proposer == current && block.moves >= movesAtElection;
    }

    /** Switches to the proposers of a new membership. */
    public void use(ClusterLayout members) {
        layout = members;
        if (!isProposer(leader)) {
            leader = NO_LEADER;
        }
        if (!isProposer(current)) {
            current = next();
        }
    }

    /** Returns the id of the proposer that follows the chosen one, wrapping around after the highest id. */
    private int next() {
        int id = current;
        do {
            id = (id + 1) % layout.proposers();
        } while (!isProposer(id));
        return id;
    }

    /** Sets the log that the client's sessions belong to. */
    public void useLog(LogId newLogId) {
        logId = newLogId;
    }

    /** Sends entries to the chosen proposer. */
    public void submit(long attempt, Bytes entries, Effects effects) {
        effects.send(node(), new Submit(logId, attempt, entries));
    }

    public int current() {
        return current;
    }

    /** The proposer that leads as far as the client knows, or -1. */
    public int leader() {
        return leader;
    }

    /**
     * Returns how often the client had to choose a proposer again, because the chosen proposer was silent or a new
     * leader was elected. A leader that is elected again with a new ballot counts as a new leader. Whenever this count
     * rises, the outstanding blocks must be resent, unless the chosen proposer was already given them.
     */
    public long moves() {
        return moves;
    }

    /** Records that the chosen proposer answered, or that a value of this client was delivered. */
    public void onAnswer(long nowNanos) {
        answeredNanos = nowNanos;
    }

    /**
     * Handles a hint from a proposer that forwarded a {@link Submit} to the leader. The {@code Submit} need not be
     * resent, and later messages go to the leader.
     */
    public void onHint(int from, int leaderId, long nowNanos) {
        if (!isProposer(leaderId)) {
            return;
        }
        leader = leaderId;
        if (from == current && leaderId != current && nowNanos >= avoidUntilNanos[leaderId]) {
            current = leaderId;
            answeredNanos = nowNanos;
        }
    }

    /**
     * Handles a refused {@link Submit}. The client pauses after each refusal, and then resends to the leader that the
     * refusal names. If there is no leader, the client resends to the next proposer.
     */
    public void onRefused(int from, SubmitRefused.Reason reason, int leaderId, long nowNanos) {
        if (from != current) {
            return;
        }
        answeredNanos = nowNanos;
        if (isProposer(leaderId) && leaderId != current && nowNanos >= avoidUntilNanos[leaderId]) {
            leader = leaderId;
            current = leaderId;
        } else if (reason == SubmitRefused.Reason.NO_LEADER) {
            current = next();
        }
    }

    /** Handles a beacon, in which an acceptor says which leader it heard last and how long ago. */
    public void onBeacon(AcceptorBeacon beacon, long nowNanos) {
        Ballot ballot = beacon.leader();
        // The ballots of a new log begin again, so they may be lower than the last ballot of the former log.
        boolean isOfNewLog = beacon.logId().equals(logId) && !logId.equals(leaderLog);
        if (beacon.leaderSilentMicros() < 0
                || beacon.leaderSilentMicros() > leaderTimeoutNanos / 1_000
                || !isProposer(ballot.proposerId())
                || !ballot.isAbove(isOfNewLog ? Ballot.NONE : leaderBallot)) {
            return;
        }
        boolean first = leaderBallot.equals(Ballot.NONE);
        leaderBallot = ballot;
        leaderLog = beacon.logId();
        leader = ballot.proposerId();
        // Switch to a newly elected leader even if the client is avoiding it: it was silent before its election, and
        // may answer now. Call moveTo even if the client already sends to the new leader. The call triggers a resend,
        // which is needed because a leader forgets the values that it received before its new ballot.
        if (leader != current || !first) {
            moveTo(leader, nowNanos);
            movesAtElection = moves;
        }
    }

    /** Chooses another proposer if the current proposer has stopped acknowledging what its link carries. */
    public void onRound(long nowNanos) {
        if (isLinkMeasured() && links.to(node()).isStalled(nowNanos)) {
            leaveIfSilent(0, nowNanos);
        }
    }

    /** Handles a resend timeout. Chooses another proposer if the current proposer has been silent for long enough. */
    public void onTimeout(long nowNanos, long timeoutNanos) {
        // Over a link, a proposer that acknowledges has the client's blocks, so the cluster is probably just slow.
        // Another proposer would forward the same blocks to the same leader, over the lines that are the bottleneck.
        if (!isLinkMeasured()) {
            leaveIfSilent(3 * timeoutNanos, nowNanos);
        } else if (current != leader) {
            leaveIfSilent(FORWARDING_NANOS_MAX, nowNanos);
        }
    }

    /** Without a measured round trip, a link cannot tell a silent proposer from a distant one. */
    private boolean isLinkMeasured() {
        return links.to(node()).timeoutNanos() > 0;
    }

    private void leaveIfSilent(long timeoutNanos, long nowNanos) {
        if (layout.proposerIds().count() == 1
                || nowNanos - answeredNanos < Math.max(leaderTimeoutNanos / 2, timeoutNanos)) {
            return;
        }
        // Each return to an unreachable leader interrupts the client's values, so the returns become rarer.
        boolean again = nowNanos - avoidUntilNanos[current] < AVOID_NANOS_MAX;
        avoidNanos[current] = Math.clamp(again ? 2 * avoidNanos[current] : 0, AVOID_NANOS_MIN, AVOID_NANOS_MAX);
        avoidUntilNanos[current] = nowNanos + avoidNanos[current];
        boolean toLeader = leader != NO_LEADER && leader != current && nowNanos >= avoidUntilNanos[leader];
        moveTo(toLeader ? leader : next(), nowNanos);
    }

    private void moveTo(int id, long nowNanos) {
        current = id;
        answeredNanos = nowNanos;
        moves++;
    }

    private boolean isProposer(int id) {
        return layout.proposerIds().contains(id);
    }
}
