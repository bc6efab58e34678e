package io.synod.proposer;

import io.synod.proposer.HandOverEnded.Result;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.message.HandOver;
import io.synod.protocol.message.HandOver.Step;
import io.synod.role.Effects;
import io.synod.role.MonotonicTime;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One hand-over, as the old leader sees it (rules H1 to H3; Ongaro, Consensus: Bridging Theory and Practice, 3.10).
 * Unlike a Raft leader, this leader goes on proposing until a successor has answered, so a dead successor costs writers
 * nothing.
 *
 * <table>
 * <caption>Stages</caption>
 * <tr><th>from</th><th>to</th><th>when</th></tr>
 * <tr><td>ASKING</td><td>DRAINING</td><td>a proposer answers that it is ready; a slow line skips this stage</td></tr>
 * <tr><td>DRAINING</td><td>TELLING</td><td>the instances in flight are decided, or take too long</td></tr>
 * <tr><td>TELLING</td><td>ASKING</td><td>the successor is not elected in time, and another proposer is left</td></tr>
 * </table>
 *
 * The hand-over ends in any stage when another leader is heard, or when no proposer is left to wait for.
 */
final class LeadershipTransfer {

    private enum Stage {
        ASKING, DRAINING, TELLING
    }

    private static final int REPEATS_A_HEARTBEAT = 10;

    private final ClusterLayout layout;
    private final Election election;
    private final long timeoutNanos;
    private final long repeatNanos;
    private final long begunNanos;
    private final boolean isLineSlow;
    /** The id of the only proposer that was asked; -1 if several were. */
    private final int wanted;

    /** The proposers that may still become the successor, each with the reason why it has not so far. */
    private final TreeMap<Integer, Result> candidates = new TreeMap<>();

    private Stage stage = Stage.ASKING;
    private long stageEndNanos;
    private long sendNanos;
    private int successor;
    private long readyNanos;
    /** The highest ballot that was known when the stage began. */
    private Ballot highestBefore = Ballot.NONE;
    private boolean isElectionSeen;
    private HandOverEnded failure;

    /** @param candidateIds the proposers that may succeed, at least one */
    LeadershipTransfer(ProposerSettings settings, Election election, Iterable<Integer> candidateIds, boolean isLineSlow,
            long nowNanos) {
        this.isLineSlow = isLineSlow;
        this.layout = settings.layout();
        this.election = election;
        this.timeoutNanos = settings.timing().leaderTimeoutNanos();
        this.repeatNanos = settings.timing().heartbeatNanos() / REPEATS_A_HEARTBEAT;
        this.begunNanos = nowNanos;
        for (int id : candidateIds) {
            candidates.put(id, Result.SILENT);
        }
        this.wanted = candidates.size() == 1 ? candidates.firstKey() : -1;
        this.failure = new HandOverEnded(Result.SILENT, candidates.firstKey());
        enter(Stage.ASKING, nowNanos);
    }

    private void enter(Stage next, long nowNanos) {
        stage = next;
        // Writers wait in the later stages, so those stages are shorter.
        stageEndNanos = nowNanos + (next == Stage.ASKING ? timeoutNanos / 2 : timeoutNanos / 3)
                + (isLineSlow ? timeoutNanos : 0);
        sendNanos = next == Stage.DRAINING ? MonotonicTime.NO_DEADLINE : nowNanos;
        highestBefore = election.highestSeen();
        isElectionSeen = false;
    }

    /** Whether the leader must keep new values in its queue. */
    boolean holdsValues() {
        return stage != Stage.ASKING;
    }

    void onAnswer(int from, HandOver answer, long nowNanos) {
        if (!candidates.containsKey(from)) {
            return;
        }
        if (answer.step() == Step.STOPPING) {
            giveUp(from, Result.STOPPING, nowNanos);
        } else if (answer.step() == Step.NOT_READY) {
            candidates.put(from, Result.NOT_READY);
        } else if (stage == Stage.ASKING) {
            successor = from;
            readyNanos = answer.readyNanos();
            // On a slow line, the answer would expire (rule H4) before the instances in flight are decided.
            enter(isLineSlow ? Stage.TELLING : Stage.DRAINING, nowNanos);
        } else if (isLineSlow) {
            readyNanos = answer.readyNanos();
        }
    }

    private void giveUp(int candidate, Result why, long nowNanos) {
        candidates.remove(candidate);
        failure = new HandOverEnded(why, candidate);
        if (stage != Stage.ASKING && candidate == successor) {
            enter(Stage.ASKING, nowNanos);
        }
    }

    /**
     * Advances the hand-over, and sends the request that is due. Returns how the hand-over has ended; null while it
     * goes on.
     *
     * @param own the old leader's newest ballot
     * @param isDrained whether none of the old leader's instances is in flight
     */
    @Nullable
    HandOverEnded onRound(Ballot own, long watermark, boolean isDrained, long nowNanos, Effects out) {
        if (election.leader().isAbove(own)) {
            int leader = election.leader().proposerId();
            return new HandOverEnded(wanted < 0 || leader == wanted ? Result.LEADS : Result.ANOTHER_LEADS, leader);
        }
        if (stage == Stage.DRAINING && (isDrained || nowNanos >= stageEndNanos)) {
            enter(Stage.TELLING, nowNanos);
        }
        if (stage == Stage.TELLING && !isElectionSeen
                && election.highestSeen().isAbove(Ballot.max(own, highestBefore))) {
            // The successor campaigns, and may only be waiting for slow disks. A second candidate would preempt it.
            isElectionSeen = true;
            stageEndNanos = nowNanos + timeoutNanos;
            sendNanos = MonotonicTime.NO_DEADLINE;
        }
        if (stage == Stage.TELLING && nowNanos >= stageEndNanos) {
            giveUp(successor, Result.NOT_ELECTED, nowNanos);
        }
        if (stage == Stage.ASKING) {
            if (candidates.isEmpty() || !MonotonicTime.within(begunNanos, nowNanos, 2 * timeoutNanos)) {
                return failure;
            }
            if (nowNanos >= stageEndNanos) {
                Map.Entry<Integer, Result> first = candidates.firstEntry();
                return new HandOverEnded(first.getValue(), first.getKey());
            }
        }
        if (nowNanos >= sendNanos) {
            sendNanos = nowNanos + repeatNanos;
            send(own, watermark, out);
        }
        return null;
    }

    private void send(Ballot own, long watermark, Effects out) {
        if (stage == Stage.TELLING) {
            out.send(layout.proposer(successor), new HandOver(Step.LEAD, election.logId(), own, watermark, readyNanos));
            return;
        }
        for (int id : candidates.keySet()) {
            out.send(layout.proposer(id), new HandOver(Step.ASK, election.logId(), own, watermark, 0));
        }
    }

    long nextDeadlineNanos() {
        return Math.min(sendNanos, stageEndNanos);
    }
}
