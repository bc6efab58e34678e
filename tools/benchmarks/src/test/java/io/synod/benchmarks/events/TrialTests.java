package io.synod.benchmarks.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.benchmarks.harness.Span;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TrialTests {

    @Test
    void anOperationIsTriedUntilItSucceedsAndCountsOnce() throws InterruptedException {
        AtomicInteger attempts = new AtomicInteger();
        Trial turn = Trial.run(1, Span.seconds(60), 5,
                (_, number, _) -> attempts.incrementAndGet() % 3 == 0 ? (int) number : -1);
        assertThat(attempts).hasValue(15);
        assertThat(turn.length()).isEqualTo(2);
    }

    @Test
    void theRatioIsTheMedianOfThePairs() {
        assertThat(Turn.line(Row.READ_32, List.of(pair(1_000, 4_000), pair(2_000, 500), pair(3_000, 1_000))))
                .isEqualTo("| read a stream | 32 | 2,000 | 1.50 | 1,000 | 0.25 | 3.00 | 11.0 / 10.0 |");
    }

    @Test
    void eachColumnOfPostgresHasItsOwnRatio() {
        Turn turn = new Turn(new Trial(600, 1, 11), new Trial(200, 2, 12), new Trial(400, 3, 13));
        assertThat(Turn.line(Row.AGGREGATE_HOT, List.of(turn))).isEqualTo(
                "| one stream | 8 | 600 | 1.00 | 200 | 2.00 | 3.00 | 400 | 3.00 | 1.50 | 11.0 / 12.0 / 13.0 |");
    }

    private static Turn pair(double synod, double postgres) {
        return new Turn(new Trial(synod, 1.5, 11), new Trial(postgres, 0.25, 10));
    }
}
