package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Synod;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@SynodTest(members = 3)
class LateLockTests {

    @Test
    void aLeaseCanBeClosedAfterItsCopyHasStopped(TestCluster cluster) throws InterruptedException {
        Synod synod = cluster.connectBeside(0);
        Locks locks = new Locks(synod, "stopped");
        Lease lease = locks.acquire("key");
        synod.close();

        locks.close();

        assertThat(lease.isOver()).isTrue();
    }

    @Test
    void whoHearsTooLateOfALockWaitsForItAgain(TestCluster cluster) throws Exception {
        try (Locks quick = new Locks(cluster.connectBeside(0), "late");
                Locks slow = new Locks(cluster.connectBeside(2), "late")) {
            Lease first = quick.acquire("key");
            FutureTask<@Nullable Lease> late = new FutureTask<>(
                    () -> slow.tryAcquire("key", Duration.ofMinutes(1), Duration.ofMillis(300), false));
            Thread waiter = Thread.ofPlatform().daemon().start(late);
            // Nothing else tells that the log has the waiter in its queue.
            await().until(() -> Stream.of(waiter.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().equals("awaitTurn")));

            cluster.partition(2);
            first.close();
            Lease heir = quick.acquire("key");
            cluster.heal();
            slow.acquire("other").close();
            assertThat(late).isNotDone();
            heir.close();
            assertThat(Objects.requireNonNull(late.get()).fencingNumber()).isGreaterThan(heir.fencingNumber());
        }
    }
}
