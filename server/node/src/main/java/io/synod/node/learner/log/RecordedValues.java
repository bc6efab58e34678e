package io.synod.node.learner.log;

import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.LabeledValue;
import java.nio.ByteBuffer;

/**
 * Passes the values of one read of a stream on, and records them for the {@link StreamCache}. Each record has the
 * instance (8 bytes), its stamp (8), the index (4), the session (12), the number (8), the offset of the headers (2),
 * the length (4) and the labeled value. One thread uses it.
 */
final class RecordedValues implements DeliveredLog.ValueConsumer {

    static final int HEAD_BYTES = 46;

    private final DeliveredLog.ValueConsumer consumer;
    private final int bytesMax;
    private ByteBuffer records = ByteBuffer.allocate(0);
    private long stamp;
    private int count;
    private boolean isComplete = true;

    RecordedValues(DeliveredLog.ValueConsumer consumer, int bytesMax) {
        this.consumer = consumer;
        this.bytesMax = bytesMax;
    }

    /** Gives recorded values to a consumer, as the read did. */
    static void replay(Bytes records, DeliveredLog.ValueConsumer consumer) {
        long previous = 0;
        for (ByteBuffer in = records.buffer(); in.hasRemaining();) {
            long instance = in.getLong();
            long stamp = in.getLong();
            if (instance != previous) {
                consumer.time(stamp);
                previous = instance;
            }
            int index = in.getInt();
            SessionId session = new SessionId(in.getLong(), in.getInt());
            long number = in.getLong();
            int headersAt = in.getChar();
            int length = in.getInt();
            consumer.acceptLabeled(instance, index, session, number,
                    new LabeledValue(records.slice(in.position(), length), headersAt));
            in.position(in.position() + length);
        }
    }

    @Override
    public void time(long newStamp) {
        stamp = newStamp;
        consumer.time(newStamp);
    }

    @Override
    public void accept(long instance, int index, SessionId session, long number, Bytes value) {
        throw new IllegalStateException("a reader of a stream got a plain value of instance " + instance);
    }

    @Override
    public void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
        consumer.acceptLabeled(instance, index, session, number, value);
        int end = records.position() + HEAD_BYTES + value.whole().length();
        isComplete &= end <= bytesMax;
        if (isComplete) {
            if (end > records.capacity()) {
                records = ByteBuffer.allocate(Math.min(bytesMax, 3 * end)).put(records.flip());
            }
            records.putLong(instance).putLong(stamp).putInt(index).putLong(session.instance()).putInt(session.ordinal())
                    .putLong(number).putChar((char) value.headersAt()).putInt(value.whole().length());
            value.whole().writeTo(records);
            count++;
        }
    }

    /** Returns whether all values had room. */
    boolean isComplete() {
        return isComplete;
    }

    int count() {
        return count;
    }

    /** Returns the instance of the first value; the greatest number if there is none. */
    long firstInstance() {
        return count == 0 ? Long.MAX_VALUE : records.getLong(0);
    }

    ByteBuffer records() {
        return records.duplicate().flip();
    }
}
