package io.synod.cli.cluster;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClusterAddresses;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.ClusterTiming;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.Ranges;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.membership.Continuation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a local cluster consists of. It is kept as {@code cluster.properties} in the data directory, which the services
 * read as configuration: {@code paxos.} properties say who belongs to the cluster and where each is, {@code synod.}
 * properties are the launcher's own.
 *
 * @param name the cluster's name; datagrams of a cluster of another name are ignored
 * @param acceptors how many acceptors; 0 with replicas
 * @param proposers how many proposers; 0 with replicas
 * @param learners how many learners; 0 with replicas
 * @param replicas how many replicas; 0 without
 * @param portOffset what is added to every usual port
 * @param trimmer the id of the only learner (or replica) that asks for trims; {@link #NO_TRIMMER} for none, null for
 *     all
 * @param quorums the acceptors' quorums, which services and commands must agree on
 * @param timing the times that they must agree on
 * @param memory whether acceptors and learners remember only in memory
 * @param sealed whether datagrams are sealed with the keys in the data directory
 * @param continuation what the log takes over from former ones; null for nothing
 * @param formingLevel the protocol level at which the log is formed; null for the default
 * @param free ids below those numbers that nobody has, as those of members that were removed
 */
public record ClusterPlan(String name, int acceptors, int proposers, int learners, int replicas, int portOffset,
        @Nullable Integer trimmer, Quorums quorums, ClusterTiming timing, boolean memory, boolean sealed,
        @Nullable Continuation continuation, @Nullable Integer formingLevel, Set<ServiceName> free) {

    public static final int NO_TRIMMER = -1;
    public static final String HOST = "127.0.0.1";
    /** The client-service that {@code up} starts. Where its id is free, replica 0 answers at its HTTP port. */
    public static final ServiceName CLIENT_SERVICE = new ServiceName(NodeType.CLIENT, 0);

    private static final String CLUSTER = "paxos.cluster.";
    private static final String CONTINUES = CLUSTER + "continues";
    private static final String FORMING_LEVEL = CLUSTER + "forming-level";
    private static final String QUORUM = "paxos.quorum.";
    private static final String STORAGE = "paxos.acceptor.storage";
    private static final String LEARNER_STORAGE = "paxos.learner.storage";
    private static final String KEY_FILE = "paxos.security.key-file";
    private static final String PORT_OFFSET = "synod.port-offset";
    private static final String TRIMMER = "synod.trimmer";
    private static final String CAN_TRIM = "paxos.learner.can-trim";
    private static final String CLIENT_HTTP = "synod.http.client-0";
    private static final int PORT_MAX = 65_535;

    /** Refuses what cannot be. */
    public ClusterPlan {
        free = Set.copyOf(free);
        if (replicas > 0) {
            Ranges.within("--replicas", replicas, 1, Quorums.ACCEPTORS_MAX);
        } else {
            Ranges.within("--acceptors", acceptors, 1, Quorums.ACCEPTORS_MAX);
            Ranges.within("--proposers", proposers, 1, NodeType.IDS_MAX);
            Ranges.within("--learners", learners, 1, NodeType.IDS_MAX);
        }
        int highest = NodeType.CLIENT.httpPort(NodeType.IDS_MAX - 1);
        Ranges.within("--port-offset", portOffset, 1_024 - NodeType.REPLICA.udpPort(0), PORT_MAX - highest);
        if (trimmer != null) {
            Ranges.within("--trimmer", trimmer, NO_TRIMMER, (replicas > 0 ? replicas : learners) - 1);
        }
    }

    /** A plan with every id up to those numbers, of a log that begins with instance 1. */
    public ClusterPlan(String name, int acceptors, int proposers, int learners, int replicas, int portOffset,
            @Nullable Integer trimmer, Quorums quorums, ClusterTiming timing, boolean memory, boolean sealed) {
        this(name, acceptors, proposers, learners, replicas, portOffset, trimmer, quorums, timing, memory, sealed,
                null, null, Set.of());
    }

    /** Returns the same for a cluster of a name, whose new log continues a former one at a protocol level. */
    public ClusterPlan continuing(String newName, Continuation former, int level) {
        return new ClusterPlan(newName, acceptors, proposers, learners, replicas, portOffset, trimmer, quorums, timing,
                memory, sealed, former, level, free);
    }

    /** Returns the same with one more process, or with one less. */
    public ClusterPlan changed(ServiceName service, boolean present, Quorums newQuorums) {
        Set<ServiceName> nobody = new TreeSet<>(free);
        for (int id = count(service.type()); id < service.id(); id++) {
            nobody.add(new ServiceName(service.type(), id));
        }
        if (present) {
            nobody.remove(service);
        } else {
            nobody.add(service);
        }
        return new ClusterPlan(name, most(NodeType.ACCEPTOR, service), most(NodeType.PROPOSER, service),
                most(NodeType.LEARNER, service), most(NodeType.REPLICA, service), portOffset, trimmer, newQuorums,
                timing,
                memory, sealed, continuation, formingLevel, nobody);
    }

    private int most(NodeType type, ServiceName service) {
        return service.type() == type ? Math.max(count(type), service.id() + 1) : count(type);
    }

    /** A sealed plan with majorities for quorums and the usual times. */
    public ClusterPlan(String name, int acceptors, int proposers, int learners, int replicas, int portOffset,
            @Nullable Integer trimmer, boolean memory) {
        this(name, acceptors, proposers, learners, replicas, portOffset, trimmer,
                quorums(replicas > 0 ? replicas : acceptors, null, null), ClusterTiming.USUAL, memory, true);
    }

    /** Returns quorums over so many acceptors; one that is not given is a majority. */
    public static Quorums quorums(int acceptors, @Nullable Integer phase1, @Nullable Integer phase2) {
        Ranges.within("--acceptors", acceptors, 1, Quorums.ACCEPTORS_MAX);
        Quorums majority = Quorums.majority(acceptors);
        try {
            return new Quorums(acceptors, phase1 == null ? majority.phase1() : phase1,
                    phase2 == null ? majority.phase2() : phase2);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    /** How many of a type are configured; clients are not, and count 1: the one that {@code up} starts. */
    public int count(NodeType type) {
        return switch (type) {
            case REPLICA -> replicas;
            case ACCEPTOR -> acceptors;
            case PROPOSER -> proposers;
            case LEARNER -> learners;
            case CLIENT -> 1;
        };
    }

    /** Returns all processes of the cluster, in the order of the table. */
    public List<ServiceName> services() {
        List<ServiceName> services = new ArrayList<>();
        for (NodeType type : ServiceName.TYPES) {
            for (int id = 0; id < count(type); id++) {
                if (!free.contains(new ServiceName(type, id))) {
                    services.add(new ServiceName(type, id));
                }
            }
        }
        return services;
    }

    /** Returns whether a client-service belongs to the cluster. A cluster that began as one replica has none. */
    public boolean hasClientService() {
        return !free.contains(CLIENT_SERVICE);
    }

    public int udpPort(ServiceName service) {
        return service.type().udpPort(service.id()) + portOffset;
    }

    public int httpPort(ServiceName service) {
        return service.type().httpPort(service.id()) + portOffset;
    }

    /** Returns all ports at which a process answers HTTP. */
    List<Integer> httpPorts(ServiceName service) {
        return !hasClientService() && service.equals(new ServiceName(NodeType.REPLICA, 0))
                ? List.of(httpPort(service), httpPort(CLIENT_SERVICE))
                : List.of(httpPort(service));
    }

    /** Returns whether a process is the only one that asks for trims. */
    public boolean isTrimmer(ServiceName service) {
        NodeType type = replicas > 0 ? NodeType.REPLICA : NodeType.LEARNER;
        return trimmer != null && service.type() == type && service.id() == trimmer;
    }

    /** Returns the lines of {@code cluster.properties}. */
    public List<String> toLines() {
        List<String> lines = new ArrayList<>();
        lines.add(
                "# Written by synod. Its services and commands read this file; a running cluster does not"
                        + " see changes.");
        lines.add(CLUSTER + "name=" + name);
        for (NodeType type : ServiceName.TYPES) {
            if (type != NodeType.CLIENT && count(type) > 0) {
                lines.add(CLUSTER + type.label() + "s=" + IntStream.range(0, count(type))
                        .mapToObj(id -> new ServiceName(type, id))
                        .map(service -> free.contains(service) ? ClusterAddresses.FREE : HOST + ":" + udpPort(service))
                        .collect(Collectors.joining(",")));
            }
        }
        if (continuation != null) {
            lines.add(CONTINUES + "=" + continuation);
        }
        // The oldest level is the default for a log that continues another.
        if (formingLevel != null && (continuation == null || formingLevel > Levels.OLDEST)) {
            lines.add(FORMING_LEVEL + "=" + formingLevel);
        }
        lines.add(QUORUM + "phase1=" + quorums.phase1());
        lines.add(QUORUM + "phase2=" + quorums.phase2());
        lines.addAll(timing.toLines());
        lines.add(STORAGE + "=" + (memory ? "memory" : "durable"));
        lines.add(LEARNER_STORAGE + "=" + (memory ? "memory" : "durable"));
        if (sealed) {
            // The one for clients, since commands read this; services are given theirs on their command lines.
            lines.add(KEY_FILE + "=" + DataDirectory.CLIENT_KEYS);
        }
        lines.add(PORT_OFFSET + "=" + portOffset);
        if (!hasClientService()) {
            lines.add(CLIENT_HTTP + "=" + HOST + ":" + httpPort(new ServiceName(NodeType.REPLICA, 0)));
        }
        if (trimmer != null) {
            lines.add(TRIMMER + "=" + trimmer);
            // The one that may is told so on its command line.
            lines.add(CAN_TRIM + "=false");
        }
        return lines;
    }

    /**
     * Reads what {@link #toLines} wrote.
     *
     * @throws ConfigurationException if a value is missing or wrong
     */
    static ClusterPlan of(ClusterFile file) {
        ClusterAddresses cluster = file.addresses();
        ClusterLayout layout = cluster.layout();
        boolean replicas = layout.replicas();
        Integer portOffset = file.number(PORT_OFFSET);
        if (portOffset == null) {
            throw new ConfigurationException(PORT_OFFSET, null, "this file was not written by 'synod up'");
        }
        // Throws where only a service knows it: who writes the file again would lose it.
        var _ = file.property(CONTINUES);
        String storage = file.property(STORAGE);
        return new ClusterPlan(cluster.name(), replicas ? 0 : layout.acceptors(),
                replicas ? 0 : layout.proposers(), replicas ? 0 : layout.learners(),
                replicas ? layout.acceptors() : 0, portOffset, file.number(TRIMMER),
                file.quorums(), file.timing(),
                storage == null || storage.equals("memory"),
                file.property(KEY_FILE) != null, file.continuation(), file.number(FORMING_LEVEL),
                free(file));
    }

    /**
     * Returns a sealed and durable plan of some members, with the usual times. As with {@code up}, a lone replica 0
     * serves clients itself.
     */
    public static ClusterPlan of(String name, Set<ServiceName> members, Quorums quorums, int portOffset) {
        ToIntFunction<NodeType> count = type -> members.stream().filter(member -> member.type() == type)
                .mapToInt(member -> member.id() + 1).max().orElse(0);
        Set<ServiceName> free = new TreeSet<>();
        for (NodeType type : ServiceName.TYPES) {
            IntStream.range(0, count.applyAsInt(type)).mapToObj(id -> new ServiceName(type, id))
                    .filter(service -> !members.contains(service)).forEach(free::add);
        }
        if (count.applyAsInt(NodeType.REPLICA) == 1) {
            free.add(CLIENT_SERVICE);
        }
        return new ClusterPlan(name, count.applyAsInt(NodeType.ACCEPTOR), count.applyAsInt(NodeType.PROPOSER),
                count.applyAsInt(NodeType.LEARNER), count.applyAsInt(NodeType.REPLICA), portOffset, null, quorums,
                ClusterTiming.USUAL, false, true, null, null, free);
    }

    private static Set<ServiceName> free(ClusterFile file) {
        ClusterAddresses cluster = file.addresses();
        Set<ServiceName> free = new TreeSet<>();
        if (cluster.layout().replicas() && file.property(CLIENT_HTTP) != null) {
            free.add(CLIENT_SERVICE);
        }
        for (NodeType type : ServiceName.TYPES) {
            for (int id = 0; id < cluster.layout().count(type); id++) {
                if (!cluster.addresses().containsKey(NodeId.of(type, id))) {
                    free.add(new ServiceName(type, id));
                }
            }
        }
        return free;
    }
}
