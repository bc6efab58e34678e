package io.synod.runtime;

import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Message;
import io.synod.protocol.seal.KeyRing;
import io.synod.role.Effects;
import io.synod.role.EndedLog;
import io.synod.role.Role;
import io.synod.role.Routing;
import io.synod.role.Sender;
import io.synod.runtime.peer.Outbox;
import io.synod.runtime.peer.Peer;
import io.synod.runtime.peer.PeerGuard;
import io.synod.runtime.peer.PeerLinks;
import io.synod.runtime.peer.Seals;
import io.synod.runtime.setup.NodeCounters;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.runtime.setup.NodeRules;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.storage.Storage;
import io.synod.runtime.transport.DatagramSink;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A process on the network. It checks the datagrams that it receives, gives their messages to its roles, and carries
 * out the effects (writes, messages and outputs) that the roles record. It owns no thread and reads no clock. A loop
 * calls the node on one thread at a time, and passes in the current time, which never decreases.
 *
 * <p>A loop calls {@link #start} once. In each round it then makes any number of calls to {@link #receive},
 * {@link #execute}, {@link #committed} and {@link #commitFailed}, and calls {@link #endRound} no later than
 * {@link #nextDeadlineNanos}.
 *
 * <p>The end of a round consists of one or more passes. In a pass, each role ends its round, and the effects of all
 * roles are carried out. If the node's roles have sent messages to each other, these messages are delivered and another
 * pass follows. An exception from a role means that a rule of the protocol has been broken. In that case no effect of
 * that pass is carried out, no further datagram is sent, and the node does nothing more.
 */
public final class Node {

    /**
     * The maximum number of passes in one round. A further pass is needed whenever the node's roles have sent each
     * other messages.
     */
    private static final int PASSES_MAX = 16;

    private final NodeSettings settings;
    private final NodeRules rules;
    private final Role[] roles;
    private final NodeId self;
    private final Sender selfAsSender;
    private final NodeCounters counters = new NodeCounters();
    private final Effects effects = new Effects();
    private final DatagramSink network;
    private final Storage storage;
    private final PeerGuard guard;
    private final Seals seals;
    private final PeerLinks links;
    private final Outbox outbox;
    private final LogFinder logs;
    private final AcceptorSearch search;
    private final Inbox inbox;
    private final EffectRunner runner;
    private volatile Memberships memberships;
    /** The number of the commit that must be durable before the current memberships may be sent to a peer. */
    private long membershipsCommit;
    private final ArrayDeque<Message> local = new ArrayDeque<>();

    private @Nullable Message lastLocal;
    private boolean inRound;
    private boolean storageFailureReported;
    private boolean reportedBacklog;
    private boolean stopped;
    private long lastNanos;
    private @Nullable Throwable failure;

    /**
     * Creates a node that is not started.
     *
     * @param roles the roles that the node hosts, at most one of each type
     * @param random generates the secret with which this node challenges new senders. Pass a {@code SecureRandom} if
     *     anyone could forge datagrams
     */
    public Node(
            NodeSettings settings,
            List<Role> roles,
            Storage storage,
            OutputSink outputs,
            DatagramSink network,
            RandomGenerator random) {
        this(settings, roles, storage, outputs, network, random, new NodeRules());
    }

    Node(
            NodeSettings settings,
            List<Role> roles,
            Storage storage,
            OutputSink outputs,
            DatagramSink network,
            RandomGenerator random,
            NodeRules rules) {
        this.settings = settings;
        this.rules = rules;
        this.roles = roles.toArray(Role[]::new);
        settings.requireHosted(roles);
        this.self = settings.nodeId();
        this.selfAsSender = new Sender(self, settings.incarnation());
        this.memberships = Memberships.configured(LogId.UNKNOWN, Membership.configured(settings.levels().lowest(),
                settings.layout(), settings.quorums(), settings.layout().learners()));
        this.network = network;
        this.storage = storage;
        this.guard = new PeerGuard(settings, random);
        this.seals = new Seals(settings);
        this.links = new PeerLinks(settings, guard, counters);
        links.use(memberships, memberships);
        this.outbox = new Outbox(settings, guard, links, seals, network, counters, memberships);
        this.logs = new LogFinder(settings, rules);
        this.search = new AcceptorSearch(settings, guard, outbox, network);
        this.inbox = new Inbox(settings, guard, links, seals, outbox, this, logs, counters, rules);
        this.runner = new EffectRunner(storage, outputs, this::post, commitListener(), settings.bounds(), counters);
    }

    /** Tells the node of an {@link EndedLog} that an earlier incarnation has put out. Called before {@link #start}. */
    public void rememberEnded(LogId log) {
        logs.noteEnded(log);
    }

    /** Starts the roles. It must be called once, before the first round. */
    public void start(long nowNanos) {
        useTime(nowNanos);
        try {
            for (Role role : roles) {
                role.useLinks(links);
                role.onStart(nowNanos, effects);
                role.onMemberships(memberships, nowNanos, effects);
            }
            for (LogId ended : logs.ended()) {
                if (ended.equals(storedLog()) && rules.stopsInEndedLog(true)) {
                    throw IncompatibleNodeException.ofEndedLog(ended, LogId.UNKNOWN);
                }
                Arrays.stream(roles).forEach(role -> role.onLogEnded(ended, effects));
            }
        } catch (Throwable t) {
            fail(t);
        }
        endRound(nowNanos);
    }

    /**
     * Handles a received datagram. This method never throws, whatever the bytes are. Invalid input is dropped and
     * counted.
     *
     * @param datagram the bytes from position to limit; the node does not keep the buffer
     * @param source the datagram's source address; addresses are compared by {@code equals} and {@code toString}
     * @return whether the datagram was acted on
     */
    public boolean receive(ByteBuffer datagram, SocketAddress source, long nowNanos) {
        if (isDead()) {
            return false;
        }
        useTime(nowNanos);
        try {
            return inbox.receive(datagram, source, nowNanos);
        } catch (Throwable t) {
            fail(t);
            return false;
        }
    }

    /** Runs a task that came from another thread. An exception from the task fails the node. */
    public void execute(LoopTask task, long nowNanos) {
        if (isDead()) {
            return;
        }
        useTime(nowNanos);
        try {
            task.run(nowNanos, effects);
        } catch (Throwable t) {
            fail(t);
        }
    }

    /**
     * Ends a round. Timers fire, messages between the node's roles are delivered, and all recorded effects are carried
     * out.
     */
    public void endRound(long nowNanos) {
        if (isDead()) {
            return;
        }
        useTime(nowNanos);
        inRound = true;
        try {
            for (int pass = 0; pass < PASSES_MAX; pass++) {
                reportStorageFailure(nowNanos);
                adoptRecorded(nowNanos);
                for (Role role : roles) {
                    role.onRound(nowNanos, effects);
                }
                adoptRecorded(nowNanos);
                runner.carryOut(effects);
                if (local.isEmpty()) {
                    break;
                }
                deliverLocal(nowNanos);
            }
            changeLog(nowNanos);
            search.onRound(memberships, nowNanos);
            reportBacklog();
            outbox.endRound();
            inbox.expire(nowNanos);
        } catch (Throwable t) {
            fail(t);
        } finally {
            inRound = false;
        }
        counters.publishWaiting(runner.waitingMessages(), runner.waitingBytes());
    }

    /** If a role has recorded new memberships in its effects, switches the node and all its roles to them. */
    private void adoptRecorded(long nowNanos) {
        // Repeat, because a role that is told of new memberships may in turn record still newer memberships.
        for (Memberships recorded = effects.memberships(); recorded != null; recorded = effects.memberships()) {
            effects.adopted();
            // A learner may still deliver its own log's changes of members while the node is in another log.
            if (!memberships.areOfOtherLogThan(recorded.logId()) || recorded.logId().equals(storedLog())) {
                adopt(recorded, nowNanos);
            }
        }
    }

    /**
     * Changes to the log that the {@link LogFinder} has found, if any (rule R2). The change waits until the effects of
     * the round are carried out, because their messages must not leave under the name of the new log.
     */
    private void changeLog(long nowNanos) {
        Memberships other = effects.isEmpty() ? logs.takeFound(memberships) : null;
        if (other == null) {
            return;
        }
        LogId former = memberships.logId();
        boolean hasEnded = logs.hasEnded(former, memberships);
        if (!storedLog().isKnown()) {
            adopt(other, nowNanos);
            if (hasEnded) {
                Arrays.stream(roles).forEach(role -> role.onLogEnded(former, effects));
            }
            guard.forEachConfigured(Peer::resetLink);
            // Peers answer with the memberships of the new log, in case this node does not know them yet.
            guard.forEachConfigured(this::tellMemberships);
        } else if (hasEnded) {
            effects.output(new EndedLog(former));
            runner.carryOut(effects);
            if (rules.stopsInEndedLog(false)) {
                throw IncompatibleNodeException.ofEndedLog(former, other.logId());
            }
        }
    }

    /** Returns the log that a role's store binds this node to; unknown if the node is free to change logs. */
    private LogId storedLog() {
        for (Role role : roles) {
            if (role.boundLog().isKnown()) {
                return role.boundLog();
            }
        }
        return LogId.UNKNOWN;
    }

    /**
     * Returns whether a log and this node's configuration agree on the log's predecessor (rule M16). Proposers and
     * clients store nothing of a former log, so any log fits them, however old their configuration is.
     */
    boolean fits(Memberships log) {
        Continuation configured = settings.continuation();
        return configured == null || settings.type() == NodeType.CLIENT || settings.type() == NodeType.PROPOSER
                || log.number() == 0 || rules.fits(log, configured);
    }

    /**
     * Returns whether only an acceptor may bring this node into a log (rule R2). Two restores of one backup begin logs
     * that fit the same configuration, and a learner stays in the first one in which it delivers. Until members change,
     * the acceptors of its configuration can name the right one. After a change, it depends on what the learner holds.
     */
    boolean needsAcceptorsWord(Memberships log, long nowNanos) {
        if (settings.type() != NodeType.LEARNER || settings.continuation() == null) {
            return false;
        }
        boolean areGone = logs.awaitAcceptors(nowNanos);
        return log.number() == 1 || !Arrays.stream(roles).allMatch(role -> role.followsHearsay(log.logId(), areGone));
    }

    /** The memberships that the node uses. May be called by any thread. */
    public Memberships memberships() {
        return memberships;
    }

    /** Switches the node to new memberships. They apply to the node's roles and to the datagrams that it sends. */
    void adopt(Memberships recorded, long nowNanos) {
        Memberships newMemberships = recorded.withOwn(OwnMembers.of(settings, recorded.newest().layout(), guard));
        Membership newest = newMemberships.newest();
        if (!settings.levels().speaks(newest.level())) {
            throw IncompatibleNodeException.ofLevel(newest.level(), settings.levels());
        }
        if (newest.number() == 1 && newest.layout().acceptorIds().equals(settings.layout().acceptorIds())
                && !newest.quorums().equals(settings.quorums())) {
            // The log may have been formed with quorum sizes that differ from this node's configuration. Nodes that
            // count votes by different quorum sizes would break rules S4 and S6.
            throw IncompatibleNodeException.ofQuorums(newest.quorums(), settings.quorums());
        }
        Continuation configured = settings.continuation();
        // The configuration and the log must agree on the log's predecessor. A log without a predecessor is checked
        // only once, because its later memberships would give the same result.
        boolean wasJudged = memberships.number() > 0 && memberships.logId().equals(newMemberships.logId())
                && !newMemberships.continues().isKnown();
        if (configured != null && !wasJudged && !fits(newMemberships)) {
            throw IncompatibleNodeException.ofContinuation(newMemberships, configured);
        }
        boolean changed = newMemberships.number() > Math.max(1, memberships.number());
        memberships = newMemberships;
        guard.use(newMemberships);
        search.use(newMemberships, nowNanos);
        outbox.use(newMemberships);
        for (Role role : roles) {
            role.onMemberships(newMemberships, nowNanos, effects);
        }
        membershipsCommit = runner.commitOf(effects);
        if (changed) {
            // Announce the new memberships first, because a peer that lacks them drops all other messages of this node.
            guard.forEachConfigured(this::tellMemberships);
        }
    }

    /**
     * Starts to exchange datagrams with a node that is about to be added. No membership names that node yet. Called on
     * the loop's thread.
     *
     * @param address the node's UDP address as {@code host:port}; empty to use the address in this node's configuration
     */
    public void expect(NodeId node, String address) {
        guard.know(node);
        network.expect(node, address);
    }

    /**
     * Sends this node's memberships to a peer, but only if they are durable. The peer relies on the memberships
     * permanently, so they must survive a restart of this node (rule S2).
     */
    void tellMemberships(Peer peer) {
        tellMemberships(peer, LogId.UNKNOWN);
    }

    /** An acceptor has said that a log has ended. If this node has left that log, its learner may still have it. */
    void toldEnded(LogId log) {
        logs.toldEnded(log, memberships);
        if (memberships.areOfOtherLogThan(log)) {
            Arrays.stream(roles).forEach(role -> role.onLogEnded(log, effects));
        }
    }

    /** Sends this node's memberships to a peer of the given log, and tells the peer if that log has ended. */
    void tellMemberships(Peer peer, LogId peers) {
        if (runner.isDurable(membershipsCommit)) {
            outbox.tellMemberships(peer, logs.hasEnded(peers, memberships) ? peers : LogId.UNKNOWN);
        }
    }

    private EffectRunner.CommitListener commitListener() {
        return new EffectRunner.CommitListener() {
            @Override
            public void onCommitBegun() {
                for (Role role : roles) {
                    role.onCommitBegun();
                }
            }

            @Override
            public void onCommitted() {
                for (Role role : roles) {
                    role.onCommitted();
                }
            }
        };
    }

    private void reportBacklog() {
        boolean backlogged = runner.isBacklogged();
        if (backlogged != reportedBacklog) {
            reportedBacklog = backlogged;
            for (Role role : roles) {
                role.onBacklog(backlogged);
            }
        }
    }

    private void reportStorageFailure(long nowNanos) {
        Throwable cause = runner.storageFailure();
        if (cause != null && !storageFailureReported) {
            storageFailureReported = true;
            for (Role role : roles) {
                role.onStorageFailed(cause.toString(), nowNanos, effects);
            }
        }
    }

    /**
     * Returns whether the loop must now call {@link #commitHere}. The loop asks after it has sent the datagrams of the
     * round. The result is true at most once for each commit.
     */
    public boolean takeLeftCommit() {
        return !isDead() && runner.takeLeftCommit();
    }

    /** Calls {@link Storage#commitHere}. Another thread may drive the node meanwhile. */
    public void commitHere() {
        storage.commitHere();
    }

    /** Handles the store's report that a commit is durable. May be called from within {@link Storage#commit}. */
    public void committed(long number, long nowNanos) {
        report(() -> runner.committed(number), nowNanos);
    }

    /**
     * Handles the store's report that a commit has failed. From now on, the node never tells anyone that it has
     * promised or accepted anything.
     */
    public void commitFailed(long number, Throwable cause, long nowNanos) {
        report(() -> {
            runner.commitFailed(number, cause);
            // No vote may be sent after a failed sync (rule S2), not even a vote that is already queued in a link or
            // held back in a VoteBundle.
            links.giveUp();
            outbox.dropVotes();
        }, nowNanos);
    }

    private void report(Runnable report, long nowNanos) {
        if (isDead()) {
            return;
        }
        useTime(nowNanos);
        if (inRound) {
            report.run(); // the running endRound() catches any exception, and fails the node
            return;
        }
        try {
            report.run();
        } catch (Throwable t) {
            fail(t);
        }
    }

    /**
     * Returns the time by which {@link #endRound} must be called next, or {@link Long#MAX_VALUE} if no timer is set.
     */
    public long nextDeadlineNanos() {
        if (isDead()) {
            return Long.MAX_VALUE;
        }
        boolean storageFailureUnreported = runner.storageFailure() != null && !storageFailureReported;
        if (!effects.isEmpty() || !local.isEmpty() || outbox.hasNews() || storageFailureUnreported) {
            return lastNanos;
        }
        long next = outbox.nextDeadlineNanos();
        for (Role role : roles) {
            next = Math.min(next, role.nextDeadlineNanos());
        }
        return next;
    }

    /**
     * Returns how many nanoseconds the loop may sleep before it reads the socket again, and resets that duration to 0.
     * The loop may sleep only while the fragments of a long message are arriving over a slow network.
     */
    public long takeRestNanos() {
        return inbox.takeRestNanos();
    }

    /** Lets the roles send their last messages; afterwards the node does nothing more. */
    public void stop(long nowNanos) {
        if (isDead()) {
            return;
        }
        useTime(nowNanos);
        try {
            for (Role role : roles) {
                role.onStop(nowNanos, effects);
            }
            runner.carryOut(effects);
            outbox.flush();
        } catch (Throwable t) {
            fail(t);
        }
        stopped = true;
    }

    public boolean isFailed() {
        return failure != null;
    }

    /** Returns the exception that failed the node, or null. */
    public @Nullable Throwable failure() {
        return failure;
    }

    /** Returns why storage failed, or null. After such a failure the node keeps running, and its roles are told. */
    public @Nullable Throwable storageFailure() {
        return runner.storageFailure();
    }

    /**
     * Returns how many nanoseconds ago this node last acted on a datagram from the given configured node;
     * {@link Long#MAX_VALUE} if it never has. May be called by any thread.
     */
    public long silentNanos(NodeId configured, long nowNanos) {
        Peer peer = configured.type() == NodeType.CLIENT ? null : guard.find(configured);
        return peer == null ? Long.MAX_VALUE : peer.silentNanos(nowNanos);
    }

    /** Returns the size in bytes of the largest datagram for a configured node. May be called by any thread. */
    public int datagramBytesTo(NodeId configured) {
        Peer peer = configured.type() == NodeType.CLIENT ? null : guard.find(configured);
        return peer == null ? settings.datagramBytesMax() : peer.datagramBytes(settings.datagramBytesMax());
    }

    /**
     * Replaces the keys that encrypt and authenticate datagrams, as part of a key rotation. Called on the loop's
     * thread.
     *
     * @throws IllegalStateException if the node started without keys
     */
    public void useKeys(KeyRing ring) {
        if (settings.keys() == null) {
            throw new IllegalStateException(self + " started without keys; restart it to use keys");
        }
        seals.use(ring);
    }

    /**
     * Returns the id of the key that sealed the last valid datagram from the given configured node, or 0 if there is no
     * such key. May be called by any thread.
     */
    public int keyIdOf(NodeId configured) {
        Peer peer = configured.type() == NodeType.CLIENT ? null : guard.find(configured);
        return peer == null ? 0 : peer.keyId();
    }

    public NodeSettings settings() {
        return settings;
    }

    /** The node's counters, readable from any thread. */
    public NodeCounters counters() {
        return counters;
    }

    private void useTime(long nowNanos) {
        lastNanos = nowNanos;
        outbox.useTime(nowNanos);
    }

    private boolean isDead() {
        return failure != null || stopped;
    }

    private void fail(Throwable cause) {
        failure = cause;
        effects.clear();
        local.clear();
        outbox.discard();
    }

    @SuppressWarnings("ReferenceEquality") // detects one message object that was recorded for several roles
    private void post(Effects.Outgoing outgoing) {
        Message message = outgoing.message();
        if (!outgoing.to().equals(self)) {
            outbox.post(outgoing);
            search.onSent(lastNanos);
        } else if (message != lastLocal) {
            // A message for several roles of this node is recorded once for each role. It is queued only once, because
            // delivery gives it to all of those roles.
            lastLocal = message;
            if (local.size() < settings.bounds().localMessagesMax()) {
                local.addLast(message);
            } else {
                counters.add(Count.LOCAL_DROPPED, 1);
            }
        }
    }

    private void deliverLocal(long nowNanos) {
        // The roles' answers to these messages are recorded in effects and delivered in the next pass.
        for (int left = local.size(); left > 0; left--) {
            deliver(selfAsSender, local.removeFirst(), nowNanos);
        }
        lastLocal = null;
    }

    /** Delivers a message to each role that handles its type. Returns false if the node has no such role. */
    boolean deliver(Sender from, Message message, long nowNanos) {
        boolean delivered = false;
        for (Role role : roles) {
            if (Routing.isFor(role.type(), message)) {
                role.onMessage(from, message, nowNanos, effects);
                delivered = true;
            }
        }
        return delivered;
    }
}
