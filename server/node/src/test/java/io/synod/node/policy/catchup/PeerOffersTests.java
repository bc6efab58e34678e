package io.synod.node.policy.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.setup.StoreDamage;
import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import io.synod.protocol.entry.ObjectLayout;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerOffersTests {

    @Test
    void aHoleHidesNeitherACheckpointBeforeItNorTheSnapshotAtItsEnd() {
        Offer early = new Offer(5, "books", 0);
        PeerOffers offers = new PeerOffers(1, new StoreDamage(18, 20, "a checksum differs"), List.of(early));

        assertThat(offers.checkpoints()).containsExactly(early);
        assertThat(offers.snapshots(List.of(10L, 20L))).containsExactly(20L);
    }

    @Test
    void aHoleThatIsGivenUpHidesOnlyTheSnapshotsOfObjectsBeforeIt() {
        Offer books = new Offer(5, "books", 0);
        Offer before = new Offer(19, ObjectLayout.SNAPSHOTS + "seats", 0);
        Offer after = new Offer(20, ObjectLayout.SNAPSHOTS + "rooms", 0);
        PeerOffers offers =
                new PeerOffers(1, new StoreDamage(18, 20, "a checksum differs"), List.of(books, before, after));

        assertThat(offers.checkpoints(17)).containsExactly(books, before, after);
        assertThat(offers.checkpoints(20)).containsExactly(books, after);
    }
}
