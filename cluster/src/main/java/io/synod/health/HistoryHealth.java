package io.synod.health;

import io.synod.protocol.InstanceRanges;
import io.synod.response.HistoryCopies;
import io.synod.retention.Census;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the copies of the log from the learners' reports, and says in words what is lacked. Immutable. */
public final class HistoryHealth {

    private static final String KEEP_ALL =
            " Keep every data directory, since each may have values that the others lack.";

    private final Map<String, Holding> holdings = new LinkedHashMap<>();
    /** The learners that do not answer or have stopped. */
    private final List<String> silent = new ArrayList<>();
    /** The learners whose answer has no holding that can be read. */
    private final List<String> uncounted = new ArrayList<>();
    private final List<ServiceReport> learners;
    private final Census census;

    HistoryHealth(List<ServiceReport> learners) {
        this.learners = learners;
        for (ServiceReport learner : learners) {
            Holding holding = holdingIn(learner.view());
            if (learner.absence() != null || learner.hasStopped()) {
                silent.add(learner.name());
            } else if (holding == null) {
                uncounted.add(learner.name());
            } else {
                holdings.put(learner.name(), holding);
            }
        }
        census = new Census(List.copyOf(holdings.values()), silent.size(), uncounted.size(),
                learners.stream().map(learner -> InstanceRanges.parse(learner.view().text("/history/returning")))
                        .reduce(InstanceRanges.NONE, InstanceRanges::union));
    }

    private static @Nullable Holding holdingIn(ServiceView view) {
        try {
            return HoldingLines.read(
                    IntStream.iterate(0, i -> i + 1).mapToObj(i -> view.text("/history/holding/" + i)).iterator());
        } catch (IllegalArgumentException | NoSuchElementException unreadable) {
            return null;
        }
    }

    /** Says in sentences which learners have different values at one position (rule S13); empty if none has. */
    public String difference() {
        for (ServiceReport one : learners) {
            if (one.view().text("/roles/learner/state").equals("HASH_DIFFERS")) {
                return one.name() + " has stopped, because its log differs from another learner's." + KEEP_ALL;
            }
            Map<Long, String> own = hashesOf(one);
            for (ServiceReport other : learners) {
                if (!one.view().text("/roles/learner/logId").equals(other.view().text("/roles/learner/logId"))) {
                    continue;
                }
                for (Map.Entry<Long, String> theirs : hashesOf(other).entrySet()) {
                    if (!own.getOrDefault(theirs.getKey(), theirs.getValue()).equals(theirs.getValue())) {
                        return one.name() + " and " + other.name() + " have different values at or before instance "
                                + theirs.getKey() + "." + KEEP_ALL;
                    }
                }
            }
        }
        return "";
    }

    private static Map<Long, String> hashesOf(ServiceReport learner) {
        Map<Long, String> hashes = new LinkedHashMap<>();
        ServiceView view = learner.view();
        IntStream.iterate(0, i -> i + 1).mapToObj(i -> "/roles/learner/hashes/" + i)
                .takeWhile(at -> !view.text(at + "/hash").isEmpty())
                .forEach(at -> hashes.put(view.number(at + "/instance", 0), view.text(at + "/hash")));
        return hashes;
    }

    public Census census() {
        return census;
    }

    /** Returns what a learner holds; null if it is not counted. */
    public @Nullable Holding holdingOf(String learner) {
        return holdings.get(learner);
    }

    /** Returns the instances that no member has, and that nobody has given up. */
    public InstanceRanges lost() {
        return census.lost().minus(census.givenUp());
    }

    /** Returns the instances that are {@link #lost} unless a learner has them that is not counted. */
    public InstanceRanges unavailable() {
        return amongCounted().lost().minus(census.givenUp());
    }

    /** Returns the kept instances that no learner has, and whose loss an operator has accepted. */
    public InstanceRanges givenUp() {
        return amongCounted().lost().intersection(census.givenUp());
    }

    private Census amongCounted() {
        return new Census(census.holdings(), 0, 0, census.returning());
    }

    /**
     * Says in sentences what the counted learners lack, and what happens about it; empty if they lack nothing. The copy
     * of a silent learner is no subject here, since every verdict names that learner anyway.
     */
    public String problem() {
        InstanceRanges lost = lost();
        if (!lost.isEmpty()) {
            return "No member has " + lost.inWords() + ". ./synod repair --from DIRECTORY fills the gap from a backup"
                    + " or a set-aside store. Without one, accept the loss: restart the learners with"
                    + " paxos.learner.skip-through=" + lost.last() + ".";
        }
        if (!unavailable().isEmpty()) {
            return "No copy of " + unavailable().inWords() + " is within reach. Healing waits for "
                    + Stream.concat(silent.stream().map(name -> name + " to come back"),
                            uncounted.stream().map(name -> name + " to say what it holds"))
                            .collect(Collectors.joining(", or for "))
                    + ".";
        }
        Census.Copies few = amongCounted().shortfall();
        return few == null ? ""
                : "The cluster has " + few.copies() + " of " + (few.wanted() + silent.size()) + " copies of "
                        + InstanceRanges.of(few.range()).inWords() + ". That is being healed at "
                        + lacking(few.range().first()) + ", and needs no command.";
    }

    private String lacking(long instance) {
        return holdings.entrySet().stream().filter(one -> lackedBy(one.getValue()).contains(instance))
                .map(Map.Entry::getKey).collect(Collectors.joining(", "));
    }

    /** Returns the instances that a learner would store if it got them, and that acceptors do not give it. */
    public static InstanceRanges lackedBy(Holding learner) {
        return !learner.hasDisk() ? InstanceRanges.NONE
                : InstanceRanges.of(learner.wantsEarlier() ? 1 : learner.first(),
                        Math.max(learner.last(), learner.lack().behindThrough())).minus(learner.sound());
    }

    /** Returns the copies of the least protected range; null if no counted disk has an instance. */
    public @Nullable HistoryCopies copies() {
        Census.Copies least = census.leastProtected();
        return least == null ? null : new HistoryCopies(least.copies(), least.wanted(), uncounted.size(),
                least.range().first(), least.range().last());
    }

    /** Says how many copies the least protected range has; empty if no counted disk has an instance. */
    public String note() {
        Census.Copies least = census.leastProtected();
        return least == null ? ""
                : "Copies of the least protected range: " + least.copies() + " of " + least.wanted() + " ("
                        + InstanceRanges.of(least.range()).inWords() + ")"
                        + (uncounted.isEmpty() ? "" : "; not counted, since what they hold is unknown: ")
                        + String.join(", ", uncounted)
                        + (givenUp().isEmpty() ? "" : "; given up: " + givenUp().inWords());
    }
}
