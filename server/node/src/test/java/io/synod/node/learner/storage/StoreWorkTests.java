package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.mockito.Mockito.mock;

import io.synod.runtime.thread.Scheduler;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class StoreWorkTests {

    @Test
    void theEndOfTheStoreEndsAWaitForCommits() {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        StoreWork work = new StoreWork(mock(StoredRecords.class), _ -> ended.complete(true), ended, Scheduler.SYSTEM);

        assertThatIOException().isThrownBy(work::awaitCommits).withMessageContaining("closed or has failed");
    }
}
