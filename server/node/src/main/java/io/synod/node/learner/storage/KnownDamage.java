package io.synod.node.learner.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.learner.setup.StoreDamage;
import io.synod.protocol.InstanceRanges;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What is known to be unreadable in a store. Whoever meets damage reports it here: readers, peers' calls, backups,
 * erasures and the scrub. Thread-safe.
 */
final class KnownDamage {

    private final Runnable onChange;
    private volatile @Nullable StoreDamage damage;
    /** The holes that a check of their whole file has confirmed. */
    @GuardedBy("this")
    private InstanceRanges examined = InstanceRanges.NONE;
    private volatile boolean isSnapshotDoubted;
    @GuardedBy("this")
    private long first = 1;

    /** @param onChange runs on the reporter's thread whenever the holes change, and must not wait */
    KnownDamage(Runnable onChange) {
        this.onChange = onChange;
    }

    /** Returns the holes; null if there is none. */
    @Nullable
    StoreDamage get() {
        return damage;
    }

    InstanceRanges holes() {
        return StoreDamage.holesOf(damage);
    }

    /** Returns the holes that may reach further than is known, or may have been a passing error. */
    synchronized InstanceRanges unexamined() {
        return holes().minus(examined);
    }

    /** Reports instances that could not be read. */
    synchronized void found(InstanceRanges unreadable, String what) {
        InstanceRanges kept = unreadable.above(first - 1);
        StoreDamage known = damage;
        if (!kept.isEmpty()) {
            set(known == null ? new StoreDamage(kept, what) : known.with(kept));
        }
    }

    /** Reports instances that certainly cannot be read, while their neighbours can. */
    synchronized void confirmed(InstanceRanges unreadable, String what) {
        found(unreadable, what);
        examined = examined.union(unreadable).intersection(holes());
    }

    /** Reports instances that are no holes any more. */
    synchronized void closed(InstanceRanges instances) {
        StoreDamage known = damage;
        examined = examined.minus(instances);
        set(known == null ? null : known.without(instances));
    }

    /** Sets the first instance that the store keeps. Damage before it does not matter. */
    synchronized void keepFrom(long instance) {
        first = instance;
        closed(InstanceRanges.of(1, instance - 1));
    }

    @GuardedBy("this")
    private void set(@Nullable StoreDamage now) {
        if (!Objects.equals(now, damage)) {
            damage = now;
            onChange.run();
        }
    }

    /** Sets whether a snapshot could not be read since the snapshots were last checked. */
    void doubtSnapshots(boolean isDoubted) {
        isSnapshotDoubted = isDoubted;
    }

    boolean isSnapshotDoubted() {
        return isSnapshotDoubted;
    }
}
