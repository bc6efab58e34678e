package io.synod.node;

import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_CLIENTS_MAX;
import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_STORAGE;
import static io.synod.cluster.property.PaxosProperties.HTTP_BUNDLE;
import static io.synod.cluster.property.PaxosProperties.LEARNER_STORAGE;
import static io.synod.cluster.property.PaxosProperties.MAILBOX_TASKS_MAX;

import io.synod.cluster.SpokenLevels;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.key.KeyFollower;
import io.synod.cluster.key.KeySource;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.cluster.property.StorageKind;
import io.synod.logging.Logger;
import io.synod.node.acceptor.AcceptorPart;
import io.synod.node.client.ClientPart;
import io.synod.node.client.RemoteLearners;
import io.synod.node.client.RemoteTables;
import io.synod.node.learner.HoldingSurvey;
import io.synod.node.learner.LearnerHost;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.storage.LearnerStart;
import io.synod.node.newlog.EndedLogNotes;
import io.synod.node.newlog.NewLogs;
import io.synod.node.part.ClusterClock;
import io.synod.node.part.HttpTokens;
import io.synod.node.part.NodeCore;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.NodeIdentity;
import io.synod.node.part.Placement;
import io.synod.node.part.RolePart;
import io.synod.node.part.UdpBindException;
import io.synod.node.proposer.ProposerPart;
import io.synod.node.sharing.Sharing;
import io.synod.node.status.NodeViews;
import io.synod.node.status.RoleProbe;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.role.Role;
import io.synod.runtime.Node;
import io.synod.runtime.OutputSink;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.storage.MemoryStorage;
import io.synod.runtime.storage.StorageEngine;
import io.synod.runtime.thread.Scheduler;
import io.synod.runtime.thread.Threads;
import io.synod.runtime.transport.Transport;
import io.synod.storage.CommitTimes;
import io.synod.storage.DiskProbe;
import io.synod.storage.StoreUnusableException;
import io.synod.udp.UdpEndpoint;
import io.synod.udp.UdpTransport;
import io.synod.udp.address.IpLiterals;
import io.synod.udp.address.NameResolver;
import io.synod.udp.address.PeerDirectory;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node with the roles that its properties name: its stores, its socket and its loop. It needs no framework and opens
 * no HTTP port; a service puts HTTP in front of the parts that this class hands out. Several nodes may run in one JVM.
 *
 * <pre>{@code
 * try (ServerNode node = ServerNode.start(Map.of("paxos.role", "replica", "paxos.cluster.replica-count", "1"))) {
 *     DeliveredLog log = node.learner().log();
 * }
 * }</pre>
 *
 * A node runs once. To restart it, close it and start another with the same properties. Thread-safe.
 */
public final class ServerNode implements AutoCloseable {

    private static final Logger log = Logger.of(ServerNode.class);

    /** A node must know every client that its acceptor sends to, and also the clients that only submit or ask. */
    private static final int CLIENTS_PER_REGISTERED = 4;
    private static final long STOP_SECONDS_MAX = 5;

    private final NodeCore core;
    private final UdpTransport transport;
    private final StorageEngine storage;
    private final List<RolePart> parts = new ArrayList<>();
    private final Map<RoleType, DiskProbe> disks = new EnumMap<>(RoleType.class);
    private final NodeViews views;
    private final ClusterClock clock;
    private final HealthWatch health;
    private final Sharing sharing;
    private final DropLog dropLog;
    private final NodeScrub scrub = new NodeScrub(this);
    private final GracefulShutdown shutdown;
    /** The actions that close the stores, in the reverse order of opening. */
    private final Deque<Runnable> stores;
    /** Whether this class runs the loop, and so must wait for its end. */
    private volatile boolean runsLoop;

    private ServerNode(NodeDescription description, UdpTransport transport, Placement placement, ServiceCalls calls,
            Deque<Runnable> stores) throws IOException {
        this.transport = transport;
        this.stores = stores;
        NodeIdentity identity = new NodeIdentity(description);

        // Streams and lambdas are slow at their first use, so the start of a node prefers loops.
        Consumer<Runnable> closeLater = stores::push;
        // No operator's command reaches a node that is alone, so its application must hear of the damage at once.
        boolean outlivesDamage = description.role() == NodeType.REPLICA && !placement.isAlone();
        if (description.role() == NodeType.REPLICA
                && description.properties().get(LEARNER_STORAGE) == StorageKind.DURABLE) {
            LearnerStart.convert(description.learnerDirectory(), description.cluster().name(), description.id());
        }
        var acceptor = !description.has(RoleType.ACCEPTOR) ? null
                : AcceptorPart.recover(description, identity, outlivesDamage, closeLater);
        var proposer = description.has(RoleType.PROPOSER) ? ProposerPart.newRole(description, identity) : null;
        var learner =
                description.has(RoleType.LEARNER) ? LearnerPart.recover(description, identity, closeLater) : null;
        var client = description.has(RoleType.CLIENT) ? ClientPart.newRole(description, identity) : null;
        List<Role> roles = present(acceptor == null ? null : acceptor.role(), proposer,
                learner == null ? null : learner.role(), client);
        this.storage = acceptor == null ? new MemoryStorage() : acceptor.store();

        EndedLogNotes notes = EndedLogNotes.of(description);
        List<OutputSink> sinks = new ArrayList<>(List.of(notes));
        Transport carrier = description.role() == NodeType.REPLICA
                ? placement.host().attach(identity.nodeId(), placement.hasSockets() ? transport : null)
                : transport;
        LoggedCommits commits = new LoggedCommits(storage, System::nanoTime);
        Node node = new Node(settings(description, identity), roles, commits,
                OutputSink.toAll(sinks), carrier, identity.secureRandom());
        notes.replayTo(node);
        EventLoop loop =
                new EventLoop(node, carrier, System::nanoTime, description.properties().get(MAILBOX_TASKS_MAX));
        CommitTimes commitTimes = new CommitTimes();
        commits.attach(loop, commitTimes);
        transport.peers().setSilence(peer -> node.silentNanos(peer, System.nanoTime()));
        this.core = new NodeCore(description, identity, node, loop,
                new KeyFollower(description.keys(), node, loop, new KeyLog()), placement);

        if (acceptor != null) {
            parts.add(AcceptorPart.of(core, acceptor, commitTimes));
        }
        LearnerPart learnerPart = learner == null ? null : new LearnerPart(LearnerHost.of(core, calls), learner);
        if (proposer != null) {
            HoldingSurvey survey = new HoldingSurvey(core, calls, learnerPart);
            parts.add(ProposerPart.of(core, proposer, transport.peers(), survey::ask));
        }
        if (learnerPart != null) {
            parts.add(learnerPart);
        }
        if (client != null) {
            parts.add(ClientPart.of(description, node, loop, client, new RemoteLearners(core, calls, null)));
        }
        List<RoleProbe<?>> probes = new ArrayList<>();
        for (RolePart part : parts) {
            sinks.add(part.outputs());
            probes.add(part.probe());
        }
        if (acceptor != null && description.properties().get(ACCEPTOR_STORAGE) == StorageKind.DURABLE) {
            disks.put(RoleType.ACCEPTOR, new DiskProbe(description.acceptorDirectory()));
        }
        if (learner != null && learner.storage().configuration().isDurable()) {
            disks.put(RoleType.LEARNER, new DiskProbe(description.learnerDirectory()));
        }
        this.views = new NodeViews(loop, node, probes);
        this.clock = learnerPart == null ? new ClusterClock(Scheduler.SYSTEM) : learnerPart.log().clock();
        this.health = new HealthWatch(this, calls);
        this.sharing = newSharing(core, learnerPart, calls);
        this.dropLog = new DropLog(node, transport.endpoint());
        this.shutdown = new GracefulShutdown(loop, roles);
    }

    private static Sharing newSharing(NodeCore core, @Nullable LearnerPart learner, ServiceCalls calls) {
        if (learner != null) {
            return Sharing.of(learner);
        }
        return core.description().has(RoleType.CLIENT) ? RemoteTables.newSharing(new RemoteLearners(core, calls, null))
                : new Sharing();
    }

    private static List<Role> present(@Nullable Role... roles) {
        List<Role> present = new ArrayList<>();
        for (Role role : roles) {
            if (role != null) {
                present.add(role);
            }
        }
        return present;
    }

    /**
     * Opens a node's stores, binds its socket and starts its loop. The node calls other learners over plain HTTP, with
     * the token of {@code paxos.security.http-token-file} if that is set.
     *
     * @param properties the properties under {@code paxos}, by their names
     * @throws ConfigurationException if a property is unknown or wrong
     * @throws StoreUnusableException if a store is in use, damaged, or another node's
     * @throws UdpBindException if the socket cannot be bound
     */
    public static ServerNode start(Map<String, String> properties) {
        NodeDescription description = NodeDescription.of(PropertyValues.of(properties));
        String bundle = description.properties().find(HTTP_BUNDLE);
        if (bundle != null) {
            throw HTTP_BUNDLE.refuse(bundle, "only a service has SSL bundles");
        }
        return start(description, Placement.withSockets(),
                new ServiceCalls(HttpTokens.ownFile(description.properties()), null));
    }

    /**
     * As {@link #start(Map)}, in any place. Only a replica can do without a socket.
     *
     * @param calls how the node calls other learners
     */
    public static ServerNode start(NodeDescription description, Placement placement, ServiceCalls calls) {
        // The system's resolver changes the JVM's cache times for names. A node without sockets needs no resolver.
        PeerDirectory peers = placement.hasSockets() ? peers(description) : peers(description, IpLiterals::parse);
        UdpTransport transport = new UdpTransport(new UdpEndpoint(description.udp()), peers);
        ServerNode node = null;
        boolean started = false;
        try {
            // The socket comes first, so that a start under a wrong id leaves no stores of that id behind.
            if (placement.hasSockets()) {
                transport.endpoint().open();
            }
            node = open(description, transport, placement, calls);
            node.loop().start("paxos-loop");
            node.runsLoop = true;
            node.loopStarted();
            started = true;
            return node;
        } catch (IOException e) {
            throw new UdpBindException(description.udp().bind(), e);
        } finally {
            if (node == null) {
                transport.close();
            } else if (!started) {
                node.close();
            }
        }
    }

    /**
     * Opens a node's stores, for a caller that carries the datagrams in its own way. That caller binds the socket, runs
     * {@link #loop}, and then calls {@link #loopStarted}; at the end it calls {@link #loopStops}, ends the loop, and
     * closes the node. If this method throws, no store stays open.
     *
     * @param calls how the node calls other learners
     * @throws ConfigurationException if a property is wrong
     * @throws StoreUnusableException if a store is in use, damaged, or another node's
     */
    public static ServerNode open(NodeDescription description, UdpTransport transport, ServiceCalls calls) {
        return open(description, transport, Placement.withSockets(), calls);
    }

    private static ServerNode open(NodeDescription description, UdpTransport transport, Placement placement,
            ServiceCalls calls) {
        Deque<Runnable> stores = new ArrayDeque<>();
        try {
            return new ServerNode(description, transport, placement, calls, stores);
        } catch (IOException e) {
            stores.forEach(Runnable::run);
            throw new StoreUnusableException("the store in " + description.learnerDirectory() + " cannot be used: " + e,
                    e);
        } catch (RuntimeException | Error e) {
            stores.forEach(Runnable::run);
            throw e;
        }
    }

    /** Returns the directory in which a node looks up its peers' addresses. It logs peers that go missing or move. */
    public static PeerDirectory peers(NodeDescription description) {
        return peers(description, NameResolver.system());
    }

    private static PeerDirectory peers(NodeDescription description, NameResolver resolver) {
        return new PeerDirectory(description.cluster().addresses(), resolver, (peer, before) -> {
            if (peer.address() == null) {
                log.warn("{} is missing: {}", peer.node(), peer.problem());
            } else if (before != null) {
                log.info("{} ({}) has moved from {} to {}", peer.node(), peer.configured(), before, peer.address());
            }
        });
    }

    private static NodeSettings settings(NodeDescription description, NodeIdentity identity) {
        NodeSettings.Bounds usual = description.buffers().fit(NodeSettings.Bounds.DEFAULT);
        int clientsMax = CLIENTS_PER_REGISTERED * description.properties().get(ACCEPTOR_CLIENTS_MAX);
        KeySource keys = description.keys();
        return NodeSettings.of(description.role(), identity.nodeId().id(), identity.incarnation(),
                description.clusterId(), description.layout(), description.datagramBytesMax())
                .withBounds(usual.withClientsMax(Math.max(usual.clientsMax(), clientsMax)))
                .withQuorums(description.quorums())
                .withLevels(SpokenLevels.ofThisProcess())
                .withKeys(keys == null ? null : keys.ring())
                .withContinuation(description.continuation());
    }

    /** Starts the threads beside the loop, and logs the node's identity and any problems of its surroundings. */
    public void loopStarted() {
        loop().whenEnded(() -> {
            Throwable failure = loop().failure();
            if (failure != null) {
                log.error("The loop at UDP {} has failed: the node no longer takes part in the cluster",
                        core.description().udp().bind(), failure);
            }
        });
        core.keys().start();
        health.start();
        for (DiskProbe disk : disks.values()) {
            disk.start();
        }
        if (!disks.isEmpty()) {
            scrub.start();
        }
        for (RolePart part : parts) {
            part.start();
        }
        if (placement().hasSockets()) {
            transport.peers().start();
            dropLog.start();
            StartLog.write(core, transport);
        }
    }

    /**
     * Prepares the node's stop, so that writers need not wait for it: a leader hands over, and learners are told to
     * take their batches elsewhere. The node goes on serving calls. Call this first of all when the node is to stop,
     * and not on the loop's thread. The call usually takes a few round trips, and at most 2 s.
     */
    public void leave() {
        Threads.despiteInterrupt(shutdown);
    }

    /**
     * Ends the threads beside the loop, and tells readers that the log ends. The threads need the loop, so they end
     * before the loop does.
     */
    public void loopStops() {
        health.stop();
        scrub.stop();
        parts.forEach(RolePart::stop);
        disks.values().forEach(DiskProbe::close);
        dropLog.close();
        core.keys().close();
    }

    /**
     * Stops the node in good order, and closes its socket and stores. It waits up to 5 s for a loop that {@link #start}
     * started. Closing a node again does nothing.
     */
    @Override
    public synchronized void close() {
        Threads.despiteInterrupt(this::stop);
    }

    private void stop() {
        loopStops();
        loop().stop();
        try {
            if (runsLoop && !loop().awaitEnd(TimeUnit.SECONDS.toNanos(STOP_SECONDS_MAX))) {
                log.warn("The loop did not stop within {} s; its socket is closed anyway", STOP_SECONDS_MAX);
            }
        } catch (InterruptedException ignored) {
            Thread.currentThread().interrupt();
        }
        transport.close();
        loop().awaitThreads();
        while (!stores.isEmpty()) {
            stores.pop().run();
        }
        Threads.endIdleWorkers();
    }

    /** @throws IllegalStateException if this node has no acceptor */
    public AcceptorPart acceptor() {
        return part(AcceptorPart.class);
    }

    /** @throws IllegalStateException if this node has no proposer */
    public ProposerPart proposer() {
        return part(ProposerPart.class);
    }

    /** @throws IllegalStateException if this node has no learner */
    public LearnerPart learner() {
        return part(LearnerPart.class);
    }

    /** @throws IllegalStateException if this node is no client */
    public ClientPart client() {
        return part(ClientPart.class);
    }

    private <P extends RolePart> P part(Class<P> type) {
        for (RolePart part : parts) {
            if (type.isInstance(part)) {
                return type.cast(part);
            }
        }
        throw new IllegalStateException(core.identity().nodeId() + " has no " + type.getSimpleName());
    }

    /** Where the node is, and so where clients of this process that reach a replica in memory must be. */
    public Placement placement() {
        return core.placement();
    }

    /** Returns the pools of what the callers of this node share. */
    public Sharing sharing() {
        return sharing;
    }

    /** Returns a new object that takes this node into a new log. */
    public NewLogs newLogs() {
        return new NewLogs(core, core.description().has(RoleType.LEARNER) ? learner().copies() : null);
    }

    /** Returns what this node knows of the log's time. */
    public ClusterClock clock() {
        return clock;
    }

    public HealthWatch health() {
        return health;
    }

    public NodeScrub scrub() {
        return scrub;
    }

    public NodeCore core() {
        return core;
    }

    public EventLoop loop() {
        return core.loop();
    }

    public UdpTransport transport() {
        return transport;
    }

    /** The store that the node's commits go to: the acceptor's, or else memory. */
    public StorageEngine storage() {
        return storage;
    }

    /** Returns how many milliseconds ago the disk of a role's store last synced; null without such a disk. */
    public @Nullable Long syncAgeMillis(RoleType role) {
        DiskProbe disk = disks.get(role);
        return disk == null ? null : disk.syncAgeMillis();
    }

    /** The newest views of the node's roles. */
    public NodeViews views() {
        return views;
    }
}
