package io.synod.node.reading;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.Logs;
import io.synod.node.schema.RecordJson;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.response.DeliveredValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Pages, lines and text frames all get their JSON from a {@link ValueMaker}. */
class ErasedValuesTests {

    @Test
    void e2OnlyAnErasedValueIsMarkedInJson() {
        Bytes secret = new Labels(List.of("user-17"), Map.of("type", "Born")).attachTo(Bytes.ofUtf8("secret"));
        byte[] erased = secret.toByteArray();
        Objects.requireNonNull(LabeledValue.of(secret)).eraseIn(erased, secret);
        Bytes empty = new Labels(List.of("user-18"), Map.of()).attachTo(Bytes.EMPTY);
        DeliveredLog log = Logs.inMemory(4, Long.MAX_VALUE);
        log.append(Deliveries.of(1, Deliveries.run(Deliveries.SESSION, 1, 0, Bytes.wrap(erased), empty)));
        List<DeliveredValue> values = new ArrayList<>();

        var _ = log.read(LogPosition.atStartOf(1), 10, Long.MAX_VALUE, new ValueMaker() {
            @Override
            protected @Nullable String logId() {
                return null;
            }

            @Override
            protected void take(DeliveredValue value, boolean hasMore) {
                values.add(value);
            }
        });

        assertThat(values).hasSize(2);
        assertThat(RecordJson.text(values.getFirst()))
                .endsWith("\"value\":\"\",\"streams\":[\"user-17\"],\"erased\":true}");
        assertThat(RecordJson.text(values.getFirst().afterDrop())).contains("\"erased\":true");
        assertThat(RecordJson.text(values.getLast())).endsWith("\"value\":\"\",\"streams\":[\"user-18\"]}");
    }
}
