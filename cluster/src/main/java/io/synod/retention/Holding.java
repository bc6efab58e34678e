package io.synod.retention;

import io.synod.protocol.ChosenLimits;
import io.synod.protocol.ChosenLimits.Kind;
import io.synod.protocol.InstanceRanges;
import io.synod.role.Deterministic;
import java.util.Arrays;

/**
 * What one learner holds of the log, and by which limits (rule K8). Whoever skips, removes, repairs or counts copies
 * decides from holdings. The limits tell a beginning that retention has dropped from one that the learner merely lacks.
 * Immutable.
 *
 * @param first the first instance that the learner holds
 * @param last the last instance that it holds; less than {@code first} if it holds none
 * @param lack what it is known to lack from its first instance on
 * @param policy the limits of the cluster as the learner knows them; below protocol level 5 they are its own
 * @param ordered those of these limits that an operator has set
 * @param limits the limits by which the learner cuts, with the bound of its disk
 * @param reach the age, the bytes and the instances that its log could have without its last cut, so that a lower
 *     limit explains the cut; {@link ChosenLimits#NONE} if the learner does not say
 */
@Deterministic
public record Holding(boolean hasDisk, long first, long last, Lack lack, Retention policy, ChosenLimits ordered,
        Retention limits, ChosenLimits reach) {

    /**
     * What a learner lacks.
     *
     * @param holes the instances between its first and its last that it cannot read
     * @param behindThrough the instance up to which it must catch up from peers; 0 while acceptors supply it
     * @param givenUpThrough the instance up to which an operator has accepted that holes stay; 0 for none
     */
    public record Lack(InstanceRanges holes, long behindThrough, long givenUpThrough) {

        public static final Lack NONE = new Lack(InstanceRanges.NONE, 0, 0);
    }

    /** Returns the holding of a learner without a disk, which follows no policy. */
    public static Holding inMemory(long first, long last) {
        return new Holding(false, first, last, Lack.NONE, Retention.ALL, ChosenLimits.NONE, Retention.ALL,
                ChosenLimits.NONE);
    }

    /** Returns the holding of a store that does not say how large or old its log is. */
    public static Holding onDisk(long first, long last, InstanceRanges holes, Retention limits) {
        return new Holding(true, first, last, new Lack(holes, 0, 0), limits, ChosenLimits.NONE, limits,
                ChosenLimits.NONE);
    }

    public InstanceRanges holes() {
        return lack.holes;
    }

    /** Returns the instances that the learner can give to another, from a disk or from memory. */
    public InstanceRanges readable() {
        return InstanceRanges.of(first, last).minus(lack.holes);
    }

    /** Returns the instances that the learner holds soundly on a disk. */
    public InstanceRanges sound() {
        return hasDisk ? readable() : InstanceRanges.NONE;
    }

    /** Returns the instance before the first hole that nobody has given up, or else the last instance. */
    public long wholeThrough() {
        InstanceRanges open = lack.holes.above(lack.givenUpThrough);
        return open.isEmpty() ? last : open.first() - 1;
    }

    /** Returns the instance after which acceptors supply the learner, so that it lacks nothing there for long. */
    public long horizon() {
        return Math.max(last, lack.behindThrough);
    }

    /** Returns whether the learner is meant to hold instances before its first, as far as any member has them. */
    public boolean wantsEarlier() {
        return hasDisk && !satisfies(limits);
    }

    /** Returns whether the log on the disk goes back as far as some limits would keep it. */
    public boolean satisfies(Retention wanted) {
        return hasDisk() && (first <= wanted.droppedThrough() + 1 || Arrays.stream(Kind.values())
                .anyMatch(kind -> limits.get(kind) >= wanted.get(kind) && reach.get(kind) > wanted.get(kind)));
    }

    /** Returns whether the learner has no disk, or has dropped by its own lower limits what others would keep. */
    public boolean isCutShortOf(Retention wanted) {
        return !hasDisk() || !satisfies(wanted) && Arrays.stream(Kind.values())
                .anyMatch(kind -> limits.get(kind) < wanted.get(kind) && reach.get(kind) > limits.get(kind));
    }

    /** Describes the holding in words that follow the learner's name. */
    public String inWords() {
        return (last < first ? "holds nothing" : "holds instances " + first + " to " + last)
                + (holes().isEmpty() ? "" : " except for " + holes().inWords())
                + (!hasDisk ? " in memory" : isCutShortOf(policy) ? " by a lower limit of its own" : "");
    }
}
