package io.synod.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopPausesTests {

    private static final long MILLIS = 1_000_000;
    private static final long SECONDS = 1_000 * MILLIS;

    private final LoopPauses pauses = new LoopPauses();

    @Test
    void aPauseLastsFromOneReadToTheNextReadOrWait() {
        pauses.onRead(SECONDS);
        pauses.onRead(SECONDS + 3 * MILLIS);
        assertThat(pauses.longestNanos(SECONDS + 3 * MILLIS)).isEqualTo(3 * MILLIS);
        pauses.onWait(SECONDS + 10 * MILLIS, SECONDS);
        assertThat(pauses.longestNanos(SECONDS + 500 * MILLIS)).isEqualTo(7 * MILLIS);
    }

    @Test
    void aWaitCountsOnlyAfterItsDeadline() {
        pauses.onWait(0, 50 * MILLIS);
        pauses.onRead(40 * MILLIS);
        assertThat(pauses.longestNanos(40 * MILLIS)).isZero();
        pauses.onWait(40 * MILLIS, 50 * MILLIS);
        pauses.onRead(120 * MILLIS);
        assertThat(pauses.longestNanos(120 * MILLIS)).isEqualTo(30 * MILLIS);
    }

    @Test
    void aDeadlineInThePastIsNoPause() {
        pauses.onWait(9 * SECONDS, -9 * SECONDS);
        assertThat(pauses.longestNanos(9 * SECONDS)).isZero();
    }

    @Test
    void aPauseThatStillLastsCountsOnlyWhileTheLoopRuns() {
        assertThat(pauses.longestNanos(SECONDS)).isZero();
        pauses.onRead(SECONDS);
        assertThat(pauses.longestNanos(100 * SECONDS)).isEqualTo(99 * SECONDS);
        pauses.onEnd();
        assertThat(pauses.longestNanos(100 * SECONDS)).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {-35_000, 0, 9_999, 10_000})
    void everyReaderSeesAPauseForAMinuteAndNotMuchLonger(long endMillis) {
        long endNanos = endMillis * MILLIS;
        pauses.onRead(endNanos - 80 * MILLIS);
        for (int second = 0; second < 150; second++) {
            long nowNanos = endNanos + second * SECONDS;
            pauses.onRead(nowNanos);
            if (second <= 60 || second >= 70) {
                assertThat(pauses.longestNanos(nowNanos)).as("after %d s", second)
                        .isEqualTo(second <= 60 ? 80 * MILLIS : MILLIS);
            }
            pauses.onWait(nowNanos + MILLIS, SECONDS);
        }
    }

    @Test
    void theSumLeavesOutShortPausesAndLimitsLongOnes() {
        pauses.onRead(0);
        pauses.onRead(99 * MILLIS);
        pauses.onRead(199 * MILLIS);
        pauses.onRead(60 * SECONDS);
        assertThat(pauses.sumNanos()).isEqualTo(2_100 * MILLIS);
    }
}
