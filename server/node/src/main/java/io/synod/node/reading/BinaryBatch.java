package io.synod.node.reading;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Gathers values for one frame of a binary subprotocol; {@code docs/internals/wire-format.md} has its layout. Values
 * that follow each other in an instance and in a session share a header. Not for several threads.
 */
public final class BinaryBatch {

    /** The first byte of a frame: it holds values. */
    static final byte VALUES = 1;

    /** The first byte of a frame whose runs also have the log's time. */
    static final byte TIMED_VALUES = 2;

    /** The first byte of a frame that says that retention has dropped the values that the read was to begin with. */
    static final byte DROPPED = 3;

    /** A frame is sent when it has so many bytes; the last value may lead it beyond. */
    public static final int FRAME_BYTES = 64 << 10;

    private static final int HEADER_BYTES = 1 + Long.BYTES;
    private static final int RUN_HEADER_BYTES = 4 * Long.BYTES + 3 * Integer.BYTES;
    private static final int FIRST_BYTES = 4 << 10;
    /** A buffer of this size mostly has room for the value that fills the frame. */
    private static final int FULL_BYTES = FRAME_BYTES + FIRST_BYTES;

    private final boolean isTimed;
    private long millis;
    private @Nullable ByteBuffer frame;
    /** More values mostly follow a full frame, so the next one begins at its full size and is not copied. */
    private boolean wasFull;
    private int countAt;
    private int count;
    private long instance;
    private int nextIndex;
    private @Nullable SessionId session;
    private long nextNumber;

    /** @param isTimed whether the runs have the log's time */
    public BinaryBatch(boolean isTimed) {
        this.isTimed = isTimed;
    }

    /** Returns a frame of the kind {@link #DROPPED}, ready to be read. */
    public static ByteBuffer dropped(LogId logId) {
        return ByteBuffer.allocate(HEADER_BYTES).put(DROPPED).putLong(logId.value()).flip();
    }

    /** Sets the time of the instance whose values are added next. */
    public void time(long ofInstance) {
        millis = ofInstance;
    }

    /** Adds a value; returns whether the frame is full. */
    public boolean add(LogId logId, long valueInstance, int index, SessionId valueSession, long number, Bytes value) {
        ByteBuffer to = room(logId, RUN_HEADER_BYTES + Integer.BYTES + value.length());
        boolean goesOn = count > 0 && valueInstance == instance && index == nextIndex && number == nextNumber
                && valueSession.equals(session);
        if (!goesOn) {
            instance = valueInstance;
            session = valueSession;
            to.putLong(valueInstance).putInt(index).putLong(valueSession.instance()).putInt(valueSession.ordinal())
                    .putLong(number);
            if (isTimed) {
                to.putLong(millis);
            }
            countAt = to.position();
            count = 0;
            to.putInt(0);
        }
        count++;
        nextIndex = index + 1;
        nextNumber = number + 1;
        to.putInt(countAt, count);
        to.putInt(value.length());
        value.writeTo(to);
        return to.position() >= FRAME_BYTES;
    }

    /** Adds a run without values: everything before the instance was sent. */
    public void progress(LogId logId, long next) {
        ByteBuffer to = room(logId, RUN_HEADER_BYTES).putLong(next).putInt(0).putLong(0).putInt(0).putLong(0);
        if (isTimed) {
            to.putLong(0);
        }
        to.putInt(0);
        count = 0;
    }

    private ByteBuffer room(LogId logId, int bytes) {
        if (frame == null) {
            frame = ByteBuffer.allocate(Math.max(wasFull ? FULL_BYTES : FIRST_BYTES, HEADER_BYTES + bytes));
            frame.put(isTimed ? TIMED_VALUES : VALUES).putLong(logId.value());
        } else if (frame.remaining() < bytes) {
            int used = frame.position();
            int doubled = used < FRAME_BYTES ? Math.min(FULL_BYTES, 2 * frame.capacity()) : 2 * used;
            frame = ByteBuffer.allocate(Math.max(used + bytes, doubled)).put(frame.flip());
        }
        return frame;
    }

    /** Returns how much memory the unfinished frame takes. */
    public int heldBytes() {
        return frame == null ? 0 : frame.capacity();
    }

    /** Returns the frame, ready to be read, and begins another; null if there is no value in it. */
    public @Nullable ByteBuffer take() {
        ByteBuffer full = frame;
        wasFull = full != null && full.position() >= FRAME_BYTES;
        frame = null;
        count = 0;
        return full == null ? null : full.flip();
    }
}
