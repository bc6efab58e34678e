package io.synod.learner.setup;

import io.synod.protocol.InstanceRanges;
import org.jspecify.annotations.Nullable;

/**
 * The instances that a learner's store keeps and cannot read.
 *
 * @param holes at least one instance
 * @param what the first error that was found, with the file and the offset if the storage engine names them
 */
public record StoreDamage(InstanceRanges holes, String what) {

    public StoreDamage {
        if (holes.isEmpty()) {
            throw new IllegalArgumentException("damage at no instance");
        }
    }

    /** Describes one hole. */
    public StoreDamage(long first, long last, String what) {
        this(InstanceRanges.of(first, last), what);
    }

    /** Returns the holes of a store that may have no damage. */
    public static InstanceRanges holesOf(@Nullable StoreDamage damage) {
        return damage == null ? InstanceRanges.NONE : damage.holes;
    }

    public long first() {
        return holes.first();
    }

    public long last() {
        return holes.last();
    }

    /** Returns this damage with further holes. */
    public StoreDamage with(InstanceRanges more) {
        return new StoreDamage(holes.union(more), what);
    }

    /** Returns this damage without some instances; null if no hole is left. */
    public @Nullable StoreDamage without(InstanceRanges gone) {
        InstanceRanges left = holes.minus(gone);
        return left.isEmpty() ? null : new StoreDamage(left, what);
    }

    /** Describes the damage in one sentence. */
    public String text() {
        return "what is stored of " + holes.inWords() + " is damaged: " + what;
    }
}
