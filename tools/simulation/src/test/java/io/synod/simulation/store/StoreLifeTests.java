package io.synod.simulation.store;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.synod.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoreLifeTests {

    private static void run(long first, int seeds) {
        for (long seed = first; seed < first + seeds; seed++) {
            long running = seed;
            assertThatCode(() -> StoreLife.run(running)).as("seed %d", seed).doesNotThrowAnyException();
        }
    }

    @Test
    void aStoreKeepsItsRules() {
        run(1, 30);
    }

    @Test
    @Tag("slow")
    void aStoreKeepsItsRulesInManyLives() {
        run(Long.getLong("synod.store.first", 31), Integer.getInteger("synod.store.seeds", Seeds.shareOf(2_000)));
    }
}
