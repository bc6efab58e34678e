package io.synod.node.learner.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.Logs;
import io.synod.node.policy.retention.ObjectBase;
import io.synod.node.policy.retention.ObjectTails;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.ObjectLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** O7: a peer gets each value of an object once, and learns whether the object was deleted. */
class PeerTailTests {

    private static final ObjectBase BASE = new ObjectBase(ObjectLayout.SNAPSHOTS + "seats", 1);

    @Test
    void aTailHasEachInstanceAfterItsBaseOnce() {
        DeliveredLog log = Logs.inMemory(8, 1 << 20);
        ObjectTails expected = new ObjectTails(List.of(BASE));
        for (long instance = 2; instance <= 4; instance++) {
            byte[] value = ByteBuffer.allocate(100).put(ObjectLayout.head("seats", false)).putLong(instance).array();
            Delivered next = Deliveries.of(instance, Deliveries.run(Deliveries.SESSION, 1, 0, Bytes.wrap(value)));
            log.append(next);
            expected.add(next.batch(), next.runs());
        }

        PeerTail gathered = PeerTail.gather(BASE, Objects.requireNonNull(log.get(2)), log);

        assertThat(gathered).isEqualTo(new PeerTail(4, expected.tails().getFirst()));
        assertThat(gathered.tail().bytes().length()).isGreaterThan(300);
    }

    @ParameterizedTest
    @CsvSource({"true, ''", "false, values"})
    void aTailArrivesAsItWasSentUnlessItEndsAtItsBase(boolean keepsBase, String values) throws IOException {
        PeerTail sent = new PeerTail(2, new ObjectTails.Tail(BASE, keepsBase, Bytes.ofUtf8(values)));

        assertThat(PeerTail.of(BASE, sent.toBytes())).isEqualTo(sent);
        assertThatIOException().isThrownBy(() -> PeerTail.of(new ObjectBase(BASE.name(), 2), sent.toBytes()));
    }
}
