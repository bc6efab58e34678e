package io.synod.proposer;

import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogId;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.LeaderHint;
import io.synod.role.MonotonicTime;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a proposer campaigns for leadership and when it steps down. This class uses the beacons (periodic status
 * messages) of acceptors and the heartbeats of leaders. These messages are only hints, and safety does not depend on
 * them.
 *
 * <p>Once a phase-1 quorum of voting acceptors has heard no leader for one leader timeout, a proposer waits for a
 * random time and then campaigns. If an acceptor promises a higher ballot during that wait, or the first heartbeat of a
 * new leader arrives, a rival is ahead, and is given one leader timeout. Each preemption doubles the range of the
 * random wait, up to a limit. This backoff lets competing proposers settle on one leader (rule L1).
 */
final class Election {

    private static final int BACKOFFS_MAX = 6;

    /** A proposer whose membership has not started yet leaves the present members so many leader timeouts. */
    private static final int NEWCOMER_TIMEOUTS = 10;

    /** The newest beacon of an acceptor, with the incarnation that sent it and the time when it arrived. */
    private record Received(AcceptorBeacon beacon, long incarnation, long nanos) {}

    private ProposerSettings settings;
    private final RandomGenerator random;
    private final long incarnation;
    private final long timeoutNanos;
    private final @Nullable Received[] newest;

    private LogId logId = LogId.UNKNOWN;
    private Ballot highestSeen = Ballot.NONE;
    private Ballot leader = Ballot.NONE;
    private long leaderHeardNanos = MonotonicTime.NEVER;
    private long rivalSeenNanos = MonotonicTime.NEVER;
    private long campaignNanos = MonotonicTime.NO_DEADLINE;
    private long backoffNanos = MonotonicTime.NEVER;
    private boolean isOfNewestMembers;
    private int backoffs;
    private long supportedNanos = MonotonicTime.NEVER;

    Election(ProposerSettings settings, long incarnation, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
        this.incarnation = incarnation;
        this.timeoutNanos = settings.timing().leaderTimeoutNanos();
        this.newest = new Received[Quorums.ACCEPTORS_MAX];
    }

    /**
     * Switches to the settings of a new membership. From now on, only the acceptors of that membership count towards a
     * quorum. Beacons of other acceptors are kept, in case those acceptors become members.
     */
    void use(ProposerSettings members) {
        settings = members;
        campaignNanos = MonotonicTime.NO_DEADLINE;
    }

    /**
     * Changes to the log that the node has chosen, and forgets the leader of the former log. The highest ballot is
     * kept, because this proposer must never use one ballot in two logs (rule R3).
     */
    void useLog(LogId log) {
        logId = log;
        leader = Ballot.NONE;
        leaderHeardNanos = MonotonicTime.NEVER;
    }

    /** Notes whether the newest membership has this proposer. That membership may not have started yet. */
    void useNewest(ClusterLayout newestLayout) {
        isOfNewestMembers = newestLayout.proposerIds().contains(settings.id());
    }

    private boolean isMember(int acceptor) {
        return settings.layout().acceptorIds().contains(acceptor);
    }

    /**
     * Returns the storage id of an acceptor, whether or not the acceptor is a member. The id is unknown if the acceptor
     * was not heard within the leader timeout.
     */
    StorageId storeOf(int acceptor, long nowNanos) {
        Received received = newest[acceptor];
        return received == null || isSilent(acceptor, nowNanos) ? StorageId.UNKNOWN : received.beacon.storageId();
    }

    /** Records a ballot seen in another node's message, so that this proposer's next ballot is above it. */
    void onBallot(Ballot ballot) {
        highestSeen = Ballot.max(highestSeen, ballot);
    }

    void onBeacon(int acceptor, long sender, AcceptorBeacon beacon, long nowNanos) {
        Received previous = newest[acceptor];
        newest[acceptor] = new Received(beacon, sender, nowNanos);
        if (isOfOtherLog(beacon)) {
            return;
        }
        onBallot(beacon.promised());
        onBallot(beacon.leader());
        if (previous != null
                && beacon.promised().isAbove(previous.beacon.promised())
                && beacon.promised().incarnation() != incarnation) {
            rivalSeenNanos = nowNanos;
        }
    }

    private boolean isOfOtherLog(AcceptorBeacon beacon) {
        return beacon.logId().isKnown() && !beacon.logId().equals(logId);
    }

    private static boolean isVoting(Received received) {
        return received.beacon.status() == AcceptorBeacon.Status.VOTING && received.beacon.logId().isKnown();
    }

    /** Records another proposer's heartbeat. */
    void onHeartbeat(Ballot ballot, long nowNanos) {
        onBallot(ballot);
        if (ballot.compareTo(leader) >= 0 || !MonotonicTime.within(leaderHeardNanos, nowNanos, timeoutNanos)) {
            if (!ballot.equals(leader)) {
                // The newest beacons may be older than this leader's election. Later heartbeats must not extend the
                // wait, because a leader that no acceptor hears has to be replaced.
                rivalSeenNanos = nowNanos;
            }
            leader = ballot;
            leaderHeardNanos = nowNanos;
            backoffs = 0;
        }
    }

    /** Returns whether to campaign now. Also starts the random wait that precedes a campaign, or cancels that wait. */
    boolean isTimeToCampaign(long nowNanos) {
        // Only a leader can bring the log to the start of a new membership, so a newcomer must be able to step in.
        boolean isPresent = settings.layout().proposerIds().contains(settings.id());
        long silentNanosMin = isPresent ? timeoutNanos : NEWCOMER_TIMEOUTS * timeoutNanos;
        if (!(isPresent || isOfNewestMembers) || !isLeaderMissed(silentNanosMin, nowNanos) || !hasRoundsLeft()) {
            campaignNanos = MonotonicTime.NO_DEADLINE;
            return false;
        }
        if (campaignNanos == MonotonicTime.NO_DEADLINE) {
            // A cluster's only proposer has nobody to compete with.
            long jitterNanos = settings.layout().proposerIds().count() == 1 ? 0 : random.nextLong(timeoutNanos / 3 + 1);
            long earliest = backoffNanos == MonotonicTime.NEVER ? nowNanos : Math.max(nowNanos, backoffNanos);
            campaignNanos = earliest + jitterNanos;
        }
        return nowNanos >= campaignNanos;
    }

    private boolean isLeaderMissed(long silentNanosMin, long nowNanos) {
        if (MonotonicTime.within(rivalSeenNanos, nowNanos, timeoutNanos)) {
            return false;
        }
        int missing = 0;
        for (int a = 0; a < newest.length; a++) {
            Received received = newest[a];
            if (received != null
                    && isMember(a)
                    && isOfLog(received)
                    && MonotonicTime.within(received.nanos, nowNanos, timeoutNanos)
                    && received.beacon.leaderSilentMicros() >= silentNanosMin / 1_000) {
                missing++;
            }
        }
        return missing >= settings.quorums().phase1();
    }

    private boolean isOfLog(Received received) {
        return isVoting(received) && received.beacon.logId().equals(logId);
    }

    /**
     * Returns whether a higher ballot is still possible. The result is false once this proposer has seen a ballot with
     * the maximum round number.
     */
    boolean hasRoundsLeft() {
        return highestSeen.round() < ProtocolLimits.ROUND_MAX;
    }

    /** Returns whether this proposer is a member, and hears enough acceptors to be elected and to decide. */
    boolean couldLead(long nowNanos) {
        Quorums quorums = settings.quorums();
        int heard = quorums.acceptors() - Integer.bitCount(awayBits(nowNanos));
        return settings.layout().proposerIds().contains(settings.id())
                && heard >= Math.max(quorums.phase1(), quorums.phase2());
    }

    /** The ballot of the other proposer whose heartbeats counted last; {@link Ballot#NONE} if there is none. */
    Ballot leader() {
        return leader;
    }

    Ballot highestSeen() {
        return highestSeen;
    }

    /** Returns a new ballot that is above all ballots seen so far. */
    Ballot nextBallot() {
        campaignNanos = MonotonicTime.NO_DEADLINE;
        Ballot drawn = new Ballot(highestSeen.round() + 1, settings.id(), incarnation);
        highestSeen = drawn;
        return drawn;
    }

    /** Delays the next campaign after a failed candidacy or leadership. The delay grows with each failure. */
    void backOff(long nowNanos) {
        long spanNanos = (timeoutNanos / 2) << backoffs;
        backoffs = Math.min(backoffs + 1, BACKOFFS_MAX);
        backoffNanos = nowNanos + timeoutNanos / 6 + random.nextLong(spanNanos);
        campaignNanos = MonotonicTime.NO_DEADLINE;
    }

    /** Records that this proposer's leadership begins. */
    void onElected(long nowNanos) {
        supportedNanos = nowNanos;
    }

    /**
     * Returns whether a phase-2 quorum has supported this leader at some time within the last leader timeout. An
     * acceptor supports the leader while its beacons say that it has recently heard the leader's ballot, {@code own}.
     *
     * <p>Without that support, a leader can decide nothing. With it, the leader has no rivals. A rival campaigns only
     * when a phase-1 quorum hears no leader, and every phase-1 quorum contains one of the supporting acceptors.
     */
    boolean isSupported(Ballot own, long nowNanos) {
        int hearing = 0;
        for (int a = 0; a < newest.length; a++) {
            Received received = newest[a];
            if (received != null
                    && isMember(a)
                    && isOfLog(received)
                    && MonotonicTime.within(received.nanos, nowNanos, timeoutNanos)
                    && received.beacon.leader().equals(own)
                    && received.beacon.leaderSilentMicros() < timeoutNanos / 1_000) {
                hearing++;
            }
        }
        if (hearing >= settings.quorums().phase2()) {
            supportedNanos = nowNanos;
            backoffs = 0;
        }
        return MonotonicTime.within(supportedNanos, nowNanos, timeoutNanos);
    }

    /**
     * Returns the id of the leader according to heartbeats and beacons. Returns {@link LeaderHint#NOBODY} if no leader
     * is known, or if the known leader is this proposer.
     */
    int otherLeaderId(long nowNanos) {
        Ballot known = MonotonicTime.within(leaderHeardNanos, nowNanos, timeoutNanos) ? leader : Ballot.NONE;
        for (Received received : newest) {
            if (received != null
                    && !isOfOtherLog(received.beacon)
                    && MonotonicTime.within(received.nanos, nowNanos, timeoutNanos)
                    && received.beacon.leaderSilentMicros() < timeoutNanos / 1_000
                    && received.beacon.leader().isAbove(known)) {
                known = received.beacon.leader();
            }
        }
        int id = known.proposerId();
        boolean other =
                !known.equals(Ballot.NONE) && id != settings.id() && settings.layout().proposerIds().contains(id);
        return other ? id : LeaderHint.NOBODY;
    }

    /**
     * Returns the unavailable acceptors, as a bit set. An acceptor is unavailable if it does not vote in this log, or
     * if it has sent no beacon within the leader timeout.
     */
    int awayBits(long nowNanos) {
        int bits = 0;
        for (int a = 0; a < newest.length; a++) {
            Received received = newest[a];
            if (isMember(a)
                    && (received == null || !isOfLog(received)
                            || !MonotonicTime.within(received.nanos, nowNanos, timeoutNanos))) {
                bits |= 1 << a;
            }
        }
        return bits;
    }

    /** The acceptors whose newest beacon says that they vote in the log, as a bit set. */
    int memberBits() {
        int bits = 0;
        for (int a = 0; a < newest.length; a++) {
            Received received = newest[a];
            if (received != null && isMember(a) && isOfLog(received)) {
                bits |= 1 << a;
            }
        }
        return bits;
    }

    /**
     * Returns whether an acceptor's newest beacon names this proposer's log. If not, the caller must assume that the
     * acceptor's other messages are about another log too, since most messages carry no log id.
     */
    boolean isOfLog(int acceptor) {
        Received received = newest[acceptor];
        return received != null && logId.isKnown() && received.beacon.logId().equals(logId);
    }

    /**
     * Returns whether an acceptor's newest beacon names this proposer's log and came from the incarnation
     * {@code sender}. The incarnation matters because an acceptor may restart with the store of another log.
     */
    boolean isOfLog(int acceptor, long sender) {
        Received received = newest[acceptor];
        return received != null && received.incarnation == sender && isOfLog(acceptor);
    }

    @Nullable
    AcceptorBeacon beaconOf(int acceptor) {
        Received received = newest[acceptor];
        return received == null ? null : received.beacon;
    }

    /** When an acceptor's newest beacon arrived; {@link MonotonicTime#NEVER} if no beacon has arrived. */
    long heardNanos(int acceptor) {
        Received received = newest[acceptor];
        return received == null ? MonotonicTime.NEVER : received.nanos;
    }

    /**
     * Returns whether an acceptor has sent no beacon within the leader timeout. Its last beacon is then out of date.
     */
    boolean isSilent(int acceptor, long nowNanos) {
        return !MonotonicTime.within(heardNanos(acceptor), nowNanos, timeoutNanos);
    }

    /** The log that this proposer takes part in, or {@link LogId#UNKNOWN}. */
    LogId logId() {
        return logId;
    }

    long nextDeadlineNanos() {
        return campaignNanos;
    }
}
