package io.synod.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CongestionControlTests {

    private static final int CHUNK_BYTES = 1_400;
    private static final long ROUND_TRIP_NANOS = 80_000_000;

    private final CongestionControl control = new CongestionControl(new RoundTrip(), CHUNK_BYTES);
    private long now;

    @Test
    void theWindowGrowsSlowlyNearTheSizeThatOverflowedThePath() {
        acknowledgeWindows(9);
        int overflowed = control.windowBytes();

        loseFragmentsFor(1);
        acknowledgeWindows(20);

        assertThat(control.windowBytes()).isBetween(overflowed * 8 / 9, overflowed * 9 / 8);
    }

    @Test
    void theWindowIsBackWithinSixSecondsAfterASpellOfHeavyLoss() {
        acknowledgeWindows(9);
        int before = control.windowBytes();
        loseFragmentsFor(20);
        assertThat(control.windowBytes()).isLessThan(before / 50);

        acknowledgeWindows(75);

        assertThat(control.windowBytes()).isGreaterThanOrEqualTo(before);
    }

    private void acknowledgeWindows(int roundTrips) {
        for (int i = 0; i < roundTrips; i++) {
            now += ROUND_TRIP_NANOS;
            int bytes = control.windowBytes();
            control.onLimited(bytes, now);
            control.onAcknowledged(bytes / CHUNK_BYTES, bytes, Integer.MAX_VALUE, now);
        }
    }

    private void loseFragmentsFor(int roundTrips) {
        for (int i = 0; i < roundTrips; i++) {
            long sentNanos = now + 1;
            now += ROUND_TRIP_NANOS;
            for (int fragment = 0; fragment < 6; fragment++) {
                control.onLost(sentNanos, now);
            }
        }
    }
}
