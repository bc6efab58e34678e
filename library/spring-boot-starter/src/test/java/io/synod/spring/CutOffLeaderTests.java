package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Synod;
import io.synod.embedded.internal.InProcessReplicas;
import io.synod.lock.Locks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

/** A process holds a lock, and then reaches nobody. */
@Timeout(90)
@Tag("slow")
class CutOffLeaderTests {

    private static final Duration LEASE = Duration.ofSeconds(4);
    private static final Duration SOON = Duration.ofSeconds(30);

    private InProcessReplicas cluster;
    private Synod beside;
    private Synod other;
    private SynodLockRegistry here;
    private SynodLockRegistry there;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new InProcessReplicas(3, directory, Map.of());
        for (int member = 0; member < 3; member++) {
            cluster.start(member);
        }
        beside = cluster.connectBeside(0);
        other = cluster.connect();
        here = new SynodLockRegistry(new Locks(beside, "locks"), LEASE);
        there = new SynodLockRegistry(new Locks(other, "locks"), LEASE);
    }

    @AfterEach
    void stop() {
        cluster.partition(Set.of());
        here.close();
        there.close();
        beside.close();
        other.close();
        cluster.close();
    }

    private static LockRegistryLeaderInitiator candidate(SynodLockRegistry registry) {
        LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(registry);
        initiator.setHeartBeatMillis(50);
        initiator.setApplicationEventPublisher(_ -> {});
        initiator.start();
        return initiator;
    }

    private static void awaitLeads(LockRegistryLeaderInitiator candidate) {
        await().atMost(SOON).pollInterval(Duration.ofMillis(5)).until(() -> candidate.getContext().isLeader());
    }

    @Test
    void aLeaderStepsDownBeforeItsRivalLeadsAndLaterLetsGoAsUsual() {
        LockRegistryLeaderInitiator first = candidate(here);
        awaitLeads(first);
        LockRegistryLeaderInitiator second = candidate(there);
        cluster.partition(Set.of(0));
        awaitLeads(second);
        assertThat(first.getContext().isLeader()).isFalse();

        cluster.partition(Set.of());
        second.stop();
        awaitLeads(first);
        LockRegistryLeaderInitiator third = candidate(there);
        first.stop();
        awaitLeads(third);
        third.stop();
    }

    /** The calls with which a holder can have its lease renewed. */
    enum Renewal {
        LOCK, TRY_LOCK, RENEW_LOCK
    }

    @ParameterizedTest
    @EnumSource
    void theLockIsHeldAfterARenewalThatTookLongerThanTheLease(Renewal renewal) throws InterruptedException {
        Duration first = Duration.ofSeconds(1);
        Duration second = Duration.ofSeconds(2);
        SynodLock lock = here.obtain("a");
        assertThat(lock.tryLock(SOON, first)).isTrue();
        long endNanos = System.nanoTime() + first.toNanos();
        cluster.partition(Set.of(0));
        await("the first lease runs out").until(() -> System.nanoTime() - endNanos > 0);
        CompletableFuture<Void> healed = CompletableFuture.runAsync(() -> cluster.partition(Set.of()),
                CompletableFuture.delayedExecutor(second.toMillis(), TimeUnit.MILLISECONDS));

        switch (renewal) {
            case LOCK -> lock.lock(second);
            case TRY_LOCK -> assertThat(lock.tryLock(SOON, second)).isTrue();
            case RENEW_LOCK -> here.renewLock("a", second);
        }

        healed.join();
        if (renewal != Renewal.RENEW_LOCK) {
            lock.unlock();
        }
        assertThatNoException().as("the last unlock finds the lease still held").isThrownBy(lock::unlock);
    }

    @Test
    void aThreadThatWasToldOfTheLossStillGetsItFromUnlock() throws InterruptedException {
        SynodLock lock = here.obtain("a");
        assertThat(lock.tryLock(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
        cluster.partition(Set.of(0));
        assertThat(there.obtain("a").tryLock(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();

        assertThat(lock.tryLock(50, TimeUnit.MILLISECONDS)).isFalse();
        assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
    }
}
