package io.synod.internal.append;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class CallbackWatchTests {

    @Test
    void oneCallbackThatLastsIsReportedAndManyThatFollowEachOtherAreNot() throws InterruptedException {
        Semaphore begun = new Semaphore(0);
        Semaphore mayEnd = new Semaphore(0);
        int count = 2 * CallbackWatch.LOOKS_MAX;
        try (Callbacks callbacks = new Callbacks(); CallbackWatch watch = new CallbackWatch(callbacks)) {
            for (int i = 0; i <= count + 1; i++) {
                callbacks.execute(() -> {
                    begun.release();
                    mayEnd.acquireUninterruptibly();
                });
            }
            for (int i = 0; i < count; i++) {
                begun.acquire();
                watch.look();
                assertThat(watch.warning()).isNull();
                mayEnd.release();
            }

            begun.acquire();
            for (int i = 0; i <= CallbackWatch.LOOKS_MAX; i++) {
                watch.look();
            }
            assertThat(watch.warning()).contains("synod-callbacks", "thenCompose");

            mayEnd.release(2);
            begun.acquire();
            watch.look();
            assertThat(watch.warning()).isNull();
        }
    }
}
