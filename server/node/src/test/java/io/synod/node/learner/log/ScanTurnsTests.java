package io.synod.node.learner.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ScanTurnsTests {

    @Test
    void endlessScansOnAllProcessorsLetOtherCallsRun() throws InterruptedException {
        DeliveredLog log = Logs.inMemory(8, 1_000_000);
        log.append(Deliveries.of(1, 1, "old"));
        log.append(Deliveries.of(2, 2, "new"));
        int scans = 4 * Runtime.getRuntime().availableProcessors();
        CountDownLatch begun = new CountDownLatch(scans);
        CountDownLatch served = new CountDownLatch(1);
        AtomicBoolean isOver = new AtomicBoolean();
        try {
            // As in a service, a virtual thread starts the scans, so they wait in the queues of the carriers.
            Thread.startVirtualThread(() -> {
                for (int i = 0; i < scans; i++) {
                    Thread.startVirtualThread(() -> {
                        begun.countDown();
                        while (!isOver.get()) {
                            var _ = log.get(1);
                        }
                    });
                }
            });
            assertThat(begun.await(10, TimeUnit.SECONDS)).as("each scan has a turn").isTrue();
            Thread.startVirtualThread(served::countDown);
            assertThat(served.await(10, TimeUnit.SECONDS)).as("another call has a turn").isTrue();
        } finally {
            isOver.set(true);
        }
    }
}
