package io.synod.retention;

import io.synod.protocol.ChosenLimits;
import io.synod.protocol.ChosenLimits.Kind;
import io.synod.role.Deterministic;
import java.util.Arrays;

/**
 * What one learner holds of the log, and by which limits. From this other nodes tell a beginning that retention has
 * dropped from one that the learner merely lacks (rules K6 and K7). Immutable.
 *
 * @param first the first instance that the learner holds
 * @param last the last instance that it holds; less than {@code first} if it holds none
 * @param firstGiven the first instance that it can give to a new learner, which needs a snapshot to begin at
 * @param policy the limits of the cluster as the learner knows them; below protocol level 5 they are its own
 * @param ordered those of these limits that an operator has set
 * @param limits the limits by which the learner cuts, with the bound of its disk
 * @param reach the age, the bytes and the instances that its log could have without its last cut, so that a lower
 *     limit explains the cut; {@link ChosenLimits#NONE} if the learner does not say
 */
@Deterministic
public record Holding(Store store, long first, long last, long firstGiven, Retention policy, ChosenLimits ordered,
        Retention limits, ChosenLimits reach) {

    /** Where the log is, and whether any of it is known to be unreadable. */
    public enum Store {
        SOUND, DAMAGED, MEMORY
    }

    /** Returns the holding of a learner without a disk, which follows no policy. */
    public static Holding inMemory(long first, long last) {
        return new Holding(Store.MEMORY, first, last, first, Retention.ALL, ChosenLimits.NONE, Retention.ALL,
                ChosenLimits.NONE);
    }

    public boolean hasDisk() {
        return store != Store.MEMORY;
    }

    /** Returns whether the log on the disk goes back as far as some limits would keep it. */
    public boolean satisfies(Retention wanted) {
        return hasDisk() && (first == 1 || Arrays.stream(Kind.values())
                .anyMatch(kind -> limits.get(kind) >= wanted.get(kind) && reach.get(kind) > wanted.get(kind)));
    }

    /** Returns whether the learner has no disk, or has dropped by its own lower limits what others would keep. */
    public boolean isCutShortOf(Retention wanted) {
        return !hasDisk() || !satisfies(wanted) && Arrays.stream(Kind.values())
                .anyMatch(kind -> limits.get(kind) < wanted.get(kind) && reach.get(kind) > limits.get(kind));
    }

    /** Describes the holding in words that follow the learner's name. */
    public String inWords() {
        return (last < first ? "holds nothing" : "holds instances " + first + " to " + last) + switch (store) {
            case SOUND -> isCutShortOf(policy) ? " by a lower limit of its own" : "";
            case DAMAGED -> " in a damaged store";
            case MEMORY -> " in memory";
        };
    }
}
