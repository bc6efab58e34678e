package io.synod.udp.address;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.runtime.thread.PeriodicTask;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of the configured nodes. An address is used only for sending. The sender of a received datagram is
 * identified by the id in the datagram's header. Any thread may ask for an address, and the call never blocks.
 *
 * <p>The directory resolves host names in a periodic task. It looks up a name every second until the name is resolved,
 * and every ten seconds after that. While a peer is silent, the directory goes back to looking up that peer's name
 * every second, because the peer may have restarted at another address.
 */
public final class PeerDirectory implements AutoCloseable {

    /**
     * A description of a peer, for display to operators.
     *
     * @param node its id
     * @param configured the address as configured
     * @param address the address in use; null while the name is not resolved
     * @param problem why the name is not resolved yet, or why its latest lookup failed; otherwise null
     */
    public record Peer(NodeId node, PeerAddress configured, @Nullable InetSocketAddress address,
            @Nullable String problem) {}

    private static final class Entry {
        private final NodeId node;
        private final PeerAddress configured;
        private final boolean literal;
        private volatile @Nullable InetSocketAddress address;
        private volatile @Nullable String problem;
        /** Counts the lookups that have failed in a row. Only the directory's task uses this field. */
        private long failures;

        Entry(NodeId node, PeerAddress configured) {
            this.node = node;
            this.configured = configured;
            this.address = configured.literal();
            this.literal = address != null;
            this.problem = literal ? null : "not resolved yet";
        }
    }

    /** How often a name is looked up while it is unresolved or its peer is silent. */
    public static final long RESOLVE_INTERVAL_NANOS = 1_000_000_000L;

    /**
     * Every name is looked up at least once in this many rounds of lookups, even if its peer is not silent. A peer that
     * has moved to another address can still send to this node, so silence alone would not reveal the move.
     */
    static final int LOOKUPS_PER_FULL = 10;

    /**
     * A peer counts as silent after this time without a datagram. The name of a silent peer is looked up in every round
     * of lookups, and other resolved names only once in {@code LOOKUPS_PER_FULL} rounds.
     */
    public static final long SILENCE_NANOS = 3_000_000_000L;

    /** A pod that is only replaced usually has its name again before so many lookups have failed. */
    private static final int FAILURES_BEFORE_ADVICE = 20;
    private static final int FAILURES_PER_ADVICE = 600;

    private final Map<NodeId, PeerAddress> own;
    private final Map<NodeId, Entry> entries = new ConcurrentHashMap<>();
    private final NameResolver resolver;
    private final BiConsumer<Peer, @Nullable InetSocketAddress> onMove;
    private volatile ToLongFunction<NodeId> silence = peer -> Long.MAX_VALUE;
    /** The nodes of the membership that was used last. */
    private volatile Set<NodeId> memberNodes = Set.of();
    private @Nullable PeriodicTask thread;
    private boolean started;
    /** Counts the rounds of lookups. Only the directory's task uses this field. */
    private long lookups;

    /**
     * Creates a directory that does not resolve names yet.
     *
     * @param peers the configured nodes
     * @param resolver looks up names
     * @param onMove is called when a peer gets a new address, and receives the peer and its previous address. It is
     *     also called when a lookup fails for a peer that has no address yet. It runs in the directory's task
     */
    public PeerDirectory(Map<NodeId, PeerAddress> peers, NameResolver resolver,
            BiConsumer<Peer, @Nullable InetSocketAddress> onMove) {
        this.own = Map.copyOf(peers);
        this.resolver = resolver;
        this.onMove = onMove;
        peers.forEach((node, configured) -> entries.put(node, new Entry(node, configured)));
    }

    /**
     * Uses the addresses that a membership names. If the membership has no address for a member, that member keeps its
     * present address.
     */
    public void use(Membership members) {
        ClusterLayout layout = members.layout();
        use(members.acceptors(), layout::acceptor);
        use(members.proposers(), layout::proposer);
        use(members.learners(), layout::learner);
        memberNodes = members.nodes();
    }

    private void use(List<Member> members, IntFunction<NodeId> nodeOf) {
        for (Member member : members) {
            if (!member.address().isEmpty()) {
                try {
                    put(nodeOf.apply(member.id()), PeerAddress.parse(member.address()));
                } catch (IllegalArgumentException ignored) {
                    // Another node sent a malformed address, so the member keeps its present address.
                }
            }
        }
    }

    /**
     * Resets a peer's address to the one in this node's configuration, or removes the peer if the configuration does
     * not list that peer.
     */
    public void restore(NodeId node) {
        PeerAddress configured = own.get(node);
        if (configured == null) {
            entries.remove(node);
        } else {
            put(node, configured);
        }
    }

    /** Sets the address of a node. */
    public void put(NodeId node, PeerAddress address) {
        Entry before = entries.get(node);
        if (before == null || !before.configured.equals(address)) {
            entries.put(node, new Entry(node, address));
            startIfNamed();
        }
    }

    /**
     * Sets the function that tells how many nanoseconds ago a peer's last valid datagram arrived, or
     * {@link Long#MAX_VALUE} if none has.
     */
    public void setSilence(ToLongFunction<NodeId> newSilence) {
        this.silence = newSilence;
    }

    /** Starts to resolve names. No task is started while all addresses are numeric. */
    public synchronized void start() {
        started = true;
        startIfNamed();
    }

    private synchronized void startIfNamed() {
        if (!started || thread != null || entries.values().stream().allMatch(e -> e.literal)) {
            return;
        }
        thread = new PeriodicTask("paxos-resolver");
        thread.start(this::resolve, Duration.ZERO, Duration.ofNanos(RESOLVE_INTERVAL_NANOS));
    }

    /** Looks up the names that are due for a lookup. Called in the directory's task. */
    void resolve() {
        boolean full = lookups++ % LOOKUPS_PER_FULL == 0;
        for (Entry entry : entries.values()) {
            if (!entry.literal && (full || entry.address == null || silence.applyAsLong(entry.node) > SILENCE_NANOS)) {
                resolve(entry);
            }
        }
    }

    private void resolve(Entry entry) {
        InetSocketAddress before = entry.address;
        try {
            InetSocketAddress found = entry.configured.resolve(resolver);
            entry.address = found;
            entry.problem = null;
            entry.failures = 0;
            if (!found.equals(before)) {
                onMove.accept(describe(entry), before);
            }
        } catch (UnknownHostException | RuntimeException e) {
            // An address that once worked is kept: the resolver may be down while the peer is up.
            String problem = "the name '" + entry.configured.host() + "' is not resolved: " + e.getMessage();
            boolean isNew = !problem.equals(entry.problem);
            entry.problem = problem;
            if (isNew && before == null) {
                onMove.accept(describe(entry), null);
            }
            if (++entry.failures % FAILURES_PER_ADVICE == FAILURES_BEFORE_ADVICE) {
                advise(entry);
            }
        }
    }

    private void advise(Entry entry) {
        String advice = MissingPods.advice(entry.configured, entries.values().stream()
                .filter(one -> memberNodes.contains(one.node)).map(one -> one.configured).toList());
        if (advice != null) {
            System.getLogger(PeerDirectory.class.getName()).log(System.Logger.Level.WARNING,
                    "The member " + entry.node + " has no pod at " + entry.configured.host() + ". " + advice);
        }
    }

    /**
     * Returns a configured node's address; null while the node's host name is not resolved, or when there is no such
     * node.
     */
    public @Nullable InetSocketAddress address(NodeId node) {
        Entry entry = entries.get(node);
        return entry == null ? null : entry.address;
    }

    /**
     * Returns whether an address resolves to the one at which a node is reached now. Unlike the other methods, this one
     * may block for as long as the resolver does.
     */
    public boolean isAlias(NodeId node, PeerAddress other) {
        InetSocketAddress present = address(node);
        try {
            return present != null && present.equals(other.resolve(resolver));
        } catch (UnknownHostException ignored) {
            return false;
        }
    }

    /** Returns all peers, sorted by type and id. */
    public List<Peer> peers() {
        return sorted(entries.values().stream());
    }

    /** Returns the peers whose names are not resolved. Nothing can be sent to these peers. */
    public List<Peer> missing() {
        return sorted(entries.values().stream().filter(e -> e.address == null));
    }

    private static List<Peer> sorted(Stream<Entry> some) {
        Comparator<NodeId> byTypeAndId = Comparator.comparing(NodeId::type).thenComparingInt(NodeId::id);
        return some.map(PeerDirectory::describe).sorted(Comparator.comparing(Peer::node, byTypeAndId)).toList();
    }

    private static Peer describe(Entry entry) {
        return new Peer(entry.node, entry.configured, entry.address, entry.problem);
    }

    @Override
    public synchronized void close() {
        started = false;
        if (thread != null) {
            thread.close();
            thread = null;
        }
    }
}
