package io.synod.protocol.codec;

import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.Quorums;
import io.synod.protocol.message.Message;
import io.synod.protocol.seal.DatagramCipher;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Validates and decodes datagrams, one at a time. The accessors describe the datagram that was read last. The reader
 * never throws on bad input. Not thread-safe.
 */
public final class DatagramReader {

    /**
     * A layout that allows every possible id. Nodes read datagrams with this layout, because a change of members can
     * bring any id into use.
     */
    public static final ClusterLayout ANY_IDS =
            new ClusterLayout(Quorums.ACCEPTORS_MAX, Ids.MAX + 1, Ids.MAX + 1, false);
    private static final int BYTES_MIN = DatagramLayout.HEADER_BYTES + DatagramLayout.FRAME_BYTES;

    private final long clusterId;
    private final Levels levels;
    private final MessageDecoder decoder;
    private final WireReader reader = new WireReader();
    private final CRC32C crc = new CRC32C();
    private final LinkFrames linkFrames = new LinkFrames();
    private final List<Message> messages = new ArrayList<>();

    private boolean sealedExpected;
    private byte[] sealed = new byte[0];
    private ByteBuffer opened = ByteBuffer.allocate(0);
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private int start;
    private int end;
    private NodeType senderType = NodeType.CLIENT;
    private int[] fragments = new int[8];
    private int fragmentCount;
    private int level = Levels.OLDEST;
    private long log;

    /**
     * Makes a reader.
     *
     * @param clusterId the cluster whose datagrams are accepted
     * @param layout determines the highest node ids that may appear in messages
     * @param levels the protocol levels that this node speaks
     */
    public DatagramReader(long clusterId, ClusterLayout layout, Levels levels) {
        this.clusterId = clusterId;
        this.levels = levels;
        this.decoder = new MessageDecoder(layout);
    }

    /**
     * Sets whether the reader accepts only sealed (encrypted and authenticated) datagrams or only plain-text datagrams.
     * A new reader accepts only plain text.
     */
    public void expectSealed(boolean expected) {
        sealedExpected = expected;
        if (expected && sealed.length == 0) {
            sealed = new byte[ProtocolLimits.DATAGRAM_BYTES_MAX];
            opened = ByteBuffer.allocate(ProtocolLimits.DATAGRAM_BYTES_MAX);
        }
    }

    /**
     * Validates the header of a datagram, and also the checksum if the datagram is in plain text. A sealed datagram
     * must be {@link #open opened} (authenticated and decrypted) before anything but its header is read. Until it is
     * opened, even its header cannot be trusted.
     *
     * @param datagram the bytes from position to limit. These bytes must not change while the datagram is read.
     *     Position and limit are left as they are, and the byte order is set to big-endian
     * @return null if the datagram is acceptable, otherwise the reason for rejecting it
     */
    public @Nullable RejectReason readHeader(ByteBuffer datagram) {
        buffer = datagram.order(ByteOrder.BIG_ENDIAN);
        start = datagram.position();
        messages.clear();
        fragmentCount = 0;
        linkFrames.clear();
        log = 0;
        int length = datagram.remaining();
        int checkBytes = sealedExpected ? DatagramCipher.TAG_BYTES : DatagramLayout.CHECK_BYTES;
        end = start + length - checkBytes;
        if (length < BYTES_MIN + checkBytes) {
            return RejectReason.TOO_SHORT;
        }
        if (length > ProtocolLimits.DATAGRAM_BYTES_MAX) {
            return RejectReason.TOO_LONG;
        }
        if (datagram.getInt(start + DatagramLayout.MAGIC_AT) != DatagramLayout.MAGIC) {
            return RejectReason.MAGIC;
        }
        level = datagram.get(start + DatagramLayout.VERSION_AT);
        if (level < Levels.OLDEST) {
            return RejectReason.VERSION;
        }
        RejectReason rejected = judgeFlags(datagram.get(start + DatagramLayout.FLAGS_AT));
        if (rejected != null) {
            return rejected;
        }
        if (datagram.getLong(start + DatagramLayout.CLUSTER_ID_AT) != clusterId) {
            return RejectReason.CLUSTER;
        }
        if (sealedExpected == (keyId() == DatagramLayout.KEY_NONE)) {
            return RejectReason.KEY_ID;
        }
        if (!sealedExpected && datagram.getInt(end) != checkOf(datagram)) {
            return RejectReason.CHECKSUM;
        }
        int typeCode = datagram.get(start + DatagramLayout.SENDER_TYPE_AT);
        if (!NodeType.isCode(typeCode)) {
            return RejectReason.SENDER_TYPE;
        }
        senderType = NodeType.ofCode(typeCode);
        return incarnation() == 0 || sequence() < 1 || membershipNumber() < 0 ? RejectReason.HEADER_FIELD : null;
    }

    private @Nullable RejectReason judgeFlags(int flags) {
        return switch (flags) {
            case DatagramLayout.FLAGS_NONE -> sealedExpected ? RejectReason.UNSEALED : null;
            case DatagramLayout.FLAG_SEALED -> sealedExpected ? null : RejectReason.SEALED;
            default -> RejectReason.FLAGS;
        };
    }

    /**
     * Authenticates and decrypts a sealed datagram after {@link #readHeader} has accepted it. Success proves that the
     * header and the messages are exactly what the sender wrote.
     *
     * @param cipher the cipher of the sender that the header names
     * @param receiver this node, as encoded by {@link DatagramCipher#receiverBytes}
     * @return whether the authentication tag is valid
     */
    public boolean open(DatagramCipher cipher, byte[] receiver) {
        int length = end - start + DatagramCipher.TAG_BYTES;
        // The datagram is copied, because the cipher is fast only on arrays, and decrypts from one array into another.
        buffer.get(start, sealed, 0, length);
        if (!cipher.open(sealed, DatagramLayout.HEADER_BYTES, end - start, sequence(), receiver, opened.array())) {
            return false;
        }
        opened.put(0, sealed, 0, DatagramLayout.HEADER_BYTES);
        end -= start;
        start = 0;
        buffer = opened;
        return true;
    }

    private int checkOf(ByteBuffer datagram) {
        int limit = datagram.limit();
        datagram.limit(end);
        crc.reset();
        crc.update(datagram);
        datagram.limit(limit).position(start);
        return (int) crc.getValue();
    }

    /** The key id in the datagram's header; 0 for none. */
    public int keyId() {
        return buffer.get(start + DatagramLayout.KEY_ID_AT) & 0xFF;
    }

    public NodeType senderType() {
        return senderType;
    }

    /** The sender's id. It has not been validated, so it may be any number. */
    public int senderId() {
        return buffer.getInt(start + DatagramLayout.SENDER_ID_AT);
    }

    /** The sender's incarnation, not 0. */
    public long incarnation() {
        return buffer.getLong(start + DatagramLayout.INCARNATION_AT);
    }

    /** The protocol level that the datagram is written in. */
    public int level() {
        return level;
    }

    /**
     * Returns whether the datagram has a protocol level that this node does not speak. In such a datagram, the reader
     * reads only the parts that have the same format at every level.
     */
    public boolean isOfOtherLevel() {
        return !levels.speaks(level);
    }

    /** The number of the newest membership that the sender knows; 0 for none. */
    public int membershipNumber() {
        return buffer.getInt(start + DatagramLayout.MEMBERSHIP_AT);
    }

    /**
     * Returns the log that the datagram is bound to, once {@link #readMessages} has accepted the datagram. The log is
     * unknown if the datagram names none, which is always the case below level {@link Levels#BOUND}.
     */
    public LogId log() {
        return new LogId(log);
    }

    /** The datagram's sequence number, 1 or more. */
    public long sequence() {
        return buffer.getLong(start + DatagramLayout.SEQUENCE_AT);
    }

    /**
     * Decodes all messages and fragments of a datagram after {@link #readHeader} has accepted it.
     *
     * @return null if everything is acceptable, otherwise the reason for rejecting the whole datagram
     */
    public @Nullable RejectReason readMessages() {
        RejectReason rejected = readFrames();
        if (rejected != null) {
            messages.clear();
            fragmentCount = 0;
            linkFrames.clear();
        }
        return rejected;
    }

    private @Nullable RejectReason readFrames() {
        int position = start + DatagramLayout.HEADER_BYTES;
        while (position < end) {
            if (end - position < DatagramLayout.FRAME_BYTES) {
                return RejectReason.MESSAGE_LENGTH;
            }
            int typeCode = buffer.get(position);
            int length = buffer.getShort(position + 1) & 0xFFFF;
            int body = position + DatagramLayout.FRAME_BYTES;
            if (length > end - body) {
                return RejectReason.MESSAGE_LENGTH;
            }
            RejectReason rejected = readFrame(typeCode, body, length);
            if (rejected != null) {
                return rejected;
            }
            position = body + length;
        }
        return null;
    }

    private @Nullable RejectReason readLog(int body, int length) {
        if (length != Long.BYTES) {
            return RejectReason.MESSAGE_LENGTH;
        }
        log = buffer.getLong(body);
        return log == 0 || body != start + BYTES_MIN ? RejectReason.MESSAGE_FIELD : null;
    }

    private @Nullable RejectReason readFrame(int typeCode, int body, int length) {
        if (typeCode == DatagramLayout.LOG_FRAME_CODE && level >= Levels.BOUND && !isOfOtherLevel()) {
            return readLog(body, length);
        }
        if (LinkFrames.isCode(typeCode) && level >= Levels.LINKS && !isOfOtherLevel()) {
            reader.reset(buffer, body, body + length);
            return linkFrames.read(typeCode, reader, buffer, body);
        }
        return typeCode == MessageType.FRAGMENT_CODE ? readFragment(body, length) : readMessage(typeCode, body, length);
    }

    private @Nullable RejectReason readMessage(int typeCode, int body, int length) {
        MessageType type = MessageType.ofCode(typeCode);
        if (MessageType.isRetired(typeCode, level) || (isOfOtherLevel() && (type == null || !type.isOfEveryLevel()))) {
            return null;
        }
        if (type == null) {
            return RejectReason.MESSAGE_TYPE;
        }
        reader.reset(buffer, body, body + length);
        return decode(type);
    }

    private @Nullable RejectReason decode(MessageType type) {
        Message message = decoder.decode(type, level, reader);
        if (message == null) {
            return reader.rejected();
        }
        messages.add(message);
        return null;
    }

    private @Nullable RejectReason readFragment(int body, int length) {
        if (isOfOtherLevel()) {
            return null;
        }
        if (length <= DatagramLayout.FRAGMENT_HEADER_BYTES) {
            return RejectReason.FRAGMENT;
        }
        int messageBytes = buffer.getInt(body + 8);
        int chunkBytes = buffer.getShort(body + 12) & 0xFFFF;
        int index = buffer.getInt(body + 14);
        if (messageBytes < 1
                || messageBytes > 1 + ProtocolLimits.MESSAGE_BYTES_MAX
                || chunkBytes < DatagramLayout.CHUNK_BYTES_MIN
                || index < 0
                || index >= DatagramLayout.chunkCount(messageBytes, chunkBytes)
                || length - DatagramLayout.FRAGMENT_HEADER_BYTES
                        != Math.min(chunkBytes, messageBytes - index * chunkBytes)) {
            return RejectReason.FRAGMENT;
        }
        if (fragmentCount == fragments.length) {
            fragments = Arrays.copyOf(fragments, 2 * fragmentCount);
        }
        fragments[fragmentCount++] = body;
        return null;
    }

    /** Returns whether this datagram is shorter than a datagram that holds only {@code message}. */
    public boolean isShorterThan(Message message) {
        return end - start < BYTES_MIN + MessageSize.of(message);
    }

    /** The messages of the datagram, in order. The list is reused for the next datagram. */
    public List<Message> messages() {
        return messages;
    }

    /**
     * The datagram's link frames: the fragments, the acknowledgement and the timestamps of the link between the sender
     * and this node. The object is reused for the next datagram.
     */
    public LinkFrames linkFrames() {
        return linkFrames;
    }

    /**
     * Returns how many fragments of a {@link LargeMessage} the datagram holds. The fragments in {@link #linkFrames} are
     * not counted.
     */
    public int fragmentCount() {
        return fragmentCount;
    }

    /**
     * Decodes a message that was reassembled from fragments. If it is acceptable, {@link #messages} then holds only
     * this message.
     *
     * @param joined the message's type byte followed by its body; the decoded message shares this array
     * @return null if the message is acceptable, otherwise the reason for rejecting it
     */
    public @Nullable RejectReason readJoined(Bytes joined) {
        messages.clear();
        MessageType type = MessageType.ofCode(joined.at(0));
        if (type == null) {
            return RejectReason.MESSAGE_TYPE;
        }
        reader.reset(joined.slice(1, joined.length() - 1));
        return decode(type);
    }

    ByteBuffer buffer() {
        return buffer;
    }

    long fragmentHash(int fragment) {
        return buffer.getLong(fragments[fragment]);
    }

    /** Returns the length in bytes of the message that a fragment belongs to, including the message's type byte. */
    public int fragmentMessageBytes(int fragment) {
        return buffer.getInt(fragments[fragment] + 8);
    }

    int fragmentChunkBytes(int fragment) {
        return buffer.getShort(fragments[fragment] + 12) & 0xFFFF;
    }

    int fragmentIndex(int fragment) {
        return buffer.getInt(fragments[fragment] + 14);
    }

    int fragmentBytesAt(int fragment) {
        return fragments[fragment] + DatagramLayout.FRAGMENT_HEADER_BYTES;
    }
}
