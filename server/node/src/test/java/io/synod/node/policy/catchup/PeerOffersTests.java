package io.synod.node.policy.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.setup.StoreDamage;
import io.synod.node.policy.exchange.CheckpointExchange.Offer;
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
}
