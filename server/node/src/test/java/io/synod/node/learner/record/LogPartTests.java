package io.synod.node.learner.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.SessionId;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogPartTests {

    /** Returns an instance with two runs that have waited for their turn, around one of its own batch. */
    private static Delivered instance(long at) {
        Bytes batch = Bytes.ofUtf8("the batch of " + at);
        SessionId session = new SessionId(1, 2);
        ValueRun before = new ValueRun(session, 3, 1, 0, Bytes.ofUtf8("before"));
        ValueRun own = new ValueRun(session, 4, 1, 1, batch.slice(4, 5));
        ValueRun after = new ValueRun(session, 5, 1, 2, Bytes.ofUtf8("after"));
        return new Delivered(at, batch, List.of(before, own, after));
    }

    private static LogPart part(long... instances) {
        return new LogPart(Arrays.stream(instances).mapToObj(LogPartTests::instance).toList(), 2);
    }

    @Test
    void aPartHasTheEndOfItsRangeUpToAHoleOrItsSize() {
        Range range = new Range(3, 5);
        assertThat(LogPart.read(range, 1_000, 2, LogPartTests::instance)).isEqualTo(part(3, 4, 5));
        assertThat(LogPart.read(range, part(4, 5).bytes(), 2, LogPartTests::instance)).isEqualTo(part(4, 5));
        assertThat(LogPart.read(range, 1_000, 2, at -> at == 4 ? null : instance(at))).isEqualTo(part(5));
    }

    @Test
    void onlyTheLastInstancesOfTheRangeAreAcceptedEachOnceAndWhole() {
        Range asked = new Range(3, 5);
        for (LogPart sound : List.of(part(), part(5), part(3, 4, 5))) {
            assertThat(LogPart.of(sound.toBytes(), asked)).isEqualTo(sound);
        }
        for (LogPart wrong : List.of(part(3, 4), part(3, 5), part(5, 5), part(2, 3, 4, 5))) {
            assertThatIllegalArgumentException().isThrownBy(() -> LogPart.of(wrong.toBytes(), asked));
        }
        byte[] whole = part(5).toBytes();
        byte[] cut = Arrays.copyOf(whole, whole.length - 1);
        assertThatIllegalArgumentException().isThrownBy(() -> LogPart.of(cut, asked));
    }
}
