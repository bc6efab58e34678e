package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import io.synod.lock.Locks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

/** Polling a held lock writes nothing to the log. Each registry stands for a process. */
@Timeout(60)
class LockPollingTests {

    private static final int POLLS = 100;
    /** The first two calls write, and so do copies that start or compare their states. */
    private static final int INSTANCES_MAX = 20;

    private final Synod synod = EmbeddedSynod.inMemory();
    private final SynodLockRegistry here = registry();
    private final SynodLockRegistry there = registry();

    private SynodLockRegistry registry() {
        return new SynodLockRegistry(new Locks(synod, "locks"), Duration.ofMinutes(10));
    }

    @AfterEach
    void close() {
        synod.close();
    }

    private long instance() {
        return synod.position().join().instance();
    }

    private void holdHereAndPollThere(int polls, long waitMillis) throws InterruptedException {
        assertThat(here.obtain("a").tryLock()).isTrue();
        for (int i = 0; i < polls; i++) {
            assertThat(there.obtain("a").tryLock(waitMillis, TimeUnit.MILLISECONDS)).isFalse();
        }
    }

    private static FutureTask<Boolean> waitInQueue(SynodLockRegistry registry) {
        FutureTask<Boolean> call = new FutureTask<>(() -> registry.obtain("a").tryLock(30, TimeUnit.SECONDS));
        Thread waiter = Thread.ofPlatform().daemon().start(call);
        // Nothing else tells that the log has the waiter in its queue.
        await().until(
                () -> Stream.of(waiter.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("awaitTurn")));
        return call;
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 10})
    void aPollerWritesNothingAndGetsTheLockRightAfterItsRelease(long waitMillis) throws InterruptedException {
        holdHereAndPollThere(POLLS, waitMillis);
        assertThat(instance()).isLessThan(INSTANCES_MAX);

        here.obtain("a").unlock();

        assertThat(there.obtain("a").tryLock(100 * waitMillis, TimeUnit.MILLISECONDS)).isTrue();
    }

    @Test
    void aLeaderAndTwoStandbysWriteNothing() {
        AtomicInteger events = new AtomicInteger();
        List<LockRegistryLeaderInitiator> candidates =
                Stream.of(here, there, registry()).map(LockRegistryLeaderInitiator::new).toList();
        try {
            for (LockRegistryLeaderInitiator candidate : candidates) {
                candidate.setHeartBeatMillis(10);
                candidate.setBusyWaitMillis(1);
                candidate.setPublishFailedEvents(true);
                candidate.setApplicationEventPublisher(_ -> events.incrementAndGet());
                candidate.start();
            }
            await().until(() -> events.get() > POLLS);

            assertThat(instance()).isLessThan(INSTANCES_MAX);
            assertThat(candidates).filteredOn(candidate -> candidate.getContext().isLeader()).hasSize(1);
        } finally {
            candidates.forEach(LockRegistryLeaderInitiator::destroy);
        }
    }

    @Test
    void aHolderThatLocksAgainAtOnceDoesNotOvertakeAPoller() throws Exception {
        holdHereAndPollThere(3, 10);
        FutureTask<Boolean> poll = waitInQueue(there);

        here.obtain("a").unlock();

        assertThat(here.obtain("a").tryLock()).isFalse();
        assertThat(poll.get()).isTrue();
    }

    @Test
    void aPollerThatHasStoppedPassesTheLockOn() throws InterruptedException {
        holdHereAndPollThere(3, 10);

        here.obtain("a").unlock();

        assertThat(here.obtain("a").tryLock(5, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aPollerThatIsClosedLeavesTheQueue() throws InterruptedException {
        holdHereAndPollThere(3, 10);

        there.close();
        here.obtain("a").unlock();

        assertThat(here.obtain("a").tryLock()).isTrue();
    }

    @Test
    void aPollersNextCallDoesNotOvertakeACallerThatHasAskedMeanwhile() throws Exception {
        holdHereAndPollThere(3, 10);
        FutureTask<Boolean> earlier = waitInQueue(registry());
        FutureTask<Boolean> poll = waitInQueue(there);

        here.obtain("a").unlock();

        assertThat(earlier.get()).isTrue();
        assertThat(poll).isNotDone();
    }
}
