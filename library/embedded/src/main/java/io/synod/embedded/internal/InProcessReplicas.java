package io.synod.embedded.internal;

import static io.synod.cluster.PaxosProperties.ACCEPTOR_FREE_BYTES_MIN;
import static io.synod.cluster.PaxosProperties.CAN_TRIM;
import static io.synod.cluster.PaxosProperties.CATCH_UP;
import static io.synod.cluster.PaxosProperties.LEARNER_FREE_BYTES_MIN;
import static io.synod.cluster.PaxosProperties.REPLICA_COUNT;

import io.synod.Synod;
import io.synod.cluster.ServiceCalls;
import io.synod.internal.attach.Attachment;
import io.synod.internal.read.LearnerCalls;
import io.synod.internal.read.Learners;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.Placement;
import io.synod.runtime.InProcessHost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A whole cluster of durable replicas in this process, with no socket at all, whose members can be killed, halted and
 * cut off. Members are numbered from 0. Thread-safe.
 */
public final class InProcessReplicas implements AutoCloseable {

    /** A killed member is on a side of its own while it stops, so that nobody hears its goodbye. */
    private static final int NOWHERE = -1;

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
    private final List<Place> places = new ArrayList<>();

    /** Describes the members, and starts none. */
    public InProcessReplicas(int count, Path directory, Map<String, String> properties) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put(REPLICA_COUNT.name(), Integer.toString(count));
        // Learners catch up from each other over HTTP, which this cluster lacks, so acceptors keep the whole log.
        all.put(CAN_TRIM.name(), "false");
        all.put(CATCH_UP.name(), "false");
        all.put(ACCEPTOR_FREE_BYTES_MIN.name(), "1MB");
        all.put(LEARNER_FREE_BYTES_MIN.name(), "1MB");
        all.putAll(properties);
        for (int id = 0; id < count; id++) {
            places.add(new Place(new ReplicaSettings(id, null, directory.resolve("member-" + id), all).describe(),
                    outside));
        }
    }

    private Place place(int member) {
        if (member < 0 || member >= places.size()) {
            throw new IllegalArgumentException(
                    "there is no member " + member + "; the members are 0 to " + (places.size() - 1));
        }
        return places.get(member);
    }

    /** Returns a new client that is cut off together with no member. */
    public Synod connect() {
        return connect(outside);
    }

    /** Returns a new client that is always on the same side of a partition as a member. */
    public Synod connectBeside(int member) {
        return connect(place(member).ofClients);
    }

    private Synod connect(InProcessHost host) {
        NodeDescription any = places.getFirst().description;
        List<LearnerCalls> learners = new ArrayList<>();
        for (Place place : places) {
            learners.add(new InProcessLearner("member " + place.description.id(),
                    () -> host.reaches(place.ofReplica) && !place.ofReplica.isPaused() ? place.replica : null));
        }
        return Replicas.synodOn(new Attachment(() -> Replicas.clientSettings(any),
                role -> new Placement(host, false).newClient(any, role), new Learners(List.copyOf(learners)),
                () -> {}));
    }

    /** Starts a member on what it had stored, unless it runs. */
    public synchronized void start(int member) {
        Place place = place(member);
        if (place.replica == null) {
            place.ofReplica.moveTo(place.side);
            place.replica =
                    new EmbeddedReplica(place.description, new Placement(place.ofReplica, false), ServiceCalls.plain());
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
