package io.synod.runtime.peer;

import io.synod.link.Link;
import io.synod.protocol.LogId;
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

/**
 * The state that a node keeps about one peer, such as the peer's current incarnation (one run of its process) and the
 * datagram that is being built for the peer.
 */
public final class Peer {

    private static final int CHALLENGES_MAX = 64;
    private static final long CHALLENGE_NANOS = 500_000;
    private static final long MEMBERSHIPS_NANOS = 5_000_000;

    public final NodeId node;
    final ReplayWindow window = new ReplayWindow();
    final RetiredIncarnations retired = new RetiredIncarnations();

    /**
     * The incarnation that has answered this node's challenge, and whose datagrams are acted on; 0 if there is none.
     */
    private long incarnation;

    /** The incarnation whose challenge was answered last, and which may so have heard this node; 0 for none. */
    private long challenger;

    private Sender sender;

    /** The peer's identity as bytes. The seal (authentication tag) of each datagram to the peer covers these bytes. */
    final byte[] receiverBytes;

    /**
     * The ciphers that decrypt the datagrams of the peer's current incarnation, the newest first. The peer derives a
     * new cipher every 2^23 datagrams, but datagrams under the previous cipher may still arrive late. So the array has
     * room for two ciphers for each configured key. {@link Seals} manages this field.
     */
    final @Nullable DatagramCipher[] openers = new @Nullable DatagramCipher[2 * KeyRing.KEYS_MAX];

    /** The id of the key that sealed the peer's last valid datagram; 0 for none. Other threads read this field too. */
    private final AtomicInteger keyId = new AtomicInteger();

    /**
     * When the peer's last valid datagram arrived; {@link Long#MIN_VALUE} for never. Other threads read this field too.
     */
    private final AtomicLong receivedNanos = new AtomicLong(Long.MIN_VALUE);

    /**
     * The log of the peer's store, if the peer is an acceptor and has named that log since its start. {@code LogFinder}
     * sets this field, and uses it for the peer's datagrams that name no log.
     */
    public LogId storeLog = LogId.UNKNOWN;

    /**
     * When a datagram last showed that the peer is in this node's log; {@link Long#MIN_VALUE} for never.
     * {@code LogFinder} sets this field for {@code AcceptorSearch}.
     */
    public long inOwnLogNanos = Long.MIN_VALUE;

    /**
     * The source address of the peer's datagrams. Answers go to this address. The field is null for a configured node,
     * whose address the transport knows.
     */
    @Nullable
    SocketAddress address;

    /** Limits how often {@link PeerGuard} challenges unknown incarnations that claim this peer's id. */
    final TokenBucket challenges = new TokenBucket(CHALLENGES_MAX, CHALLENGE_NANOS);

    /**
     * For each configured key, the last newly derived cipher that failed to decrypt a datagram. {@link Seals} caches
     * this cipher, so that repeated invalid datagrams do not make it derive the same cipher again and again.
     */
    final @Nullable DatagramCipher[] unproven = new @Nullable DatagramCipher[KeyRing.KEYS_MAX];

    /**
     * Limits how often {@link Seals} derives a new cipher for this peer. A derivation is needed when a datagram claims
     * to come from the peer, but matches none of the peer's cached ciphers.
     */
    final TokenBucket derivations = new TokenBucket(CHALLENGES_MAX, CHALLENGE_NANOS);

    /** Limits how often {@link Outbox} sends the memberships to the peer. */
    final TokenBucket membershipsTold = new TokenBucket(1, MEMBERSHIPS_NANOS);

    /**
     * The response to the peer's newest challenge. {@link Outbox} repeats it in the next {@code responsesLeft} rounds
     * in which this node sends anything to the peer.
     */
    @Nullable
    ChallengeResponse response;

    int responsesLeft;

    /** The datagram that {@link Outbox} is building for the peer, or null. */
    @Nullable
    DatagramWriter open;

    /** The votes that are held back for this peer. */
    final VoteBundle votes;

    /**
     * The last message that was posted to the peer in this round. {@link Outbox} uses this field so that a message for
     * several roles of the peer is sent only once.
     */
    @Nullable
    Message last;

    /**
     * The link to the peer, which {@link PeerLinks} creates on first use. {@code linkIsActive} says whether the link
     * has anything to send or to acknowledge.
     */
    @Nullable
    Link link;

    boolean linkIsActive;

    /** The size that {@link PathProbes} last reported for the path; 0 for none. Other threads read this field too. */
    private final AtomicInteger datagramBytes = new AtomicInteger();

    /**
     * This peer's neighbours in the linked list of {@link ClientTable}. That list orders the clients by the time of
     * their last datagram.
     */
    @Nullable
    Peer older;

    @Nullable
    Peer newer;

    Peer(NodeId node) {
        this.node = node;
        this.votes = new VoteBundle(node);
        this.sender = new Sender(node, 0);
        this.receiverBytes = DatagramCipher.receiverBytes(node);
    }

    public void received(int newKeyId, long nowNanos) {
        receivedNanos.lazySet(nowNanos);
        keyId.lazySet(newKeyId);
    }

    /**
     * Returns the id of the key that sealed the peer's last valid datagram; 0 for none. May be called by any thread.
     */
    public int keyId() {
        return keyId.get();
    }

    /**
     * Returns how long ago the peer's last valid datagram arrived; {@link Long#MAX_VALUE} for never. May be called by
     * any thread.
     */
    public long silentNanos(long nowNanos) {
        long received = receivedNanos.get();
        return received == Long.MIN_VALUE ? Long.MAX_VALUE : nowNanos - received;
    }

    /** Returns the size of the largest datagram for the peer, given the node's bound. May be called by any thread. */
    public int datagramBytes(int bytesMax) {
        int bytes = datagramBytes.get();
        return bytes == 0 ? bytesMax : bytes;
    }

    void useDatagramBytes(int bytes) {
        datagramBytes.set(bytes);
    }

    long incarnation() {
        return incarnation;
    }

    /** Returns the peer's id together with its current incarnation. */
    public Sender sender() {
        return sender;
    }

    /**
     * Prepares the link for an incarnation that is about to hear this node, perhaps before this node hears that
     * incarnation. It must not get a message that a former one may have taken: it could refuse a Submit that the former
     * one has proposed, and the client would take its values for not submitted.
     */
    void onChallengedBy(long newChallenger) {
        if (link != null && challenger != 0 && challenger != newChallenger) {
            link.giveUp();
        } else if (link != null) {
            link.onChallenged();
        }
        challenger = newChallenger;
    }

    /** Drops all messages that are on their way to or from the peer over the link. */
    public void resetLink() {
        if (link != null) {
            link.onRestart();
        }
    }

    /**
     * Makes a new incarnation the peer's current incarnation, and retires any former incarnation. The new incarnation's
     * datagrams up to {@code sequence} count as already seen.
     */
    void enter(long newIncarnation, long sequence) {
        if (incarnation != 0) {
            retired.add(incarnation);
            resetLink();
        }
        incarnation = newIncarnation;
        storeLog = LogId.UNKNOWN;
        sender = new Sender(node, newIncarnation);
        Arrays.fill(openers, null);
        Arrays.fill(unproven, null);
        window.beginAfter(sequence);
    }
}
