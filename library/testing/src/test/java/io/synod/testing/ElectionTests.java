package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.RefusedException;
import io.synod.Synod;
import io.synod.lock.Lease;
import io.synod.lock.LockStatus;
import io.synod.lock.Locks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An election by a lock, through deployments and crashes of its candidates. */
@Timeout(90)
@SynodTest(members = 3)
class ElectionTests {

    private static final String KEY = "leader";
    private static final Duration LONG = Duration.ofMinutes(1);

    private static FutureTask<Lease> queue(Locks locks, Duration lease, Locks observer) {
        int before = waiters(observer).size();
        FutureTask<Lease> waiting =
                new FutureTask<>(() -> Objects.requireNonNull(locks.tryAcquire(KEY, LONG, lease, true)));
        Thread.ofPlatform().daemon().start(waiting);
        await().until(() -> waiters(observer).size() > before);
        return waiting;
    }

    private static List<String> waiters(Locks locks) {
        return locks.status(KEY).orElseThrow().waiters();
    }

    @Test
    void everyProcessSeesWhoLeadsAndWhoWaits(TestCluster cluster) throws Exception {
        try (Locks one = new Locks(cluster.connect(), "named", "http://one");
                Locks other = new Locks(cluster.connect(), "named")) {
            assertThat(other.status(KEY)).isEmpty();
            Lease lease = one.acquire(KEY);
            FutureTask<Lease> next = queue(other, LONG, one);
            String otherName = waiters(one).getFirst();

            assertThat(otherName).startsWith("process " + ProcessHandle.current().pid() + " on ");
            try (Locks late = new Locks(cluster.connect(), "named")) {
                assertThat(late.list())
                        .containsExactly(new LockStatus(KEY, "http://one", lease.fencingNumber(), List.of(otherName)));
            }
            lease.close();
            next.get().close();
            await().until(() -> one.list().isEmpty());
        }
    }

    @Test
    void aLeaderThatAsksAgainWhileItIsClosedLeavesNoPlace(TestCluster cluster) throws Exception {
        try (Locks stays = new Locks(cluster.connect(), "deployed", "stays")) {
            for (int round = 0; round < 5; round++) {
                Synod synod = cluster.connect();
                Locks leaves = new Locks(synod, "deployed", "leaves");
                Lease first = leaves.acquire(KEY);
                CompletableFuture<Void> again = first.onLoss().thenRun(() -> assertThatThrownBy(
                        () -> leaves.tryAcquire(KEY, LONG)).isInstanceOf(RefusedException.class));
                FutureTask<Lease> secondThread = queue(leaves, LONG, stays);
                FutureTask<Lease> successor = queue(stays, LONG, stays);

                leaves.close();
                synod.close();

                again.get();
                assertThatThrownBy(secondThread::get).hasCauseInstanceOf(RefusedException.class);
                try (Lease second = successor.get(20, TimeUnit.SECONDS)) {
                    assertThat(stays.list())
                            .containsExactly(new LockStatus(KEY, "stays", second.fencingNumber(), List.of()));
                }
            }
        }
    }

    @Test
    void aStandbyWhoseConnectionIsClosedLeavesTheQueue(TestCluster cluster) throws Exception {
        try (Locks leader = new Locks(cluster.connect(), "standby"); Lease _ = leader.acquire(KEY)) {
            Synod synod = cluster.connect();
            FutureTask<Lease> standby = queue(new Locks(synod, "standby"), LONG, leader);

            synod.close();

            assertThatThrownBy(standby::get).hasCauseInstanceOf(RefusedException.class);
            assertThat(waiters(leader)).isEmpty();
        }
    }

    /** A fencing number counts the grants, so it shows how many silent standbys had the lock for a lease. */
    @Test
    void silentStandbysCostOneLeaseTogetherAndAskAgainWhenTheyAreBack(TestCluster cluster) throws Exception {
        try (Locks live = new Locks(cluster.connectBeside(0), "silent");
                Locks cutOff = new Locks(cluster.connectBeside(2), "silent")) {
            Lease first = live.acquire(KEY);
            List<FutureTask<Lease>> silent = new ArrayList<>();
            for (int standby = 0; standby < 4; standby++) {
                silent.add(queue(cutOff, Duration.ofSeconds(1), live));
            }
            FutureTask<Lease> last = queue(live, LONG, live);
            cluster.partition(2);
            try {
                first.close();

                long ofStandbysName = 1;
                assertThat(last.get().fencingNumber()).isEqualTo(first.fencingNumber() + ofStandbysName + 2);
            } finally {
                cluster.heal();
            }
            await().atMost(LONG).until(() -> waiters(live).size() == silent.size());
        }
    }

    @Test
    void aLeaderThatIsCutOffIsToldBeforeAnotherLeads(TestCluster cluster) throws Exception {
        try (Locks cutOff = new Locks(cluster.connectBeside(2), "told");
                Locks other = new Locks(cluster.connectBeside(0), "told")) {
            Lease lease = Objects.requireNonNull(cutOff.tryAcquire(KEY, LONG, Duration.ofSeconds(4), true));
            CompletableFuture<Void> lost = lease.onLoss();
            FutureTask<Lease> successor = queue(other, LONG, other);
            assertThat(lost).isNotDone();
            cluster.partition(2);
            try {
                assertThat(successor.get().isHeld()).isTrue();

                assertThat(lost).isCompleted();
            } finally {
                cluster.heal();
            }
        }
    }

    @Test
    void aLeaseThatIsShortenedIsLostAtItsNewEnd(TestCluster cluster) throws Exception {
        try (Locks locks = new Locks(cluster.connect(), "shortened")) {
            Lease lease = Objects.requireNonNull(locks.tryAcquire(KEY, LONG, Duration.ofHours(1), false));
            CompletableFuture<Void> lost = lease.onLoss();

            var _ = lease.renew(Duration.ofMillis(200));

            lost.get(20, TimeUnit.SECONDS);
            assertThat(lease.isHeld()).isFalse();
        }
    }
}
