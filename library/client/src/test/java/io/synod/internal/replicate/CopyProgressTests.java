package io.synod.internal.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.LogId;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CopyProgressTests {

    private final CopyProgress progress = new CopyProgress();

    @Test
    void aQueryThatBeginsWhileOthersFailStillGetsItsAnswer() {
        CompletableFuture<Long> next = progress.reached(5).exceptionallyCompose(_ -> progress.reached(6));

        progress.failWaiting(new IllegalStateException("the copy is stuck"));
        progress.reach(new LogId(1), 6);

        assertThat(next).isCompletedWithValue(6L);
    }

    @Test
    void aQueryIsAnsweredOutsideTheLock() {
        CompletableFuture<Boolean> wasLocked = progress.reached(5).thenApply(_ -> Thread.holdsLock(progress));

        progress.reach(new LogId(1), 5);

        assertThat(wasLocked).isCompletedWithValue(false);
    }
}
