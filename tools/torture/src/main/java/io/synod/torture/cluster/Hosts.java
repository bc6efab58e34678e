package io.synod.torture.cluster;

import io.synod.cli.cluster.ServiceName;
import io.synod.file.StoreFiles;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps track of the hosts of a tortured cluster: which host has taken the place of which founding process, which hosts
 * are down on purpose, and which have lost their logs. Whoever has taken a host down is the only one to touch its
 * stores and to bring it up again. Thread-safe.
 */
public final class Hosts implements Endpoints {

    private final OwnCluster cluster;
    private final ClusterShape shape;
    /** Maps each founding process to the process that has its place now. */
    private volatile Map<ServiceName, ServiceName> places;
    private final Set<String> forgetful = ConcurrentHashMap.newKeySet();
    private final Set<String> small = ConcurrentHashMap.newKeySet();
    private final AtomicInteger losses = new AtomicInteger();
    private final Set<ServiceName> down = new HashSet<>();
    private final Map<NodeType, Integer> lastIds = new EnumMap<>(NodeType.class);

    /** @param cluster a cluster whose members have not changed yet */
    public Hosts(OwnCluster cluster, ClusterShape shape) {
        this.cluster = cluster;
        this.shape = shape;
        Map<ServiceName, ServiceName> founders = new LinkedHashMap<>();
        for (ServiceName service : cluster.services()) {
            founders.put(service, service);
            lastIds.put(service.type(), service.id());
        }
        places = founders;
    }

    public OwnCluster cluster() {
        return cluster;
    }

    /** Returns the process that has the place of a founding process now. */
    public ServiceName inPlaceOf(ServiceName founder) {
        return places.getOrDefault(founder, founder);
    }

    /** Returns the members and the client-service, without a process that is still joining. */
    public List<ServiceName> present() {
        return List.copyOf(places.values());
    }

    /** Kills those of some processes that are not down yet, all at once, and returns them. */
    public synchronized List<ServiceName> kill(List<ServiceName> services) {
        List<ServiceName> taken = take(services);
        cluster.kill(taken);
        return taken;
    }

    /**
     * Ends those of some processes that are not down yet in good order, and returns them.
     *
     * @throws Crash if a process had to be killed
     */
    public synchronized List<ServiceName> stop(List<ServiceName> services) {
        List<ServiceName> taken = take(services);
        List<ServiceName> killed = cluster.stop(taken);
        if (!killed.isEmpty()) {
            throw new Crash(killed + " did not end when asked to, and had to be killed");
        }
        return taken;
    }

    private List<ServiceName> take(List<ServiceName> services) {
        List<ServiceName> taken =
                services.stream().filter(service -> cluster.services().contains(service) && !isDown(service)).toList();
        // Killing a process that has crashed would hide the crash.
        for (ServiceName service : taken) {
            requireRunning(service);
        }
        down.addAll(taken);
        return taken;
    }

    /** Starts processes that the caller has taken down, unless they were replaced meanwhile. */
    public synchronized void start(Collection<ServiceName> services) {
        for (ServiceName service : services) {
            if (down.remove(service) && cluster.services().contains(service)) {
                cluster.start(service);
            }
        }
    }

    /** Returns whether a process is down on purpose. */
    public synchronized boolean isDown(ServiceName service) {
        return down.contains(service);
    }

    /** @throws Crash if a process that nobody has taken down does not run */
    public synchronized void requireRunning() {
        cluster.services().stream().filter(service -> !isDown(service)).forEach(this::requireRunning);
    }

    private void requireRunning(ServiceName service) {
        if (cluster.pid(service) < 0) {
            throw new Crash(service + " ended by itself; see " + cluster.logFile(service));
        }
    }

    /**
     * Starts a process on empty directories, and lists it in the configuration. It gets an id that was never used, for
     * as long as there are such ids.
     */
    public synchronized ServiceName join(NodeType type) {
        ServiceName newcomer;
        do {
            newcomer = new ServiceName(type, lastIds.merge(type, 1, Integer::sum) % NodeType.IDS_MAX);
        } while (cluster.services().contains(newcomer));
        wipe(newcomer);
        cluster.join(newcomer);
        return newcomer;
    }

    /** Switches a removed member off for good, and gives its place to the member that has replaced it. */
    public synchronized void replaced(ServiceName former, ServiceName successor) {
        Map<ServiceName, ServiceName> next = new LinkedHashMap<>(places);
        next.replaceAll((_, present) -> present.equals(former) ? successor : present);
        places = next;
        cluster.kill(List.of(former));
        cluster.plan(former, false);
        down.remove(former);
        wipe(former);
    }

    /** Deletes all that a process has stored. The process must not run. */
    public void wipe(ServiceName service) {
        if (service.type().hosts(RoleType.ACCEPTOR)) {
            empty(cluster.acceptorStore(service));
        }
        if (service.type().hosts(RoleType.LEARNER)) {
            forgets(service);
            empty(cluster.learnerStore(service));
        }
    }

    /** Deletes what a directory holds. The directory stays, because it may be a volume. */
    public void empty(Path directory) {
        try {
            for (Path file : StoreFiles.tree(directory).reversed()) {
                if (!file.equals(directory)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Notes that a learner is about to begin from less than the whole log. */
    public void forgets(ServiceName learner) {
        forgetful.add(learner.toString());
        losses.incrementAndGet();
    }

    /** Notes whether a learner is told to keep less than the whole log. */
    public void keepsLess(ServiceName learner, boolean isSmall) {
        if (isSmall) {
            small.add(learner.toString());
        } else {
            small.remove(learner.toString());
        }
        forgets(learner);
    }

    @Override
    public boolean mayDrop(String reader) {
        return small.contains(reader);
    }

    @Override
    public int losses() {
        return losses.get();
    }

    @Override
    public boolean mayLackBeginning(String reader) {
        return forgetful.contains(reader);
    }

    @Override
    public ClusterShape shape() {
        return shape;
    }

    @Override
    public Path clusterFile() {
        return cluster.clusterFile();
    }

    @Override
    public List<Entrance> writers() {
        return shape == ClusterShape.EMBEDDED ? List.of()
                : entrances(type -> type == NodeType.CLIENT || type == NodeType.REPLICA);
    }

    @Override
    public List<Entrance> readers() {
        return entrances(type -> type == NodeType.LEARNER || type == NodeType.REPLICA);
    }

    private List<Entrance> entrances(Predicate<NodeType> wanted) {
        return present().stream().filter(service -> wanted.test(service.type()))
                .map(service -> new Entrance(service.toString(), cluster.httpPort(service))).toList();
    }

    @Override
    public List<Path> stores() {
        return Stream.concat(hosting(RoleType.ACCEPTOR).map(cluster::acceptorStore),
                hosting(RoleType.LEARNER).map(cluster::learnerStore)).toList();
    }

    /** The learner of a client-service stores nothing. */
    private Stream<ServiceName> hosting(RoleType role) {
        return present().stream().filter(service -> service.type() != NodeType.CLIENT && service.type().hosts(role));
    }

    @Override
    public List<Path> applications() {
        return shape != ClusterShape.EMBEDDED ? List.of()
                : present().stream().map(member -> Layout.Applications.socket(cluster.directory(), member)).toList();
    }
}
