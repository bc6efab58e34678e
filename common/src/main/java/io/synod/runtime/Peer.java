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

/** The state that a node keeps about another node, such as the admitted incarnation and the datagram under construction for it. */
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

    /** The peer's identity, in the form in which the seal of each datagram to the peer covers it. */
    final byte[] receiverBytes;

    /**
     * The ciphers that open the datagrams of the peer's current incarnation, the newest first. There are two for each key of the ring,
     * because datagrams of the previous epoch may arrive late. Belongs to {@link Seals}.
     */
    final @Nullable DatagramCipher[] openers = new @Nullable DatagramCipher[2 * KeyRing.KEYS_MAX];

    /** The id of the key that sealed the peer's last datagram that was acted on; 0 for none. Other threads read it too. */
    private final AtomicInteger keyId = new AtomicInteger();

    /** When a datagram from the peer was last acted on; {@link Long#MIN_VALUE} for never. Other threads read it too. */
    private final AtomicLong receivedNanos = new AtomicLong(Long.MIN_VALUE);

    /** Whether the admitted incarnation is an acceptor of a log that has ended. Belongs to {@link EndedLogs}. */
    boolean endedLog;

    /** The address at which a client or a stranger is answered; null for a configured node. */
    @Nullable
    SocketAddress address;

    /** Limits the rate of challenges to incarnations that claim this peer's id and are not admitted. Belongs to {@link PeerGuard}. */
    final TokenBucket challenges = new TokenBucket(CHALLENGES_MAX, CHALLENGE_NANOS);

    /** For each key of the ring, the last derived cipher that failed to open its datagram. Belongs to {@link Seals}. */
    final @Nullable DatagramCipher[] unproven = new @Nullable DatagramCipher[KeyRing.KEYS_MAX];

    /**
     * Limits how often a key is derived for a datagram that claims to come from this peer and matches none of the kept ciphers.
     * Belongs to {@link Seals}.
     */
    final TokenBucket derivations = new TokenBucket(CHALLENGES_MAX, CHALLENGE_NANOS);

    /** Limits how often the memberships are sent to the peer. Belongs to {@link Outbox}. */
    final TokenBucket membershipsTold = new TokenBucket(1, MEMBERSHIPS_NANOS);

    /** The response to the peer's newest challenge, and for how many more rounds it is repeated. Both belong to {@link Outbox}. */
    @Nullable
    ChallengeResponse response;

    int responsesLeft;

    /** The datagram under construction, or null. Belongs to {@link Outbox}. */
    @Nullable
    DatagramWriter open;

    /** Decides whether the datagram under construction waits for more votes. Belongs to {@link Outbox}. */
    final VoteBundle votes;

    /** The message last put into a datagram in this round. Belongs to {@link Outbox}. */
    @Nullable
    Message last;

    /** The link to the peer, created on first use, and whether the link has work to do. Both belong to {@link PeerLinks}. */
    @Nullable
    Link link;

    boolean linkIsActive;

    /** The highest protocol level that the peer is known to speak. */
    int highestLevel;

    /** The neighbours in the list that orders clients by when they were last heard. Both belong to {@link ClientTable}. */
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

    /** Returns the id of the key that sealed the peer's last datagram that was acted on; 0 for none. May be called by any thread. */
    int keyId() {
        return keyId.get();
    }

    /**
     * Returns how long ago a datagram from the peer was last acted on; {@link Long#MAX_VALUE} for never. May be called by any thread.
     */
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

    /** Admits a new incarnation in place of the present one, if any. Its datagrams up to {@code sequence} count as already seen. */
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
