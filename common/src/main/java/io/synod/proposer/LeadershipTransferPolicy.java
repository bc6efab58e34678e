package io.synod.proposer;

import io.synod.proposer.HandOverEnded.Result;
import io.synod.proposer.Proposer.State;
import io.synod.proposer.leader.LogClock;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.NodeType;
import io.synod.protocol.message.HandOver;
import io.synod.protocol.message.HandOver.Step;
import io.synod.role.Effects;
import io.synod.role.MonotonicTime;
import io.synod.role.Sender;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a proposer hands its leadership over, and whether it takes the leadership that another proposer offers
 * (rules H1 to H4). A {@link LeadershipTransfer} carries out each hand-over.
 */
final class LeadershipTransferPolicy {

    private final Election election;
    private final LogClock clock;
    private ProposerSettings settings;

    /** By id, the incarnations of the replicas which have said that they stop. */
    private final Map<Integer, Long> leavingReplicas = new TreeMap<>();

    private @Nullable LeadershipTransfer transfer;
    /** The request of a leader that has arrived in this round. */
    private @Nullable HandOver request;
    private long leavingSinceNanos = MonotonicTime.NEVER;
    /** The ballot of the last leadership that this proposer has tried to hand over because it stops. */
    private Ballot offered = Ballot.NONE;

    LeadershipTransferPolicy(ProposerSettings settings, Election election, LogClock clock) {
        this.settings = settings;
        this.election = election;
        this.clock = clock;
    }

    /** Switches to the settings of a new membership. */
    void use(ProposerSettings members) {
        settings = members;
    }

    void onLeaving(Sender from) {
        if (from.node().type() == NodeType.REPLICA) {
            leavingReplicas.put(from.id(), from.incarnation());
        }
    }

    /** Records that an acceptor was heard, which may be a replica that has started again. */
    void onBeacon(Sender from) {
        Long leaving = leavingReplicas.get(from.id());
        if (leaving != null && leaving != from.incarnation()) {
            leavingReplicas.remove(from.id());
        }
    }

    /** Records that this proposer is about to stop. */
    void leave(long nowNanos) {
        leavingSinceNanos = isLeaving() ? leavingSinceNanos : nowNanos;
    }

    private boolean isLeaving() {
        return leavingSinceNanos != MonotonicTime.NEVER;
    }

    /** Whether this proposer may start an election. One that is about to stop leaves that to the others. */
    boolean mayCampaign() {
        return !isLeaving() || settings.layout().proposerIds().count() == 1;
    }

    /** Whether a proposer that is about to stop has nothing more to hand over. */
    boolean hasLeft(State state, Ballot own, long nowNanos) {
        return transfer == null && switch (state) {
            case FOLLOWER -> true;
            // Acceptors may have promised already. If the candidate stopped now, the others would wait for it.
            case CANDIDATE ->
                    !MonotonicTime.within(leavingSinceNanos, nowNanos, settings.timing().leaderTimeoutNanos() / 3);
            case LEADER -> own.equals(offered);
        };
    }

    /** Begins to hand over to one proposer. Returns null if that has begun, and otherwise the result. */
    @Nullable
    HandOverEnded handOver(int id, State state, boolean isLineSlow, long nowNanos) {
        if (state != State.LEADER) {
            return new HandOverEnded(Result.NOT_LEADER, settings.id());
        } else if (transfer != null) {
            return new HandOverEnded(Result.BUSY, settings.id());
        } else if (id == settings.id()) {
            return new HandOverEnded(Result.LEADS, id);
        } else if (!settings.layout().proposerIds().contains(id)) {
            return new HandOverEnded(Result.NO_MEMBER, id);
        }
        transfer = new LeadershipTransfer(settings, election, List.of(id), isLineSlow, nowNanos);
        return null;
    }

    /** Begins to hand over to the first proposer that is ready, if there is another proposer. */
    void handOverToAny(long nowNanos) {
        List<Integer> others = settings.layout().proposerIds().stream()
                .filter(id -> id != settings.id() && !leavingReplicas.containsKey(id)).boxed().toList();
        if (transfer == null && !others.isEmpty()) {
            transfer = new LeadershipTransfer(settings, election, others, false, nowNanos);
        }
    }

    /** Handles a step of a hand-over in this proposer's log. */
    void onMessage(int from, HandOver message, Ballot own, long nowNanos) {
        if (message.step() == Step.ASK || message.step() == Step.LEAD) {
            if (message.ballot().proposerId() == from && (request == null || request.step() == Step.ASK)) {
                request = message;
            }
        } else if (transfer != null && message.ballot().equals(own)) {
            transfer.onAnswer(from, message, nowNanos);
        }
    }

    /**
     * Answers the request that has arrived in this round, and returns whether to campaign now. The answer waits for the
     * end of the round, because the watermark in the request may first bring another membership into effect.
     */
    boolean answer(State state, long watermark, long nowNanos, Effects out) {
        HandOver asked = request;
        request = null;
        if (asked == null || !asked.logId().equals(election.logId())
                || election.leader().isAbove(asked.ballot())) {
            return false;
        }
        boolean isReady = state == State.FOLLOWER && election.couldLead(nowNanos)
                && clock.awaitedUntilNanos() <= nowNanos;
        if (asked.step() == Step.LEAD && !isLeaving()) {
            election.onBallot(asked.ballot());
            long ageNanos = nowNanos - asked.readyNanos();
            return isReady && election.hasRoundsLeft() && ageNanos >= 0
                    && ageNanos < settings.timing().leaderTimeoutNanos();
        }
        Step step = isLeaving() ? Step.STOPPING : isReady ? Step.READY : Step.NOT_READY;
        out.send(settings.layout().proposer(asked.ballot().proposerId()),
                new HandOver(step, election.logId(), asked.ballot(), watermark, step == Step.READY ? nowNanos : 0));
        return false;
    }

    /**
     * Advances this proposer's own hand-over. A leader that is about to stop begins one.
     *
     * @param isDrained whether none of this proposer's instances is in flight
     */
    void onRound(State state, Ballot own, long watermark, boolean isDrained, long nowNanos, Effects out) {
        if (isLeaving() && state == State.LEADER && transfer == null && !own.equals(offered)) {
            offered = own;
            handOverToAny(nowNanos);
        }
        HandOverEnded ended = transfer == null ? null : transfer.onRound(own, watermark, isDrained, nowNanos, out);
        if (ended != null) {
            transfer = null;
            out.output(ended);
        }
    }

    /** Ends a hand-over, because the proposer has changed to another log. */
    void onOtherLog(Effects out) {
        if (transfer != null) {
            transfer = null;
            out.output(new HandOverEnded(Result.NOT_LEADER, settings.id()));
        }
    }

    /** Whether the leader must keep new values in its queue. */
    boolean holdsValues() {
        return transfer != null && transfer.holdsValues();
    }

    long nextDeadlineNanos() {
        return transfer == null ? MonotonicTime.NO_DEADLINE : transfer.nextDeadlineNanos();
    }
}
