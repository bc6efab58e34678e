package io.synod.node.part;

import static io.synod.protocol.entry.LogEntry.Timestamp.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.runtime.thread.Scheduler;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterClockTests {

    private static final long TRUE_MILLIS = 1_800_000_000_000L;
    private static final long YEAR = 365 * 86_400_000L;

    private final Scheduler scheduler = mock();
    private final ClusterClock clock = new ClusterClock(scheduler);

    private void set(long passedMillis, long errorMillis) {
        when(scheduler.nanoTime()).thenReturn(TimeUnit.MILLISECONDS.toNanos(passedMillis));
        when(scheduler.currentTimeMillis()).thenReturn(TRUE_MILLIS + passedMillis + errorMillis);
    }

    @ParameterizedTest
    @ValueSource(longs = {YEAR, -YEAR})
    void c3TheLogsTimeIsTheProposersOrElseTheNewestTimestamp(long errorMillis) {
        set(0, errorMillis);
        assertThat(clock.logMillis()).isEqualTo(NONE);
        clock.onDelivered(TRUE_MILLIS - 9);
        clock.onDelivered(NONE);
        clock.onAgreed(NONE, 0);
        assertThat(clock.logMillis()).isEqualTo(TRUE_MILLIS - 9);

        clock.onAgreed(TRUE_MILLIS, 0);
        set(2_000, errorMillis);
        assertThat(clock.logMillis()).isEqualTo(clock.presentMillis()).isEqualTo(TRUE_MILLIS + 2_000);
        set(60_000, errorMillis);
        assertThat(clock.logMillis()).as("without a majority").isEqualTo(TRUE_MILLIS - 9);
    }

    @Test
    void c4AClockThatIsBehindCatchesUpWithTheLastTimestampAlsoWhileTheLogIsQuiet() {
        set(0, -YEAR);
        clock.onDelivered(TRUE_MILLIS);
        set(3_600_000, -YEAR);

        assertThat(clock.presentMillis()).isEqualTo(TRUE_MILLIS + 3_600_000);
    }

    @Test
    void c4ARightClockIsNotSetBackByAnOldTimestampOrALateReading() {
        set(0, 0);
        clock.onDelivered(TRUE_MILLIS - YEAR);
        assertThat(clock.presentMillis()).isEqualTo(TRUE_MILLIS);
        clock.onAgreed(TRUE_MILLIS - 50, 0);
        assertThat(clock.presentMillis()).isEqualTo(TRUE_MILLIS);
    }

    @Test
    void c4ATimeThatAMajorityHadWrongEndsWithTheNextTimestampOrARestart() {
        set(0, 0);
        clock.onStored(TRUE_MILLIS + YEAR);
        assertThat(clock.presentMillis()).isEqualTo(TRUE_MILLIS);
        clock.onDelivered(TRUE_MILLIS + YEAR);
        clock.onDelivered(TRUE_MILLIS);
        assertThat(clock.presentMillis()).isEqualTo(clock.logMillis()).isEqualTo(TRUE_MILLIS);
    }
}
