package io.synod.embedded.internal;

import static io.synod.cluster.property.PaxosProperties.ACCEPTOR_FREE_BYTES_MIN;
import static io.synod.cluster.property.PaxosProperties.LEARNER_FREE_BYTES_MIN;

import io.synod.Synod;
import io.synod.cluster.http.ConnectionString;
import io.synod.embedded.internal.http.InProcessPorts;
import io.synod.internal.attach.Attachment;
import io.synod.internal.remote.RemoteConnection;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.Placement;
import io.synod.protocol.NodeType;
import io.synod.runtime.transport.InProcessHost;
import io.synod.udp.address.IpLiterals;
import io.synod.udp.address.PeerAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A whole cluster of durable embedded members in this process, whose members can be killed, halted and cut off. Members
 * and clients are put together by the code that puts them together in production. Only their {@link Network} differs,
 * which has no socket at all. Members are numbered from 0. Thread-safe.
 */
public final class InProcessReplicas implements AutoCloseable {

    /** A killed member is on a side of its own while it stops, so that nobody hears its goodbye. */
    private static final int NOWHERE = -1;

    /** With this system property, clients connect by URL. The library's own tests run both ways. */
    private static final String BY_URL = "synod.testing.by-url";

    /** A member, and where it and the clients beside it are. */
    private static final class Place {

        final NodeDescription description;
        final InProcessHost ofReplica;
        final InProcessHost ofClients;
        volatile @Nullable EmbeddedReplica replica;
        int side;

        Place(NodeDescription description, InProcessHost network) {
            this.description = description;
            this.ofReplica = network.neighbour();
            this.ofClients = network.neighbour();
        }
    }

    private final InProcessHost outside = new InProcessHost();
    private final InProcessPorts ports = new InProcessPorts();
    private final List<Place> places = new ArrayList<>();
    private final AtomicInteger connected = new AtomicInteger();

    /** Describes the members, and starts none. */
    public InProcessReplicas(int count, Path directory, Map<String, String> properties) {
        Map<String, String> all = new LinkedHashMap<>();
        // A test should also run on a disk that has less room than a member asks for in production.
        all.put(ACCEPTOR_FREE_BYTES_MIN.name(), "1MB");
        all.put(LEARNER_FREE_BYTES_MIN.name(), "1MB");
        all.putAll(properties);
        // The addresses only name the members. Nothing is bound to them, and nothing is sent to them.
        String members = IntStream.range(0, count).mapToObj(id -> "127.0.0.1:" + NodeType.REPLICA.udpPort(id))
                .collect(Collectors.joining(","));
        for (int id = 0; id < count; id++) {
            places.add(new Place(new ReplicaSettings(id, members, directory.resolve("member-" + id), all)
                    .describe(IpLiterals::parse), outside));
        }
    }

    private Place place(int member) {
        if (member < 0 || member >= places.size()) {
            throw new IllegalArgumentException(
                    "there is no member " + member + "; the members are 0 to " + (places.size() - 1));
        }
        return places.get(member);
    }

    /** Returns a new client that is cut off together with no member. Such clients are spread over the members. */
    public Synod connect() {
        return connect(outside, connected.getAndIncrement() % places.size());
    }

    /** Returns a new client that is always on the same side of a partition as a member, and uses that member. */
    public Synod connectBeside(int member) {
        return connect(place(member).ofClients, member);
    }

    private Synod connect(InProcessHost host, int member) {
        NodeDescription description = place(member).description;
        if (Boolean.getBoolean(BY_URL)) {
            List<PeerAddress> hosts = IntStream.range(member, member + places.size()).mapToObj(id -> new PeerAddress(
                    "127.0.0.1", NodeType.REPLICA.udpPort(id % places.size()) + NodeType.HTTP_ABOVE_UDP)).toList();
            return Replicas.synodOn(Attachment.to(new RemoteConnection(
                    new ConnectionString(false, null, hosts, "", null),
                    null, Duration.ofNanos(Replicas.clientSettings(description).deadlineNanos()),
                    ports.dialerAt(host))), null);
        }
        return Replicas.libraryOn(description, Replicas.clientSettings(description), Placement.inProcess(host),
                () -> serving(host, member), null, () -> {});
    }

    /**
     * Returns the replica whose learner a client uses now; null if the client reaches none. An application would end
     * with its embedded member. A test goes on with its client, so the next member stands in for one that is away.
     */
    private @Nullable EmbeddedReplica serving(InProcessHost client, int member) {
        for (int next = 0; next < places.size(); next++) {
            Place place = places.get((member + next) % places.size());
            EmbeddedReplica running = place.replica;
            if (running != null && !place.ofReplica.isPaused() && client.reaches(place.ofReplica)) {
                return running;
            }
        }
        return null;
    }

    /** Starts a member on what it had stored, unless it runs. */
    public synchronized void start(int member) {
        Place place = place(member);
        if (place.replica == null) {
            place.ofReplica.moveTo(place.side);
            place.replica = EmbeddedReplica.start(place.description, Network.inProcess(place.ofReplica, ports));
        }
    }

    /** Ends a member so that it sends nothing more, unless it is down. */
    public synchronized void kill(int member) {
        Place place = place(member);
        EmbeddedReplica running = place.replica;
        place.replica = null;
        place.ofReplica.moveTo(NOWHERE - member);
        place.ofReplica.resume();
        if (running != null) {
            running.close();
        }
    }

    /** Halts a member, or lets it go on. */
    public synchronized void setPaused(int member, boolean paused) {
        if (paused) {
            place(member).ofReplica.pause();
        } else {
            place(member).ofReplica.resume();
        }
    }

    /** Cuts some members off from the others, in place of any former partition. They still reach each other. */
    public synchronized void partition(Set<Integer> cutOff) {
        cutOff.forEach(this::place);
        for (Place place : places) {
            place.side = cutOff.contains(place.description.id()) ? 1 : 0;
            place.ofClients.moveTo(place.side);
            if (place.replica != null) {
                place.ofReplica.moveTo(place.side);
            }
        }
    }

    /** Returns the member that says that it leads, among those that run and are not cut off; -1 if there is none. */
    public int leader() {
        for (Place place : places) {
            EmbeddedReplica running = place.replica;
            if (running != null && !place.ofReplica.isPaused() && outside.reaches(place.ofReplica)
                    && running.node().proposer().members().members().leads()) {
                return place.description.id();
            }
        }
        return -1;
    }

    @Override
    public synchronized void close() {
        for (int member = 0; member < places.size(); member++) {
            kill(member);
        }
    }
}
