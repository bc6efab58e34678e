package io.synod.internal.append;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OutstandingTests {

    private final Outstanding outstanding = new Outstanding();

    @Test
    void laterValuesDoNotStandInForAnEarlierOne() throws InterruptedException {
        Outstanding.Generation early = outstanding.begin(2);
        early.end(1);
        assertThat(outstanding.await(0)).isFalse();
        outstanding.begin(5).end(5);
        assertThat(outstanding.await(0)).isFalse();
        early.end(1);
        assertThat(outstanding.await(0)).isTrue();
    }

    @Test
    void laterValuesDoNotProlongAWait() throws Exception {
        Outstanding.Generation early = outstanding.begin(1);
        FutureTask<Boolean> wait = new FutureTask<>(() -> outstanding.await(Long.MAX_VALUE));
        Thread.ofPlatform().daemon().start(wait);
        while (outstanding.begin(1).equals(early)) {
            early.end(1);
        }
        early.end(1);
        assertThat(wait.get(20, TimeUnit.SECONDS)).isTrue();
    }
}
