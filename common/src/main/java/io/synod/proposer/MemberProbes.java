package io.synod.proposer;

import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.protocol.message.Report;
import io.synod.role.Effects;
import io.synod.role.MonotonicTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Finds out two things for a change of members (rules M9, M22): whether nodes run at the addresses given in the change,
 * and how much of the log each learner holds. An ordinary message does not prove at which address its sender runs. So
 * this class sends a <i>probe</i> with a random token to each address. Only the node at that address can return the
 * token.
 *
 * <p>{@link #isAt} and {@link #reportOf} answer from recent responses, and also schedule a probe of the node for the
 * next round of the event loop. At the first call for a node, no response has arrived yet, so the caller must keep
 * asking for a while.
 */
final class MemberProbes {

    /** For how many leader timeouts the response to a probe stays valid. */
    private static final int FRESH_TIMEOUTS = 4;

    private static final class Probe {
        private final String address;
        private final Challenge challenge;
        private long answeredNanos = MonotonicTime.NEVER;
        private @Nullable Report report;
        private long reportedNanos = MonotonicTime.NEVER;

        Probe(String address, Challenge challenge) {
            this.address = address;
            this.challenge = challenge;
        }
    }

    private final long freshNanos;
    private final RandomGenerator random;
    private final Map<NodeId, Probe> probes = new LinkedHashMap<>();
    private final Map<NodeId, Challenge> due = new LinkedHashMap<>();

    MemberProbes(ProposerSettings.Timing timing, RandomGenerator random) {
        this.freshNanos = FRESH_TIMEOUTS * timing.leaderTimeoutNanos();
        this.random = random;
    }

    /**
     * Returns whether a node has recently answered a probe at an address. This class does not route datagrams, so the
     * caller must first make sure that datagrams for the node go to that address.
     */
    boolean isAt(NodeId node, String address, long nowNanos) {
        return MonotonicTime.within(probe(node, address).answeredNanos, nowNanos, freshNanos);
    }

    /** Returns the recent report of the learner at an address; null if there is no recent report. */
    @Nullable
    Report reportOf(NodeId learner, String address, long nowNanos) {
        Probe probe = probe(learner, address);
        return MonotonicTime.within(probe.reportedNanos, nowNanos, freshNanos) ? probe.report : null;
    }

    /** Returns the address at which a node was last probed, or else its address in a membership. */
    String addressOf(NodeId node, Membership members) {
        Probe probe = probes.get(node);
        return probe == null ? members.addressOf(node) : probe.address;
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
