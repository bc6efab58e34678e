package io.synod.runtime;

import io.synod.link.Link;
import io.synod.protocol.NodeId;
import io.synod.protocol.codec.DatagramWriter;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.protocol.message.Message;
import io.synod.protocol.seal.DatagramCipher;
import io.synod.protocol.seal.KeyRing;
import io.synod.role.Sender;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** What a node keeps about another one: the incarnation that is admitted, and the datagram under construction for it. */
final class Peer {

    private static final int CHALLENGES_MAX = 64;
    private static final long CHALLENGE_NANOS = 500_000;
    private static final long MEMBERSHIPS_NANOS = 5_000_000;

    final NodeId node;
    final ReplayWindow window = new ReplayWindow();
    final RetiredIncarnations retired = new RetiredIncarnations();

    /** The incarnation that is admitted, or 0 if none is. */
    private long incarnation;

    private Sender sender;

    /** Its id as it is part of the seal of what it is sent. */
    final byte[] receiverBytes;

    /**
     * The ciphers that open what its current incarnation seals, the newest first: two for each key of the ring, since datagrams of the
     * previous epoch may arrive late. Belongs to {@link Seals}.
     */
    final @Nullable DatagramCipher[] openers = new @Nullable DatagramCipher[2 * KeyRing.KEYS_MAX];

    /** The key that it sealed with when it was last acted on; 0 for none. Read by other threads too. */
    private final AtomicInteger keyId = new AtomicInteger();

    /** When a datagram of it was last acted on, {@link Long#MIN_VALUE} for never; read by other threads too. */
    private final AtomicLong receivedNanos = new AtomicLong(Long.MIN_VALUE);

    /** Whether the admitted incarnation is an acceptor of a log that another has continued. Belongs to {@link EndedLogs}. */
    boolean endedLog;

    /** Where a client or a stranger is answered; null for a configured node. */
    @Nullable
    SocketAddress address;

    /** Limits the challenges to incarnations that claim its id and are not admitted. Belongs to {@link PeerGuard}. */
    final TokenBucket challenges = new TokenBucket(CHALLENGES_MAX, CHALLENGE_NANOS);

    /** The cipher last derived from each key of the ring that did not open the datagram. Belongs to {@link Seals}. */
    final @Nullable DatagramCipher[] unproven = new @Nullable DatagramCipher[KeyRing.KEYS_MAX];

    /** Limits how often a key is derived for datagrams in its name that no cipher in use opens. Belongs to {@link Seals}. */
    final TokenBucket derivations = new TokenBucket(CHALLENGES_MAX, CHALLENGE_NANOS);

    /** Limits how often it is sent the memberships. Belongs to {@link Outbox}. */
    final TokenBucket membershipsTold = new TokenBucket(1, MEMBERSHIPS_NANOS);

    /** The response to its newest challenge, and in how many more rounds that is repeated. Belong to {@link Outbox}. */
    @Nullable
    ChallengeResponse response;

    int responsesLeft;

    /** The datagram under construction, or null. Belongs to {@link Outbox}. */
    @Nullable
    DatagramWriter open;

    /** Whether that datagram waits for more. Belongs to {@link Outbox}. */
    final VoteBundle votes;

    /** The message last put into a datagram in this round. Belongs to {@link Outbox}. */
    @Nullable
    Message last;

    /** The link to it, once one was needed, and whether that has something to do. Belong to {@link PeerLinks}. */
    @Nullable
    Link link;

    boolean linkIsActive;

    /** The highest protocol level that it is known to speak. */
    int highestLevel;

    /** Neighbours in the order of silence. Belong to {@link ClientTable}. */
    @Nullable
    Peer older;

    @Nullable
    Peer newer;

    Peer(NodeId node) {
        this.node = node;
        this.votes = new VoteBundle(node.type());
        this.sender = new Sender(node, 0);
        this.receiverBytes = DatagramCipher.receiverBytes(node);
    }

    void received(int newKeyId, long nowNanos) {
        receivedNanos.lazySet(nowNanos);
        keyId.lazySet(newKeyId);
    }

    /** The id of the key that it sealed with when it was last acted on; 0 for none. May be called by any thread. */
    int keyId() {
        return keyId.get();
    }

    /** How long ago a datagram of it was last acted on; {@link Long#MAX_VALUE} for never. May be called by any thread. */
    long silentNanos(long nowNanos) {
        long received = receivedNanos.get();
        return received == Long.MIN_VALUE ? Long.MAX_VALUE : nowNanos - received;
    }

    long incarnation() {
        return incarnation;
    }

    /** The peer in its current incarnation. */
    Sender sender() {
        return sender;
    }

    /** Replaces the admitted incarnation, if any, by a new one, whose datagrams up to {@code sequence} are too old. */
    void enter(long newIncarnation, long sequence) {
        if (incarnation != 0) {
            retired.add(incarnation);
            if (link != null) {
                link.onRestart();
            }
        }
        incarnation = newIncarnation;
        endedLog = false;
        sender = new Sender(node, newIncarnation);
        Arrays.fill(openers, null);
        Arrays.fill(unproven, null);
        window.beginAfter(sequence);
    }
}
