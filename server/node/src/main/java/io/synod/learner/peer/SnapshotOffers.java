package io.synod.learner.peer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The snapshots at which a learner can begin that finds the log from its own position on nowhere. */
final class SnapshotOffers {

    /** A snapshot of a peer; instance 0 is one that the peer chooses. */
    record Offer(PeerSource peer, long instance) {}

    private static final Logger log = LoggerFactory.getLogger(SnapshotOffers.class);

    private SnapshotOffers() {}

    /** Asks peers what they have at or after an instance; returns the earliest first. */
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
     * Returns the earliest, so that no part of the log is lost when the other learners go (rule M23). Where peers dropped the log after the one
     * before was taken, one that is half as far from the newest.
     *
     * @param offers one at least, the earliest first
     * @param taken how many were taken before, and led to no log that reaches the present
     */
    static Offer choose(List<Offer> offers, int taken) {
        int left = offers.size() >> Math.min(taken, Integer.SIZE - 1);
        return offers.get(Math.min(offers.size() - 1, offers.size() - left));
    }
}
