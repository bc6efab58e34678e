package io.synod.node.learner.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.SessionId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogRecordsTests {

    private static final int VALUE_BYTES = 10;
    private static final int HEAD_BYTES = 36;

    private static Bytes values(int count) {
        ByteBuffer out = ByteBuffer.allocate(count * VALUE_BYTES);
        IntStream.range(0, count).forEach(i -> out.putInt(6).putInt(i).putShort((short) 7));
        return Bytes.wrap(out.array());
    }

    private static Delivered append(int count) {
        Bytes batch = values(count);
        return new Delivered(9, batch, IntStream.range(0, count)
                .mapToObj(i -> new ValueRun(new SessionId(1, 2), 3, 1, i, batch.slice(i * VALUE_BYTES, VALUE_BYTES)))
                .toList());
    }

    @Test
    void theValuesOfAnAppendShareOneHead() {
        byte[] record = LogRecords.record(append(100));

        assertThat(record).hasSize(4 + HEAD_BYTES + 100 * VALUE_BYTES);
        assertThat(LogRecords.read(9, record)).isEqualTo(append(100));
    }

    @Test
    void aPeerGetsAHeadForEachValue() {
        LogPart part = new LogPart(List.of(append(100)), 0);

        assertThat(part.toBytes()).hasSize(8 + 12 + 4 + 100 * (HEAD_BYTES + VALUE_BYTES));
        assertThat(LogPart.of(part.toBytes(), new Range(9, 9))).isEqualTo(part);
    }

    @Test
    void runsThatNearlyContinueAnAppendAreReadAsTheyWereWritten() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            Bytes batch = values(40);
            List<ValueRun> runs = new ArrayList<>();
            for (int at = 0, index = 0; at < 12; at += rarely(random), index += rarely(random)) {
                int count = 1 + rarely(random);
                Bytes body = rarely(random) == 1 ? values(count) : batch.slice(at * VALUE_BYTES, count * VALUE_BYTES);
                runs.add(new ValueRun(new SessionId(1, rarely(random)), rarely(random), count, index, body));
                at += count;
                index += count;
            }
            Delivered delivered = new Delivered(9, batch, runs);

            assertThat(LogRecords.read(9, LogRecords.record(delivered))).isEqualTo(delivered);
        }
    }

    private static int rarely(Random random) {
        return random.nextInt(8) == 0 ? 1 : 0;
    }

    @Test
    void aSharedHeadThatCountsMoreValuesThanItsBytesHoldIsRefused() {
        byte[] record = ByteBuffer.wrap(LogRecords.record(append(3))).putInt(24, -4).array();

        assertThatIllegalArgumentException().isThrownBy(() -> LogRecords.read(9, record));
    }
}
