package io.synod.runtime.peer;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.codec.DatagramReader;
import io.synod.protocol.codec.RejectReason;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Challenge;
import io.synod.runtime.setup.NodeSettings;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose datagrams are acted on (rule S11). Configured nodes are known by type and id, and clients by their
 * incarnation. An incarnation is one run of a process. All state of the guard is bounded in size.
 *
 * <p>An incarnation is admitted once it has answered a <em>challenge</em> by sending back the token that the challenge
 * contains. Only a running process can do that. So a late datagram of an earlier incarnation is not acted on, and does
 * not displace the current incarnation. Any datagram with a lower sequence number than the answer counts as a replay.
 * So old datagrams are rejected even after this node has restarted and forgotten which ones it had seen. An incarnation
 * that was replaced is never admitted again.
 *
 * <p>A <em>stranger</em> is a node that is neither configured nor a member, and may have missed a change of members
 * or a recovery. Like a client, a stranger is challenged and admitted at its source address. This node then sends the
 * memberships to the stranger, but gives none of the stranger's messages to the roles.
 */
public final class PeerGuard {

    /** The minimum time before this node repeats an unanswered challenge to an incarnation of a configured node. */
    private static final long CHALLENGE_INTERVAL_NANOS = 5_000_000;

    /**
     * The minimum time before this node repeats an unanswered challenge to a client. The interval is longer because
     * there may be many clients.
     */
    private static final long CLIENT_CHALLENGE_INTERVAL_NANOS = 50_000_000;

    /** A sample challenge that is used only for its length, which is the same for all challenges. */
    private static final Challenge CHALLENGE = new Challenge(0);

    /** The burst size and the refill interval of the rate limit on challenges to unknown clients. */
    private static final int CLIENT_CHALLENGES_MAX = 256;

    private static final long CLIENT_CHALLENGE_NANOS = 500_000;

    private final NodeSettings settings;
    private final ChallengeTokens tokens;
    /**
     * The {@link Peer} object for each configured node and each member, by type and id; null for an id that is not
     * known. The map is replaced as a whole, because other threads read it.
     */
    private volatile Map<NodeType, @Nullable Peer[]> configured = Map.of();
    private final ClientTable clients;

    private final Map<NodeId, Peer> strangers = new LinkedHashMap<>();
    private int membershipNumber;
    /** Whether this node's log continues a former log, whose members may still be running. */
    private boolean continuesLog;
    private @Nullable Peer peer;
    private boolean stranger;
    private boolean knownByAddress;
    private final TokenBucket clientChallenges = new TokenBucket(CLIENT_CHALLENGES_MAX, CLIENT_CHALLENGE_NANOS);
    private final ChallengeLimiter limiter = new ChallengeLimiter();

    public PeerGuard(NodeSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.tokens = new ChallengeTokens(settings.incarnation(), random);
        this.clients = new ClientTable(settings.bounds().clientsMax());
        ClusterLayout layout = settings.layout();
        List<NodeId> nodes = new ArrayList<>(layout.acceptorNodes());
        nodes.addAll(layout.proposerNodes());
        nodes.addAll(layout.learnerNodes());
        nodes.forEach(this::know);
    }

    /**
     * Adds all members to the known nodes. Removed members stay known. If a node was down during its removal, it can
     * then be told of the removal when it comes back.
     */
    public void use(Memberships memberships) {
        membershipNumber = memberships.number();
        continuesLog = memberships.continues().isKnown();
        memberships.newest().nodes().forEach(this::know);
        if (memberships.previous() != null) {
            memberships.previous().nodes().forEach(this::know);
        }
    }

    /** Adds a node to the configured nodes, unless it is known already. */
    public void know(NodeId node) {
        if (find(node) != null) {
            return;
        }
        @Nullable Peer[] before = configured.getOrDefault(node.type(), new @Nullable Peer[0]);
        @Nullable Peer[] peers = Arrays.copyOf(before, Math.max(before.length, node.id() + 1));
        peers[node.id()] = new Peer(node);
        strangers.remove(node);
        Map<NodeType, @Nullable Peer[]> all = new EnumMap<>(NodeType.class);
        all.putAll(configured);
        all.put(node.type(), peers);
        configured = all;
    }

    /** Applies an action to each known node except this node. */
    public void forEachConfigured(Consumer<Peer> action) {
        for (@Nullable Peer[] peers : configured.values()) {
            for (Peer known : peers) {
                if (known != null && !known.node.equals(settings.nodeId())) {
                    action.accept(known);
                }
            }
        }
    }

    /** Returns whether an id is that of this node. */
    boolean isOwn(NodeId node) {
        return node.type() == settings.type() && node.id() == settings.id();
    }

    /** Returns the peer with the given id, or null if the id is neither a configured node nor an admitted client. */
    public @Nullable Peer find(NodeId node) {
        if (node.type() == NodeType.CLIENT) {
            return clients.find(node.incarnation());
        }
        @Nullable Peer[] peers = configured.get(node.type());
        return peers != null && node.id() >= 0 && node.id() < peers.length ? peers[node.id()] : null;
    }

    /**
     * Looks up the sender that a datagram's header names. {@link #peer} then returns that sender. No other state
     * changes, because the header may be forged.
     *
     * @return null if the header names a plausible sender, otherwise the reason for rejecting the datagram
     */
    public @Nullable RejectReason identify(DatagramReader header) {
        NodeType type = header.senderType();
        int id = header.senderId();
        peer = null;
        stranger = false;
        knownByAddress = type == NodeType.CLIENT;
        if (type == NodeType.CLIENT) {
            return identifyClient(id, header.incarnation());
        }
        @Nullable Peer[] peers = configured.get(type);
        if (peers == null || id < 0 || id >= peers.length || peers[id] == null) {
            return identifyStranger(header);
        }
        if (type == settings.type() && id == settings.id()) {
            return RejectReason.OWN;
        }
        peer = peers[id];
        return null;
    }

    private @Nullable RejectReason identifyStranger(DatagramReader header) {
        stranger = settings.type() != NodeType.CLIENT
                && (continuesLog || membershipNumber > 1 && header.membershipNumber() < membershipNumber)
                && header.senderId() >= 0 && header.senderId() <= Ids.MAX
                && (header.senderType() == NodeType.REPLICA) == settings.layout().replicas();
        knownByAddress = stranger;
        peer = stranger ? strangers.get(nameOf(header)) : null;
        return stranger ? null : RejectReason.SENDER_ID;
    }

    /**
     * Returns whether the sender of the current datagram is a stranger: a node that is neither configured nor a member,
     * and may have missed a change of members or a recovery.
     */
    public boolean isStranger() {
        return stranger;
    }

    /**
     * Returns whether answers go to the source address of the current datagram. That is the case if this node has no
     * configured address for the sender.
     */
    public boolean isKnownByAddress() {
        return knownByAddress;
    }

    /** Returns the node id of the sender that a datagram's header names. */
    public NodeId nameOf(DatagramReader header) {
        return header.senderType() == NodeType.CLIENT ? NodeId.client(header.incarnation())
                : NodeId.of(header.senderType(), header.senderId());
    }

    private @Nullable RejectReason identifyClient(int id, long incarnation) {
        if (settings.type() == NodeType.CLIENT) {
            return incarnation == settings.incarnation() ? RejectReason.OWN : RejectReason.SENDER_TYPE;
        }
        if (id != 0) {
            return RejectReason.SENDER_ID;
        }
        peer = clients.find(incarnation);
        return null;
    }

    /**
     * Checks the incarnation and the sequence number of the datagram that was last passed to {@link #identify}. The
     * datagram's checksum or seal must have been verified already.
     *
     * @return null if the datagram is to be acted on; {@link RejectReason#NOT_ADMITTED} if this node may challenge the
     *     sender; or the reason why the datagram is dropped
     */
    public @Nullable RejectReason judge(DatagramReader header, SocketAddress source) {
        Peer sender = peer;
        if (sender == null) {
            return RejectReason.NOT_ADMITTED;
        }
        if (header.incarnation() != sender.incarnation()) {
            return sender.retired.contains(header.incarnation())
                    ? RejectReason.LEFT_INCARNATION
                    : RejectReason.NOT_ADMITTED;
        }
        if (knownByAddress && !source.equals(sender.address)) {
            // The sender appears at a new address. If the sequence number is new, the sender is challenged again. If
            // the number was seen before, someone at the new address is replaying the datagram.
            return sender.window.isNew(header.sequence()) ? RejectReason.NOT_ADMITTED : RejectReason.REPLAYED;
        }
        if (!sender.window.accept(header.sequence())) {
            return RejectReason.REPLAYED;
        }
        if (header.senderType() == NodeType.CLIENT) {
            clients.touch(sender);
        }
        return null;
    }

    /** Returns the sender of the current datagram; null if that sender is not known. */
    public @Nullable Peer peer() {
        return peer;
    }

    /** Returns the token with which the sender of the current datagram must answer a challenge. */
    public long tokenFor(DatagramReader header, SocketAddress source, long nowNanos) {
        return tokens.tokenFor(senderOf(header, source), nowNanos);
    }

    private ChallengeTokens.Sender senderOf(DatagramReader header, SocketAddress source) {
        return new ChallengeTokens.Sender(header.senderType(), header.senderId(), header.incarnation(),
                admittedOf(header), source, knownByAddress);
    }

    /**
     * Admits the sender of the current datagram, if the sender has answered a challenge with the right token.
     *
     * @return null if the sender is admitted and its datagram is to be acted on, otherwise the reason for rejecting the
     *     datagram
     */
    public @Nullable RejectReason admit(DatagramReader header, SocketAddress source, long token, long nowNanos) {
        long incarnation = header.incarnation();
        SocketAddress address = addressOf(source);
        if (!tokens.isValid(token, senderOf(header, source), nowNanos)) {
            return RejectReason.TOKEN;
        }
        Peer admitted = peer;
        if (admitted == null) {
            admitted = stranger ? strangers.computeIfAbsent(nameOf(header), Peer::new) : clients.add(incarnation);
            peer = admitted;
        }
        if (admitted.incarnation() != incarnation) {
            admitted.enter(incarnation, header.sequence());
        } else if (!admitted.window.accept(header.sequence())) {
            // A client that moves to a new address keeps its window of seen sequence numbers, so replays are still
            // detected.
            return RejectReason.REPLAYED;
        }
        admitted.address = address;
        limiter.responded(header.senderType(), header.senderId(), incarnation);
        return null;
    }

    /**
     * Returns whether the sender of the current datagram may be challenged now, and if so counts the challenge as sent.
     *
     * <p>A sender without a configured address is challenged at the datagram's source address, which may be forged. To
     * prevent amplification attacks, the sender is challenged only if its datagram is at least as long as the
     * challenge.
     */
    public boolean mayChallenge(DatagramReader header, long nowNanos) {
        Peer named = peer;
        NodeType type = header.senderType();
        int id = header.senderId();
        long incarnation = header.incarnation();
        if ((knownByAddress && header.isShorterThan(CHALLENGE))
                || !limiter.mayChallenge(type, id, incarnation, nowNanos,
                        knownByAddress ? CLIENT_CHALLENGE_INTERVAL_NANOS : CHALLENGE_INTERVAL_NANOS)) {
            return false;
        }
        TokenBucket challenges = knownByAddress || named == null ? clientChallenges : named.challenges;
        if (!challenges.take(nowNanos)) {
            return false;
        }
        limiter.challenged(type, id, incarnation, nowNanos);
        return true;
    }

    /**
     * Returns the incarnation that is now admitted under the sender's id. The result is 0 for a client, whose id is its
     * incarnation.
     */
    private long admittedOf(DatagramReader header) {
        return header.senderType() == NodeType.CLIENT || peer == null ? 0 : peer.incarnation();
    }

    private @Nullable SocketAddress addressOf(SocketAddress source) {
        return knownByAddress ? source : null;
    }
}
