package io.synod.node.policy.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.ValueRun;
import io.synod.node.policy.retention.ObjectTails.Tail;
import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.ObjectLayout;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class ObjectTailsTests {

    private static final ObjectBase SEATS = new ObjectBase(ObjectLayout.SNAPSHOTS + "seats", 10);
    private static final ObjectBase BOOKS = new ObjectBase(ObjectLayout.SNAPSHOTS + "books", 11);

    private final ObjectTails tails = new ObjectTails(List.of(SEATS, BOOKS));

    private static Bytes value(String object, long call, byte... rest) {
        byte[] head = ObjectLayout.head(object, false);
        return Bytes.wrap(ByteBuffer.allocate(head.length + 2 * Long.BYTES + rest.length).put(head).putLong(9)
                .putLong(call).put(rest).array());
    }

    private void deliver(Bytes value) {
        Bytes body = Bytes.wrap(ByteBuffer.allocate(Integer.BYTES + value.length()).putInt(value.length())
                .put(value.buffer()).array());
        tails.add(Bytes.EMPTY, List.of(new ValueRun(new SessionId(1, 1), 1, 1, 3, body)));
    }

    private static Bytes recordOf(long instance, Bytes value) {
        return Bytes.wrap(new ObjectLayout.Value(instance, 3, LogEntry.Timestamp.NONE, value).toRecord());
    }

    @Test
    void eachObjectGetsItsOwnValuesAfterItsCheckpoint() {
        deliver(value("books", 1));
        assertThat(tails.tails()).containsExactly(new Tail(SEATS, true, Bytes.EMPTY));
        deliver(value("seats", 2));
        deliver(value("books", 3));
        deliver(value("other", 4));

        assertThat(tails.last()).isEqualTo(14);
        assertThat(tails.tails()).containsExactly(new Tail(SEATS, true, recordOf(12, value("seats", 2))),
                new Tail(BOOKS, true, recordOf(13, value("books", 3))));
    }

    @Test
    void aDeletionDropsTheSnapshotAndTheEarlierValues() {
        deliver(value("seats", 1));
        deliver(value("seats", -1, (byte) 2, (byte) '#', (byte) 12));

        assertThat(tails.tails())
                .startsWith(new Tail(SEATS, false, Bytes.wrap(ObjectLayout.checkpointOf(new byte[0]))));
    }

    @Test
    void theGatheredBytesAreBounded() {
        Bytes half = value("seats", 1, new byte[(int) (ObjectTails.BYTES_MAX / 2)]);
        deliver(half);
        assertThat(tails.isFull(ObjectTails.BYTES_MAX)).isFalse();
        deliver(half);
        assertThat(tails.isFull(ObjectTails.BYTES_MAX)).isTrue();
    }
}
