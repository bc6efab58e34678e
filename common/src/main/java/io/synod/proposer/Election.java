package io.synod.proposer;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.LeaderHint;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * When to ask for leadership and when to give it up. It knows what acceptors say in their beacons and what leaders say in
 * their heartbeats; all of it is a hint, and safety rests on none of it.
 *
 * <p>A proposer asks for leadership once a phase-1 quorum of voting acceptors has not heard a leader for the leader timeout,
 * after a random wait. A promise that rises meanwhile shows another candidate, which is given the leader timeout to
 * finish. Each preemption at least doubles the random wait, so that competing proposers settle on one (L1).
 */
final class Election {

    private static final int BACKOFFS_MAX = 6;

    /** The newest beacon of an acceptor, in which incarnation it sent that, and when it came. */
    private record Received(AcceptorBeacon beacon, long incarnation, long nanos) {}

    private ProposerSettings settings;
    private final RandomGenerator random;
    private final long incarnation;
    private final long timeoutNanos;
    private final @Nullable Received[] newest;

    private LogId logId = LogId.UNKNOWN;
    private Ballot highestSeen = Ballot.NONE;
    private Ballot leader = Ballot.NONE;
    private long leaderHeardNanos = Time.NEVER;
    private long rivalSeenNanos = Time.NEVER;
    private long campaignNanos = Time.NO_DEADLINE;
    private long backoffNanos = Time.NEVER;
    private int backoffs;
    private long supportedNanos = Time.NEVER;

    Election(ProposerSettings settings, long incarnation, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
        this.incarnation = incarnation;
        this.timeoutNanos = settings.timing().leaderTimeoutNanos();
        this.newest = new Received[Quorums.ACCEPTORS_MAX];
    }

    /** From now on counts the acceptors that decide now; beacons of others are remembered until they do. */
    void use(ProposerSettings members) {
        settings = members;
        campaignNanos = Time.NO_DEADLINE;
    }

    /** Knows the log by its members: of those that formed it too few may be left to name it. */
    void useLog(LogId known) {
        if (!logId.isKnown()) {
            logId = known;
        }
    }

    private boolean isMember(int acceptor) {
        return settings.layout().acceptorIds().contains(acceptor);
    }

    /** Returns the store of an acceptor, member or not, that was heard within the leader timeout; unknown for another. */
    StorageId storeOf(int acceptor, long nowNanos) {
        Received received = newest[acceptor];
        return received == null || isSilent(acceptor, nowNanos) ? StorageId.UNKNOWN : received.beacon.storageId();
    }

    /** Takes note of a ballot that somebody named: its own ones must be above it. */
    void onBallot(Ballot ballot) {
        highestSeen = Ballot.max(highestSeen, ballot);
    }

    void onBeacon(int acceptor, long sender, AcceptorBeacon beacon, long nowNanos) {
        onBallot(beacon.promised());
        onBallot(beacon.leader());
        Received previous = newest[acceptor];
        if (previous != null
                && beacon.promised().isAbove(previous.beacon.promised())
                && beacon.promised().incarnation() != incarnation) {
            rivalSeenNanos = nowNanos;
        }
        newest[acceptor] = new Received(beacon, sender, nowNanos);
        if (!isNamedByQuorum(logId)) {
            LogId common = commonLogId();
            logId = common.isKnown() ? common : logId;
        }
    }

    /** The log that a phase-1 quorum of beacons names. */
    private LogId commonLogId() {
        for (Received received : newest) {
            if (received != null && isNamedByQuorum(received.beacon.logId())) {
                return received.beacon.logId();
            }
        }
        return LogId.UNKNOWN;
    }

    private boolean isNamedByQuorum(LogId log) {
        int same = 0;
        for (int a = 0; a < newest.length; a++) {
            Received received = newest[a];
            if (received != null && isMember(a) && isVoting(received) && received.beacon.logId().equals(log)) {
                same++;
            }
        }
        return same >= settings.quorums().phase1();
    }

    private static boolean isVoting(Received received) {
        return received.beacon.status() == AcceptorBeacon.Status.VOTING && received.beacon.logId().isKnown();
    }

    /** Takes note of another proposer's heartbeat. */
    void onHeartbeat(Ballot ballot, long nowNanos) {
        onBallot(ballot);
        if (ballot.compareTo(leader) >= 0 || !Time.within(leaderHeardNanos, nowNanos, timeoutNanos)) {
            leader = ballot;
            leaderHeardNanos = nowNanos;
            backoffs = 0;
        }
    }

    /** Returns whether to ask for leadership now. Draws and cancels the random wait before it. */
    boolean isTimeToCampaign(long nowNanos) {
        if (!settings.layout().proposerIds().contains(settings.id()) || !isLeaderMissed(nowNanos) || !hasRoundsLeft()) {
            campaignNanos = Time.NO_DEADLINE;
            return false;
        }
        if (campaignNanos == Time.NO_DEADLINE) {
            // The only proposer has nobody to compete with.
            long jitterNanos = settings.layout().proposerIds().count() == 1 ? 0 : random.nextLong(timeoutNanos / 3 + 1);
            long earliest = backoffNanos == Time.NEVER ? nowNanos : Math.max(nowNanos, backoffNanos);
            campaignNanos = earliest + jitterNanos;
        }
        return nowNanos >= campaignNanos;
    }

    private boolean isLeaderMissed(long nowNanos) {
        if (Time.within(rivalSeenNanos, nowNanos, timeoutNanos)) {
            return false;
        }
        int missing = 0;
        for (int a = 0; a < newest.length; a++) {
            Received received = newest[a];
            if (received != null
                    && isMember(a)
                    && isOfLog(received)
                    && Time.within(received.nanos, nowNanos, timeoutNanos)
                    && received.beacon.leaderSilentMicros() >= timeoutNanos / 1_000) {
                missing++;
            }
        }
        return missing >= settings.quorums().phase1();
    }

    private boolean isOfLog(Received received) {
        return isVoting(received) && received.beacon.logId().equals(logId);
    }

    /** Returns whether there is a ballot above all that were seen. */
    boolean hasRoundsLeft() {
        return highestSeen.round() < ProtocolLimits.ROUND_MAX;
    }

    /** Returns a ballot above all that were seen. */
    Ballot nextBallot() {
        campaignNanos = Time.NO_DEADLINE;
        Ballot drawn = new Ballot(highestSeen.round() + 1, settings.id(), incarnation);
        highestSeen = drawn;
        return drawn;
    }

    /** Its candidacy or leadership failed: the next one waits, longer each time. */
    void backOff(long nowNanos) {
        long spanNanos = (timeoutNanos / 2) << backoffs;
        backoffs = Math.min(backoffs + 1, BACKOFFS_MAX);
        backoffNanos = nowNanos + timeoutNanos / 6 + random.nextLong(spanNanos);
        campaignNanos = Time.NO_DEADLINE;
    }

    /** Its leadership begins. */
    void onElected(long nowNanos) {
        supportedNanos = nowNanos;
    }

    /**
     * Returns whether a leader at {@code own} still has a quorum: it had, within the leader timeout, a phase-2 quorum of
     * beacons that named it as heard within the leader timeout. Without one it can decide nothing; with one, nobody else
     * can find a phase-1 quorum that misses it.
     */
    boolean isSupported(Ballot own, long nowNanos) {
        int hearing = 0;
        for (int a = 0; a < newest.length; a++) {
            Received received = newest[a];
            if (received != null
                    && isMember(a)
                    && isOfLog(received)
                    && Time.within(received.nanos, nowNanos, timeoutNanos)
                    && received.beacon.leader().equals(own)
                    && received.beacon.leaderSilentMicros() < timeoutNanos / 1_000) {
                hearing++;
            }
        }
        if (hearing >= settings.quorums().phase2()) {
            supportedNanos = nowNanos;
            backoffs = 0;
        }
        return Time.within(supportedNanos, nowNanos, timeoutNanos);
    }

    /** Returns the id of the other proposer that leads, as far as heartbeats and beacons tell. */
    int otherLeaderId(long nowNanos) {
        Ballot known = Time.within(leaderHeardNanos, nowNanos, timeoutNanos) ? leader : Ballot.NONE;
        for (Received received : newest) {
            if (received != null
                    && Time.within(received.nanos, nowNanos, timeoutNanos)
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

    /** The acceptors without a beacon within the leader timeout that says that they vote in this log, as a bit set. */
    int awayBits(long nowNanos) {
        int bits = 0;
        for (int a = 0; a < newest.length; a++) {
            Received received = newest[a];
            if (isMember(a)
                    && (received == null || !isOfLog(received)
                            || !Time.within(received.nanos, nowNanos, timeoutNanos))) {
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
     * Returns whether an acceptor's newest beacon names the log that this proposer knows. What others say of instances is
     * about another log, whatever it is, since most messages do not name theirs.
     */
    boolean isOfLog(int acceptor) {
        Received received = newest[acceptor];
        return received != null && logId.isKnown() && received.beacon.logId().equals(logId);
    }

    /** Returns the same of an incarnation of an acceptor: one that restarts may have the store of another log. */
    boolean isOfLog(int acceptor, long sender) {
        Received received = newest[acceptor];
        return received != null && received.incarnation == sender && isOfLog(acceptor);
    }

    @Nullable
    AcceptorBeacon beaconOf(int acceptor) {
        Received received = newest[acceptor];
        return received == null ? null : received.beacon;
    }

    /** When an acceptor's newest beacon came; {@link Time#NEVER} without one. */
    long heardNanos(int acceptor) {
        Received received = newest[acceptor];
        return received == null ? Time.NEVER : received.nanos;
    }

    /** Returns whether no beacon of an acceptor came within the leader timeout: what it last said is of the past. */
    boolean isSilent(int acceptor, long nowNanos) {
        return !Time.within(heardNanos(acceptor), nowNanos, timeoutNanos);
    }

    /** The log that a phase-1 quorum of beacons named last, or {@link LogId#UNKNOWN}. */
    LogId logId() {
        return logId;
    }

    long nextDeadlineNanos() {
        return campaignNanos;
    }
}
