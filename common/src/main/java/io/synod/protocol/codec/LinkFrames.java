package io.synod.protocol.codec;

import io.synod.protocol.ProtocolLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The link frames of a datagram: fragments, an acknowledgement, and timestamps. A link is the channel between the
 * datagram's sender and its receiver. It controls the rate at which messages are sent, and retransmits their lost
 * fragments. An object of this class holds the frames of one datagram until the next datagram is read. Not thread-safe.
 */
public final class LinkFrames {

    /** The value of the echo field when the sender has no timestamp to echo. */
    public static final int NO_ECHO = 0;

    private static final int TIMES = 123;
    private static final int ACKNOWLEDGEMENT = 124;
    private static final int FRAGMENT = 125;

    private static final int TIMES_BYTES = 4 + 4;
    private static final int ACKNOWLEDGEMENT_BYTES = 8 + 4 + 1 + 4;
    private static final int FRAGMENT_BYTES = 8 + 2 + 4 + 1 + 4 + 2 + 4;
    private static final int TIMES_FRAME_BYTES = DatagramLayout.FRAME_BYTES + TIMES_BYTES;

    /**
     * The highest fragment number that is accepted. The limit ensures that adding a message's length to a fragment
     * number cannot overflow.
     */
    private static final long NUMBER_MAX = Long.MAX_VALUE >> 1;

    private final List<LinkFragment> fragments = new ArrayList<>();
    private int[] positions = new int[8];
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private @Nullable Acknowledgement acknowledgement;
    private boolean hasTimes;
    private int stampMicros;
    private int echoMicros;

    LinkFrames() {}

    /**
     * Returns how many bytes of a message go into one fragment. The number is chosen so that the fragment and the
     * timestamps together fill a datagram.
     */
    public static int chunkBytes(int datagramBytesMax) {
        return DatagramLayout.roomOf(datagramBytesMax) - DatagramLayout.FRAME_BYTES - FRAGMENT_BYTES
                - TIMES_FRAME_BYTES;
    }

    /** The fragments, in order. The list is reused for the next datagram. */
    public List<LinkFragment> fragments() {
        return fragments;
    }

    /** Copies the bytes of one of the {@link #fragments} to their place in {@code message}. */
    public void copy(int fragment, byte[] message) {
        LinkFragment header = fragments.get(fragment);
        buffer.get(positions[fragment], message, header.offset(), header.length());
    }

    public @Nullable Acknowledgement acknowledgement() {
        return acknowledgement;
    }

    public boolean hasTimes() {
        return hasTimes;
    }

    /** The sender's clock in microseconds. The value wraps around. */
    public int stampMicros() {
        return stampMicros;
    }

    /**
     * A timestamp that this node sent and the peer now echoes, or {@link #NO_ECHO}. The peer has advanced the timestamp
     * by the time that it took to answer, so its delay does not count towards the round-trip time.
     */
    public int echoMicros() {
        return echoMicros;
    }

    static boolean isCode(int code) {
        return code >= TIMES && code <= FRAGMENT;
    }

    void clear() {
        fragments.clear();
        acknowledgement = null;
        hasTimes = false;
    }

    /**
     * Reads the frame whose body is in {@code in}. Returns null if the frame is acceptable, otherwise the reason for
     * rejecting it.
     */
    @Nullable
    RejectReason read(int code, WireReader in, ByteBuffer datagram, int body) {
        if (code == FRAGMENT) {
            buffer = datagram;
            return readFragment(in, body + FRAGMENT_BYTES) ? null : RejectReason.FRAGMENT;
        }
        if (code == TIMES) {
            hasTimes = true;
            stampMicros = in.getInt();
            echoMicros = in.getInt();
        } else {
            readAcknowledgement(in);
        }
        in.requireEnd();
        return in.rejected();
    }

    private void readAcknowledgement(WireReader in) {
        long next = in.getLong();
        int sending = in.getInt();
        boolean lossy = in.getBoolean();
        int bufferBytes = in.getInt();
        in.require(next >= 1 && next <= NUMBER_MAX && bufferBytes >= 1
                && in.remaining() <= LinkFragment.SPAN_MAX / Byte.SIZE);
        BitSet later = in.remaining() == 0 ? new BitSet(0) : BitSet.valueOf(in.getRest().buffer());
        acknowledgement = new Acknowledgement(next, later, sending, lossy, bufferBytes);
    }

    private boolean readFragment(WireReader in, int position) {
        long number = in.getLong();
        int behind = in.getUnsignedShort();
        LinkFragment fragment = new LinkFragment(number, number - behind, in.getInt(), in.getBoolean(), in.getInt(),
                in.getUnsignedShort(), in.getInt());
        if (in.rejected() != null || number <= behind || number > NUMBER_MAX || behind >= LinkFragment.SPAN_MAX
                || !fitsItsMessage(fragment) || in.remaining() != fragment.length()) {
            return false;
        }
        if (fragments.size() == positions.length) {
            positions = Arrays.copyOf(positions, 2 * positions.length);
        }
        positions[fragments.size()] = position;
        fragments.add(fragment);
        return true;
    }

    private static boolean fitsItsMessage(LinkFragment fragment) {
        return fragment.messageBytes() >= 1 && fragment.messageBytes() <= 1 + ProtocolLimits.MESSAGE_BYTES_MAX
                && fragment.chunkBytes() >= DatagramLayout.CHUNK_BYTES_MIN && fragment.index() >= 0
                && fragment.index() < LinkFragment.count(fragment.messageBytes(), fragment.chunkBytes());
    }

    /** Writes a fragment if there is room for it and for the timestamps, and returns whether there was room. */
    static boolean write(LinkFragment fragment, EncodedMessage message, ByteBuffer out) {
        if (!begin(FRAGMENT, FRAGMENT_BYTES + fragment.length(), TIMES_FRAME_BYTES, out)) {
            return false;
        }
        out.putLong(fragment.number()).putShort((short) (fragment.number() - fragment.oldest()))
                .putInt(fragment.sending()).put(Codes.of(fragment.urgent())).putInt(fragment.messageBytes())
                .putShort((short) fragment.chunkBytes()).putInt(fragment.index());
        message.writeTo(out, fragment.offset(), fragment.length());
        return true;
    }

    /** Writes an acknowledgement if there is room for it and for the timestamps, and returns whether there was room. */
    static boolean write(Acknowledgement answer, ByteBuffer out) {
        byte[] later = answer.later().toByteArray();
        if (!begin(ACKNOWLEDGEMENT, ACKNOWLEDGEMENT_BYTES + later.length, TIMES_FRAME_BYTES, out)) {
            return false;
        }
        out.putLong(answer.next()).putInt(answer.sending()).put(Codes.of(answer.lossy())).putInt(answer.bufferBytes())
                .put(later);
        return true;
    }

    /** Writes the timestamps if there is room for them, and returns whether there was room. */
    static boolean writeTimes(int stampMicros, int echoMicros, ByteBuffer out) {
        if (!begin(TIMES, TIMES_BYTES, 0, out)) {
            return false;
        }
        out.putInt(stampMicros).putInt(echoMicros);
        return true;
    }

    private static boolean begin(int code, int bodyBytes, int spareBytes, ByteBuffer out) {
        if (out.remaining() < DatagramLayout.FRAME_BYTES + bodyBytes + spareBytes) {
            return false;
        }
        out.put((byte) code).putShort((short) bodyBytes);
        return true;
    }
}
