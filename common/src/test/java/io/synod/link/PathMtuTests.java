package io.synod.link;

import static io.synod.link.Wire.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathMtuTests {

    private static final int JUMBO_BYTES = 8_973;
    private static final int SHORT_BYTES = 80;

    private PathMtu path = new PathMtu(JUMBO_BYTES, new RoundTrip(), Integer.MAX_VALUE - 4);
    private IntPredicate passes = _ -> true;
    private long nowNanos = -5_000 * MILLIS;
    private int probes;

    /** Sends a full datagram that nobody acknowledges in every millisecond. The peer answers probes at once. */
    private void run(int millis) {
        for (int i = 0; i < millis; i++, nowNanos += MILLIS) {
            path.onSent(path.bytes(), false, nowNanos);
            if (nowNanos >= path.dueNanos()) {
                path.onDue(this::answer, nowNanos);
            }
        }
    }

    private void answer(PathMtu.Probe probe) {
        probes++;
        if (passes.test(SHORT_BYTES)) {
            path.onResponse(probe.shortToken(), nowNanos);
        }
        if (passes.test(probe.bytes())) {
            path.onResponse(probe.paddedToken(), nowNanos);
        }
    }

    @ParameterizedTest
    @CsvSource({"8973, 1372", "1472, 1372", "1452, 1232", "8953, 1232", "8973, 1472", "1472, 1464", "65507, 8973",
            "8973, 548", "1200, 1000"})
    void theSizeSettlesJustBelowThatOfThePath(int bytesMax, int pathBytes) {
        path = new PathMtu(bytesMax, new RoundTrip(), 0);
        passes = bytes -> bytes <= pathBytes;
        run(1_000);

        assertThat(path.settledBytes()).isEqualTo(path.bytes())
                .isBetween(pathBytes - PathMtu.STEP_BYTES + 1, pathBytes);
    }

    @Test
    void aNarrowPathIsSeldomProbedAndItsWideningIsFound() {
        passes = bytes -> bytes <= 1_372;
        run(100_000);
        int settled = path.bytes();
        probes = 0;
        run(64_000);
        assertThat(path.bytes()).isEqualTo(settled);
        assertThat(probes).isLessThan(50);

        passes = _ -> true;
        run(33_000);
        assertThat(path.settledBytes()).isEqualTo(JUMBO_BYTES);
    }

    @Test
    void aPathOfTheLeastSizeIsSearchedAgainToo() {
        passes = bytes -> bytes <= 548;
        run(1_000);
        passes = _ -> true;
        run(2_000);

        assertThat(path.settledBytes()).isEqualTo(JUMBO_BYTES);
    }

    @Test
    void aSilentPeerKeepsItsSize() {
        passes = _ -> false;
        run(60_000);

        assertThat(path.bytes()).isEqualTo(JUMBO_BYTES);
        assertThat(probes).isBetween(1, 120);
    }

    @Test
    void heavyLossLeavesTheSizeAlmostAlwaysAtItsBound() {
        Random random = new Random(1);
        passes = _ -> random.nextDouble() > 0.4;
        int reduced = 0;
        for (int i = 0; i < 10_000; i++) {
            run(100);
            reduced += path.bytes() < JUMBO_BYTES ? 1 : 0;
        }

        assertThat(reduced).isLessThan(20);
    }

    @Test
    void fragmentsAreProbedOnlyAfterALossThatNoFullFragmentExplainsAway() {
        path.onSent(JUMBO_BYTES, true, nowNanos);
        assertThat(path.dueNanos()).isEqualTo(Long.MAX_VALUE);

        path.onFragmentRepeated();
        path.onSent(SHORT_BYTES, true, nowNanos);
        assertThat(path.dueNanos()).isEqualTo(nowNanos);

        path.onFullFragmentArrived(nowNanos);
        assertThat(path.dueNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aRepeatedAnswerCountsAsOneFailure() {
        path.onSent(JUMBO_BYTES, false, nowNanos);
        path.onDue(probe -> {
            for (int i = 0; i < 16; i++) {
                path.onResponse(probe.shortToken(), nowNanos);
            }
        }, nowNanos);
        path.onDue(this::answer, path.dueNanos());

        assertThat(path.bytes()).isEqualTo(JUMBO_BYTES);
    }
}
