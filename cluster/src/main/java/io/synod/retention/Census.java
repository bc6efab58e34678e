package io.synod.retention;

import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the copies of the log that the learners of a cluster hold (rule K8). Immutable.
 *
 * @param holdings what the members that have answered hold, one for each
 * @param silent how many members do not answer, and are taken to have a disk. Their copies are missing
 * @param unknown how many further members may hold anything, such as those not yet asked. They count neither way
 * @param returning what members are reading back into stores that they rebuild. It is not lost, but is no copy yet
 */
@Deterministic
public record Census(List<Holding> holdings, int silent, int unknown, InstanceRanges returning) {

    public Census(List<Holding> holdings, int silent, int unknown) {
        this(holdings, silent, unknown, InstanceRanges.NONE);
    }

    /**
     * How well a range is protected.
     *
     * @param copies how many members hold it soundly on a disk
     * @param wanted how many members are meant to
     */
    public record Copies(Range range, int copies, int wanted) {

        public boolean areTooFew() {
            return copies < wanted;
        }
    }

    /** Returns the instances that some member can give. */
    public InstanceRanges readable() {
        return union(Holding::readable).union(returning);
    }

    /** Returns the instances that some member holds soundly on a disk. */
    public InstanceRanges sound() {
        return union(Holding::sound);
    }

    private InstanceRanges union(Function<Holding, InstanceRanges> part) {
        return holdings.stream().map(part).reduce(InstanceRanges.NONE, InstanceRanges::union);
    }

    /**
     * Returns the instances that the cluster keeps on disks, holes included. Learners cut at different moments, so the
     * latest beginning counts that the policy explains.
     */
    public InstanceRanges kept() {
        long earliest = disks().mapToLong(Holding::first).min().orElse(1);
        return InstanceRanges.of(
                disks().filter(one -> one.satisfies(one.policy())).mapToLong(Holding::first).max().orElse(earliest),
                disks().mapToLong(Holding::last).max().orElse(0));
    }

    private Stream<Holding> disks() {
        return holdings.stream().filter(one -> one.hasDisk() && one.last() > 0);
    }

    /** Returns the kept instances that no learner has or will get. Nothing is lost while a member has not answered. */
    public InstanceRanges lost() {
        long horizon = silent + unknown > 0 ? 0 : holdings.stream().mapToLong(Holding::horizon).min().orElse(0);
        return kept().union(union(Holding::holes)).intersection(InstanceRanges.of(1, horizon)).minus(readable());
    }

    /** Returns the instances that no answering member has, and whose loss an operator has accepted. */
    public InstanceRanges givenUp() {
        return union(one -> InstanceRanges.of(1, one.lack().givenUpThrough())).minus(readable());
    }

    /** Returns the first of the kept ranges with the fewest copies; null if no disk has an instance. */
    public @Nullable Copies leastProtected() {
        return counted().stream().min(Comparator.comparingInt(Copies::copies)).orElse(null);
    }

    /** Returns the least protected of the ranges that have too few copies; null if there is none. */
    public @Nullable Copies shortfall() {
        return counted().stream().filter(Copies::areTooFew).min(Comparator.comparingInt(Copies::copies)).orElse(null);
    }

    private List<Copies> counted() {
        InstanceRanges kept = kept().minus(givenUp());
        List<InstanceRanges> covered = holdings.stream().filter(Holding::hasDisk)
                .map(one -> one.sound().union(kept.above(one.horizon()))).toList();
        NavigableSet<Long> borders = new TreeSet<>(holdings.stream().map(Holding::first).toList());
        Stream.concat(covered.stream(), Stream.of(kept)).flatMap(one -> one.ranges().stream())
                .forEach(range -> borders.addAll(List.of(range.first(), range.last() + 1)));
        List<Copies> counted = new ArrayList<>();
        for (long first : borders) {
            Long end = borders.higher(first);
            if (end != null && kept.contains(first)) {
                int copies = (int) covered.stream().filter(one -> one.contains(first)).count();
                counted.add(new Copies(new Range(first, end - 1), copies, wantedAt(first)));
            }
        }
        return counted;
    }

    private int wantedAt(long instance) {
        return silent + (int) holdings.stream()
                .filter(one -> one.hasDisk() && (instance >= one.first() || one.wantsEarlier())).count();
    }
}
