package io.synod.proposer;

import io.synod.protocol.NodeId;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.protocol.message.Report;
import io.synod.role.Effects;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether nodes run where a change of members says, and what learners hold (rules M9, M22). That a node is
 * heard does not show where it is. So each address gets a token of its own, which only the node there can return.
 *
 * <p>Each question is answered from what came lately, and has the node probed in the next round. Who asks for a change
 * therefore asks again for a while.
 */
final class Probes {

    /** For how many leader timeouts an answer counts. */
    private static final int FRESH_TIMEOUTS = 4;

    private static final class Probe {
        private final String address;
        private final Challenge challenge;
        private long answeredNanos = Time.NEVER;
        private @Nullable Report report;
        private long reportedNanos = Time.NEVER;

        Probe(String address, Challenge challenge) {
            this.address = address;
            this.challenge = challenge;
        }
    }

    private final long freshNanos;
    private final RandomGenerator random;
    private final Map<NodeId, Probe> probes = new LinkedHashMap<>();
    private final Map<NodeId, Challenge> due = new LinkedHashMap<>();

    Probes(ProposerSettings.Timing timing, RandomGenerator random) {
        this.freshNanos = FRESH_TIMEOUTS * timing.leaderTimeoutNanos();
        this.random = random;
    }

    /** Returns whether a node has answered lately from an address, to which this node's datagrams for it go now. */
    boolean isAt(NodeId node, String address, long nowNanos) {
        return Time.within(probe(node, address).answeredNanos, nowNanos, freshNanos);
    }

    /** Returns what a learner at an address has reported lately; null for nothing. */
    @Nullable
    Report reportOf(NodeId learner, String address, long nowNanos) {
        Probe probe = probe(learner, address);
        return Time.within(probe.reportedNanos, nowNanos, freshNanos) ? probe.report : null;
    }

    private Probe probe(NodeId node, String address) {
        Probe probe = probes.get(node);
        if (probe == null || !probe.address.equals(address)) {
            probe = new Probe(address, Challenge.probe(random.nextInt()));
            probes.put(node, probe);
        }
        due.put(node, probe.challenge);
        return probe;
    }

    void onResponse(NodeId from, ChallengeResponse response, long nowNanos) {
        Probe probe = probes.get(from);
        if (probe != null && probe.challenge.token() == response.token()) {
            probe.answeredNanos = nowNanos;
        }
    }

    void onReport(NodeId from, Report report, long nowNanos) {
        Probe probe = probes.get(from);
        if (probe != null) {
            probe.report = report;
            probe.reportedNanos = nowNanos;
        }
    }

    void onRound(Effects out) {
        if (!due.isEmpty()) {
            due.forEach(out::send);
            due.clear();
        }
    }

    /** Forgets all answers and tokens, since datagrams may go to other addresses from now on. */
    void forget() {
        probes.clear();
        due.clear();
    }
}
