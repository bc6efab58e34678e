package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.Delivered;
import io.synod.learner.state.LogState;
import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.Labels;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** E3: an erasure finds the copies that no reader ever got, wherever they lie among the delivered values. */
class StreamCopiesTests {

    private static final SessionId SESSION = new SessionId(1, 3);

    /** Each value has a stream that is named after its number and its place in the batch. */
    private static Bytes batch(int... numbers) {
        EntryWriter batch = new EntryWriter(0);
        for (int at = 0; at < numbers.length; at++) {
            Labels labels = new Labels(List.of(numbers[at] + "-at-" + at), Map.of());
            batch.beginValues(SESSION, numbers[at]).value(labels.attachTo(Bytes.ofUtf8("value"))).endValues();
        }
        return batch.take();
    }

    @Test
    void duplicatesAndEarlyValuesAreUndelivered() {
        LogState state = LogState.empty();
        state.apply(1, new EntryWriter(0).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT)).levelMark().levelMark()
                .open(new LogEntry.OpenSession(1, 2, 100)).take());
        state.apply(2, batch(2));
        Bytes batch = batch(9, 1, 1, 3, 3);

        assertThat(StreamCopies.undeliveredIn(new Delivered(3, batch, state.apply(3, batch)))).map(Bytes::utf8)
                .containsExactlyInAnyOrder("9-at-0", "1-at-2", "3-at-4");
    }
}
