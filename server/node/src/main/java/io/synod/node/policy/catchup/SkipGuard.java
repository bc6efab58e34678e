package io.synod.node.policy.catchup;

import io.synod.node.policy.catchup.CatchUpEffect.TakeSnapshot;
import io.synod.protocol.InstanceRanges;
import io.synod.retention.Census;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import io.synod.role.Deterministic;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides to which snapshots a learner with a disk may skip (rule K6). A skip deletes the learner's log and leaves out
 * the instances up to the snapshot, so only what peers state about their logs can justify it. Silence and errors
 * justify nothing. Not thread-safe.
 */
@Deterministic
public final class SkipGuard {

    /** What the guard asks of the learner's service. */
    public interface Keeper {
        /** Returns the first instance in the learner's store, or its next instance if the store has none. */
        long firstStored();

        /** Returns whether the learner's store was empty at its start, so that it has only what others just gave. */
        boolean isNew();

        /** Returns the limits that the learner will run with once it is as far as a peer. */
        Retention limitsAt(Holding ahead);

        /** Returns the instance up to which an operator has given the log up; 0 for none. */
        long skipThrough();
    }

    private final Keeper keeper;
    private final Map<String, Holding> holdings = new LinkedHashMap<>();

    public SkipGuard(Keeper keeper) {
        this.keeper = keeper;
    }

    /** Forgets what the peers have stated, since each round asks them anew. */
    void clear() {
        holdings.clear();
    }

    void onHolding(String peer, Holding holding) {
        holdings.put(peer, holding);
    }

    /**
     * Removes the offers that the learner must not take.
     *
     * @param offers the snapshots beyond the learner, the earliest first
     * @param next the instance that the learner needs
     * @param members the peers that belong to the cluster
     */
    void restrict(List<TakeSnapshot> offers, long next, List<String> members) {
        Holding ahead = holdings.values().stream().filter(Holding::hasDisk)
                .max(Comparator.comparingLong(Holding::last)).orElse(null);
        Retention wanted = ahead == null ? Retention.ALL : keeper.limitsAt(ahead);
        List<TakeSnapshot> justified = offers.stream().filter(offer -> hasDropped(offer.peer(), next, wanted)).toList();
        long harmless = !justified.isEmpty() ? justified.getFirst().instance()
                : !offers.isEmpty() && isGoneEverywhere(next, wanted, members) ? offers.getFirst().instance() : 0;
        long through = Math.max(harmless, keeper.skipThrough());
        offers.removeIf(offer -> offer.instance() > through && !justified.contains(offer));
    }

    private boolean hasDropped(String peer, long next, Retention wanted) {
        Holding holding = holdings.get(peer);
        return holding != null && holding.first() > next && holding.satisfies(wanted);
    }

    /**
     * The present limits explain neither the cuts of former limits nor a range that is lost. If every member says that
     * it lacks the instance, a new learner loses nothing by a skip, since a repair brings back what the others have.
     */
    private boolean isGoneEverywhere(long next, Retention wanted, List<String> members) {
        List<Holding> further = holdings.values().stream().filter(holding -> holding.last() >= next).toList();
        Census others = new Census(further, 0, 0);
        if (!holdings.keySet().containsAll(members) || others.readable().contains(next)) {
            return false;
        }
        InstanceRanges own = InstanceRanges.of(keeper.firstStored(), next - 1);
        // An operator may delete the store of a removed learner at any time.
        Census staying = new Census(members.stream().map(holdings::get).filter(further::contains).toList(), 0, 0);
        boolean losesNothing = own.isEmpty() || keeper.isNew() && own.minus(staying.sound()).isEmpty();
        return losesNothing && further.stream().filter(Holding::hasDisk)
                .anyMatch(holding -> !holding.isCutShortOf(wanted) || !holding.isCutShortOf(holding.policy()));
    }

    /** Says what a peer has stated, in words that follow its name. */
    String describe(String peer) {
        Holding holding = holdings.get(peer);
        return holding == null ? "does not say what it holds" : holding.inWords();
    }

    /** Says how an operator lets the learner skip to a snapshot, and what that costs. */
    String remedy(long next, long snapshot) {
        long first = keeper.firstStored();
        return "Bring back a learner that has the instance, or give a backup or a former directory to 'synod repair"
                + " --from'. If no copy is left, a restart with paxos.learner.skip-through=" + snapshot
                + " gives up instances " + next + " to " + snapshot
                + (first < next ? ", and deletes instances " + first + " to " + (next - 1) + " from this learner" : "");
    }
}
