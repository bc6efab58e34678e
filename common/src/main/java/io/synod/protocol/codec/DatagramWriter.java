package io.synod.protocol.codec;

import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.message.Message;
import io.synod.protocol.seal.DatagramCipher;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/** Builds datagrams, one after the other, in one buffer. Not thread-safe. */
public final class DatagramWriter {

    /** The code of a {@linkplain MessageType#isRetired retired} message, which may have any length. */
    private static final int PADDING_CODE = 29;

    private final SenderHeader sender;
    private final ByteBuffer buffer;
    private final CRC32C crc = new CRC32C();
    private int level = Levels.OLDEST;
    private int membershipNumber;
    private LogId log = LogId.UNKNOWN;
    /** Where the frames begin that are appended to the datagram. */
    private int contentsAt;
    private int bytesMax;
    private boolean hasLinkFragment;

    /**
     * Creates a writer whose datagrams are at most as large as its buffer.
     *
     * @param buffer at least {@link io.synod.protocol.ProtocolLimits#DATAGRAM_BYTES_MIN} bytes. If datagrams are to be
     *     sealed, it must be a heap buffer that spans its whole array
     */
    public DatagramWriter(SenderHeader sender, ByteBuffer buffer) {
        this.sender = sender;
        this.buffer = buffer.order(ByteOrder.BIG_ENDIAN);
        this.bytesMax = buffer.capacity();
        begin();
    }

    /**
     * Begins a new datagram, like {@link #begin()}. This datagram and all later ones carry the number of the given
     * membership, and are written at its protocol level.
     *
     * @param ofLog the log that the datagrams name from level {@link Levels#BOUND} on; unknown for none
     */
    public void begin(Membership newest, LogId ofLog) {
        log = newest.level() >= Levels.BOUND ? ofLog : LogId.UNKNOWN;
        level = newest.level();
        membershipNumber = newest.number();
        begin();
    }

    /** Begins a new datagram, and discards the previous one. */
    public void begin() {
        // The unchanging fields are still in the buffer, but rewriting all 40 bytes is cheap, and simpler than tracking
        // what changed.
        buffer.clear();
        buffer.putInt(DatagramLayout.MAGIC)
                .put((byte) level)
                .put((byte) DatagramLayout.FLAGS_NONE)
                .put((byte) DatagramLayout.KEY_NONE)
                .put((byte) sender.type().code())
                .putLong(sender.clusterId())
                .putLong(sender.incarnation())
                .putLong(0)
                .putInt(sender.id())
                .putInt(membershipNumber);
        if (log.isKnown()) {
            buffer.put((byte) DatagramLayout.LOG_FRAME_CODE).putShort((short) Long.BYTES).putLong(log.value());
        }
        contentsAt = buffer.position();
        hasLinkFragment = false;
        limit(bytesMax);
    }

    /**
     * Bounds the size of this datagram and of all later ones. The frames that this datagram already has stay in it.
     *
     * @param datagramBytes from {@link io.synod.protocol.ProtocolLimits#DATAGRAM_BYTES_MIN} to the size of the buffer
     */
    public void limit(int datagramBytes) {
        bytesMax = datagramBytes;
        buffer.limit(Math.max(buffer.position(), datagramBytes - DatagramLayout.CHECK_BYTES_MAX));
    }

    /** The size in bytes that the datagram has so far, counted with the longer kind of check. */
    public int length() {
        return buffer.position() + DatagramLayout.CHECK_BYTES_MAX;
    }

    public boolean hasLinkFragment() {
        return hasLinkFragment;
    }

    /** Makes the datagram as long as its limit allows, with a frame that every receiver ignores. */
    public void pad() {
        int bodyBytes = buffer.remaining() - DatagramLayout.FRAME_BYTES;
        buffer.put((byte) PADDING_CODE).putShort((short) bodyBytes).put(new byte[bodyBytes]);
    }

    public boolean isEmpty() {
        return buffer.position() == contentsAt;
    }

    /**
     * Adds a message if there is room.
     *
     * @param size the size of the message's body, from {@link MessageSize}
     * @return whether there was room
     */
    public boolean append(Message message, int size) {
        if (buffer.remaining() < DatagramLayout.FRAME_BYTES + size) {
            return false;
        }
        buffer.put((byte) MessageType.of(message).code()).putShort((short) size);
        MessageEncoder.encode(message, level, buffer);
        return true;
    }

    /**
     * Adds one fragment of a message that is sent over a {@linkplain LinkFrames link}. Returns false if there is no
     * room for the fragment. An empty datagram always has room.
     */
    public boolean append(LinkFragment fragment, EncodedMessage message) {
        boolean written = LinkFrames.write(fragment, message, buffer);
        hasLinkFragment |= written;
        return written;
    }

    /** Adds the acknowledgement of a link's fragments. Returns false if there is no room for it. */
    public boolean append(Acknowledgement acknowledgement) {
        return LinkFrames.write(acknowledgement, buffer);
    }

    /**
     * Adds the {@linkplain LinkFrames#stampMicros timestamps} by which a link measures its round trip. Returns false if
     * there is no room for them.
     */
    public boolean appendTimes(int stampMicros, int echoMicros) {
        return LinkFrames.writeTimes(stampMicros, echoMicros, buffer);
    }

    /** Adds one fragment of a large message. The datagram must be empty. */
    public void appendFragment(LargeMessage large, int index) {
        int chunkBytes = DatagramLayout.chunkOf(bytesMax);
        int from = index * chunkBytes;
        int length = Math.min(chunkBytes, large.length() - from);
        buffer.put((byte) MessageType.FRAGMENT_CODE)
                .putShort((short) (DatagramLayout.FRAGMENT_HEADER_BYTES + length))
                .putLong(large.hash())
                .putInt(large.length())
                .putShort((short) chunkBytes)
                .putInt(index);
        large.writeTo(buffer, from, length);
    }

    /** Returns how many fragments are needed to carry a large message. */
    public int fragmentCount(LargeMessage large) {
        return DatagramLayout.chunkCount(large.length(), DatagramLayout.chunkOf(bytesMax));
    }

    /** Returns the size of the largest message that fits into an empty datagram. */
    public static int messageBytesMax(int datagramBytesMax) {
        return DatagramLayout.roomOf(datagramBytesMax) - DatagramLayout.FRAME_BYTES;
    }

    /** Returns whether a message of this size fits into an empty datagram. */
    public static boolean fits(int size, int datagramBytesMax) {
        return size <= messageBytesMax(datagramBytesMax);
    }

    /**
     * Completes the datagram in plain text. The returned buffer holds the datagram from position to limit, and is valid
     * until {@link #begin} is called.
     */
    public ByteBuffer finish(long sequence) {
        int end = buffer.position();
        buffer.putLong(DatagramLayout.SEQUENCE_AT, sequence);
        buffer.position(0).limit(end);
        crc.reset();
        crc.update(buffer);
        buffer.limit(end + DatagramLayout.CHECK_BYTES);
        buffer.putInt(end, (int) crc.getValue());
        return buffer.position(0);
    }

    /**
     * Completes the datagram and seals (encrypts and authenticates) it. The returned buffer holds the datagram from
     * position to limit, and is valid until {@link #begin} is called.
     *
     * @param receiver the destination, as encoded by {@link DatagramCipher#receiverBytes}
     */
    @SuppressWarnings("ByteBufferBackingArray") // the constructor requires a buffer that spans its whole array
    public ByteBuffer finishSealed(long sequence, DatagramCipher cipher, byte[] receiver) {
        int end = buffer.position();
        buffer.put(DatagramLayout.FLAGS_AT, (byte) DatagramLayout.FLAG_SEALED)
                .put(DatagramLayout.KEY_ID_AT, (byte) cipher.keyId())
                .putLong(DatagramLayout.SEQUENCE_AT, sequence);
        cipher.seal(buffer.array(), DatagramLayout.HEADER_BYTES, end, sequence, receiver);
        return buffer.position(0).limit(end + DatagramCipher.TAG_BYTES);
    }
}
