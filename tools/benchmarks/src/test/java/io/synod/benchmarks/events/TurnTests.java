package io.synod.benchmarks.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.benchmarks.harness.Span;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TurnTests {

    @Test
    void anOperationIsTriedUntilItSucceedsAndCountsOnce() throws InterruptedException {
        AtomicInteger attempts = new AtomicInteger();
        Turn turn = Turn.run(1, Span.seconds(60), 5,
                (_, number, _) -> attempts.incrementAndGet() % 3 == 0 ? (int) number : -1);
        assertThat(attempts).hasValue(15);
        assertThat(turn.length()).isEqualTo(2);
    }

    @Test
    void theRatioIsTheMedianOfThePairs() {
        assertThat(TurnPair.line(Row.READ_32, List.of(pair(1_000, 4_000), pair(2_000, 500), pair(3_000, 1_000))))
                .isEqualTo("| read a stream | 32 | 2,000 | 1.50 | 1,000 | 0.25 | 3.00 | 11.0 / 10.0 |");
    }

    private static TurnPair pair(double synod, double postgres) {
        return new TurnPair(new Turn(synod, 1.5, 11), new Turn(postgres, 0.25, 10));
    }
}
