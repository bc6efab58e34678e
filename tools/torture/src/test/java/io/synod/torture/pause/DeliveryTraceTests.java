package io.synod.torture.pause;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeliveryTraceTests {

    private static final long MILLI = 1_000_000;

    private final DeliveryTrace trace = new DeliveryTrace();
    private long now;
    private long delivered;

    private void run(int millis, int valuesEachMilli) {
        for (int i = 0; i < millis; i++) {
            now += MILLI;
            delivered += valuesEachMilli;
            trace.add(now, delivered);
        }
    }

    @Test
    void throughputIsBackWhenHalfASecondHasMostOfWhatItIsInTheEnd() {
        run(1_000, 200);
        run(50, 0);
        run(1_000, 200);
        run(400, 0);
        run(300, 20);
        run(4_000, 100);
        assertThat(trace.pauseNanos()).isEqualTo(401 * MILLI);
        // Half a second with 125 slow milliseconds has 0.8 of it.
        assertThat(trace.backNanos()).isBetween((401 + 174) * MILLI, (401 + 176) * MILLI);
    }

    @Test
    void aPauseThatLastsIsNeverOver() {
        run(1_000, 200);
        run(5_000, 0);
        assertThat(trace.pauseNanos()).isEqualTo(5_000 * MILLI);
        assertThat(trace.backNanos()).isEqualTo(Long.MAX_VALUE);
    }
}
