package io.synod.runtime;

import io.synod.link.Link;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.RoleType;
import io.synod.protocol.codec.DatagramReader;
import io.synod.protocol.codec.LinkFragment;
import io.synod.protocol.codec.LinkFrames;
import io.synod.protocol.codec.Reassembler;
import io.synod.protocol.codec.RejectReason;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.LogEnded;
import io.synod.protocol.message.MembershipUpdate;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.NodeMessage;
import io.synod.protocol.message.Prepare;
import io.synod.protocol.message.RegisterLearner;
import io.synod.role.Routing;
import io.synod.runtime.peer.Outbox;
import io.synod.runtime.peer.Peer;
import io.synod.runtime.peer.PeerGuard;
import io.synod.runtime.peer.PeerLinks;
import io.synod.runtime.peer.Seals;
import io.synod.runtime.setup.NodeCounters;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.runtime.setup.NodeRules;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.transport.InProcessTransport;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks received datagrams and passes their messages on. The checks run in this order: the header, the checksum or
 * seal (see {@link Seals}), the sender (see {@link PeerGuard}), the whole contents, and the sender's right to send each
 * message. A datagram that fails a check is dropped and counted by reason. No message is acted on, and no fragment is
 * kept, until the whole datagram has passed. Not thread-safe.
 */
final class Inbox {

    /**
     * An incomplete message is dropped after this long without a fragment, because by then its sender has stopped
     * retransmitting it.
     */
    private static final long FRAGMENTS_UNTOUCHED_NANOS_MAX = 10_000_000_000L;

    /** An upper bound on the size of a Report message, which is the longest message that a learner sends. */
    private static final int REPORT_BYTES_MAX = 2_048;

    private final NodeType self;
    private final DatagramReader reader;
    private final Reassembler reassembler;
    private final PeerGuard guard;
    private final PeerLinks links;
    private final Seals seals;
    private final Outbox outbox;
    private final Node node;
    private final Levels levels;
    private final LogFinder logs;
    private final NodeCounters counters;
    private final NodeRules rules;
    private long reassembliesDropped;
    private long restNanos;

    Inbox(
            NodeSettings settings,
            PeerGuard guard,
            PeerLinks links,
            Seals seals,
            Outbox outbox,
            Node node,
            LogFinder logs,
            NodeCounters counters,
            NodeRules rules) {
        this.self = settings.type();
        this.reader = new DatagramReader(settings.clusterId(), DatagramReader.ANY_IDS, settings.levels());
        this.reassembler = new Reassembler(
                settings.bounds().reassembliesMax(),
                settings.bounds().reassemblyBytesMax(),
                FRAGMENTS_UNTOUCHED_NANOS_MAX);
        this.guard = guard;
        this.links = links;
        this.seals = seals;
        this.outbox = outbox;
        this.node = node;
        this.levels = settings.levels();
        this.logs = logs;
        this.counters = counters;
        this.rules = rules;
    }

    /** Checks and handles a datagram, and returns whether its messages were acted on. */
    boolean receive(ByteBuffer datagram, SocketAddress source, long nowNanos) {
        counters.add(Count.DATAGRAMS_RECEIVED, 1);
        RejectReason rejected = judge(datagram, source, nowNanos);
        Peer from = guard.peer();
        if (rejected != null || from == null) {
            counters.countRejected(rejected == null ? RejectReason.NOT_ADMITTED : rejected);
            return false;
        }
        List<Message> messages = reader.messages();
        LogId log = reader.log().isKnown() ? reader.log() : logs.infer(from, messages, node.memberships());
        if (self.hosts(RoleType.ACCEPTOR)) {
            tellLearnerOfEnd(from, messages);
        }
        if (guard.isStranger()) {
            tellStranger(from, log, messages);
            return false;
        }
        // A sender in this process has this node's keys, so its plain text must not look like a lagging key rotation.
        int keyId = InProcessTransport.isInProcess(source) ? seals.sendingKeyId() : reader.keyId();
        from.received(keyId, nowNanos);
        if (keyId != seals.sendingKeyId()) {
            counters.add(Count.OTHER_KEY, 1);
        }
        boolean isOfLog = isOfOwnLog(from, log, messages, nowNanos);
        boolean current = isOfLog && isOfKnownMembership(from, messages, nowNanos);
        if (isOfLog && reader.level() >= Levels.LINKS) {
            links.of(from).onFeedback(reader.linkFrames(), nowNanos);
        }
        for (int i = 0; i < messages.size(); i++) {
            if (current || messages.get(i) instanceof NodeMessage) {
                act(from, messages.get(i), nowNanos);
            }
        }
        for (int i = 0; i < reader.fragmentCount(); i++) {
            join(from, i, current, nowNanos);
        }
        if (current && !reader.linkFrames().fragments().isEmpty()) {
            receiveOverLink(from, nowNanos);
        }
        return current;
    }

    private void receiveOverLink(Peer from, long nowNanos) {
        Link link = links.of(from);
        LinkFrames frames = reader.linkFrames();
        for (int i = 0; i < frames.fragments().size(); i++) {
            RejectReason rejected = link.onFragment(frames, i, nowNanos);
            if (rejected != null) {
                counters.countRejected(rejected);
            }
        }
        links.activate(from);
        restNanos = link.restNanos();
        for (Bytes joined = link.poll(); joined != null; joined = link.poll()) {
            actOnJoined(from, joined, true, nowNanos);
        }
    }

    /**
     * Tells a learner that the log in its store has ended. A node that starts joins the first log that it hears of, so
     * its datagrams may name the present log, while only its learner's registration names the ended one.
     */
    private void tellLearnerOfEnd(Peer from, List<Message> messages) {
        for (int i = 0; i < messages.size(); i++) {
            if (messages.get(i) instanceof RegisterLearner request
                    && logs.hasEnded(request.logId(), node.memberships())) {
                node.tellMemberships(from, request.logId());
            }
        }
    }

    /**
     * Sends the memberships to a sender that is neither configured nor a member. If the sender was removed from the
     * cluster while it was down, this is how it finds out (rule M24).
     */
    private void tellStranger(Peer from, LogId log, List<Message> messages) {
        counters.countRejected(RejectReason.SENDER_ID);
        for (Message message : messages) {
            if (message instanceof Challenge challenge) {
                outbox.respond(from, reader.incarnation(), challenge);
            }
        }
        // Two strangers to each other must not answer each other's memberships for ever.
        if (messages.stream().noneMatch(MembershipUpdate.class::isInstance)
                || reader.membershipNumber() < node.memberships().number()) {
            node.tellMemberships(from, log);
        }
    }

    /**
     * Returns whether a datagram belongs to this node's log (rule R1). If it does not, the sender is told this node's
     * memberships, so that whichever node is in the wrong log can leave it.
     */
    private boolean isOfOwnLog(Peer from, LogId log, List<Message> messages, long nowNanos) {
        Memberships known = node.memberships();
        boolean hasEnded = logs.hasEnded(log, known);
        if (!hasEnded) {
            logs.noteBeacons(messages);
        }
        if (!hasEnded && log.isKnown() && known.logId().isKnown()) {
            logs.heard(from, log, known, nowNanos);
        }
        if (rules.isOfLog(reader.log(), log, hasEnded, known)) {
            return true;
        }
        boolean isOther = !hasEnded && known.areOfOtherLogThan(log);
        counters.countRejected(
                hasEnded ? RejectReason.ENDED_LOG : isOther ? RejectReason.OTHER_LOG : RejectReason.UNNAMED_LOG);
        boolean isAnswer = false;
        for (Message message : messages) {
            isAnswer |=
                    message instanceof MembershipUpdate update && known.areOfOtherLogThan(update.memberships().logId());
            if (!hasEnded && message instanceof AcceptorBeacon && self.hosts(RoleType.PROPOSER)) {
                // A beacon says by itself which log it is about, if any. The leader needs the beacons of an acceptor
                // that is to be added, and a replica's learner finds out from them that the cluster holds another log.
                node.deliver(from.sender(), message, nowNanos);
            }
        }
        // Two nodes of different logs must not answer each other's memberships for ever.
        if (!isAnswer || hasEnded && !logs.hasEnded(known.logId(), known)) {
            node.tellMemberships(from, log);
        }
        return false;
    }

    /**
     * Returns whether the sender's messages may be given to the roles. If the sender knows a newer membership than this
     * node does, its messages are refused, because they may depend on that membership (rule M3).
     */
    private boolean isOfKnownMembership(Peer from, List<Message> messages, long nowNanos) {
        int senders = reader.membershipNumber();
        if (senders == node.memberships().number()) {
            return true;
        }
        for (int i = 0; i < messages.size(); i++) {
            if (messages.get(i) instanceof MembershipUpdate update) {
                adopt(from, update, nowNanos);
            }
        }
        boolean acts = rules.actsOn(senders, node.memberships().number());
        if (!acts) {
            counters.countRejected(RejectReason.OLD_MEMBERSHIP);
        }
        if (rules.tellsMemberships(senders, node.memberships().number())) {
            node.tellMemberships(from);
        }
        return acts;
    }

    /**
     * Adopts the memberships in an update if they are newer and their log has not ended. Memberships of another log go
     * to the {@link LogFinder} instead.
     */
    private void adopt(Peer from, MembershipUpdate update, long nowNanos) {
        Memberships known = node.memberships();
        Memberships told = update.memberships();
        if (logs.hasEnded(told.logId(), known)) {
            // Below level 4, a sender without an acceptor shows its log only here. It would stay in that log for as
            // long as a quorum of that log answers it (rule R2).
            if (known.number() > 0 && known.newest().level() < Levels.BOUND && self.hosts(RoleType.ACCEPTOR)
                    && !from.node.type().hosts(RoleType.ACCEPTOR)) {
                node.tellMemberships(from);
            }
            return;
        }
        if (told.number() == 0 || !believes(from, told, known, nowNanos)) {
            return;
        }
        if (known.areOfOtherLogThan(told.logId())) {
            logs.told(from, told, known, nowNanos);
        } else if (known.isBehind(told)) {
            node.adopt(told, nowNanos);
        }
    }

    /**
     * Returns whether a sender's word about a log counts. A node without an acceptor may remember a log that no longer
     * exists. So its word never brings an acceptor into a log or out of one, and never stops a node.
     */
    private boolean believes(Peer from, Memberships told, Memberships known, long nowNanos) {
        return from.node.type().hosts(RoleType.ACCEPTOR) || known.number() > 0 && known.logId().equals(told.logId())
                || !self.hosts(RoleType.ACCEPTOR) && node.fits(told) && !node.needsAcceptorsWord(told, nowNanos);
    }

    /**
     * Returns how long the loop may {@linkplain Link#restNanos sleep} to let more fragments arrive, and resets that
     * duration to 0. The duration is computed whenever a fragment arrives over a link.
     */
    long takeRestNanos() {
        long nanos = restNanos;
        restNanos = 0;
        return nanos;
    }

    /** Drops the incomplete messages that have received no fragment for a long time. */
    void expire(long nowNanos) {
        reassembler.expire(nowNanos);
        long dropped = reassembler.dropped();
        counters.add(Count.REASSEMBLIES_DROPPED, dropped - reassembliesDropped);
        reassembliesDropped = dropped;
    }

    private @Nullable RejectReason judge(ByteBuffer datagram, SocketAddress source, long nowNanos) {
        RejectReason rejected = judgeOrigin(datagram, source, nowNanos);
        if (rejected != null) {
            return rejected;
        }
        RejectReason sender = guard.judge(reader, source);
        if (sender != null && sender != RejectReason.NOT_ADMITTED) {
            return sender;
        }
        rejected = reader.readMessages();
        if (rejected == null) {
            rejected = judgeRights(reader.messages());
        }
        if (rejected == null) {
            rejected = judgeFragments();
        }
        if (rejected == null && sender == RejectReason.NOT_ADMITTED) {
            rejected = admit(source, nowNanos);
        }
        return rejected == null && reader.isOfOtherLevel() ? judgeOtherLevel() : rejected;
    }

    /**
     * Handles a datagram that uses a protocol level that this build does not speak (rule M18). The sender has already
     * been admitted. If the sender is not a client and knows a newer membership, this node stops, because any further
     * action could be wrong.
     *
     * <p>Otherwise this node still answers challenges. It also sends its memberships to a sender that is behind, so
     * that the sender can find out whether it must stop.
     */
    private RejectReason judgeOtherLevel() {
        int senders = reader.membershipNumber();
        int own = node.memberships().number();
        if (reader.senderType() != NodeType.CLIENT && senders > own) {
            throw IncompatibleNodeException.ofLevel(reader.level(), levels);
        }
        Peer from = guard.peer();
        if (from != null) {
            for (Message message : reader.messages()) {
                if (message instanceof Challenge challenge) {
                    outbox.respond(from, reader.incarnation(), challenge);
                }
            }
            if (senders < own) {
                node.tellMemberships(from);
            }
        }
        return RejectReason.VERSION;
    }

    private @Nullable RejectReason judgeOrigin(ByteBuffer datagram, SocketAddress source, long nowNanos) {
        boolean sealed = seals.ring() != null && !InProcessTransport.isInProcess(source);
        reader.expectSealed(sealed);
        RejectReason rejected = reader.readHeader(datagram);
        if (rejected == null) {
            rejected = guard.identify(reader);
        }
        if (rejected == null && sealed) {
            rejected = seals.open(reader, guard.peer(), nowNanos);
        }
        return rejected;
    }

    private @Nullable RejectReason judgeRights(List<Message> messages) {
        for (int i = 0; i < messages.size(); i++) {
            Message message = messages.get(i);
            if (!Routing.of(message).maySend(reader.senderType()) || !isOwnBallot(message)) {
                return RejectReason.NO_RIGHT;
            }
        }
        return null;
    }

    /**
     * Rejects a fragment if the whole message is too long for the sender's type of node. A fragment does not name the
     * type of its message, so only the length can be checked.
     */
    private @Nullable RejectReason judgeFragments() {
        for (int i = 0; i < reader.fragmentCount(); i++) {
            if (reader.fragmentMessageBytes(i) > fragmentedBytesMax(reader.senderType())) {
                return RejectReason.NO_RIGHT;
            }
        }
        List<LinkFragment> ofLink = reader.linkFrames().fragments();
        for (int i = 0; i < ofLink.size(); i++) {
            if (ofLink.get(i).messageBytes() > fragmentedBytesMax(reader.senderType())) {
                return RejectReason.NO_RIGHT;
            }
        }
        return null;
    }

    private int fragmentedBytesMax(NodeType sender) {
        return switch (sender) {
            case CLIENT -> self.hosts(RoleType.PROPOSER) ? 1 + ProtocolLimits.MESSAGE_BYTES_MAX : 0;
            case LEARNER -> self.hosts(RoleType.PROPOSER) ? 1 + ProtocolLimits.MESSAGE_BYTES_MAX : REPORT_BYTES_MAX;
            case ACCEPTOR, PROPOSER, REPLICA -> 1 + ProtocolLimits.MESSAGE_BYTES_MAX;
        };
    }

    /** Returns false for an accept, a prepare or a heartbeat whose ballot does not belong to its sender. */
    private boolean isOwnBallot(Message message) {
        Ballot ballot = switch (message) {
            case Accept accept -> accept.ballot();
            case Prepare prepare -> prepare.ballot();
            case Heartbeat heartbeat -> heartbeat.ballot();
            default -> null;
        };
        if (ballot == null) {
            return true;
        }
        return ballot.proposerId() == reader.senderId() && ballot.incarnation() == reader.incarnation();
    }

    /**
     * Admits the sender if its datagram has a valid response to a challenge, and otherwise challenges the sender.
     * Returns the reason for rejecting the datagram, or null if the sender is now admitted.
     */
    private @Nullable RejectReason admit(SocketAddress source, long nowNanos) {
        RejectReason rejected = RejectReason.NOT_ADMITTED;
        Challenge received = null;
        List<Message> messages = reader.messages();
        for (int i = 0; i < messages.size(); i++) {
            Message message = messages.get(i);
            if (message instanceof ChallengeResponse response && response.level() == 0) {
                rejected = guard.admit(reader, source, response.token(), nowNanos);
                if (rejected == null) {
                    return null;
                }
                // The response may answer a probe: a challenge by which the leader checks that a node is reachable
                // before a change of members. Such a response admits nobody, but must not be counted as a wrong token.
                rejected = Challenge.isProbe(response.token()) ? RejectReason.NOT_ADMITTED : rejected;
            } else if (message instanceof Challenge challenge) {
                received = challenge;
            }
        }
        Peer peer = guard.peer();
        boolean configured = !guard.isKnownByAddress();
        if (received != null && configured && peer != null) {
            // The response goes to the node's configured address, so an attacker gains nothing by forging a challenge.
            outbox.respond(peer, reader.incarnation(), received);
        }
        if (guard.mayChallenge(reader, nowNanos)) {
            Challenge challenge = new Challenge(guard.tokenFor(reader, source, nowNanos));
            if (configured && peer != null) {
                outbox.post(peer, challenge);
            } else {
                outbox.sendSingle(guard.nameOf(reader), source, challenge);
            }
        }
        return rejected;
    }

    private void act(Peer from, Message message, long nowNanos) {
        if (message instanceof Challenge challenge) {
            outbox.respond(from, from.sender().incarnation(), challenge);
            deliverProbe(from, message, challenge.token(), nowNanos);
        } else if (message instanceof ChallengeResponse response) {
            links.onResponse(from, response, nowNanos);
            deliverProbe(from, message, response.token(), nowNanos);
        } else if (message instanceof MembershipUpdate update) {
            adopt(from, update, nowNanos);
        } else if (message instanceof LogEnded ended) {
            node.toldEnded(ended.log());
        } else if (node.deliver(from.sender(), message, nowNanos)) {
            counters.add(Count.MESSAGES_RECEIVED, 1);
        } else {
            counters.countRejected(RejectReason.NO_RECEIVER);
        }
    }

    /**
     * Passes a challenge or a response to the roles if it belongs to a probe, by which the leader checks that a node is
     * reachable. Other challenges serve only to admit a sender, and do not concern the roles.
     */
    private void deliverProbe(Peer from, Message message, long token, long nowNanos) {
        if (Challenge.isProbe(token) && from.node.type() != NodeType.CLIENT) {
            node.deliver(from.sender(), message, nowNanos);
        }
    }

    private void join(Peer from, int fragment, boolean current, long nowNanos) {
        switch (reassembler.add(reader, fragment, from.node, nowNanos)) {
            case INCOMPLETE -> {}
            case NO_ROOM -> counters.countRejected(RejectReason.FRAGMENT_ROOM);
            case HASH_MISMATCH -> counters.countRejected(RejectReason.FRAGMENT_HASH);
            case JOINED -> actOnJoined(from, reassembler.joined(), current, nowNanos);
        }
    }

    private void actOnJoined(Peer from, Bytes joined, boolean current, long nowNanos) {
        RejectReason rejected = reader.readJoined(joined);
        if (rejected == null) {
            rejected = judgeRights(reader.messages());
        }
        if (rejected == null && !current && !(reader.messages().getFirst() instanceof NodeMessage)) {
            rejected = RejectReason.OLD_MEMBERSHIP;
        }
        if (rejected == null) {
            act(from, reader.messages().getFirst(), nowNanos);
        } else {
            counters.countRejected(rejected);
        }
    }
}
