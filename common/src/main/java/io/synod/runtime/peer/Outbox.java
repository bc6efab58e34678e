package io.synod.runtime.peer;

import io.synod.link.Link;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.codec.Acknowledgement;
import io.synod.protocol.codec.DatagramWriter;
import io.synod.protocol.codec.EncodedMessage;
import io.synod.protocol.codec.LargeMessage;
import io.synod.protocol.codec.LinkFragment;
import io.synod.protocol.codec.MessageSize;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.protocol.message.LogEnded;
import io.synod.protocol.message.MembershipUpdate;
import io.synod.protocol.message.Message;
import io.synod.protocol.seal.DatagramCipher;
import io.synod.role.Effects.Outgoing;
import io.synod.runtime.setup.NodeCounters;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.transport.DatagramSink;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Packs messages into datagrams, as many as fit into each datagram, and cuts large messages into fragments. A
 * {@link Link} is a connection to one peer, and retransmits lost fragments. If links are in use, messages that contain
 * values go through the links, and are sent at the end of the round after all other messages. The size of the
 * datagrams follows the {@linkplain Link#path path} to each peer. Not thread-safe.
 */
public final class Outbox {

    /**
     * The number of rounds in which this node repeats its response to a peer's challenge. In each of those rounds, the
     * first datagram to that peer carries the response.
     */
    private static final int RESPONSES = 16;
    /**
     * When a link produces at least this many datagrams, they are sent before the next link is served. The receiver can
     * then process them while this node is still encrypting the datagrams for other peers.
     */
    private static final int PUSHED_DATAGRAMS_MIN = 4;

    private final NodeSettings settings;
    private final PeerGuard peers;
    private final PeerLinks links;
    private final DatagramSink network;
    private final NodeCounters counters;
    private final DatagramSender sender;
    private final PathProbes probes;
    private final LargeMessage large = new LargeMessage();
    private final ArrayDeque<Peer> open = new ArrayDeque<>();

    /** The peers for which votes may currently be held back in a {@link VoteBundle}. */
    private final Set<Peer> bundling = new LinkedHashSet<>();
    private Memberships memberships;
    private Memberships forClients;

    private long nowNanos;
    private boolean hasNews;
    private long deadlineNanos = Long.MAX_VALUE;
    private long linksDueNanos = Long.MAX_VALUE;

    public Outbox(NodeSettings settings, PeerGuard peers, PeerLinks links, Seals seals, DatagramSink network,
            NodeCounters counters,
            Memberships memberships) {
        this.memberships = memberships;
        this.forClients = memberships.forClients();
        this.settings = settings;
        this.peers = peers;
        this.links = links;
        this.network = network;
        this.counters = counters;
        this.sender = new DatagramSender(settings, seals, network, counters);
        this.probes = new PathProbes(settings, links, sender, network, this::seenBy);
    }

    /** Sets the current time. Links need the time to record when a message was queued and when a datagram was sent. */
    public void useTime(long nanos) {
        nowNanos = nanos;
    }

    /** Switches to other memberships, starting with the next datagram. */
    public void use(Memberships newMemberships) {
        flush();
        links.use(memberships, newMemberships);
        memberships = newMemberships;
        forClients = newMemberships.forClients();
    }

    /** Returns the memberships as a node may see them, which also fix the level of its datagrams (rule M26). */
    private Memberships seenBy(NodeId node) {
        return node.type() == NodeType.CLIENT ? forClients : memberships;
    }

    /**
     * Sends the memberships to a peer, at most every 5 ms. The message also asks the peer for any newer memberships. On
     * a client, this method does nothing.
     *
     * @param ended the peer's log if that log has ended; otherwise unknown
     */
    public void tellMemberships(Peer peer, LogId ended) {
        if (settings.type() != NodeType.CLIENT && peer.membershipsTold.take(nowNanos)) {
            if (ended.isKnown() && settings.type().hosts(RoleType.ACCEPTOR)
                    && memberships.newest().level() >= Levels.BOUND) {
                post(peer, new LogEnded(ended));
            }
            post(peer, new MembershipUpdate(seenBy(peer.node)));
        }
    }

    /** Returns whether a message was posted since the last round ended. */
    public boolean hasNews() {
        return hasNews;
    }

    /**
     * Returns the time at which the outbox next needs a round, or {@link Long#MAX_VALUE} if it needs none. It needs a
     * round when a link is due to send, or when a probe or a bundle of votes is due.
     */
    public long nextDeadlineNanos() {
        return Math.min(deadlineNanos, linksDueNanos);
    }

    /**
     * Adds a message to the datagram for a node, or to that node's bundle of votes. A message for an unknown client is
     * dropped and counted.
     */
    public void post(Outgoing outgoing) {
        Peer peer = peers.find(outgoing.to());
        if (peer == null) {
            counters.add(Count.UNKNOWN_DESTINATION, 1);
        } else if (outgoing.mayWait() && peer.open == null && outgoing.message() instanceof Accepted vote) {
            peer.votes.add(vote, links.areUsed() && links.of(peer).isShort(),
                    memberships.newest().quorums().phase2(), nowNanos);
            bundling.add(peer);
            hasNews = true;
        } else {
            post(peer, outgoing.message());
        }
    }

    /**
     * Adds a message to the datagram for a peer, after any votes that were held back. A message that was recorded for
     * several roles of that peer is added only once.
     */
    @SuppressWarnings("ReferenceEquality") // detects one message object that was recorded for several roles
    public void post(Peer peer, Message message) {
        if (peer.last != message) {
            releaseVotes(peer);
            peer.votes.onSentAtOnce(message, nowNanos);
            append(peer, message);
        }
    }

    private void releaseVotes(Peer peer) {
        for (Accepted vote = peer.votes.poll(); vote != null; vote = peer.votes.poll()) {
            append(peer, vote);
        }
    }

    /** Drops the votes that are held back. */
    public void dropVotes() {
        bundling.forEach(peer -> peer.votes.clear());
        bundling.clear();
    }

    private void append(Peer peer, Message message) {
        DatagramWriter writer = writerFor(peer);
        peer.last = message;
        hasNews = true;
        counters.add(Count.MESSAGES_SENT, 1);
        if (links.areUsed() && links.of(peer).offer(message, nowNanos)) {
            links.activate(peer);
            return;
        }
        int size = MessageSize.of(message);
        if (!DatagramWriter.fits(size, links.of(peer).path().bytes())) {
            postLarge(peer, writer, message, size);
        } else if (!writer.append(message, size)) {
            send(peer, writer);
            writer.append(message, size);
        }
    }

    /**
     * Responds to a peer's challenge. In case the response is lost, it is repeated in the next {@link #RESPONSES}
     * rounds that send anything to the peer. Without the repeats, one loss would make the peer drop all of this node's
     * datagrams until the next challenge.
     *
     * @param incarnation the peer's incarnation that has sent the challenge
     */
    public void respond(Peer peer, long incarnation, Challenge challenge) {
        ChallengeResponse response = new ChallengeResponse(challenge.token());
        peer.responsesLeft = 0;
        post(peer, response);
        peer.response = response;
        peer.responsesLeft = RESPONSES;
        if (!Challenge.isProbe(challenge.token())) {
            peer.onChallengedBy(incarnation);
        }
    }

    private void postLarge(Peer peer, DatagramWriter writer, Message message, int size) {
        large.encode(message, size, seenBy(peer.node).newest().level());
        if (!writer.isEmpty()) {
            send(peer, writer);
        }
        int count = writer.fragmentCount(large);
        int start = large.nextStart(count);
        for (int i = 0; i < count; i++) {
            int index = start + i < count ? start + i : start + i - count;
            writer.appendFragment(large, index);
            send(peer, writer);
        }
    }

    /**
     * Sends one small message immediately, to the source address of a received datagram. This is how a challenge
     * reaches a sender without a configured address: a client, or a node that is neither configured nor a member. The
     * datagram names no log, because it must not be longer than the datagram that it answers.
     */
    public void sendSingle(NodeId to, SocketAddress address, Challenge message) {
        sendSingle(to, address, seenBy(to), message);
    }

    /**
     * Makes a peer send its memberships. The datagram looks like that of a node that has just started, because below
     * level 4 a peer of another log says nothing if the membership numbers are equal. No role gets the message.
     */
    public void askMemberships(Peer peer) {
        sendSingle(peer.node, peer.address, memberships.ofOtherLog(LogId.UNKNOWN, settings.levels().lowest()),
                ChallengeResponse.ofLevel(settings.levels().highest()));
    }

    private void sendSingle(NodeId to, @Nullable SocketAddress address, Memberships claimed, Message message) {
        DatagramWriter writer = sender.take(claimed, LogId.UNKNOWN);
        writer.append(message, MessageSize.of(message));
        sender.send(to, DatagramCipher.receiverBytes(to), address, writer);
        sender.giveBack(writer);
    }

    /** Lets the link to a peer send as many fragments as it currently may, plus an acknowledgement if one is due. */
    private void serveLink(Peer peer) {
        Link link = links.of(peer);
        if (link.acknowledgeNanos() <= nowNanos) {
            releaseVotes(peer);
            writerFor(peer);
        }
        long sequenceBefore = sender.sequence();
        link.transmit((fragment, message) -> postFragment(peer, fragment, message), nowNanos);
        if (sender.sequence() - sequenceBefore >= PUSHED_DATAGRAMS_MIN) {
            open.remove(peer);
            close(peer);
            network.push();
        }
    }

    private void postFragment(Peer peer, LinkFragment fragment, EncodedMessage message) {
        DatagramWriter writer = writerFor(peer);
        if (!writer.append(fragment, message)) {
            send(peer, writer);
            writer.append(fragment, message);
        }
    }

    /** Sends the datagrams under construction, and then the bundles of votes that are due. */
    public void endRound() {
        do {
            sendOpen();
        } while (releaseDueVotes());
        hasNews = false;
        // Probes come first, because their outcome may give a link work.
        linksDueNanos = Math.min(probes.endRound(nowNanos), links.endRound(nowNanos));
    }

    /** Puts the bundles that are due into datagrams. Returns whether any bundle was due. */
    private boolean releaseDueVotes() {
        boolean released = false;
        deadlineNanos = Long.MAX_VALUE;
        for (Iterator<Peer> each = bundling.iterator(); each.hasNext();) {
            Peer peer = each.next();
            if (peer.votes.isEmpty()) {
                each.remove();
            } else if (peer.votes.deadlineNanos() - nowNanos > 0) {
                deadlineNanos = Math.min(deadlineNanos, peer.votes.deadlineNanos());
            } else {
                if (!released) {
                    // Send the finished datagrams first. Clients may be waiting for them, and should not also have to
                    // wait while a bundle is encrypted, which is slow if its votes carry batches.
                    network.push();
                    released = true;
                }
                releaseVotes(peer);
            }
        }
        return released;
    }

    /** Sends all datagrams under construction, and all votes that are held back. */
    public void flush() {
        bundling.forEach(this::releaseVotes);
        sendOpen();
    }

    private void sendOpen() {
        links.forEachActive(this::serveLink);
        for (Peer peer = open.pollFirst(); peer != null; peer = open.pollFirst()) {
            close(peer);
        }
        large.clear();
    }

    /** Drops all datagrams under construction. */
    public void discard() {
        for (Peer peer = open.pollFirst(); peer != null; peer = open.pollFirst()) {
            peer.open = null;
            peer.last = null;
        }
        sender.discard();
        dropVotes();
    }

    private DatagramWriter writerFor(Peer peer) {
        DatagramWriter writer = peer.open == null ? open(peer) : peer.open;
        writer.limit(links.of(peer).path().bytes());
        return writer;
    }

    private DatagramWriter open(Peer peer) {
        if (open.size() >= settings.bounds().openDatagramsMax()) {
            close(open.removeFirst());
        }
        DatagramWriter writer = sender.take(seenBy(peer.node), memberships.logId());
        peer.open = writer;
        open.addLast(peer);
        if (peer.response != null && peer.responsesLeft > 0) {
            peer.responsesLeft--;
            writer.append(peer.response, MessageSize.of(peer.response));
        }
        return writer;
    }

    private void close(Peer peer) {
        DatagramWriter writer = peer.open;
        peer.open = null;
        peer.last = null;
        if (writer != null) {
            acknowledge(peer, writer);
            if (!writer.isEmpty()) {
                send(peer, writer);
            }
            sender.giveBack(writer);
        }
    }

    /** Adds any pending acknowledgement to the datagram that is about to be sent to the peer. */
    private void acknowledge(Peer peer, DatagramWriter writer) {
        Acknowledgement owed = links.areUsed() && peer.linkIsActive
                ? links.of(peer).takeAcknowledgement(network.receiveBufferBytes())
                : null;
        if (owed != null && !writer.append(owed)) {
            send(peer, writer);
            writer.append(owed);
        }
    }

    private void send(Peer peer, DatagramWriter writer) {
        if (links.areUsed()) {
            links.of(peer).stamp(writer, nowNanos);
        }
        probes.onSending(peer, writer, nowNanos);
        sender.send(peer.node, peer.receiverBytes, peer.address, writer);
    }
}
