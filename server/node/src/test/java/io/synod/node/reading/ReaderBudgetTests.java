package io.synod.node.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ReaderBudgetTests {

    private static final long MIB = 1 << 20;

    private final ReaderBudget budget = new ReaderBudget(128 * MIB, Duration.ZERO);

    /** Returns readers that have each read as much as they may, up to the first that has found no room. */
    private List<ReaderBudget.Hold> leak(String application) {
        List<ReaderBudget.Hold> leaked = new ArrayList<>();
        for (ReaderBudget.Hold hold = budget.open(application); hold.tryReserve(); hold = budget.open(application)) {
            hold.keep(hold.readBytes());
            leaked.add(hold);
        }
        return leaked;
    }

    @Test
    void readsShrinkSoThatManySlowReadersFit() {
        List<ReaderBudget.Hold> slow = leak("games");
        assertThat(slow).hasSizeGreaterThan(1_800);
        assertThat(slow.subList(0, 32)).allMatch(hold -> hold.readBytes() == MIB);
    }

    @Test
    void aLeakRefusesOnlyTheNewReadersOfItsApplication() throws InterruptedException {
        ReaderBudget.Hold running = budget.open("games");
        assertThat(running.reserve()).isTrue();
        running.release();
        List<ReaderBudget.Hold> leaked = leak("games");

        assertThatThrownBy(budget.open("games")::reserve).hasMessage(ReaderBudget.REFUSAL);
        assertThat(running.reserve()).isTrue();
        assertThat(budget.open("shop").reserve()).isTrue();

        leaked.forEach(ReaderBudget.Hold::close);
        assertThat(budget.open("games").reserve()).isTrue();
    }

    @Test
    void allApplicationsShareOneBudget() {
        long bytes = 0;
        for (int team = 0; team < 100; team++) {
            bytes += leak("team-" + team).stream().mapToLong(ReaderBudget.Hold::readBytes).sum();
        }
        assertThat(bytes).isBetween(120 * MIB, 128 * MIB);
    }

    @Test
    void theBuffersOfIdleReadersAreBoundedAndStopNoRunningReader() {
        List<ReaderBudget.Hold> idle = new ArrayList<>();
        for (int i = 0; i < 4_096; i++) {
            ReaderBudget.Hold hold = budget.open("team-" + i, 64 << 10);
            if (hold.tryReserve()) {
                hold.release();
                idle.add(hold);
            }
        }
        assertThat(idle).hasSizeBetween(1_900, 2_048);
        assertThat(idle.getFirst().tryReserve()).isTrue();
        idle.forEach(ReaderBudget.Hold::close);
        assertThat(leak("games")).hasSizeGreaterThan(1_800);
    }

    @Test
    void aWaitingReaderGetsRoomBeforeTheOneThatReleasesIt() throws Exception {
        ReaderBudget small = new ReaderBudget(MIB, Duration.ofSeconds(20));
        ReaderBudget.Hold waiting = small.open("shop");
        ReaderBudget.Hold busy = small.open("shop");
        assertThat(waiting.reserve()).isTrue();
        waiting.release();
        assertThat(busy.reserve()).isTrue();
        FutureTask<Boolean> turn = new FutureTask<>(waiting::reserve);
        Thread thread = Thread.ofPlatform().start(turn);
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        busy.release();
        assertThat(busy.tryReserve()).isFalse();
        assertThat(turn.get()).isTrue();
    }
}
