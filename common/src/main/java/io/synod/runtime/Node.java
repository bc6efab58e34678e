package io.synod.runtime;

import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Message;
import io.synod.protocol.seal.KeyRing;
import io.synod.role.Effects;
import io.synod.role.Role;
import io.synod.role.Routing;
import io.synod.role.Sender;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A process on the network: checks what it receives, gives it to its roles, and carries out what they record. It owns no
 * thread and reads no clock: a loop calls it, on one thread at a time, with times that never fall.
 *
 * <p>A loop calls {@link #start} once, and then in each round: any number of {@link #receive}, {@link #execute}, {@link
 * #committed} and {@link #commitFailed}, then {@link #endRound}, by {@link #nextDeadlineNanos} at the latest.
 *
 * <p>A round ends in passes: each role ends it, what all of them recorded is carried out, and if roles of the node have sent
 * each other messages, these are delivered and there is another pass. An exception from a role is a broken rule: nothing of
 * that pass is carried out, no datagram of the round is sent, and the node does nothing more.
 */
public final class Node {

    /** How many passes a round has at most while roles of the node send each other messages. */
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
    private final Inbox inbox;
    private final EffectRunner runner;
    private volatile Memberships memberships;
    /** The commit that makes durable what the memberships in use rest on. */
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
     * @param roles the roles it hosts, no two of one type
     * @param random draws the secret behind the tokens of challenges; it must not be guessable where forgery matters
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
        requireHosted(settings, roles);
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
        this.inbox = new Inbox(settings, guard, links, seals, outbox, this, counters, rules);
        this.runner = new EffectRunner(storage, outputs, this::post, commitListener(), settings.bounds(), counters);
    }

    /** Called once, before anything else. */
    public void start(long nowNanos) {
        useTime(nowNanos);
        try {
            for (Role role : roles) {
                role.useLinks(links);
                role.onStart(nowNanos, effects);
                role.onMemberships(memberships, nowNanos, effects);
            }
        } catch (Throwable t) {
            fail(t);
        }
        endRound(nowNanos);
    }

    /**
     * Takes a datagram. Whatever its bytes are, this throws nothing: what is not valid is dropped and counted.
     *
     * @param datagram the bytes from position to limit; not kept
     * @param source where it came from; addresses are compared by {@code equals} and {@code toString}
     * @return whether it was acted on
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

    /** Runs a call from outside. What it throws fails the node. */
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

    /** Ends a round: timers fire, messages between roles of the node are delivered, and all that was recorded is carried out. */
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

    /** Makes all roles use the memberships that one of them has recorded. */
    private void adoptRecorded(long nowNanos) {
        // A role that is told of some may know of more.
        for (Memberships recorded = effects.memberships(); recorded != null; recorded = effects.memberships()) {
            effects.adopted();
            adopt(recorded, nowNanos);
        }
    }

    /** The memberships that the node uses. May be called by any thread. */
    public Memberships memberships() {
        return memberships;
    }

    /** Uses other memberships from now on, in what it sends and in what its roles do. */
    void adopt(Memberships recorded, long nowNanos) {
        // The first change makes the leader's lists those of all, so a proposer keeps whomever acceptors list too.
        Memberships newMemberships = recorded.withOwn(settings.type() == NodeType.PROPOSER
                ? settings.layout().withProposersAndLearnersOf(recorded.newest().layout())
                : settings.layout());
        Membership newest = newMemberships.newest();
        if (!settings.levels().speaks(newest.level())) {
            throw IncompatibleNodeException.ofLevel(newest.level(), settings.levels());
        }
        if (newest.number() == 1 && newest.layout().acceptorIds().equals(settings.layout().acceptorIds())
                && !newest.quorums().equals(settings.quorums())) {
            // An acceptor may have formed the log by its own: who counts others would break rules S4 and S6.
            throw IncompatibleNodeException.ofQuorums(newest.quorums(), settings.quorums());
        }
        Continuation configured = settings.continuation();
        // Later memberships of a log that continues none tell nothing that the former ones did not.
        boolean wasJudged = memberships.number() > 0 && memberships.logId().equals(newMemberships.logId())
                && !newMemberships.continues().isKnown();
        if (configured != null && settings.type() != NodeType.CLIENT && newest.number() > 0 && !wasJudged
                && !rules.fits(newMemberships, configured)) {
            throw IncompatibleNodeException.ofContinuation(newMemberships, configured);
        }
        boolean changed = newMemberships.number() > Math.max(1, memberships.number());
        memberships = newMemberships;
        guard.use(newMemberships);
        network.use(newMemberships);
        outbox.use(newMemberships);
        for (Role role : roles) {
            role.onMemberships(newMemberships, nowNanos, effects);
        }
        membershipsCommit = runner.commitOf(effects);
        if (changed) {
            // Ahead of what is sent next, on which nobody acts who does not know them.
            guard.forEachConfigured(this::tellMemberships);
        }
    }

    /**
     * Hears another node from now on, and sends to it, though no membership names it yet: one that is to be added. Called on the loop's thread.
     *
     * @param address {@code host:port} of its datagrams; empty for where it is configured here
     */
    public void expect(NodeId node, String address) {
        guard.know(node);
        network.expect(node, address);
    }

    /** Tells a peer the memberships that this node uses, once it would remember them: others build on them for good (rule S2). */
    void tellMemberships(Peer peer) {
        if (runner.isDurable(membershipsCommit)) {
            outbox.tellMemberships(peer);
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
            // No vote leaves after a failed sync (rule S2), not even one that has waited for its link.
            links.giveUp();
            for (Role role : roles) {
                role.onStorageFailed(cause.toString(), nowNanos, effects);
            }
        }
    }

    /** Returns whether {@link #commitHere} is now to be called, the datagrams of the round having left; once for each commit. */
    public boolean takeLeftCommit() {
        return !isDead() && runner.takeLeftCommit();
    }

    /** As {@link Storage#commitHere}. The node may be driven by another thread meanwhile. */
    public void commitHere() {
        storage.commitHere();
    }

    /** Storage reports a commit as durable. May be called from within {@link Storage#commit}. */
    public void committed(long number, long nowNanos) {
        report(() -> runner.committed(number), nowNanos);
    }

    /** Storage reports that a commit failed: no message that states a promise or an accept ever leaves again. */
    public void commitFailed(long number, Throwable cause, long nowNanos) {
        report(() -> runner.commitFailed(number, cause), nowNanos);
    }

    private void report(Runnable report, long nowNanos) {
        if (isDead()) {
            return;
        }
        useTime(nowNanos);
        if (inRound) {
            report.run(); // what it throws ends the round
            return;
        }
        try {
            report.run();
        } catch (Throwable t) {
            fail(t);
        }
    }

    /** The latest time for the next {@link #endRound}; {@link Long#MAX_VALUE} for no timer. */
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
     * Returns for how many nanoseconds the loop may leave datagrams waiting, since a long message is arriving over a slow line.
     * It returns that once, and then 0.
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

    /** What a role threw, or null. */
    public @Nullable Throwable failure() {
        return failure;
    }

    /** Why storage failed, or null. The node continues, and its roles know. */
    public @Nullable Throwable storageFailure() {
        return runner.storageFailure();
    }

    /**
     * Returns how long ago a datagram of a configured node was last acted on, in nanoseconds; {@link Long#MAX_VALUE} if none ever
     * was. May be called by any thread.
     */
    public long silentNanos(NodeId configured, long nowNanos) {
        Peer peer = configured.type() == NodeType.CLIENT ? null : guard.find(configured);
        return peer == null ? Long.MAX_VALUE : peer.silentNanos(nowNanos);
    }

    /**
     * Seals and opens with other keys from now on, as keys are rotated. Called on the loop's thread.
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
     * Returns the id of the key that sealed the datagram of a configured node that was last acted on; 0 for none. May be called by
     * any thread.
     */
    public int keyIdOf(NodeId configured) {
        Peer peer = configured.type() == NodeType.CLIENT ? null : guard.find(configured);
        return peer == null ? 0 : peer.keyId();
    }

    /**
     * Returns the addresses of the clients that were heard in the last three seconds and do not speak the highest protocol
     * level of this node. Called on the loop's thread.
     */
    public List<String> olderClients(long nowNanos) {
        return guard.olderClients(nowNanos);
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

    @SuppressWarnings("ReferenceEquality") // the very same message, recorded once for each role of the node
    private void post(NodeId to, Message message) {
        if (!to.equals(self)) {
            outbox.post(to, message);
        } else if (message != lastLocal) {
            // One message for several roles of the node is recorded once for each; it is delivered to all of them at once.
            lastLocal = message;
            if (local.size() < settings.bounds().localMessagesMax()) {
                local.addLast(message);
            } else {
                counters.countLocalDropped();
            }
        }
    }

    private void deliverLocal(long nowNanos) {
        // Answers are recorded in effects and delivered in the next pass.
        for (int left = local.size(); left > 0; left--) {
            deliver(selfAsSender, local.removeFirst(), nowNanos);
        }
        lastLocal = null;
    }

    /** Gives a message to the roles that it is for; returns whether there is any. */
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

    private static void requireHosted(NodeSettings settings, List<Role> roles) {
        Set<RoleType> seen = EnumSet.noneOf(RoleType.class);
        for (Role role : roles) {
            if (!settings.type().hosts(role.type()) || !seen.add(role.type())) {
                throw new IllegalArgumentException(
                        "a " + settings.type() + " does not host a " + role.type() + ", or hosts only one");
            }
        }
    }
}
