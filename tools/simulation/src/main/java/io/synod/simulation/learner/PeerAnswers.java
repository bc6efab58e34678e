package io.synod.simulation.learner;

import io.synod.catchup.PeerOffers;
import io.synod.learner.BufferedValues;
import io.synod.learner.CheckpointExchange.Offer;
import io.synod.learner.Delivered;
import io.synod.learner.LearnerSnapshot;
import io.synod.protocol.Bytes;
import java.util.List;
import java.util.stream.Stream;

/** Answers the other learners, with what {@link PeerOffers} selects. A refused call throws a {@link Refusal}. */
final class PeerAnswers {

    private final ServedLog log;
    private final LogStore store;
    private final StoredCheckpoints checkpoints;

    PeerAnswers(ServedLog log, LogStore store, StoredCheckpoints checkpoints) {
        this.log = log;
        this.store = store;
        this.checkpoints = checkpoints;
    }

    private PeerOffers offers() {
        return new PeerOffers(log.first(), store.damage(),
                checkpoints.newestOfEach().stream().map(one -> new Offer(one.instance(), one.name())).toList());
    }

    List<Bytes> log(long from, int instancesMax) {
        return log.instances(from, instancesMax).stream().map(Delivered::batch).toList();
    }

    List<Long> snapshots() {
        return offers().snapshots(List.copyOf(store.snapshots().keySet())).stream()
                .filter(instance -> states().anyMatch(state -> state.instance() == instance)).toList();
    }

    /** A learner that began with a checkpoint's erased state would deliver values as erased that are not. */
    private Stream<LearnerSnapshot> states() {
        return Stream.concat(store.snapshots().values().stream(),
                checkpoints.all().stream().map(Checkpoint::state).filter(state -> !BufferedValues.areErasedIn(state)));
    }

    Bytes snapshot(long instance) {
        return states().filter(state -> state.instance() == instance).findFirst()
                .orElseThrow(() -> new Refusal(Refusal.Reason.NOT_FOUND, "there is no such snapshot here")).state();
    }

    List<Offer> checkpoints() {
        return offers().checkpoints();
    }

    Checkpoint checkpoint(Offer offer) {
        return checkpoints.read(offer.name(), offer.instance());
    }
}
