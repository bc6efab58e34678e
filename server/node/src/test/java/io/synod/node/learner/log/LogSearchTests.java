package io.synod.node.learner.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages of a read have each value once, with its time and number. */
class LogSearchTests implements DeliveredLog.ValueConsumer {

    private final DeliveredLog log = Logs.inMemory(8, 1 << 20);
    private final StringBuilder read = new StringBuilder();
    private long millis;

    @BeforeEach
    void deliver() {
        Bytes value = Bytes.ofUtf8("v");
        log.append(Deliveries.timed(Deliveries.of(2, Deliveries.run(Deliveries.SESSION, 1, 0, value),
                Deliveries.run(Deliveries.SESSION, 2, 1, value, value)), 20));
        log.append(Deliveries.of(3));
        log.append(Deliveries.timed(Deliveries.of(4, 4, "v", "v"), 40));
    }

    @Override
    public void time(long stamp) {
        millis = LogEntry.Timestamp.millisOf(stamp);
    }

    @Override
    public void accept(long instance, int index, SessionId session, long number, Bytes value) {
        read.append(number).append('@').append(millis).append(' ');
    }

    @ParameterizedTest
    @CsvSource({"2, 99", "99, 2"})
    void pagesAdjoinInBothDirections(int valuesMax, long bytesMax) {
        LogPosition next = LogPosition.atStartOf(2);
        for (int page = 0; page < 6; page++) {
            next = page < 3 ? log.read(next, valuesMax, bytesMax, this)
                    : LogSearch.readBackwards(log, next, valuesMax, bytesMax, Selection.ALL, this);
            read.append("| ");
        }

        assertThat(read).hasToString("1@20 2@20 | 3@20 4@40 | 5@40 | 5@40 4@40 | 3@20 2@20 | 1@20 | ");
        assertThat(next).isEqualTo(LogPosition.atStartOf(2));
    }

    @Test
    void aReadBackwardsBeginsBeforeItsPosition() {
        var _ = LogSearch.readBackwards(log, LogPosition.atStartOf(4), 1, 99, Selection.ALL, this);

        assertThat(read).hasToString("3@20 ");
    }

    @Test
    void anEmptyInstanceHasTheTimeOfTheNext() {
        assertThat(List.of(1L, 2L, 3L, 5L)).map(at -> LogSearch.millisFrom(log, at))
                .containsExactly(0L, 20L, 40L, Long.MAX_VALUE);
    }

    @Test
    void aReadBackwardsDoesNotPassInstancesThatComeBackMeanwhile() {
        DeliveredLog growing = mock();
        when(growing.last()).thenReturn(9L);
        when(growing.first()).thenReturn(5L, 1L);

        assertThat(LogSearch.readBackwards(growing, LogPosition.atStartOf(5), 1, 99, Selection.ALL, this))
                .isEqualTo(LogPosition.atStartOf(5));
    }

    @Test
    void t2NoPageEndsWithinAnAppend() {
        var value = new AtomicAppend.Value(new Labels(List.of("books"), Map.of()), Bytes.EMPTY);
        AtomicAppend append = AtomicAppend.of(false, List.of(value, value), List.of(), List.of());
        log.append(Deliveries.of(5, Deliveries.run(Deliveries.SESSION, 6, 0, append.value(0), append.value(1))));

        LogPosition end = log.read(LogPosition.atStartOf(5), 1, 99, this);
        var _ = LogSearch.readBackwards(log, end, 1, 99, Selection.ALL, this);

        assertThat(read).hasToString("6@0 7@0 7@0 6@0 ");
    }
}
