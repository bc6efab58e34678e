package io.synod.proposer.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import io.synod.protocol.Ids;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Rule C1: no minority of clocks moves the log's time, and the time follows a majority in both directions. */
class LogClockTests {

    private static final long TRUE_MILLIS = 1_800_000_000_000L;
    private static final long YEAR = TimeUnit.DAYS.toMillis(365);
    private static final long SILENT = Long.MIN_VALUE;

    private final LogClock clock = new LogClock();
    private long nowMillis;

    /**
     * Lets three seconds pass in which each acceptor's clock is wrong by so much; returns how wrong the log's time is
     * then.
     */
    private long errorAfter(long... errors) {
        for (int beacon = 0; beacon < 60; beacon++) {
            nowMillis += 50;
            for (int acceptor = 0; acceptor < errors.length; acceptor++) {
                if (errors[acceptor] != SILENT) {
                    clock.onReading(acceptor, TRUE_MILLIS + nowMillis + errors[acceptor], Ids.below(errors.length),
                            nanos());
                }
            }
        }
        return clock.millis(nanos()) - TRUE_MILLIS - nowMillis;
    }

    private long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(nowMillis);
    }

    @Test
    void oneWrongClockMovesNothingEvenWhileAnotherAcceptorIsDown() {
        assertThat(errorAfter(YEAR, 0, 0)).isZero();
        assertThat(errorAfter(YEAR, 0, SILENT)).isZero();
        assertThat(errorAfter(-YEAR, 0, SILENT)).isZero();
        assertThat(errorAfter(-YEAR, SILENT, SILENT)).isZero();
    }

    @Test
    void theTimeIsConfirmedOnlyWhileAMajorityIsHeard() {
        errorAfter(YEAR, 0, SILENT);
        assertThat(clock.confirmedMillis(nanos())).isZero();
        errorAfter(YEAR, 0, 0);
        errorAfter(YEAR, 0, SILENT);
        assertThat(clock.confirmedMillis(nanos())).isEqualTo(TRUE_MILLIS + nowMillis);
        // The last readings stay valid for two seconds, and the last comparison for two more.
        errorAfter(YEAR, SILENT, SILENT);
        errorAfter(YEAR, SILENT, SILENT);
        assertThat(clock.confirmedMillis(nanos())).isZero();
    }

    @Test
    void theTimeReturnsWhenWrongClocksAreCorrected() {
        assertThat(errorAfter(YEAR, YEAR, 0)).isEqualTo(YEAR);
        assertThat(errorAfter(YEAR, 0, 0)).isZero();
    }

    @Test
    void twoClocksThatDisagreeGiveNoFirstTime() {
        errorAfter(YEAR, 0, SILENT);

        assertThat(clock.millis(nanos())).isEqualTo(LogEntry.Timestamp.NONE);
        assertThat(errorAfter(YEAR, 0, 3)).isEqualTo(3);
    }

    @Test
    void aDelayedReadingDoesNotSetTheTimeBack() {
        errorAfter(0);

        clock.onReading(0, TRUE_MILLIS + nowMillis - 300, Ids.below(1), nanos());

        assertThat(clock.millis(nanos())).isEqualTo(TRUE_MILLIS + nowMillis);
    }

    @Test
    void readingsThatWaitedWhileTheProposerHungDoNotSetTheTimeBack() {
        errorAfter(0, 0, 0);
        long hungMillis = nowMillis;
        nowMillis += TimeUnit.MINUTES.toMillis(5);

        for (int reading = 0; reading < 30; reading++) {
            clock.onReading(reading % 3, TRUE_MILLIS + hungMillis + 10L * reading, Ids.below(3), nanos());
            assertThat(clock.millis(nanos())).isEqualTo(TRUE_MILLIS + nowMillis);
        }
        assertThat(errorAfter(0, 0, 0)).isZero();
    }

    @Test
    void aValueThatEndsLikeATimestampGivesItsBatchNoTime() {
        Bytes lookalike = new EntryWriter(64).timestamp(7).take();
        EntryWriter batch = new EntryWriter(64).beginValues(new SessionId(1, 0), 1).value(lookalike).endValues();
        Bytes plain = batch.take();

        assertThat(LogEntry.Timestamp.of(plain)).isEqualTo(LogEntry.Timestamp.NONE);
        assertThat(LogEntry.Timestamp.of(batch.encoded(plain).timestamp(TRUE_MILLIS).take())).isEqualTo(TRUE_MILLIS);
    }
}
