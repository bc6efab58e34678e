package io.synod.submission.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ByteBudgetTests {

    @Test
    void aTakerThatDoesNotWaitGetsOnlyWhatFitsUnlessItIsAlone() {
        ByteBudget budget = new ByteBudget(10);
        assertThat(budget.tryTake(25)).isTrue();
        assertThat(budget.tryTake(1)).isFalse();
        budget.give(19);
        assertThat(budget.tryTake(5)).isFalse();
        assertThat(budget.tryTake(4)).isTrue();
        assertThat(budget.taken()).isEqualTo(10);
    }

    @Test
    void aTakerWaitsWhileTheBudgetIsUsedUp() throws Exception {
        ByteBudget budget = new ByteBudget(10);
        AtomicLong taken = new AtomicLong();
        Thread[] threads = new Thread[4];
        for (int i = 0; i < threads.length; i++) {
            threads[i] = Thread.ofPlatform().start(() -> {
                try {
                    for (int n = 0; n < 10_000; n++) {
                        budget.take(4);
                        taken.addAndGet(4);
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }
        long given = 0;
        while (given < 160_000) {
            long there = taken.get() - given;
            assertThat(there).isLessThanOrEqualTo(10 + 4 * 4);
            if (there > 0) {
                budget.give(there);
                given += there;
            }
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
