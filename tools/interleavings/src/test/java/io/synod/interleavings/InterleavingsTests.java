package io.synod.interleavings;

import static io.synod.interleavings.Interleavings.check;
import static io.synod.interleavings.Interleavings.together;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The other tests would pass without checking anything if a new Lincheck or JDK changed how threads are followed. */
class InterleavingsTests {

    /** The waiter looks at the flag before it names itself, so the flag can be raised unnoticed between the two. */
    private static final class FaultySignal {

        private volatile boolean raised;
        private volatile @Nullable Thread waiter;

        void await() {
            while (!raised) {
                waiter = Thread.currentThread();
                LockSupport.parkNanos(1);
            }
        }

        void raise() {
            raised = true;
            LockSupport.unpark(waiter);
        }
    }

    @Test
    void aLostWakeUpIsFoundAlthoughTheWaitHasATimeout() {
        assertThatThrownBy(() -> check(() -> {
            FaultySignal signal = new FaultySignal();
            together(signal::await, signal::raise);
        })).isInstanceOf(AssertionError.class).hasMessageContaining("= The execution has hung =");
    }
}
