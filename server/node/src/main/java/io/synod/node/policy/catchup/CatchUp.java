package io.synod.node.policy.catchup;

import io.synod.learner.view.CatchUpProgress;
import io.synod.node.policy.catchup.CatchUpEffect.TakeSnapshot;
import io.synod.retention.Holding;
import io.synod.role.Deterministic;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a learner gets the instances that acceptors have trimmed from the other learners, its <i>peers</i>. The
 * learner works in rounds until it is close to the present, and leaves the rest to the acceptors. A round asks each
 * peer for the log from the learner's position on. If that brings nothing, the learner takes a snapshot from one of the
 * peers that do not give the position (rule M23), unless its {@link SkipGuard} objects. Otherwise the learner says what
 * it waits for, and waits for a second.
 *
 * <p>While the machine {@link #isBusy}, the caller calls {@link #step}, carries out the effects, and reports their
 * outcomes. A step returns at most one call to a peer, and that call must have ended before the next step. A call
 * without a report counts as unanswered. Not thread-safe.
 */
@Deterministic
public final class CatchUp {

    static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Within this distance of the present the acceptors supply the rest, since they keep more instances. */
    static final long NEAR_INSTANCES = 2_048;

    /** A round goes through the phases from {@code BEGINNING} on in order. Any progress begins the next round. */
    private enum Phase {
        IDLE, NEEDED, BEGINNING, TAKING_LOG, LISTING, TAKING_SNAPSHOT, WAITING
    }

    private final @Nullable SkipGuard guard;
    private final List<CatchUpEffect> effects = new ArrayList<>();
    /** The peers that the present phase has not called yet. */
    private final Queue<String> uncalled = new ArrayDeque<>();
    /** The peers that have answered in this round without giving the next instance. */
    private final List<String> answered = new ArrayList<>();
    /** Why this round's calls for the log have failed, by peer. */
    private final Map<String, String> failures = new LinkedHashMap<>();
    /** The peers that are slow to answer. They are asked only in a round in which the others bring nothing. */
    private final Set<String> late = new LinkedHashSet<>();
    private final List<TakeSnapshot> offers = new ArrayList<>();
    private final Map<String, String> warnedRefusals = new LinkedHashMap<>();
    private Phase phase = Phase.IDLE;
    private long firstNeeded;
    private long neededNanos;
    private long firstOfRound;
    private long waitEndNanos;
    /** How many snapshots the learner has taken since it was last close to the present. */
    private int restored;
    /** The instance of the earliest snapshot of this round, if the guard has refused all of them; otherwise 0. */
    private long refusedSnapshot;
    private boolean isWaitWarnedOf;
    private boolean isRefusalWarnedOf;

    /** @param guard null for a learner in memory, which has no stored log to lose */
    public CatchUp(@Nullable SkipGuard guard) {
        this.guard = guard;
    }

    /** Records that the acceptors can no longer supply the learner's next instance. This ends a wait. */
    public void need() {
        if (phase == Phase.IDLE) {
            phase = Phase.NEEDED;
        } else if (phase == Phase.WAITING) {
            phase = Phase.BEGINNING;
        }
    }

    /** Returns whether another step is due. */
    public boolean isBusy() {
        return phase != Phase.IDLE;
    }

    /** Records that a peer has not answered in time. That is remembered until the learner has caught up. */
    public void onLate(String peer) {
        late.add(peer);
    }

    /** Records that a peer has answered that it does not have the log that was asked for. */
    public void onLogLacking(String peer) {
        answered.add(peer);
    }

    /** Records that a peer has answered that it cannot give the log now. It may have the log all the same. */
    public void onLogUnavailable(String peer) {
        answered.add(peer);
        failures.put(peer, "answers 503");
    }

    /** Records that a peer's log ends before the instance that was asked for. */
    public void onLogEnded(String peer) {
        if (guard != null) {
            answered.add(peer);
        }
    }

    /** Records that a call for the log has failed in another way. */
    public void onLogFailed(String peer, String why) {
        failures.put(peer, "fails (" + why + ")");
    }

    /** Takes what a peer says that it holds. */
    public void onHolding(String peer, Holding holding) {
        if (guard != null) {
            guard.onHolding(peer, holding);
        }
    }

    /** Records that a peer's log cannot be taken for a reason that only an operator can remove. */
    public void onLogRefused(String peer, String why) {
        onLogFailed(peer, why);
        if (!why.equals(warnedRefusals.put(peer, why))) {
            effects.add(new CatchUpEffect.Warn("The log could not be taken from " + peer + ": " + why));
        }
    }

    /** Takes the instances of a peer's snapshots. */
    public void onSnapshots(String peer, List<Long> instances) {
        instances.forEach(instance -> offers.add(new TakeSnapshot(peer, instance)));
    }

    /** Records that the learner continues from the snapshot that was just taken. */
    public void onRestored() {
        restored++;
        phase = Phase.BEGINNING;
    }

    /**
     * Returns what is to be done now.
     *
     * @param learner the learner's present progress
     * @param peers the other learners, in the order in which they are to be asked
     * @param members those of the peers that belong to the cluster
     */
    public List<CatchUpEffect> step(CatchUpProgress learner, List<String> peers, List<String> members, long nowNanos) {
        Phase before;
        do {
            before = phase;
            phase = switch (phase) {
                case IDLE -> Phase.IDLE;
                case NEEDED -> start(learner, nowNanos);
                case BEGINNING -> isFar(learner) ? beginRound(learner, peers) : finish(learner, nowNanos);
                case TAKING_LOG -> takeLog(learner);
                case LISTING -> list(learner, members);
                case TAKING_SNAPSHOT -> skipOrWait(learner, peers, nowNanos);
                case WAITING -> await(nowNanos);
            };
        } while (phase != before);
        List<CatchUpEffect> due = List.copyOf(effects);
        effects.clear();
        return due;
    }

    private static boolean isFar(CatchUpProgress learner) {
        return learner.accepted() && (learner.needsPeer() || learner.known() - learner.next() > NEAR_INSTANCES);
    }

    private Phase start(CatchUpProgress learner, long nowNanos) {
        firstNeeded = learner.next();
        neededNanos = nowNanos;
        restored = 0;
        return Phase.BEGINNING;
    }

    private Phase finish(CatchUpProgress learner, long nowNanos) {
        late.clear();
        if (learner.next() > firstNeeded) {
            isWaitWarnedOf = false;
            isRefusalWarnedOf = false;
            effects.add(new CatchUpEffect.Inform("Took instances " + firstNeeded + " to " + (learner.next() - 1)
                    + " from other learners in " + TimeUnit.NANOSECONDS.toMillis(nowNanos - neededNanos) + " ms"));
        }
        return Phase.IDLE;
    }

    private Phase beginRound(CatchUpProgress learner, List<String> peers) {
        firstOfRound = learner.next();
        refusedSnapshot = 0;
        if (guard != null) {
            guard.clear();
        }
        answered.clear();
        failures.clear();
        offers.clear();
        uncalled.addAll(peers.stream().sorted(Comparator.comparing(late::contains)).toList());
        return Phase.TAKING_LOG;
    }

    private Phase takeLog(CatchUpProgress learner) {
        if (learner.next() > firstOfRound) {
            uncalled.removeAll(late);
        }
        if (isFar(learner) && !uncalled.isEmpty()) {
            effects.add(new CatchUpEffect.TakeLog(uncalled.remove(), learner.next()));
            return Phase.TAKING_LOG;
        }
        uncalled.clear();
        if (learner.next() > firstOfRound) {
            return Phase.BEGINNING;
        }
        if (learner.needsPeer()) {
            uncalled.addAll(answered);
        }
        return Phase.LISTING;
    }

    private Phase list(CatchUpProgress learner, List<String> members) {
        if (!uncalled.isEmpty()) {
            effects.add(new CatchUpEffect.ListSnapshots(uncalled.remove()));
            return Phase.LISTING;
        }
        offers.removeIf(offer -> offer.instance() < learner.next());
        offers.sort(Comparator.comparingLong(TakeSnapshot::instance));
        if (guard != null && !offers.isEmpty()) {
            long earliest = offers.getFirst().instance();
            guard.restrict(offers, learner.next(), members);
            refusedSnapshot = offers.isEmpty() ? earliest : 0;
        }
        return Phase.TAKING_SNAPSHOT;
    }

    private Phase skipOrWait(CatchUpProgress learner, List<String> peers, long nowNanos) {
        // A remnant or a backup may have given instances that the guard has not judged, and that nobody else has.
        if (learner.next() > firstOfRound) {
            return Phase.BEGINNING;
        }
        return offers.isEmpty() ? endRound(learner, peers, nowNanos) : takeSnapshot();
    }

    /**
     * A learner with a disk takes the earliest snapshot, so that no part of the log is lost when the other learners go
     * (rule M23). Each time that the peers drop the log after the taken snapshot, it takes a snapshot half as far from
     * the newest. A learner in memory keeps only the newest part of the log, so it takes the newest snapshot.
     */
    private Phase takeSnapshot() {
        int fromEnd = guard != null ? offers.size() >> Math.min(restored, Integer.SIZE - 1) : 1;
        TakeSnapshot chosen = offers.get(offers.size() - Math.max(1, fromEnd));
        // If this call fails, the next step tries another peer.
        offers.removeIf(offer -> offer.peer().equals(chosen.peer()));
        effects.add(chosen);
        return Phase.TAKING_SNAPSHOT;
    }

    private Phase endRound(CatchUpProgress learner, List<String> peers, long nowNanos) {
        if (!isFar(learner)) {
            return Phase.BEGINNING;
        }
        if (!isWaitWarnedOf) {
            isWaitWarnedOf = true;
            effects.add(new CatchUpEffect.Warn("No other learner gives instance " + learner.next()
                    + "; the learners that were asked are " + peers + " (paxos.learner.peers)"));
        }
        if (guard != null && learner.needsPeer() && !peers.isEmpty()) {
            explain(guard, learner.next(), peers);
        }
        waitEndNanos = nowNanos + RETRY_NANOS;
        return Phase.WAITING;
    }

    private void explain(SkipGuard guarding, long next, List<String> peers) {
        String text = peers.stream().map(peer -> peer + " " + describe(guarding, peer))
                .collect(Collectors.joining("; "))
                + (refusedSnapshot == 0 ? "" : ". " + guarding.remedy(next, refusedSnapshot));
        effects.add(new CatchUpEffect.Explain(next, text));
        if (refusedSnapshot > 0 && !isRefusalWarnedOf) {
            isRefusalWarnedOf = true;
            effects.add(new CatchUpEffect.Warn(
                    "This learner is meant to keep instance " + next + ", and waits for it: " + text));
        }
    }

    private String describe(SkipGuard guarding, String peer) {
        String failure = failures.get(peer);
        if (failure == null) {
            return guarding.describe(peer);
        }
        return answered.contains(peer) ? failure + ", and " + guarding.describe(peer) : failure;
    }

    private Phase await(long nowNanos) {
        if (nowNanos - waitEndNanos >= 0) {
            return Phase.BEGINNING;
        }
        effects.add(new CatchUpEffect.Wait(waitEndNanos - nowNanos));
        return Phase.WAITING;
    }
}
