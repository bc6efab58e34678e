package io.synod.submission.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class TimeoutsTests {

    private static final Duration LIMIT = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @Test
    void eachFutureFailsAfterItsOwnTimeWhetherOrNotATimerWasSetAlready() {
        Timeouts timeouts = new Timeouts(LIMIT.toNanos());
        for (int i = 0; i < 3; i++) {
            CompletableFuture<Integer> quick = timeouts.limit(CompletableFuture.completedFuture(i));
            // The slow future begins when half of the timer's time has passed.
            new CompletableFuture<Integer>().completeOnTimeout(0, LIMIT.toNanos() / 2, TimeUnit.NANOSECONDS).join();
            long begunNanos = System.nanoTime();
            CompletableFuture<Integer> slow = timeouts.limit(new CompletableFuture<>());

            assertThat(slow.handle((_, failure) -> failure instanceof TimeoutException)).succeedsWithin(TIMEOUT)
                    .isEqualTo(true);
            assertThat(System.nanoTime() - begunNanos).isGreaterThanOrEqualTo(LIMIT.toNanos());
            assertThat(quick).isCompletedWithValue(i);
        }
    }
}
