package io.synod.learner.peer;

import io.synod.logging.Logger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the snapshots at which a learner can begin when no peer has the log from the learner's position on. */
final class SnapshotOffers {

    /** A snapshot of a peer. Instance 0 lets the peer choose the snapshot. */
    record Offer(PeerSource peer, long instance) {}

    private static final Logger log = Logger.of(SnapshotOffers.class);

    private SnapshotOffers() {}

    /** Asks peers for their snapshots at or after an instance, and returns the offers, the earliest first. */
    static List<Offer> of(List<PeerSource> peers, long next) {
        List<Offer> offers = new ArrayList<>();
        for (PeerSource peer : peers) {
            try {
                peer.snapshots().stream().filter(instance -> instance == 0 || instance >= next)
                        .forEach(instance -> offers.add(new Offer(peer, instance)));
            } catch (IOException e) {
                log.debug("{} names no snapshots: {}", peer.peer(), e.toString());
            }
        }
        offers.sort(Comparator.comparingLong(offer -> offer.instance() == 0 ? Long.MAX_VALUE : offer.instance()));
        return offers;
    }

    /**
     * Returns the earliest offer, so that no part of the log is lost when the other learners go (rule M23). If peers
     * dropped the log after the snapshot that was taken last, it returns an offer half as far from the newest.
     *
     * @param offers at least one offer, the earliest first
     * @param taken how many snapshots were taken before and led to no log that reaches the present
     */
    static Offer choose(List<Offer> offers, int taken) {
        int left = offers.size() >> Math.min(taken, Integer.SIZE - 1);
        return offers.get(Math.min(offers.size() - 1, offers.size() - left));
    }
}
