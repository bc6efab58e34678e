package io.synod.submission.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LingerTests {

    private final Semaphore ends = new Semaphore(0);

    @Test
    void itEndsOnceWithTheLastRequestThatIsExpected() {
        Linger linger = new Linger(2, TimeUnit.HOURS.toNanos(1), ends::release);
        linger.arrived();
        assertThat(ends.availablePermits()).isZero();
        linger.arrived();
        assertThat(ends.availablePermits()).isOne();
        linger.arrived();
        assertThat(ends.availablePermits()).isOne();
    }

    @Test
    void itEndsOnceWhereARequestIsLate() throws InterruptedException {
        Linger linger = new Linger(1, TimeUnit.MILLISECONDS.toNanos(1), ends::release);
        assertThat(ends.tryAcquire(10, TimeUnit.SECONDS)).isTrue();
        linger.arrived();
        assertThat(ends.availablePermits()).isZero();
    }
}
