package io.synod.node.policy.catchup;

import io.synod.learner.setup.StoreDamage;
import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.role.Deterministic;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which snapshots and checkpoints a learner offers to the other learners (rules M23 and O2).
 *
 * @param first the first instance that the learner retains
 * @param damage the damage that is known in the learner's store; null if there is none
 * @param newest the newest checkpoint of each name, the oldest first
 */
@Deterministic
public record PeerOffers(long first, @Nullable StoreDamage damage, List<Offer> newest) {

    /** Returns whether the learner can serve the log after an instance, as far as it knows. */
    public boolean isFollowed(long instance) {
        return instance + 1 >= first && (damage == null || instance >= damage.last());
    }

    /** Returns the instance of the oldest checkpoint from which an application restarts, if there is one. */
    public Optional<Long> beginning() {
        return newest.stream().map(Offer::instance).filter(this::isFollowed).findFirst();
    }

    /**
     * Returns the instances of the snapshots after which the learner has the log, the earliest first. None is later
     * than the {@link #beginning}, so a learner that begins at any of them can give each application the log from that
     * application's checkpoint on.
     *
     * @param stored the instances of the store's snapshots, in ascending order
     */
    public List<Long> snapshots(List<Long> stored) {
        Optional<Long> beginning = beginning();
        Stream<Long> kept =
                stored.stream().filter(instance -> isFollowed(instance) && instance < beginning.orElse(Long.MAX_VALUE));
        return Stream.concat(kept, beginning.stream()).toList();
    }

    /**
     * Returns the newest checkpoint of each name, if the learner retains the log after that checkpoint. A hole there
     * hides nothing, since the checkpoint may be the last sound copy. A list of skipped commands needs no log.
     */
    public List<Offer> checkpoints() {
        return newest.stream().filter(one -> one.instance() + 1 >= first || one.name().startsWith(ObjectLayout.SKIPS))
                .toList();
    }

    /**
     * Returns the {@link #checkpoints()} without the snapshots of objects before a hole that an operator has given up.
     * A peer would wait for ever for the log after such a snapshot, and would hold up trims and erasures.
     */
    public List<Offer> checkpoints(long givenUpThrough) {
        InstanceRanges givenUp = StoreDamage.holesOf(damage).intersection(InstanceRanges.of(1, givenUpThrough));
        return checkpoints().stream().filter(
                one -> !one.name().startsWith(ObjectLayout.SNAPSHOTS) || givenUp.above(one.instance()).isEmpty())
                .toList();
    }
}
