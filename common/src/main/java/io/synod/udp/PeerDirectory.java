package io.synod.udp;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.runtime.PeriodicTask;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of the configured nodes. Names are resolved on a thread of the directory's own: every second until it works, then
 * every ten seconds, and every second again while the peer is silent, since it may have restarted elsewhere. Peers are known by the id in
 * the header of their datagrams; the address here is only where to send to. Lookups may be made by any thread and never wait.
 */
public final class PeerDirectory implements AutoCloseable {

    /** Knows how long a peer has been silent. */
    @FunctionalInterface
    public interface Silence {

        /** Returns how long ago a datagram of a node was last acted on, in nanoseconds; {@link Long#MAX_VALUE} for never. */
        long nanos(NodeId peer);
    }

    /**
     * A peer for people to read.
     *
     * @param node its id
     * @param configured the address as configured
     * @param address the address in use; null while the name is not resolved
     * @param problem why the name is not resolved; null when it is
     */
    public record Peer(NodeId node, PeerAddress configured, @Nullable InetSocketAddress address,
            @Nullable String problem) {}

    private static final class Entry {
        private final NodeId node;
        private final PeerAddress configured;
        private final boolean literal;
        private volatile @Nullable InetSocketAddress address;
        private volatile @Nullable String problem;

        Entry(NodeId node, PeerAddress configured) {
            this.node = node;
            this.configured = configured;
            this.address = configured.literal();
            this.literal = address != null;
            this.problem = literal ? null : "not resolved yet";
        }
    }

    private static final Comparator<NodeId> BY_TYPE_AND_ID =
            Comparator.comparing(NodeId::type).thenComparingInt(NodeId::id);
    /** How often names that need it are looked up. */
    public static final long RESOLVE_INTERVAL_NANOS = 1_000_000_000L;

    /** One lookup in this many takes all names, also of peers that are not silent: one that moved sends, but receives nothing. */
    static final int LOOKUPS_PER_FULL = 10;

    /** The name of a peer that sent something within this time is looked up only with all others. */
    public static final long SILENCE_NANOS = 3_000_000_000L;

    private final Map<NodeId, PeerAddress> own;
    private final Map<NodeId, Entry> entries = new ConcurrentHashMap<>();
    private final NameResolver resolver;
    private final BiConsumer<Peer, @Nullable InetSocketAddress> onMove;
    private volatile Silence silence = peer -> Long.MAX_VALUE;
    private @Nullable PeriodicTask thread;
    private boolean started;
    /** Belongs to the directory's thread. */
    private long lookups;

    /**
     * @param peers the configured nodes
     * @param resolver looks up names
     * @param onMove takes, on the directory's thread, each peer that got another address, with the previous one, or that cannot be
     *        resolved
     */
    public PeerDirectory(Map<NodeId, PeerAddress> peers, NameResolver resolver,
            BiConsumer<Peer, @Nullable InetSocketAddress> onMove) {
        this.own = Map.copyOf(peers);
        this.resolver = resolver;
        this.onMove = onMove;
        peers.forEach((node, configured) -> entries.put(node, new Entry(node, configured)));
    }

    /** Uses the addresses that a membership names; of others it names none, and what is configured here holds. */
    public void use(Membership members) {
        ClusterLayout layout = members.layout();
        use(members.acceptors(), layout::acceptor);
        use(members.proposers(), layout::proposer);
        use(members.learners(), layout::learner);
    }

    private void use(List<Member> members, IntFunction<NodeId> nodeOf) {
        for (Member member : members) {
            if (!member.address().isEmpty()) {
                try {
                    put(nodeOf.apply(member.id()), PeerAddress.parse(member.address()));
                } catch (IllegalArgumentException ignored) {
                    // Whatever another node told: the member stays where it was.
                }
            }
        }
    }

    /** Has a node again where it is configured here, if it is. */
    public void restore(NodeId node) {
        PeerAddress configured = own.get(node);
        if (configured == null) {
            entries.remove(node);
        } else {
            put(node, configured);
        }
    }

    /** Has a node at an address from now on. */
    public void put(NodeId node, PeerAddress address) {
        Entry before = entries.get(node);
        if (before == null || !before.configured.equals(address)) {
            entries.put(node, new Entry(node, address));
            startIfNamed();
        }
    }

    /** Sets what knows how long a peer has been silent. */
    public void setSilence(Silence newSilence) {
        this.silence = newSilence;
    }

    /** Starts to resolve names; without any there is no thread. */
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

    /** Looks up the names that need it; on the directory's thread. */
    void resolve() {
        boolean full = lookups++ % LOOKUPS_PER_FULL == 0;
        for (Entry entry : entries.values()) {
            if (!entry.literal && (full || entry.address == null || silence.nanos(entry.node) > SILENCE_NANOS)) {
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
        }
    }

    /** Returns a configured node's address; null while it is not resolved, or when there is no such node. */
    public @Nullable InetSocketAddress address(NodeId node) {
        Entry entry = entries.get(node);
        return entry == null ? null : entry.address;
    }

    /** Returns all peers, by type and id. */
    public List<Peer> peers() {
        return sorted(entries.values().stream());
    }

    /** Returns the peers that nothing can be sent to. */
    public List<Peer> missing() {
        return sorted(entries.values().stream().filter(e -> e.address == null));
    }

    private static List<Peer> sorted(Stream<Entry> some) {
        return some.map(PeerDirectory::describe).sorted(Comparator.comparing(Peer::node, BY_TYPE_AND_ID)).toList();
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
