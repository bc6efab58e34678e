package io.synod.protocol.codec;

import io.synod.protocol.Bytes;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles messages from fragments. Not thread-safe.
 *
 * <p>Fragments belong together if they name the same message hash, message length and chunk length. So a retransmission
 * fills the gaps of an earlier transmission, even if it comes from another node. Clients are the exception: a client
 * could construct two different messages with the same 64-bit hash, so its fragments are never combined with another
 * sender's.
 *
 * <p>The room for incomplete messages is bounded, both in messages and in bytes. A message counts against the share of
 * the sender whose fragment arrived first. One client may use a quarter of the room, and all clients together half, so
 * that clients cannot crowd out the cluster's nodes.
 *
 * <p>When a new message does not fit, the reassembler drops idle messages, which have received no fragment for a while.
 * It first drops idle messages from the new message's sender. It never drops a cluster node's message to make room for
 * a client's message. If there is still too little room, the new message is refused. Messages that are still arriving
 * are kept, so even a sender that exceeds its share gets some of its messages through.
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
     * @param client the sender if it is a client, which keeps each client's fragments apart; otherwise null, so that
     *     fragments from different nodes are combined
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
     * The idle time after which a message may be dropped to make room for a new message from the same sender. It is
     * shorter than {@link #LIVE_NANOS} because the sender may have abandoned the old message, and may be resending its
     * contents in the new one.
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
        long hash = datagram.fragmentHash(fragment);
        int length = datagram.fragmentMessageBytes(fragment);
        int chunkBytes = datagram.fragmentChunkBytes(fragment);
        int index = datagram.fragmentIndex(fragment);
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
        datagram.buffer().get(datagram.fragmentBytesAt(fragment), partial.bytes, from,
                Math.min(chunkBytes, length - from));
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
     * Returns whether a group of senders stays within {@code 1 / share} of the room if it adds a message of
     * {@code length} bytes. {@code ofThem} selects the group's incomplete messages. A group may always have one
     * message, whatever its size.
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
     * Among the messages that match the predicate, finds the one that has been idle longest. Returns its key, or null
     * if no message matches.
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
