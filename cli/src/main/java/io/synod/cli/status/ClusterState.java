package io.synod.cli.status;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.cluster.ServiceProcess;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.NodeView;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.TextTable;
import io.synod.health.ClusterReport;
import io.synod.health.ServiceReport;
import io.synod.health.SharingHealth;
import io.synod.health.Survey;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.response.HistoryStatus;
import io.synod.response.LogSummary;
import io.synod.udp.address.PeerAddress;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The answers of a cluster's processes at one moment.
 *
 * @param services the members, in the order of the table
 * @param quorums how many acceptors must vote
 * @param former the processes that still run but are no longer members
 */
public record ClusterState(List<ServiceState> services, Quorums quorums, List<ServiceName> former) {

    /** Separates members from former members, according to the process that knows the newest membership. */
    public static ClusterState of(List<ServiceState> all, Quorums configured) {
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
    public static ClusterState read(DataDirectory data, ClusterPlan plan, LocalServices http) {
        TreeSet<ServiceName> names = new TreeSet<>(plan.services());
        names.addAll(data.started());
        Map<ServiceName, ServiceProcess> living = new TreeMap<>();
        for (ServiceName name : names) {
            ServiceProcess process = data.living(name);
            if (process != null) {
                living.put(name, process);
            }
        }
        Iterator<Survey.Answer<NodeView>> answers = http
                .survey(living.keySet().stream().map(name -> LocalServices.here(plan.httpPort(name))).toList())
                .iterator();
        List<ServiceState> services = new ArrayList<>();
        for (ServiceName name : names) {
            ServiceProcess process = living.get(name);
            services.add(process == null ? ServiceState.of(name, null, false, null)
                    : ServiceState.of(name, process, answers.next()));
        }
        return of(services, plan.quorums());
    }

    /** Describes the present members of a cluster, wherever they run. */
    public static ClusterState ofMembers(Roster roster) {
        return new ClusterState(roster.members().stream().map(ClusterState::of).toList(), roster.quorums(), List.of());
    }

    /** Describes the present members of a cluster, wherever they run, and asks its client-services. */
    public static ClusterState read(Roster roster, LocalServices http) {
        List<ServiceState> services = new ArrayList<>(ofMembers(roster).services);
        List<PeerAddress> clients = roster.clientServices();
        List<Survey.Answer<NodeView>> answers = http.survey(clients);
        for (int place = 0; place < clients.size(); place++) {
            services.add(ServiceState.clientService(place, clients.get(place), answers.get(place)));
        }
        return new ClusterState(services, roster.quorums(),
                roster.others().stream().filter(NodeResponse::hasView).map(other -> ServiceName.of(other.node()))
                        .toList());
    }

    private static ServiceState of(NodeResponse member) {
        return ServiceState.elsewhere(ServiceName.of(member.node()), member.answer());
    }

    /** Returns whether members were added that are not among these processes, because they were started elsewhere. */
    boolean lacksMembers() {
        long members = services.stream().filter(service -> service.name().type() != NodeType.CLIENT).count();
        return services.stream().anyMatch(service -> service.membership() > 1 && service.memberCount() > members);
    }

    /** Returns this state with the members of a roster that it lacks. */
    ClusterState withMembersOf(Roster roster) {
        Map<ServiceName, ServiceState> all = new TreeMap<>();
        roster.members().stream().map(ClusterState::of).forEach(member -> all.put(member.name(), member));
        services.forEach(service -> all.put(service.name(), service));
        return new ClusterState(List.copyOf(all.values()), quorums, former);
    }

    /** Returns what the members say of their health. */
    public ClusterReport report() {
        return new ClusterReport(services.stream().map(ServiceState::report).toList(), quorums);
    }

    /** Returns the members with a role. */
    public List<ServiceState> with(RoleType role) {
        return services.stream().filter(service -> service.report().hosts(role)).toList();
    }

    /** Returns the highest instance up to which some process knows that all instances are decided. */
    public long decided() {
        return services.stream().mapToLong(ServiceState::instance).max().orElse(0);
    }

    /** Returns the proposer that a process takes for the leader; -1 if that one does not say that it leads. */
    int leaderOf(ServiceState service) {
        ServiceReport leader = report().leader();
        return leader != null && leader.id() == service.leader() ? leader.id() : -1;
    }

    /** Returns the remarks that go below the table, one sentence for each. */
    List<String> notes() {
        List<String> notes = new ArrayList<>(new ClusterNotes(services).lines());
        String retention = report().differingRetention();
        if (!retention.isEmpty()) {
            notes.add("the retention of the learners differs: " + retention);
        }
        notes.addAll(report().retentionNotes());
        notes.addAll(consumers());
        notes.addAll(SharingHealth.notes(report()));
        boolean elsewhere = services.stream().allMatch(ServiceState::isRemote);
        for (ServiceName service : former) {
            String named = service.type() + " " + service.id();
            notes.add(service + " is no member of the cluster: "
                    + (elsewhere ? "switch it off, or add it by ./synod members add " + named + " HOST:PORT"
                            : "./synod stop " + named + " ends it, ./synod members add " + named + " adds it"));
        }
        return notes;
    }

    /**
     * Returns a sentence about the consumers that are most urgent, as the most advanced learner has them; none
     * without consumers.
     */
    private List<String> consumers() {
        LogSummary log = services.stream().max(Comparator.comparingLong(ServiceState::delivered))
                .map(service -> service.view().descriptor().log()).orElse(null);
        if (log == null) {
            return List.of();
        }
        List<String> first = log.consumers().stream().limit(3)
                .map(one -> ServiceReport.quoted(one.name()) + " " + Objects.toString(one.valuesBehind(), "?"))
                .toList();
        int others = log.consumerCount() - first.size();
        return first.isEmpty() ? List.of() : List.of("Values before consumers: " + String.join(", ", first)
                + (others > 0 ? "; 'synod consumers' lists " + others + " more" : ""));
    }

    /** Prints a line for each process, and below the table what is wrong with any. */
    public void print(PrintWriter out) {
        ClusterReport report = report();
        TextTable table = new TextTable("ROLE", "ID", "PID", "STATE", "LEADER", "INSTANCE", "STORED", "TRIMMED", "LAG");
        for (ServiceState service : services) {
            ServiceProcess process = service.process();
            table.row(service.name().type(), service.name().id(), process == null ? "-" : process.pid(), service.word(),
                    orDash(leaderOf(service)), orDash(service.instance()), orDash(service.stored()),
                    orDash(service.trimmed()), orDash(report.lag(service.report())));
        }
        table.print(out);
        notes().forEach(out::println);
    }

    /** Returns a line about the copies of the log, and one about the scrubs; none without a learner on a disk. */
    List<String> historyLines() {
        StringJoiner scrubs = new StringJoiner("; ", "Last scrub: ", "").setEmptyValue("");
        for (ServiceState service : services) {
            HistoryStatus.ScrubStatus scrub = service.view().scrub();
            if (scrub != null) {
                scrubs.add(service.name() + (scrub.endedAt() == null ? " none yet" : " ended " + scrub.endedAt())
                        + (scrub.percent() == null ? "" : ", now at " + scrub.percent() + " %"));
            }
        }
        return Stream.of(report().history().note(), scrubs.toString()).filter(line -> !line.isEmpty()).toList();
    }

    private static String orDash(long value) {
        return value < 0 ? "-" : String.valueOf(value);
    }
}
