package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The registry does what applications know from Spring Integration's registry on a database. Two registries stand for
 * two processes.
 */
@Timeout(60)
@SuppressWarnings("LockNotBeforeTry") // closing the registries lets all locks go
class LockRegistryTests {

    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Duration LONG = Duration.ofSeconds(30);

    private static final Synod synod = EmbeddedSynod.inMemory();

    private final String name = UUID.randomUUID().toString();
    private final SynodLockRegistry here = new SynodLockRegistry(new Locks(synod, name), LONG);
    private final SynodLockRegistry there = new SynodLockRegistry(new Locks(synod, name), LONG);

    @AfterAll
    static void stop() {
        synod.close();
    }

    /** A copy that learns of a grant only while it catches up waits a second longer than the time to live. */
    @BeforeEach
    void letBothCopiesCatchUp() {
        for (SynodLockRegistry registry : List.of(here, there)) {
            SynodLock lock = registry.obtain("first");
            lock.lock();
            lock.unlock();
        }
    }

    @AfterEach
    void close() {
        here.close();
        there.close();
    }

    private static <T> FutureTask<T> inAnotherThread(Callable<T> code) {
        FutureTask<T> task = new FutureTask<>(code);
        Thread.startVirtualThread(task);
        return task;
    }

    @Test
    void aKeyHasOneLockWhichItsHolderMayTakeAgainAndOtherKeysAreFree() throws InterruptedException {
        SynodLock lock = here.obtain("a");
        lock.lock();
        assertThat(here.obtain("a")).isSameAs(lock);
        here.obtain("a").lockInterruptibly();
        lock.unlock();

        assertThat(there.obtain("a").tryLock()).isFalse();
        assertThat(there.obtain("b").tryLock()).isTrue();
        lock.unlock();
        assertThat(there.obtain("a").tryLock(5, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void anInterruptedThreadGetsAFreeLockAndStaysInterrupted() throws Exception {
        FutureTask<List<Boolean>> lockedAndInterrupted = inAnotherThread(() -> {
            Thread.currentThread().interrupt();
            return List.of(here.obtain("a").tryLock(), Thread.interrupted());
        });

        assertThat(lockedAndInterrupted.get()).containsExactly(true, true);
    }

    @Test
    void anotherThreadNeitherGetsNorUnlocksNorRenewsAHeldLock() throws Exception {
        assertThat(here.obtain("a").tryLock()).isTrue();

        assertThat(inAnotherThread(() -> here.obtain("a").tryLock(50, TimeUnit.MILLISECONDS)).get()).isFalse();
        assertThat(inAnotherThread(() -> catchThrowable(here.obtain("a")::unlock)).get())
                .isInstanceOf(IllegalMonitorStateException.class);
        assertThat(inAnotherThread(() -> catchThrowable(() -> here.renewLock("a"))).get())
                .isInstanceOf(IllegalMonitorStateException.class);
        here.obtain("a").unlock();
    }

    @Test
    void threadsOfBothProcessesNeverHoldALockTogether() throws Exception {
        int[] unguarded = new int[1];
        List<FutureTask<Boolean>> workers = Stream.of(here, here, there, there).map(registry -> inAnotherThread(() -> {
            for (int i = 0; i < 25; i++) {
                registry.executeLocked("a", () -> {
                    int before = unguarded[0];
                    TimeUnit.MILLISECONDS.sleep(1);
                    unguarded[0] = before + 1;
                    return before;
                });
            }
            return true;
        })).toList();

        for (FutureTask<Boolean> worker : workers) {
            worker.get();
        }
        assertThat(unguarded).containsExactly(100);
    }

    @Test
    void aWaiterThatIsInterruptedLeavesTheLockToTheNext() throws Exception {
        assertThat(here.obtain("a").tryLock()).isTrue();
        FutureTask<Throwable> waiter = new FutureTask<>(() -> catchThrowable(there.obtain("a")::lockInterruptibly));
        Thread thread = Thread.startVirtualThread(waiter);
        TimeUnit.MILLISECONDS.sleep(100);

        thread.interrupt();

        assertThat(waiter.get()).isInstanceOf(InterruptedException.class);
        here.obtain("a").unlock();
        assertThat(there.obtain("a").tryLock(5, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aLockWhoseTimeToLiveIsOverGoesToAnotherAndItsHolderIsTold() throws InterruptedException {
        SynodLock lock = here.obtain("a");
        lock.lock(SHORT);
        TimeUnit.MILLISECONDS.sleep(2 * SHORT.toMillis());

        assertThat(there.obtain("a").tryLock()).isTrue();
        assertThatThrownBy(() -> here.renewLock("a")).isInstanceOf(ConcurrentModificationException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
    }

    @Test
    void aLockWhoseTimeToLiveIsOverAndThatNobodyTookMayBeTakenAgain() throws InterruptedException {
        SynodLock lock = here.obtain("a");
        assertThat(lock.tryLock(LONG, SHORT)).isTrue();
        TimeUnit.MILLISECONDS.sleep(2 * SHORT.toMillis());

        assertThat(lock.tryLock()).isTrue();
        lock.unlock();
        lock.unlock();
    }

    @Test
    void aRenewalMayLengthenTheTimeToLive() throws InterruptedException {
        SynodLock lock = here.obtain("a");
        assertThat(lock.tryLock(LONG, SHORT)).isTrue();

        here.renewLock("a", LONG);

        assertThat(there.obtain("a").tryLock(2 * SHORT.toMillis(), TimeUnit.MILLISECONDS)).isFalse();
        lock.unlock();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1_000_000_000, 999_999})
    void aRenewalForLessThanAMillisecondIsRefusedAndTheLockStaysHeld(long nanos) throws InterruptedException {
        Duration time = Duration.ofNanos(nanos);
        String message = "a lease must last at least a millisecond, not " + time;
        try (Locks locks = new Locks(synod, name); Lease lease = locks.acquire("a")) {
            assertThatThrownBy(() -> lease.renew(time)).isInstanceOf(IllegalArgumentException.class)
                    .hasMessage(message);
            assertThatThrownBy(() -> lease.renew(time, LONG)).isInstanceOf(IllegalArgumentException.class)
                    .hasMessage(message);
            assertThat(lease.isHeld()).isTrue();
            assertThat(there.obtain("a").tryLock()).isFalse();
        }

        here.obtain("b").lock();
        assertThatThrownBy(() -> here.renewLock("b", time)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
        here.obtain("b").unlock();
    }
}
