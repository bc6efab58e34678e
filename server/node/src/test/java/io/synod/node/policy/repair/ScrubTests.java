package io.synod.node.policy.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule K10, for a store of 100 instances in files of ten, each of which takes a second to read. */
class ScrubTests {

    private static final long SECOND = 1_000_000_000;
    private static final Scrub.Pace PACE = new Scrub.Pace(1_000, 30 * SECOND);

    private final List<Long> read = new ArrayList<>();
    private Scrub scrub = new Scrub(PACE, Scrub.Progress.NONE, 0);
    private long nowNanos;

    private void runUntil(long seconds) {
        for (; nowNanos < seconds * SECOND; nowNanos += SECOND / 4) {
            while (scrub.isDue(nowNanos)) {
                long instance = scrub.step(1, 100);
                if (instance == 0) {
                    scrub.onEnded(nowNanos, nowNanos / 1_000_000);
                } else {
                    read.add(instance);
                    scrub.onRead(instance + 9, 1_000, nowNanos);
                }
            }
        }
    }

    @Test
    void aPassKeepsItsRateAndIsFollowedByALongRest() {
        runUntil(8);
        assertThat(read).containsExactly(1L, 11L, 21L);
        runUntil(205);
        assertThat(read).hasSize(10);
        assertThat(scrub.progress()).isEqualTo(new Scrub.Progress(0, 0, 1, 15_000));
        runUntil(206);
        assertThat(read).endsWith(91L, 1L);
    }

    @Test
    void aPassGoesOnAfterARestart() {
        runUntil(8);
        scrub = new Scrub(PACE, scrub.progress(), nowNanos);
        runUntil(30);

        assertThat(read).hasSize(10).isSorted();
    }

    @Test
    void aRequestIsAnsweredOnlyByAPassThatBeginsAfterIt() {
        runUntil(15);
        assertThat(scrub.step(1, 100)).isZero();
        long awaited = scrub.request(nowNanos);
        scrub.onEnded(nowNanos, 1);
        assertThat(scrub.progress().passes()).isLessThan(awaited);

        runUntil(16);
        assertThat(read).hasSize(20);
        assertThat(scrub.progress().passes()).isEqualTo(awaited);
    }

    @Test
    void damageEndsARestAndACutIsPassed() {
        runUntil(20);
        scrub.onDamage(nowNanos);
        runUntil(21);

        assertThat(read).hasSize(11);
        assertThat(scrub.step(55, 200)).isEqualTo(55);
    }
}
