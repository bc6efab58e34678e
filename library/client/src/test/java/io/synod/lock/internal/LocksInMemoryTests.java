package io.synod.lock.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.lock.internal.LockTable.Holder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocksInMemoryTests {

    private final List<Holder> granted = new ArrayList<>();
    private long logMillis = 5_000;
    private long nanos;
    private boolean isReplay;
    private final LocksInMemory locks = new LocksInMemory(granted::add, new LocksInMemory.Clocks() {
        @Override
        public long logMillis() {
            return logMillis;
        }

        @Override
        public long untimedUntilMillis() {
            return 0;
        }

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public boolean isReplay() {
            return isReplay;
        }
    });

    @Test
    void theLogsTimeCountsOnlyForARenewalThatCameBeforeThisProcess() {
        isReplay = true;
        long early = locks.acquire("a", 1, 1, 100, true);
        isReplay = false;
        long late = locks.acquire("b", 1, 2, 100, true);

        logMillis += 3_601_000;
        nanos += 7_000_000;

        assertThat(locks.silentMillis("a", early, 0)).isEqualTo(3_600_000);
        assertThat(locks.silentMillis("a", early, 1)).as("another renewal").isZero();
        assertThat(locks.silentMillis("b", late, 0)).isEqualTo(7);
    }

    @Test
    void whoWaitsGetsTheLockInTurnAndEachHolderAHigherNumber() {
        assertThat(locks.acquire("a", 1, 1, 100, true)).isEqualTo(1);
        assertThat(locks.acquire("a", 2, 1, 100, true)).isZero();
        assertThat(locks.acquire("a", 3, 1, 100, true)).isZero();
        assertThat(locks.acquire("b", 3, 2, 100, false)).as("another lock").isEqualTo(2);
        assertThat(locks.release("a", 1)).isTrue();
        assertThat(granted).containsExactly(new Holder(2, 1, 3, 0, 100));
        assertThat(locks.release("a", 1)).as("it has it no more").isFalse();
        assertThat(locks.release("a", 3)).isTrue();
        assertThat(granted.getLast()).isEqualTo(new Holder(3, 1, 4, 0, 100));
        assertThat(locks.release("a", 4)).isTrue();
        assertThat(locks.holder("a")).isNull();
    }

    @Test
    void aHolderThatRenewedInTimeKeepsItsLock() {
        long fence = locks.acquire("a", 1, 1, 100, true);
        assertThat(locks.renew("a", fence, 200)).isTrue();
        assertThat(locks.expire("a", fence, 0)).as("seen before the renewal").isFalse();
        assertThat(locks.expire("a", fence, 1)).isTrue();
        assertThat(locks.renew("a", fence, 200)).isFalse();
        assertThat(locks.acquire("a", 2, 1, 100, false)).isGreaterThan(fence);
    }

    @Test
    void whoLeavesGetsNoTurnOrLearnsThatItCame() {
        long fence = locks.acquire("a", 1, 1, 100, true);
        locks.acquire("a", 2, 1, 100, true);
        locks.acquire("a", 3, 1, 100, true);
        assertThat(locks.leave("a", 2, 1)).isZero();
        locks.release("a", fence);
        assertThat(locks.leave("a", 3, 1)).isEqualTo(granted.getFirst().fence());
    }
}
