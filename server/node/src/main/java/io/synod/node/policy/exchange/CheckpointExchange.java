package io.synod.node.policy.exchange;

import io.synod.learner.setup.LearnerRules;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which checkpoints a learner takes from the other learners, its <i>peers</i> (rule O2). The learner asks each
 * peer for a list at intervals, and takes the newest snapshot and the newest list of skipped commands of each
 * replicated object. A deletion is a snapshot too, so it spreads in the same way. It also takes the newest checkpoint
 * of each application (rule O6).
 *
 * <p>The learner is <i>unsettled</i> after its start, after a change of members, and after it has skipped part of the
 * log. It then also waits for the checkpoints of applications that it lacks. It is settled again when it has what the
 * peers have listed since then, and only then does it vouch for the change of members (rule M22).
 *
 * <p>The caller reports what has happened, and then calls {@link #step}. It also calls {@code step} a few times a
 * second.
 */
@Deterministic
public final class CheckpointExchange {

    /**
     * A peer's newest checkpoint of a name.
     *
     * @param timeMillis when an application stored it; 0 for an object's checkpoint, or if the peer does not say
     */
    public record Offer(long instance, String name, long timeMillis) {}

    private record Demand(long id, Set<String> names, long survey) {}

    /** An offer that is worth a fetch, and the peer that makes it. */
    private record Choice(ExchangePeer peer, Offer offer) {}

    private final LearnerRules rules;
    /** The peers that were ever named. A peer that has left stays here, since a call to it may still be under way. */
    private final Map<String, ExchangePeer> known = new LinkedHashMap<>();
    private final List<Demand> demands = new ArrayList<>();
    private final List<ExchangeEffect> effects = new ArrayList<>();
    private final Set<String> warnedMissing = new LinkedHashSet<>();
    private List<ExchangePeer> peers = List.of();
    private CheckpointHoldings own =
            new CheckpointHoldings(LogId.UNKNOWN, 0, 1, new LinkedHashMap<>(), new LinkedHashMap<>(), List.of());
    private long survey = 1;
    /** The survey whose lists settle the learner; 0 while the learner is settled. */
    private long settling = 1;
    /** The membership in which the learner was settled last. Before the first time, no change counts as new. */
    private int settledIn = Integer.MAX_VALUE;

    public CheckpointExchange() {
        this(new LearnerRules());
    }

    public CheckpointExchange(LearnerRules rules) {
        this.rules = rules;
    }

    /** Records that the learner has skipped part of the log, so that its checkpoints may have become useless. */
    public void unsettle() {
        settling = ++survey;
        warnedMissing.clear();
    }

    /**
     * Asks for the newest checkpoints of some names that any peer has at present. An {@link ExchangeEffect.Answer}
     * follows when the learner has them, or when the peers that may have them have failed or are late.
     *
     * @param id any number that the caller chooses; the answer carries the same number
     */
    public void demand(long id, Collection<String> names) {
        demands.add(new Demand(id, new LinkedHashSet<>(names), ++survey));
    }

    /** Takes a peer's list, which is of the given log. */
    public void onList(String peer, LogId log, List<Offer> offers) {
        peer(peer).onList(own.log(), log, rules.heeded(offers));
    }

    /**
     * Records that a peer has given no list.
     *
     * @param isAhead whether the reason is that the peer knows a newer membership
     */
    public void onNoList(String peer, String why, boolean isAhead) {
        peer(peer).end(why, isAhead);
    }

    /**
     * Records the end of a fetch.
     *
     * @param failure why nothing was stored; null if the fetch has stored a checkpoint
     */
    public void onFetched(ExchangeEffect.Fetch fetch, @Nullable String failure, long nowNanos) {
        Offer offer = fetch.offer();
        if (peer(fetch.peer()).endFetch(offer, failure != null, nowNanos)) {
            effects.add(new ExchangeEffect.Warn("The checkpoint '" + offer.name() + "' at instance " + offer.instance()
                    + " could not be taken from " + fetch.peer() + ", and will be tried again: " + failure));
        }
    }

    private ExchangePeer peer(String address) {
        return known.computeIfAbsent(address, ExchangePeer::new);
    }

    /**
     * Returns what is to be done now.
     *
     * @param members the other learners of the newest membership
     * @param removed the learners that the last change has removed. Only an unsettled learner asks them, because they
     *     are switched off afterwards
     */
    public List<ExchangeEffect> step(CheckpointHoldings holdings, List<String> members, List<String> removed,
            long nowNanos) {
        if (holdings.membership() != own.membership() || !holdings.log().equals(own.log())) {
            unsettle();
        }
        own = holdings;
        peers = Stream.concat(members.stream(), settling == 0 ? Stream.empty() : removed.stream()).map(this::peer)
                .toList();
        peers.forEach(peer -> ask(peer, nowNanos));
        Map<String, Choice> wanted = choose(nowNanos);
        fetch(wanted, nowNanos);
        // Nothing waits for a later checkpoint of an application, since it may store checkpoints without end.
        wanted.values().removeIf(choice -> !isLacked(choice.offer));
        demands.removeIf(demand -> answer(demand, wanted, nowNanos));
        if (settling != 0 && own.log().isKnown() && wanted.isEmpty()
                && peers.stream().allMatch(peer -> peer.isDone(settling, nowNanos))) {
            settle(nowNanos);
        }
        List<ExchangeEffect> due = List.copyOf(effects);
        effects.clear();
        return due;
    }

    private void ask(ExchangePeer peer, long nowNanos) {
        peer.keepOnly(own.log());
        if (!own.log().isKnown() && demands.isEmpty()) {
            return;
        }
        if (peer.ask(survey, nowNanos)) {
            effects.add(new ExchangeEffect.Ask(peer.address()));
        }
        if (own.log().isKnown() && peer.takeWarning(nowNanos)) {
            effects.add(new ExchangeEffect.Warn("This learner cannot take the snapshots of objects from "
                    + peer.address() + " (paxos.learner.peers): " + peer.problem(nowNanos)));
        }
    }

    /** Returns the newest offer of each name that is wanted, among the offers that peers give at present. */
    private Map<String, Choice> choose(long nowNanos) {
        Map<String, Choice> wanted = new LinkedHashMap<>();
        for (ExchangePeer peer : peers) {
            for (Offer offer : peer.offers()) {
                if ((isLacked(offer) || own.isOutdatedBy(offer)) && peer.gives(offer, nowNanos)) {
                    wanted.merge(offer.name(), new Choice(peer, offer),
                            (one, other) -> other.offer.instance() > one.offer.instance() ? other : one);
                }
            }
        }
        return wanted;
    }

    private boolean isLacked(Offer offer) {
        if (own.isRepairedBy(offer)) {
            return true;
        }
        String name = offer.name();
        if (ObjectLayout.isCheckpointOfObject(name)) {
            return offer.instance() > own.instanceOf(name) || !own.hasUsable(name);
        }
        // An earlier checkpoint of an application serves too, so only a learner that has none waits for this one.
        return !own.hasUsable(name) && own.follows(offer.instance())
                && (settling != 0 || demands.stream().anyMatch(demand -> demand.names.contains(name)));
    }

    /** Begins at most one fetch from each peer, and of each name. A peer that hangs does not occupy a name. */
    private void fetch(Map<String, Choice> wanted, long nowNanos) {
        Set<String> underWay = new LinkedHashSet<>();
        for (ExchangePeer peer : peers) {
            Offer offer = peer.fetching();
            if (offer != null && peer.problem(nowNanos) == null) {
                underWay.add(offer.name());
            }
        }
        List<Choice> inOrder = new ArrayList<>();
        // A copy waits for the names that are demanded, so they come first.
        demands.forEach(demand -> demand.names.stream().filter(wanted::containsKey).map(wanted::get)
                .forEach(inOrder::add));
        inOrder.addAll(wanted.values());
        for (Choice choice : inOrder) {
            Offer offer = choice.offer;
            if (choice.peer.fetching() == null && underWay.add(offer.name())) {
                choice.peer.beginFetch(offer);
                effects.add(new ExchangeEffect.Fetch(choice.peer.address(), offer,
                        !own.isOutdatedBy(offer) && !own.isRepairedBy(offer)
                                && offer.instance() <= own.instanceOf(offer.name())));
            }
        }
    }

    /** Answers a demand if nothing more can be done for it, and returns whether it did. */
    private boolean answer(Demand demand, Map<String, Choice> wanted, long nowNanos) {
        boolean wasAnyPrompt = peers.stream().anyMatch(peer -> peer.wasPrompt(demand.survey));
        // A learner without a log asks only on demand, so what it remembers of a peer may be old.
        boolean awaitsNone = peers.stream().allMatch(peer -> peer.wasTried(demand.survey, nowNanos)
                || own.log().isKnown() && peer.isPassedOver(wasAnyPrompt));
        if (!awaitsNone || demand.names.stream().anyMatch(wanted::containsKey)) {
            return false;
        }
        effects.add(new ExchangeEffect.Answer(demand.id, doubt(demand, nowNanos)));
        return true;
    }

    private @Nullable String doubt(Demand demand, long nowNanos) {
        List<String> unreachable = demand.names.stream()
                .filter(name -> !name.startsWith(ObjectLayout.SKIPS) && !own.follows(own.instanceOf(name))).toList();
        for (ExchangePeer peer : peers) {
            String problem = peer.problem(nowNanos);
            if (peer.isAhead(nowNanos)) {
                return "this learner has not yet heard what " + peer.address() + " knows: " + problem;
            }
            if (!unreachable.isEmpty() && (problem != null || !peer.wasTried(demand.survey, nowNanos))) {
                return peer.address() + " may have the checkpoint, and does not say: "
                        + (problem == null ? "it is late" : problem);
            }
            if (peer.offers().stream().anyMatch(offer -> isLacked(offer) && (unreachable.contains(offer.name())
                    || offer.name().startsWith(ObjectLayout.SKIPS) && demand.names.contains(offer.name())))) {
                return peer.address() + " has the checkpoint, and does not give it";
            }
        }
        return null;
    }

    /** Settles the learner, unless a peer has listed an object that would be lost without that peer. */
    private void settle(long nowNanos) {
        boolean isWhole = true;
        for (ExchangePeer peer : peers) {
            for (Offer offer : peer.offers()) {
                boolean isMissing = ObjectLayout.isCheckpointOfObject(offer.name()) && !own.hasUsable(offer.name());
                isWhole &= !isMissing;
                if (isMissing && own.membership() > 1 && warnedMissing.add(offer.name())) {
                    effects.add(new ExchangeEffect.Warn("This learner lacks the checkpoint '" + offer.name()
                            + "', which " + peer.address() + " has. Until it has that checkpoint, it does not count for"
                            + " trims or changes of members. If the other learner is gone for good, restart this one"));
                }
            }
        }
        if (!isWhole) {
            return;
        }
        for (ExchangePeer peer : peers) {
            String problem = peer.problem(nowNanos);
            if (problem != null && own.membership() > settledIn) {
                effects.add(new ExchangeEffect.Warn("The change of members goes on without the snapshots of objects"
                        + " that only " + peer.address() + " may have: " + problem));
            }
        }
        settling = 0;
        settledIn = Math.max(1, own.membership());
        effects.add(new ExchangeEffect.Settled(own.membership()));
    }
}
