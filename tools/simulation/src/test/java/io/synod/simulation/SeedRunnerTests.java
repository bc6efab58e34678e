package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.proposer.Proposer;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.Mix;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedRunnerTests {

    @ParameterizedTest
    @CsvSource({"2, 1024, 1", "2, 6000, 2", "16, 4000, 6", "4, 100, 1"})
    void onlyAsManySeedsRunAtATimeAsTheHeapHolds(int processors, long heapMegabytes, int threads) {
        assertThat(SeedRunner.threadsFor(processors, heapMegabytes << 20)).isEqualTo(threads);
    }

    @Test
    void aRunThatFillsTheHeapFailsByItsSeedAndTheOthersGoOn() {
        Roles greedy = new Roles() {
            @Override
            public Proposer proposer(ProposerSettings settings, long incarnation, RandomGenerator random) {
                throw new OutOfMemoryError("Java heap space");
            }
        };

        Totals totals = new SeedRunner(Mix.BROAD, greedy, 1, true).run(7, 2, _ -> {});

        assertThat(totals.failures()).extracting(failed -> failed.options().seed()).containsExactly(7L, 8L);
        assertThat(totals.failures().getFirst().failure()).hasMessageContaining("Java heap space");
    }
}
