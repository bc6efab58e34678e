package io.synod.cli.cluster;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClusterFile;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the processes of a cluster say of themselves at a moment.
 *
 * @param services in the order of the table
 * @param quorums how many acceptors must vote
 * @param former those that run though they are no members any more
 */
record ClusterState(List<ServiceState> services, Quorums quorums, List<ServiceName> former) {

    /** Sorts out who belongs to the cluster, as the process says that knows its newest members. */
    static ClusterState of(List<ServiceState> all, Quorums configured) {
        ServiceState informed = all.stream().filter(service -> service.membership() > 0)
                .max(Comparator.comparingInt(ServiceState::membership)).orElse(null);
        if (informed == null) {
            return new ClusterState(all, configured, List.of());
        }
        List<ServiceState> members = all.stream().filter(service -> informed.isMember(service.name())).toList();
        return new ClusterState(members, informed.quorums(configured),
                all.stream().filter(service -> service.runs() && !members.contains(service)).map(ServiceState::name)
                        .toList());
    }

    /** Asks all processes that were started here or are planned. */
    static ClusterState read(DataDirectory data, ClusterPlan plan, LocalServices http) {
        TreeSet<ServiceName> names = new TreeSet<>(plan.services());
        names.addAll(data.started());
        List<Supplier<ServiceState>> asked = new ArrayList<>();
        for (ServiceName name : names) {
            ServiceProcess process = data.living(name);
            asked.add(() -> process == null ? ServiceState.of(name, null, false, null)
                    : http.state(plan.httpPort(name), (ready, view) -> ServiceState.of(name, process, ready, view)));
        }
        return of(atOnce(asked), plan.quorums());
    }

    /** Asks all that a file names, wherever they run. */
    static ClusterState read(ClusterFile cluster, LocalServices http) {
        TreeMap<ServiceName, NodeId> nodes = new TreeMap<>();
        cluster.addresses().addresses().keySet()
                .forEach(node -> nodes.put(new ServiceName(node.type(), node.id()), node));
        List<Supplier<ServiceState>> asked = new ArrayList<>();
        nodes.forEach((name, node) -> asked.add(
                () -> http.state(cluster.http(node), (ready, view) -> ServiceState.elsewhere(name, ready, view))));
        return of(atOnce(asked), cluster.quorums());
    }

    /** Asks side by side, so that those that do not answer cost the time of one. */
    private static List<ServiceState> atOnce(List<Supplier<ServiceState>> asked) {
        List<ServiceState> states = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<ServiceState>> answers = new ArrayList<>();
            asked.forEach(question -> answers.add(threads.submit(question::get)));
            for (Future<ServiceState> answer : answers) {
                states.add(answer.get());
            }
            return states;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException(e);
        } catch (InterruptedException _) {
            throw LocalCluster.interrupted();
        }
    }

    /** Returns the process that leads: of several that say so, as for a moment after a pause, the last elected; null if none does. */
    @Nullable
    ServiceState leader() {
        return services.stream().filter(ServiceState::isLeader).max(Comparator.comparingLong(ServiceState::round))
                .orElse(null);
    }

    /** Returns the processes with a role other than a client's. */
    List<ServiceState> with(RoleType role) {
        return services.stream().filter(service -> service.hosts(role)).toList();
    }

    /** Returns whether a proposer leads and takes values, and enough acceptors vote and have room for them. */
    boolean takesValues() {
        ServiceState leader = leader();
        return leader != null && leader.leads() && !leader.refusesForRoom()
                && with(RoleType.ACCEPTOR).stream().filter(ServiceState::votes).count() >= quorums.phase2();
    }

    /**
     * Whether so many acceptors lost what they knew that the others can neither decide nor bring them back. One that does not answer counts
     * as one that has everything.
     */
    boolean isQuorumLost() {
        List<ServiceState> acceptors = with(RoleType.ACCEPTOR);
        long intact = acceptors.stream().filter(acceptor -> !acceptor.hasLostData()).count();
        // Who leads needs no promises from the present members, and can still replace one.
        return intact < (leader() == null ? neededToGoOn() : quorums.phase2());
    }

    /** So many acceptors with their data choose a leader, decide, and bring back one that lost it. */
    int neededToGoOn() {
        return Math.max(quorums.phase1(), quorums.phase2());
    }

    /**
     * Sees that the programs here can work with what runs. Later versions find that out by themselves, by their datagrams.
     *
     * @throws CommandFailure if a process names no protocol level, as in commit 19f5f1d
     */
    void requireKnownProtocol() {
        services.stream().filter(ServiceState::namesNoProtocol).findFirst().ifPresent(service -> {
            throw new CommandFailure(ExitStatus.REFUSED, service.name()
                    + " runs an earlier version of Synod, which this one cannot work with:"
                    + " end the whole cluster by ./synod stop, then ./synod up continues with its data");
        });
    }

    boolean anyRuns() {
        return services.stream().anyMatch(ServiceState::runs);
    }

    /** Returns whether all run and do what they are there for, under a leader. */
    boolean isHealthy() {
        return takesValues() && services.stream().allMatch(ServiceState::isHealthy);
    }

    /** Returns the last instance that anyone knows to be decided. */
    long decided() {
        return services.stream().mapToLong(ServiceState::instance).max().orElse(0);
    }

    /** Returns the proposer that a process takes for the leader; -1 if that one does not say that it leads. */
    int leaderOf(ServiceState service) {
        ServiceState leader = leader();
        return leader != null && leader.name().id() == service.leader() ? leader.name().id() : -1;
    }

    /** What should be said beside the table, a sentence each. */
    List<String> notes() {
        List<String> notes = new ArrayList<>(new ClusterNotes(services).lines());
        former.forEach(service -> notes.add(service + " is no member of the cluster: ./synod stop " + service.type()
                + " "
                + service.id() + " ends it, ./synod members add " + service.type() + " " + service.id() + " adds it"));
        return notes;
    }

    /** Prints a line for each process, and below the table what is wrong with any. */
    void print(PrintWriter out) {
        long decided = decided();
        TextTable table = new TextTable("ROLE", "ID", "PID", "STATE", "LEADER", "INSTANCE", "STORED", "TRIMMED", "LAG");
        for (ServiceState service : services) {
            ServiceProcess process = service.process();
            table.row(service.name().type(), service.name().id(), process == null ? "-" : process.pid(), service.word(),
                    orDash(leaderOf(service)), orDash(service.instance()), orDash(service.stored()),
                    orDash(service.trimmed()), orDash(service.lag(decided)));
        }
        table.print(out);
        notes().forEach(out::println);
        out.flush();
    }

    private static String orDash(long value) {
        return value < 0 ? "-" : String.valueOf(value);
    }
}
