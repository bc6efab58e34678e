package io.synod.simulation.world;

import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.role.Output;
import io.synod.role.Write;
import io.synod.runtime.LoopTask;
import io.synod.runtime.Node;
import io.synod.runtime.OutputSink;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.runtime.storage.Storage;
import io.synod.runtime.transport.DatagramSink;
import io.synod.simulation.random.SeededRandom;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A machine in the cluster: it drives one node in rounds, as the event loop does in production, by virtual time. A
 * crash ends the node with all that it has in memory; the next start makes a new one.
 */
public final class Host implements Storage, DatagramSink, OutputSink {

    /** What a host needs from the world around it. */
    public interface Environment {

        /** The number of the host that answers to a name; -1 if there is none. */
        int hostOf(NodeId node);

        void send(Packet packet);

        /** Whether a commit of this host may fail. */
        default boolean mayFail(Host host) {
            return false;
        }

        /** Called when a commit begins that takes some time; may schedule a crash during it. */
        default void committing(Host host, long nanos) {}
    }

    /** An address where nobody is. Any other is that of the node which it is given for. */
    public static final String NOWHERE = "mistyped:1";

    private static final int DATAGRAMS_A_ROUND_MAX = 256;
    private static final long RECEIVE_BUFFER_BYTES_MAX = 1 << 20;
    /** A node that is due at once, again and again, gets its next round no sooner than this. */
    private static final long ROUND_NANOS_MIN = 1_000;

    private final int index;
    private final NodeType type;
    private final int id;
    private final EventQueue events;
    private final VirtualDisk disk;
    private final HostClock clock;
    private final SeededRandom random;
    private final FaultCounters counts;
    private final Environment environment;
    private final HostObserver observer;
    private final ArrayDeque<Packet> inbox = new ArrayDeque<>();
    private final ArrayDeque<LoopTask> tasks = new ArrayDeque<>();
    /** The nodes whose datagrams go, as the running node was told, to an address where nobody is. */
    private final Set<NodeId> misaddressed = new HashSet<>();

    private long inboxBytes;
    private @Nullable Node node;
    private long starts;
    private int moves;
    private final long usualSlownessNanos;
    private long slownessNanos;
    private long pausedUntilNanos;
    /** While the host hangs: how many datagrams its socket holds. Otherwise 0. */
    private int hungDatagramsMax;
    private long soonNanos = Long.MAX_VALUE;
    private long timerNanos = Long.MAX_VALUE;
    private long dueNanos = Long.MAX_VALUE;
    private List<Write> committing = List.of();
    private long committingNumber;
    private long committedNumber;
    private boolean commitFailed;
    private boolean inRound;
    private long idleRounds;
    /** The host that this machine was {@linkplain #handOver handed over} to. The node still calls this host. */
    private @Nullable Host twin;

    /**
     * Creates a host that is down.
     *
     * @param slownessNanos how long after there is a reason for a round it begins, on average
     */
    public Host(
            int index,
            NodeType type,
            int id,
            EventQueue events,
            VirtualDisk disk,
            HostClock clock,
            long slownessNanos,
            SeededRandom random,
            FaultCounters counts,
            Environment environment,
            HostObserver observer) {
        this.index = index;
        this.type = type;
        this.id = id;
        this.events = events;
        this.disk = disk;
        this.clock = clock;
        this.usualSlownessNanos = slownessNanos;
        this.slownessNanos = slownessNanos;
        this.random = random;
        this.counts = counts;
        this.environment = environment;
        this.observer = observer;
    }

    public int index() {
        return index;
    }

    public NodeType type() {
        return type;
    }

    public int id() {
        return id;
    }

    /** How often this host was started: the number of the incarnation that runs now, or ran last. */
    public long starts() {
        return starts;
    }

    public boolean isUp() {
        return node != null;
    }

    /** The running node, which must be up. */
    public Node node() {
        if (node == null) {
            throw new IllegalStateException(this + " is down");
        }
        return node;
    }

    public VirtualDisk disk() {
        return disk;
    }

    /** Whether this is the host of a learner or a replica. */
    public boolean isLearner() {
        return type.hosts(RoleType.LEARNER) && type != NodeType.CLIENT;
    }

    /** Whether the host has an acceptor that forgets what it knew whenever the host goes down. */
    public boolean isForgetful() {
        return type.hosts(RoleType.ACCEPTOR) && disk.isMemory();
    }

    /** Whether a commit failed since the last start. */
    public boolean hasCommitFailed() {
        return commitFailed;
    }

    /** How many rounds had nothing to do but what was due by the clock. */
    public long idleRounds() {
        return idleRounds;
    }

    /** The time as the host's own clock shows it. */
    public long localNanos() {
        return clock.shownAt(events.nowNanos());
    }

    /** Starts a node. */
    public void start(Node started) {
        starts++;
        misaddressed.clear();
        commitFailed = false;
        node = started;
        started.start(localNanos());
        round();
    }

    /** Ends the node at once; what is not durable is lost. */
    public void crash() {
        if (!committing.isEmpty()) {
            observer.commitTorn(this, committing);
        }
        end();
    }

    /** Stops the node in good order. */
    public void stop() {
        node().stop(localNanos());
        end();
    }

    /**
     * Hands the machine over to a twin, which has the same address and another observer. The node keeps running there,
     * with its socket and its commit in progress, but without the tasks that wait. For its own observer this host is
     * down, and must not start before {@link #takeBack}.
     */
    public Host handOver(Environment around, HostObserver watcher) {
        Host next = new Host(index, type, id, events, disk, clock, usualSlownessNanos, random.fork("twin " + starts),
                counts, around, watcher);
        next.node = node();
        next.starts = starts;
        next.inbox.addAll(inbox);
        next.inboxBytes = inboxBytes;
        next.misaddressed.addAll(misaddressed);
        next.pausedUntilNanos = pausedUntilNanos;
        next.hungDatagramsMax = hungDatagramsMax;
        next.committedNumber = committedNumber;
        if (!committing.isEmpty()) {
            next.commit(committingNumber, committing);
        }
        next.setTimer(events.nowNanos() + ROUND_NANOS_MIN);
        twin = next;
        end();
        return next;
    }

    /** Takes the machine back from its twin, which must be down. */
    public void takeBack() {
        starts = Objects.requireNonNull(twin).starts;
        twin = null;
    }

    private void end() {
        node = null;
        inbox.clear();
        inboxBytes = 0;
        tasks.clear();
        committing = List.of();
        committedNumber = 0;
        soonNanos = Long.MAX_VALUE;
        timerNanos = Long.MAX_VALUE;
        pausedUntilNanos = 0;
        hungDatagramsMax = 0;
        observer.down(this);
    }

    /** Lets nothing happen on this host until a time; what arrives waits. */
    public void pause(long untilNanos) {
        pausedUntilNanos = Math.max(pausedUntilNanos, untilNanos);
    }

    /**
     * Lets nothing happen on this host, which is up, until {@link #resume} or a crash. Tasks and datagrams wait.
     *
     * @param datagramsMax how many datagrams its socket holds, 1 or more; later ones are lost
     */
    public void hang(int datagramsMax) {
        hungDatagramsMax = datagramsMax;
    }

    /** Whether the host is up and accepts calls, but answers none. */
    public boolean isHung() {
        return hungDatagramsMax > 0;
    }

    /** Ends a hang. */
    public void resume() {
        if (isHung()) {
            hungDatagramsMax = 0;
            wakeSoon();
        }
    }

    /** Whether nothing happens on this host now, because it is paused or hung. */
    public boolean isPaused() {
        return isHung() || events.nowNanos() < pausedUntilNanos;
    }

    /** Sets how long after there is a reason for a round it begins, on average. */
    public void setSlownessNanos(long nanos) {
        slownessNanos = nanos;
    }

    /** Ends pauses, and slowness beyond the usual. */
    public void heal() {
        slownessNanos = usualSlownessNanos;
        disk.heal();
        if (pausedUntilNanos > events.nowNanos()) {
            pausedUntilNanos = 0;
            soonNanos = Long.MAX_VALUE;
            if (node != null) {
                wakeSoon();
            }
        }
    }

    /** Gives the host another address. */
    public void move() {
        moves++;
    }

    /** Runs a task in the host's next round, which comes soon. */
    public void execute(LoopTask task) {
        tasks.add(task);
        wakeSoon();
    }

    /** Takes a datagram from the network. */
    public void arrive(Packet packet) {
        if (node == null || packet.source().host() == index && packet.isGenuine()) {
            return;
        }
        if (inboxBytes + packet.bytes().length > RECEIVE_BUFFER_BYTES_MAX
                || (isHung() && inbox.size() >= hungDatagramsMax)) {
            counts.overflowed++;
            return;
        }
        inbox.add(packet);
        inboxBytes += packet.bytes().length;
        wakeSoon();
    }

    @Override
    public void commit(long number, List<Write> writes) {
        if (twin != null) {
            twin.commit(number, writes);
            return;
        }
        if (disk.isMemory()) {
            observer.durable(this, writes);
            node().committed(number, localNanos());
            return;
        }
        committing = List.copyOf(writes);
        committingNumber = number;
        long nanos = disk.commitNanos();
        boolean fails = environment.mayFail(this) && disk.fails();
        atUnlessDown(events.nowNanos() + nanos, () -> endCommit(number, fails));
        environment.committing(this, nanos);
    }

    private void endCommit(long number, boolean fails) {
        List<Write> written = committing;
        committing = List.of();
        if (fails) {
            commitFailed = true;
            observer.commitFailed(this, written);
            execute((now, effects) -> node().commitFailed(number, new java.io.IOException("sync failed"), now));
        } else {
            observer.durable(this, written);
            committedNumber = number;
            wakeSoon();
        }
    }

    @Override
    public void send(NodeId to, @Nullable SocketAddress learned, ByteBuffer datagram) {
        if (twin != null) {
            twin.send(to, learned, datagram);
            return;
        }
        observer.sent(this, to, datagram.duplicate());
        int target = learned instanceof SimAddress address ? address.host() : environment.hostOf(to);
        if (target < 0 || (learned == null && misaddressed.contains(to))) {
            return;
        }
        byte[] bytes = new byte[datagram.remaining()];
        datagram.get(bytes);
        environment.send(new Packet(new SimAddress(index, moves), target, bytes, true));
    }

    @Override
    public void use(Memberships memberships) {
        Membership newest = memberships.newest();
        for (NodeId member : newest.nodes()) {
            if (!newest.addressOf(member).isEmpty()) {
                expect(member, newest.addressOf(member));
            }
        }
    }

    @Override
    public void expect(NodeId other, String address) {
        if (twin != null) {
            twin.expect(other, address);
        } else if (address.equals(NOWHERE)) {
            misaddressed.add(other);
        } else {
            misaddressed.remove(other);
        }
    }

    @Override
    public void accept(Output output) {
        if (twin != null) {
            twin.accept(output);
        } else {
            observer.output(this, output);
        }
    }

    /** There is a reason for a round: it begins now, or as soon as this host can. */
    private void wakeSoon() {
        if (inRound || isHung()) {
            return;
        }
        long at = Math.max(events.nowNanos() + random.exponential(slownessNanos), pausedUntilNanos);
        if (at == events.nowNanos()) {
            round();
        } else if (at < soonNanos) {
            soonNanos = at;
            atUnlessDown(at, () -> {
                if (soonNanos == events.nowNanos()) {
                    soonNanos = Long.MAX_VALUE;
                    wake();
                }
            });
        }
    }

    /** A round is due at a time. A timer that is already set and fires too early is set again. */
    private void setTimer(long timeNanos) {
        dueNanos = timeNanos;
        if (timeNanos < timerNanos) {
            timerNanos = timeNanos;
            atUnlessDown(timeNanos, () -> {
                if (timerNanos == events.nowNanos()) {
                    timerNanos = Long.MAX_VALUE;
                    if (dueNanos > events.nowNanos()) {
                        setTimer(dueNanos);
                    } else {
                        wake();
                    }
                }
            });
        }
    }

    /** Runs an action at a time, unless the node goes down before. */
    private void atUnlessDown(long timeNanos, Runnable action) {
        long start = starts;
        events.at(timeNanos, () -> {
            if (starts == start && node != null) {
                action.run();
            }
        });
    }

    private void wake() {
        if (isHung() || events.nowNanos() < pausedUntilNanos) {
            wakeSoon();
        } else {
            round();
        }
    }

    private void round() {
        Node running = node();
        inRound = true;
        idleRounds += inbox.isEmpty() && tasks.isEmpty() && committedNumber == 0 ? 1 : 0;
        long now = localNanos();
        if (committedNumber != 0) {
            long number = committedNumber;
            committedNumber = 0;
            running.committed(number, now);
        }
        for (int i = 0; i < DATAGRAMS_A_ROUND_MAX && !inbox.isEmpty(); i++) {
            receive(running, inbox.remove(), now);
        }
        while (!tasks.isEmpty()) {
            running.execute(tasks.remove(), now);
        }
        running.endRound(now);
        inRound = false;
        observer.roundEnded(this);
        if (node != null) {
            long due = inbox.isEmpty() ? clock.whenShown(running.nextDeadlineNanos()) : events.nowNanos();
            setTimer(Math.max(due, events.nowNanos() + ROUND_NANOS_MIN));
        }
    }

    private void receive(Node running, Packet packet, long now) {
        inboxBytes -= packet.bytes().length;
        long before = running.counters().get(Count.MESSAGES_RECEIVED);
        running.receive(ByteBuffer.wrap(packet.bytes()), packet.source(), now);
        observer.received(this, packet, running.counters().get(Count.MESSAGES_RECEIVED) > before);
    }

    @Override
    public String toString() {
        return type.label() + "-" + id;
    }
}
