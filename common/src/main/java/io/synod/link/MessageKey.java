package io.synod.link;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.codec.MessageType;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.Forward;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.PromisePage;
import io.synod.protocol.message.Submit;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a message that a link carries. If a role repeats a message that is still in flight, the link recognizes
 * the repeat by its key and drops it. If two different messages get the same key, the effect is no worse than the loss
 * of one message.
 *
 * @param type the type of the message
 * @param ballot the message's ballot, if it has one
 * @param place the instance of an Accept or an Accepted; the first instance of a PromisePage; the client of a Forward;
 *     0 for a Submit
 * @param detail distinguishes the message from other messages with the same {@code place}
 */
record MessageKey(MessageType type, Ballot ballot, long place, long detail) {

    /**
     * How many leading bytes of a Submit's or a Forward's entries are hashed for the key. These bytes are enough to
     * identify the first entry. They hold its session and value numbers, or its nonce if the entry opens a session.
     */
    private static final int NAMING_BYTES = 32;

    /**
     * Returns a message's key; null if links do not carry this kind of message, which then bypasses the link's queue.
     */
    static @Nullable MessageKey of(Message message) {
        return switch (message) {
            case Accept it -> new MessageKey(MessageType.ACCEPT, it.ballot(), it.instance(), 0);
            case Accepted it when it.value() != null ->
                    new MessageKey(MessageType.ACCEPTED, it.ballot(), it.instance(), it.envelopes() ? 1 : 0);
            case PromisePage it when !it.entries().isEmpty() ->
                    new MessageKey(MessageType.PROMISE, it.ballot(), it.from(), it.through());
            case Submit it -> new MessageKey(MessageType.SUBMIT, Ballot.NONE, 0, nameOf(it.entries()));
            case Forward it -> new MessageKey(MessageType.FORWARD, Ballot.NONE, it.client(), nameOf(it.entries()));
            default -> null;
        };
    }

    private static long nameOf(Bytes entries) {
        int crc = entries.slice(0, Math.min(NAMING_BYTES, entries.length())).hashCode();
        return (long) entries.length() << Integer.SIZE | Integer.toUnsignedLong(crc);
    }

    /**
     * Replaces the generated hash code with a hash code that is the same in every process, and is fast even before the
     * JIT compiles it.
     */
    @Override
    public int hashCode() {
        return Long.hashCode(place ^ detail);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MessageKey that && place == that.place && detail == that.detail && type == that.type
                && ballot.equals(that.ballot);
    }
}
