package io.synod.health;

import io.synod.acceptor.view.AcceptorView;
import io.synod.learner.view.LearnerView;
import io.synod.proposer.ProposerView;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.response.Sickness;
import io.synod.response.Sickness.Cause;
import io.synod.role.Deterministic;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a well member: it runs, its votes are synced and reach the leader, and it delivers what the others
 * deliver. Being 3 s late with one of these is a symptom, and a symptom that lasts 2 s is a {@link Sickness}. Each
 * member judges itself, about once a second. Not thread-safe.
 */
@Deterministic
public final class MemberHealth {

    private static final long SECOND = 1_000_000_000;
    static final long LATE_MILLIS = 3_000;
    static final long SICK_MILLIS = 5_000;
    private static final long LASTING_NANOS = (SICK_MILLIS - LATE_MILLIS) * 1_000_000;
    private static final long PAUSE_WINDOW_NANOS = 5 * SECOND;
    private static final long SLOW_BYTES_PER_SECOND = 128 << 10;

    /** The views of the roles that a member has, and when its loop took them. */
    public record Views(@Nullable AcceptorView acceptor, @Nullable ProposerView proposer, @Nullable LearnerView learner,
            long takenNanos) {}

    /**
     * What a member knows of itself.
     *
     * @param stuckNanos how long ago its loop came round
     * @param pausedNanos the sum of its loop's long pauses since the start
     * @param syncAgeNanos how long ago its slowest disk synced
     * @param halted why its learner delivers nothing; otherwise null
     */
    public record Sample(Views views, long stuckNanos, long pausedNanos, long syncAgeNanos, @Nullable String halted) {}

    private final long lateNanos;
    private final long startNanos;
    private final Lag deliveries = new Lag();
    private final Lag votes = new Lag();
    private final Lag proposals = new Lag();
    private final NavigableMap<Long, Long> pausedByTime = new TreeMap<>();
    private final Map<Cause, String> symptoms = new EnumMap<>(Cause.class);
    private final Map<Cause, Long> sinceNanos = new EnumMap<>(Cause.class);
    private long decided;
    private long decidedNanos;
    private long promptNanos;
    private long accepted;
    /** By how many instances the log has outgrown four times the votes of an acceptor that is late. */
    private long deficit;

    /** @param leaseNanos the lease of learners. A longer one than 3 s shows that the cluster is meant to be slower */
    public MemberHealth(long leaseNanos, long nowNanos) {
        lateNanos = Math.max(LATE_MILLIS * 1_000_000, leaseNanos);
        startNanos = nowNanos;
        promptNanos = nowNanos;
    }

    /** Returns the member's sickness; null if it has none. */
    public @Nullable Sickness step(Sample sample, long nowNanos) {
        symptoms.clear();
        if (sample.halted != null) {
            symptoms.put(Cause.HALTED, "delivers nothing: " + sample.halted);
        }
        ifLate(Cause.STUCK, sample.stuckNanos, "is stuck: its loop has not run for ");
        ifLate(Cause.DISK, sample.syncAgeNanos, "has a disk that has not synced for ");
        checkPauses(sample.pausedNanos, nowNanos);
        checkProgress(sample.views);
        if (nowNanos - startNanos >= lateNanos) {
            checkContact(sample.views);
        }
        sinceNanos.keySet().retainAll(symptoms.keySet());
        Sickness first = null;
        for (Map.Entry<Cause, String> symptom : symptoms.entrySet()) {
            Cause cause = symptom.getKey();
            boolean hasLasted = nowNanos - sinceNanos.computeIfAbsent(cause, any -> nowNanos) >= LASTING_NANOS;
            if (first == null && (hasLasted || cause == Cause.STUCK || cause == Cause.HALTED)) {
                first = new Sickness(cause.label(), symptom.getValue());
            }
        }
        return first;
    }

    /** Returns whether the last step has found a symptom, however briefly that has lasted. */
    public boolean hasSymptom() {
        return !symptoms.isEmpty();
    }

    private void ifLate(Cause cause, long nanos, String lead) {
        if (nanos >= lateNanos) {
            symptoms.put(cause, lead + nanos / SECOND + " s");
        }
    }

    private void checkPauses(long pausedNanos, long nowNanos) {
        pausedByTime.put(nowNanos, pausedNanos);
        Map.Entry<Long, Long> before = pausedByTime.floorEntry(nowNanos - PAUSE_WINDOW_NANOS);
        if (before != null) {
            pausedByTime.headMap(before.getKey()).clear();
            long percent = Math.min(100, 100 * (pausedNanos - before.getValue()) / (nowNanos - before.getKey()));
            // A share near the limit must not send applications away again and again.
            boolean isSick = nowNanos - sinceNanos.getOrDefault(Cause.PAUSES, nowNanos) > LASTING_NANOS;
            if (percent >= (isSick ? 30 : 50)) {
                symptoms.put(Cause.PAUSES, "pauses again and again, lately for " + percent + " % of the time");
            }
        }
    }

    private void checkProgress(Views views) {
        AcceptorView acceptor = views.acceptor;
        ProposerView proposer = views.proposer;
        long watermark = acceptor != null ? acceptor.watermark() : proposer != null ? proposer.watermark() : 0;
        decidedNanos = watermark == decided ? decidedNanos : views.takenNanos;
        long newlyDecided = watermark - decided;
        decided = watermark;
        // No acceptor makes up for missed votes, and no leader is to blame while the cluster decides nothing.
        boolean isGrowing = views.takenNanos - decidedNanos < lateNanos;
        if (acceptor != null) {
            // A leader with a slow line may starve a sound follower, so a replica is judged by its deliveries instead.
            long due = isGrowing && votes(acceptor) && views.learner == null ? watermark : 0;
            long nanos = votes.nanos(acceptor.highestInstance(), due, views.takenNanos);
            // Such a leader makes a sound acceptor late too, but the log then grows little faster than its votes.
            long newlyAccepted = acceptor.counters().accepts() - accepted;
            accepted += newlyAccepted;
            deficit = nanos == 0 ? 0 : Math.max(0, deficit + newlyDecided - 4 * newlyAccepted);
            ifLate(Cause.VOTES, deficit > 0 ? nanos : 0, "is behind with its votes by ");
            if (acceptor.diskNearlyFull()) {
                symptoms.put(Cause.DISK, "takes nothing new: its disk is nearly full");
            }
        }
        if (proposer != null) {
            long proposed = proposer.counters().valuesProposed();
            boolean leads = isGrowing && proposer.isLeader();
            long due = leads ? proposed + proposer.queuedValues() : 0;
            ifLate(Cause.BACKLOG, proposals.nanos(proposed, due, views.takenNanos), "leads, and lets values wait for ");
            // Behind a line that is slow both ways, most values wait at the clients, where no member sees them.
            promptNanos = leads && isAnsweredSlowly(proposer) ? promptNanos : views.takenNanos;
            // The mean time of votes takes seconds to grow, so it need not stay high as long as other symptoms.
            long slowNanos = views.takenNanos - promptNanos;
            if (slowNanos >= lateNanos / 3) {
                symptoms.put(Cause.BACKLOG, "leads, and has had slow votes for " + slowNanos / SECOND + " s");
            }
        }
        if (views.learner != null) {
            ifLate(Cause.LAG, deliveries.nanos(views.learner.delivered(), views.learner.known(), views.takenNanos),
                    "is behind the others by ");
        }
    }

    /**
     * Returns whether several batches wait for votes that take half a second or more at most acceptors. Full load makes
     * votes slow on any line, so they must also take longer than a slow line needs for the bytes in flight.
     */
    private boolean isAnsweredSlowly(ProposerView leader) {
        long slowMicros = Math.max(lateNanos / 6, leader.inFlightBytes() * SECOND / SLOW_BYTES_PER_SECOND) / 1_000;
        long slow = leader.acceptors().stream().filter(peer -> peer.roundTripMicros() >= slowMicros).count();
        return leader.inFlightInstances() > 1 && 2 * slow > leader.acceptors().size();
    }

    private static boolean votes(AcceptorView acceptor) {
        return acceptor.status() == Status.VOTING && acceptor.removed() == null;
    }

    private void checkContact(Views views) {
        AcceptorView acceptor = views.acceptor;
        ProposerView proposer = views.proposer;
        if (acceptor != null && votes(acceptor) && acceptor.leaderSilentMicros() >= lateNanos / 1_000) {
            symptoms.put(Cause.DEAF, "hears no leader");
        }
        if (acceptor == null && proposer != null && proposer.member() && proposer.acceptors().stream()
                .allMatch(peer -> peer.silentMillis() < 0 || peer.silentMillis() >= lateNanos / 1_000_000)) {
            symptoms.put(Cause.DEAF, "hears no acceptor");
        }
        if (views.learner != null && views.learner.detail() == null) {
            // A learner renews its registrations in an idle cluster too, which shows who hears this member.
            List<Integer> unanswering = views.learner.acceptors().stream()
                    .filter(peer -> peer.speaks() && !peer.registered()).map(LearnerView.AcceptorView::id).toList();
            if (proposer != null && unanswering.contains(proposer.leaderId())) {
                symptoms.put(Cause.MUTE, "is not heard by the leader");
            } else if (2 * unanswering.size() > views.learner.acceptors().size()) {
                symptoms.put(Cause.MUTE, "is not heard by the acceptors");
            }
        }
    }
}
