package io.synod.learner.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cluster.ServiceCalls;
import io.synod.learner.peer.SnapshotOffers.Offer;
import io.synod.protocol.Levels;
import java.net.URI;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SnapshotOffersTests {

    private static long chosen(int count, int taken) {
        PeerSource peer = new PeerSource(URI.create("http://127.0.0.1:1"), ServiceCalls.plain(),
                new PeerSeals(() -> null, 1, new SplittableRandom(1)), new PeerMembership(() -> null, Levels.OWN));
        return SnapshotOffers
                .choose(LongStream.rangeClosed(1, count).mapToObj(instance -> new Offer(peer, instance)).toList(),
                        taken)
                .instance();
    }

    /** M23. A peer that drops its log faster than it is taken is left behind in the end. */
    @Test
    void theEarliestIsChosenFirstAndNearerOnesWhereThatLedToNothing() {
        assertThat(IntStream.of(0, 1, 2, 3, 4, 5, 100).mapToLong(taken -> chosen(16, taken)))
                .containsExactly(1L, 9L, 13L, 15L, 16L, 16L, 16L);
        assertThat(IntStream.of(0, 1, 2).mapToLong(taken -> chosen(3, taken))).containsExactly(1L, 3L, 3L);
        assertThat(chosen(1, 0)).isEqualTo(1);
    }
}
