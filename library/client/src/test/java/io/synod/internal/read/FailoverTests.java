package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.internal.Failure;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FailoverTests {

    private static final List<String> ALL = List.of("a", "b");
    private static final Disconnection GONE = new Disconnection(4_410, "dropped");
    private static final Disconnection BROKEN = new Disconnection(Disconnection.BROKEN, "down");
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

    private final Failover<String> failover = new Failover<>(1);

    @Test
    void aReaderGivesUpWhenEveryLearnerLacksWhatFollows() {
        failover.onEnded(GONE, ALL, "7:0", 0);
        assertThat(failover.choose(ALL)).isEqualTo("a");

        assertThatThrownBy(() -> failover.onEnded(GONE, ALL, "7:0", 0)).isInstanceOf(Failure.LogGone.class)
                .hasMessage("no learner has the log from 7:0 on: dropped");
    }

    @Test
    void aReaderWaitsAMinuteForTheOnlyLearnerThatMayHaveIt() {
        failover.onEnded(GONE, ALL, "7:0", 0);
        failover.onEnded(BROKEN, ALL, "7:0", MINUTE);
        failover.onEnded(GONE, ALL, "7:0", MINUTE);

        assertThatThrownBy(() -> failover.onEnded(BROKEN, ALL, "7:0", MINUTE + 1))
                .hasMessageStartingWith("no learner that answers");
    }

    @Test
    void pausesDoubleUntilALearnerSendsSomething() {
        assertThat(LongStream.generate(failover::nextPauseMillis).limit(9).toArray())
                .containsExactly(10, 20, 40, 80, 160, 320, 640, 1_000, 1_000);

        failover.onFrame();

        assertThat(failover.nextPauseMillis()).isEqualTo(10);
    }
}
