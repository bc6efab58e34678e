package io.synod.protocol.codec;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.Forward;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.Submit;
import java.nio.ByteBuffer;

/**
 * A message in encoded form, ready to be sent over a {@linkplain LinkFrames link}. The encoding is the message's type
 * byte followed by its body. The batch at the end of the message is not copied, so that a message costs little memory
 * while it is queued for several peers.
 *
 * @param head the type byte and the fields before the batch
 * @param tail the batch; empty if the head holds the whole message
 */
public record EncodedMessage(Bytes head, Bytes tail) {

    /**
     * Encodes a message at protocol level {@link Levels#LINKS}.
     *
     * @throws IllegalArgumentException if the message is larger than {@link ProtocolLimits#MESSAGE_BYTES_MAX}, which
     *     would be a bug in the role that made it
     */
    public static EncodedMessage of(Message message) {
        LargeMessage.requireAllowed(message, MessageSize.of(message));
        return switch (message) {
            case Accept it -> of(new Accept(it.ballot(), it.instance(), Bytes.EMPTY), it.value());
            case Accepted it when it.value() != null ->
                    of(new Accepted(it.ballot(), it.instance(), it.checksum(), Bytes.EMPTY, it.envelopes()),
                            it.value());
            case Submit it -> of(new Submit(it.logId(), it.attempt(), Bytes.EMPTY), it.entries());
            case Forward it -> of(new Forward(it.logId(), it.client(), it.attempt(), Bytes.EMPTY), it.entries());
            default -> of(message, Bytes.EMPTY);
        };
    }

    private static EncodedMessage of(Message fields, Bytes tail) {
        byte[] head = new byte[1 + MessageSize.of(fields)];
        MessageEncoder.encode(fields, Levels.LINKS, ByteBuffer.wrap(head).put((byte) MessageType.of(fields).code()));
        return new EncodedMessage(Bytes.wrap(head), tail);
    }

    /** The length in bytes. */
    public int length() {
        return head.length() + tail.length();
    }

    void writeTo(ByteBuffer out, int from, int count) {
        int ofHead = Math.clamp(head.length() - (long) from, 0, count);
        if (ofHead > 0) {
            head.writeTo(out, from, ofHead);
        }
        if (ofHead < count) {
            tail.writeTo(out, from + ofHead - head.length(), count - ofHead);
        }
    }
}
