package io.synod.protocol.codec;

import io.synod.protocol.Bytes;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles messages from fragments. A fragment is matched to its message by the message's hash and length and by the
 * chunk length. So the fragments of a retransmission fill the gaps of an earlier transmission, even if the
 * retransmission comes from another node. But a client's fragments are never combined with those of another sender. The
 * reason is that a client chooses its own bytes, so it could construct two different messages with the same 64-bit
 * hash. Not thread-safe.
 *
 * <p>The room for incomplete messages is bounded, both in their number and in bytes. An incomplete message counts
 * against the sender of its first fragment. All clients together may use half of the room, and each client a quarter.
 * When a new message does not fit, the reassembler drops an idle message, which is a message that has received no
 * fragment for a while. The reassembler prefers to drop an idle message that has the same sender as the new message. If
 * no message can be dropped, the new message is refused. So no sender can block other senders by filling the room. A
 * sender that exceeds its share still gets some of its messages completed.
 */
public final class Reassembler {

    /** The result of adding a fragment. */
    public enum Outcome {
        INCOMPLETE,
        /** Other incomplete messages leave no room for this message. */
        NO_ROOM,
        /** The message is complete, and {@link #joined} returns it. */
        JOINED,
        /**
         * All fragments arrived, but the joined bytes do not have the hash that the fragments name. The message was
         * dropped.
         */
        HASH_MISMATCH
    }

    /**
     * Identifies an incomplete message.
     *
     * @param client the client that sends the message. This field keeps a client's fragments apart from those of other
     *     senders. The field is null if the sender is not a client, and then fragments from different nodes may be
     *     combined
     */
    private record Key(@Nullable NodeId client, long hash, int length, int chunkBytes) {}

    private static final class Partial {
        final NodeId sender;
        final byte[] bytes;
        final BitSet present;
        int missing;
        long touchedNanos;

        Partial(NodeId sender, int length, int chunkCount) {
            this.sender = sender;
            bytes = new byte[length];
            present = new BitSet(chunkCount);
            missing = chunkCount;
        }
    }

    /** A message that has received no fragment for this long may be dropped to make room for a new message. */
    private static final long LIVE_NANOS = 1_000_000_000L;

    /**
     * A message that has received no fragment for this long may be dropped to make room for a new message of the same
     * sender. This time is shorter than {@link #LIVE_NANOS} because the sender may have given up the old message, and
     * may be resending its contents in the new message, which has another hash.
     */
    private static final long OWN_LIVE_NANOS = 50_000_000L;

    private final int messagesMax;
    private final long bytesMax;
    private final long untouchedNanosMax;
    private final ContentHash contentHash = new ContentHash();
    private final LinkedHashMap<Key, Partial> partials = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;
    private long dropped;
    private Bytes joined = Bytes.EMPTY;

    /**
     * Creates an empty reassembler.
     *
     * @param bytesMax the room in bytes; at least the size of the largest message
     * @param untouchedNanosMax how long an incomplete message is kept after its latest fragment arrived
     */
    public Reassembler(int messagesMax, long bytesMax, long untouchedNanosMax) {
        this.messagesMax = messagesMax;
        this.bytesMax = bytesMax;
        this.untouchedNanosMax = untouchedNanosMax;
    }

    /** Adds a fragment that came from {@code sender} and that {@link DatagramReader} has validated. */
    public Outcome add(DatagramReader datagram, int fragment, NodeId sender, long nowNanos) {
        return add(
                sender,
                datagram.fragmentHash(fragment),
                datagram.fragmentMessageBytes(fragment),
                datagram.fragmentChunkBytes(fragment),
                datagram.fragmentIndex(fragment),
                datagram.buffer(),
                datagram.fragmentBytesAt(fragment),
                nowNanos);
    }

    private Outcome add(
            NodeId sender, long hash, int length, int chunkBytes, int index, ByteBuffer source, int at, long nowNanos) {
        Key key = new Key(isClient(sender) ? sender : null, hash, length, chunkBytes);
        Partial partial = partials.get(key);
        if (partial == null) {
            if (!makeRoom(sender, length, nowNanos)) {
                return Outcome.NO_ROOM;
            }
            partial = new Partial(sender, length, DatagramLayout.chunkCount(length, chunkBytes));
            partials.put(key, partial);
            bytes += length;
        }
        partial.touchedNanos = nowNanos;
        if (partial.present.get(index)) {
            return Outcome.INCOMPLETE;
        }
        int from = index * chunkBytes;
        source.get(at, partial.bytes, from, Math.min(chunkBytes, length - from));
        partial.present.set(index);
        if (--partial.missing > 0) {
            return Outcome.INCOMPLETE;
        }
        partials.remove(key);
        bytes -= length;
        if (contentHash.of(partial.bytes, length) != hash) {
            return Outcome.HASH_MISMATCH;
        }
        joined = Bytes.wrap(partial.bytes);
        return Outcome.JOINED;
    }

    /** Returns the message that was completed last, as its type byte followed by its body. */
    public Bytes joined() {
        return joined;
    }

    /** Drops the messages that have received no fragment for too long. */
    public void expire(long nowNanos) {
        while (!partials.isEmpty()) {
            Partial oldest = partials.firstEntry().getValue();
            if (nowNanos - oldest.touchedNanos <= untouchedNanosMax) {
                return;
            }
            drop(partials.firstEntry().getKey());
        }
    }

    /** How many messages are incomplete. */
    public int messages() {
        return partials.size();
    }

    /** How many bytes are set aside for incomplete messages. */
    public long bytes() {
        return bytes;
    }

    /** How many incomplete messages were given up so far. */
    public long dropped() {
        return dropped;
    }

    private boolean makeRoom(NodeId sender, int length, long nowNanos) {
        while (!hasRoom(sender, length)) {
            Key goes = oldest(partial -> partial.sender.equals(sender)
                    && nowNanos - partial.touchedNanos > OWN_LIVE_NANOS);
            if (goes == null) {
                goes = oldest(partial -> (isClient(partial.sender) || !isClient(sender))
                        && nowNanos - partial.touchedNanos > LIVE_NANOS);
            }
            if (goes == null) {
                return false;
            }
            drop(goes);
        }
        return true;
    }

    private boolean hasRoom(NodeId sender, int length) {
        if (partials.isEmpty()) {
            return true;
        }
        if (partials.size() >= messagesMax || bytes + length > bytesMax) {
            return false;
        }
        return !isClient(sender)
                || (fits(partial -> partial.sender.equals(sender), length, 4)
                        && fits(partial -> isClient(partial.sender), length, 2));
    }

    private static boolean isClient(NodeId sender) {
        return sender.type() == NodeType.CLIENT;
    }

    /**
     * Returns whether {@code 1 / share} of the room is enough for a new message plus the incomplete messages that match
     * {@code ofThem}. If no message matches, the new message always fits.
     */
    private boolean fits(Predicate<Partial> ofThem, int length, int share) {
        int messages = 0;
        long messageBytes = 0;
        for (Partial partial : partials.values()) {
            if (ofThem.test(partial)) {
                messages++;
                messageBytes += partial.bytes.length;
            }
        }
        return messages == 0 || (messages < messagesMax / share && messageBytes + length <= bytesMax / share);
    }

    /**
     * Returns the key of the matching message that has gone longest without a fragment, or null if no message matches.
     */
    private @Nullable Key oldest(Predicate<Partial> amongThem) {
        for (Map.Entry<Key, Partial> entry : partials.entrySet()) {
            if (amongThem.test(entry.getValue())) {
                return entry.getKey();
            }
        }
        return null;
    }

    private void drop(Key key) {
        Partial partial = partials.remove(key);
        if (partial != null) {
            bytes -= partial.bytes.length;
            dropped++;
        }
    }
}
