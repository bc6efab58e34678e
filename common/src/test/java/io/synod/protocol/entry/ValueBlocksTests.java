package io.synod.protocol.entry;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.SessionId;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ValueBlocksTests {

    private static final SessionId SESSION = new SessionId(3, 1);
    private static final List<Bytes> VALUES =
            List.of(Bytes.ofUtf8("one"), Bytes.EMPTY, Bytes.ofUtf8("three"), Bytes.ofUtf8("4"));

    private static LogEntry.Values block(List<Bytes> values) {
        EntryWriter writer = new EntryWriter(64).beginValues(SESSION, 7);
        values.forEach(writer::value);
        return (LogEntry.Values) Objects.requireNonNull(
                new EntryReader(writer.endValues().take(), Levels.OLDEST).next());
    }

    @Test
    void everyPartOfABlockHoldsItsValuesUnderTheirNumbers() {
        LogEntry.Values block = block(VALUES);
        for (int from = 0; from < VALUES.size(); from++) {
            for (int to = from + 1; to <= VALUES.size(); to++) {
                LogEntry.Values part = ValueBlocks.cut(block, from, to);
                assertThat(ValueBlocks.isWellFormed(part)).isTrue();
                assertThat(part.session()).isEqualTo(SESSION);
                assertThat(part.firstNumber()).isEqualTo(7 + from);
                assertThat(part.endNumber()).isEqualTo(7 + to);
                assertThat(ValueBlocks.valuesIn(part.body())).containsExactlyElementsOf(VALUES.subList(from, to));
            }
        }
    }

    @Test
    void asManyValuesFitAsTheirBlockHasBytesFor() {
        LogEntry.Values block = block(VALUES);
        for (int count = 1; count <= VALUES.size(); count++) {
            int bytes = new EntryWriter(64).values(ValueBlocks.cut(block, 0, count)).length();
            assertThat(ValueBlocks.countWithin(block, bytes)).isEqualTo(count);
            assertThat(ValueBlocks.countWithin(block, bytes - 1)).isEqualTo(Math.max(1, count - 1));
        }
    }

    @Test
    void aBlockWhoseLengthsDoNotAddUpIsMalformed() {
        LogEntry.Values block = block(VALUES);
        Bytes body = block.body();
        assertThat(ValueBlocks.longest(block)).isEqualTo(5);
        for (int length = 0; length < body.length(); length++) {
            LogEntry.Values cutOff = new LogEntry.Values(SESSION, 7, 4, body.slice(0, length));
            assertThat(ValueBlocks.longest(cutOff)).isEqualTo(ValueBlocks.MALFORMED);
        }
        assertThat(ValueBlocks.isWellFormed(new LogEntry.Values(SESSION, 7, 3, body))).isFalse();
        assertThat(ValueBlocks.isWellFormed(new LogEntry.Values(SESSION, 7, 5, body))).isFalse();
    }
}
