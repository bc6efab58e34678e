package io.synod.node.learner.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.node.learner.repair.Maintenance.Job;
import io.synod.node.policy.repair.MaintenanceQueue;
import io.synod.node.policy.repair.MaintenanceQueue.Lane;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One job at a time changes a learner's stored past. */
@Timeout(30)
class MaintenanceTests {

    private final MaintenanceQueue<String> queue = new MaintenanceQueue<>();

    @Test
    void theJobsOfALaneRunOneAtATimeInTheirOrderAndHoldUpNoKeeper() {
        assertThat(queue.onRequested("erase", Lane.STORE)).containsExactly("erase");
        assertThat(queue.onRequested("fill", Lane.STORE)).isEmpty();
        assertThat(queue.onRequested("check", Lane.STORE)).isEmpty();
        assertThat(queue.onRequested("origins", Lane.ORIGINS)).containsExactly("origins");
        assertThat(queue.onEnded("erase")).containsExactly("fill");
        assertThat(queue.onEnded("fill")).containsExactly("check");
    }

    @Test
    void requestsDuringARunShareOneMoreRunAfterTheRest() {
        assertThat(queue.onRequested("erase", Lane.STORE)).containsExactly("erase");
        assertThat(queue.onRequested("erase", Lane.STORE)).isEmpty();
        assertThat(queue.onEnded("erase")).isEmpty();
        assertThat(queue.onRequested("erase", Lane.STORE)).isEmpty();
        assertThat(queue.onRested("erase")).containsExactly("erase");
        assertThat(queue.onEnded("erase")).isEmpty();
        assertThat(queue.onRested("erase")).isEmpty();
    }

    @Test
    void e12AFillWaitsForARunningErasure() throws Exception {
        AtomicBoolean isErased = new AtomicBoolean();
        try (Maintenance maintenance = new Maintenance(Scheduler.SYSTEM)) {
            var _ = maintenance.request(new Job("erase", Lane.STORE, () -> {
                Scheduler.SYSTEM.sleep(Duration.ofMillis(200));
                isErased.set(true);
                return Duration.ofHours(1);
            }));
            assertThat(maintenance.call(isErased::get)).isTrue();
        }
    }

    @Test
    void aCallerGetsItsFailureAndIsRefusedAfterTheClose() {
        Maintenance maintenance = new Maintenance(Scheduler.SYSTEM);
        try (maintenance) {
            assertThatThrownBy(() -> maintenance.call(() -> {
                throw new IOException("no room");
            })).hasMessage("no room");
        }
        assertThatThrownBy(() -> maintenance.call(() -> true)).hasMessageContaining("about to end");
    }

    @Test
    void theCloseWaitsForAKeeperWithoutInterruptingItAndRefusesTheNextJob() {
        AtomicBoolean isWritten = new AtomicBoolean();
        CompletableFuture<Boolean> next;
        try (Maintenance maintenance = new Maintenance(Scheduler.SYSTEM)) {
            var _ = maintenance.request(new Job("keep", Lane.OBJECTS, () -> {
                await().until(maintenance::isClosed);
                isWritten.set(true);
                return Duration.ZERO;
            }));
            next = maintenance.request(new Job("next", Lane.OBJECTS, () -> Duration.ZERO));
            assertThat(maintenance.isClosed()).isFalse();
        }

        assertThat(isWritten).isTrue();
        assertThat(next).isCompletedWithValue(false);
    }

    /** The job outlasts the second for which other threads are awaited, and the interrupt of the closing thread. */
    @Test
    void theCloseWaitsForASlowJobAlsoOnAnInterruptedThread() {
        AtomicBoolean isWritten = new AtomicBoolean();
        Maintenance maintenance = new Maintenance(Scheduler.SYSTEM);
        var _ = maintenance.request(new Job("keep", Lane.OBJECTS, () -> {
            Scheduler.SYSTEM.sleep(Duration.ofMillis(1_200));
            isWritten.set(true);
            return Duration.ZERO;
        }));

        Thread.currentThread().interrupt();
        maintenance.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(isWritten).isTrue();
    }

    @Test
    void theCloseEndsTheRestOfAKeeper() throws Exception {
        AtomicReference<@Nullable Thread> worker = new AtomicReference<>();
        try (Maintenance maintenance = new Maintenance(Scheduler.SYSTEM)) {
            var _ = maintenance.request(new Job("resting-keeper", Lane.ORIGINS, () -> {
                worker.set(Thread.currentThread());
                return Duration.ofHours(1);
            })).get();
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> Objects.requireNonNull(worker.get()).getState() == Thread.State.TIMED_WAITING);
        }

        assertThat(Objects.requireNonNull(worker.get()).getName()).doesNotContain("resting-keeper");
    }
}
