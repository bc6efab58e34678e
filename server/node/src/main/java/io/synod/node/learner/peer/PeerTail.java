package io.synod.node.learner.peer;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.policy.retention.ObjectBase;
import io.synod.node.policy.retention.ObjectTails;
import io.synod.protocol.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The values of an object after its checkpoint, which one learner gathers for another. Without the log's state, the
 * other learner cannot tell which values of a batch are delivered (rule O7).
 *
 * @param last the last instance that the tail includes
 */
record PeerTail(long last, ObjectTails.Tail tail) {

    /** The caller hears nothing while the log is read, so one response covers only so much of the log. */
    private static final int INSTANCES_MAX = 50_000;
    private static final long READ_BYTES_MAX = 64L << 20;
    private static final long GATHERED_BYTES_MAX = 4L << 20;
    private static final int HEADER_BYTES = Long.BYTES + 1;

    /** @param first the instance after the base */
    static PeerTail gather(ObjectBase base, Delivered first, DeliveredLog log) {
        ObjectTails tails = new ObjectTails(List.of(base));
        Delivered next = first;
        long read = 0;
        try {
            while (next != null && read < READ_BYTES_MAX && tails.last() - base.instance() < INSTANCES_MAX
                    && !tails.isFull(GATHERED_BYTES_MAX)) {
                tails.add(next.batch(), next.runs());
                read += next.batch().length();
                next = log.get(tails.last() + 1);
            }
        } catch (PositionGoneException | RecordDamagedException e) {
            // The tail ends before that instance, and the next request gets the error.
        }
        return new PeerTail(tails.last(), tails.tails().getFirst());
    }

    /** Returns the last instance (8 bytes), whether the base is kept (1), and the tail's bytes. */
    byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + tail.bytes().length());
        tail.bytes().writeTo(out.putLong(last).put((byte) (tail.keepsBase() ? 1 : 0)));
        return out.array();
    }

    /** Reads what {@link #toBytes} wrote. */
    static PeerTail of(ObjectBase base, byte[] bytes) throws IOException {
        long last = bytes.length < HEADER_BYTES ? 0 : ByteBuffer.wrap(bytes).getLong();
        if (last <= base.instance()) {
            throw new IOException("it has no instance after " + base.instance());
        }
        return new PeerTail(last, new ObjectTails.Tail(base, bytes[Long.BYTES] != 0,
                Bytes.wrap(bytes).slice(HEADER_BYTES, bytes.length - HEADER_BYTES)));
    }
}
