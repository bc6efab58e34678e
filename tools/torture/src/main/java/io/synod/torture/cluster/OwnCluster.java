package io.synod.torture.cluster;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.ClusterProcesses;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.Launch;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.cluster.ServiceProcess;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.MembersCalls;
import io.synod.cli.remote.NodeView;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Progress;
import io.synod.cli.startup.StartUp;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.LocalServices;
import io.synod.cli.status.ServiceState;
import io.synod.cluster.ClusterFile;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.response.Members;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A cluster of local processes that belongs to one command. The cluster has a temporary directory and free ports, and
 * the command may kill, halt and restart any process. Only one thread at a time may act on the same process.
 */
public final class OwnCluster implements AutoCloseable {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(3);
    /** On a busy machine a process may rightly need longer to end than {@code synod stop} allows. */
    private static final Duration STOP_MAX = Duration.ofMinutes(2);

    private final DataDirectory data;
    private final Layout layout;
    private final PortBlock ports;
    private volatile ClusterPlan plan;
    private final LocalCluster launcher;
    private final ClusterProcesses processes;
    private final Progress progress;
    private final LocalServices http = new LocalServices(ClusterFile.usual().calls(null), ANSWER_MAX);
    /** Locked while a process is started. */
    private final Object starting = new Object();
    private final Map<ServiceName, List<String>> overrides = new ConcurrentHashMap<>();
    private boolean closed;

    private OwnCluster(DataDirectory data, Layout layout, PortBlock ports, Launch launch, Progress progress) {
        this.data = data;
        this.layout = layout;
        this.ports = ports;
        this.plan = ports.plan();
        this.processes = new ClusterProcesses(data);
        this.launcher = new LocalCluster(data, (service, token) -> {
            List<String> command = new ArrayList<>(launch.command(service, token));
            // Another program may stand before the JVM, and the JVM's options begin with a single hyphen.
            int options = (int) command.stream().takeWhile(word -> !word.matches("-\\w.*")).count();
            overrides.getOrDefault(service, List.of()).forEach(setting -> command.add(options, "-D" + setting));
            return command;
        });
        this.progress = progress;
    }

    /**
     * Prepares a cluster with durable stores, and starts nothing yet. No learner trims unless the properties say so.
     *
     * @param name the prefix of the cluster's name and of its directory
     * @param properties additional lines of configuration for the services
     */
    public static OwnCluster prepare(String name, int acceptors, int proposers, int learners, List<String> properties,
            Progress progress) throws IOException {
        return prepare(name, acceptors, proposers, learners, 0, properties, progress);
    }

    /** Prepares a cluster of replicas in the same way. */
    public static OwnCluster prepareReplicas(String name, int replicas, List<String> properties, Progress progress)
            throws IOException {
        return prepare(name, 0, 0, 0, replicas, properties, progress);
    }

    private static OwnCluster prepare(String name, int acceptors, int proposers, int learners, int replicas,
            List<String> properties, Progress progress) throws IOException {
        String unique = name + "-" + LocalCluster.randomHex(4);
        return prepare(name,
                offset -> new ClusterPlan(unique, acceptors, proposers, learners, replicas, offset,
                        ClusterPlan.NO_TRIMMER, false),
                Layout.Services::new, (launch, _) -> launch, properties, progress);
    }

    /**
     * Prepares the cluster of a torture, as the other method of this name does.
     *
     * @param grouped whether the processes run under {@link ProcessGroups}
     */
    public static OwnCluster prepare(ClusterShape shape, boolean grouped, List<String> properties, Progress progress)
            throws IOException {
        String unique = "torture-" + LocalCluster.randomHex(4);
        return prepare("torture", offset -> shape.plan(unique, offset),
                shape == ClusterShape.EMBEDDED ? Layout.Applications::new : Layout.Services::new,
                (launch, plan) -> grouped ? ProcessGroups.around(shortLived(launch), plan) : shortLived(launch),
                properties, progress);
    }

    /**
     * A tortured process ends before the optimizing compiler would pay. The option comes first, so that
     * {@code SYNOD_JAVA_OPTS} can override it.
     */
    private static Launch shortLived(Launch launch) {
        return (service, token) -> {
            List<String> command = new ArrayList<>(launch.command(service, token));
            command.add(1, "-XX:TieredStopAtLevel=1");
            return command;
        };
    }

    private static OwnCluster prepare(String name, IntFunction<ClusterPlan> planAt,
            Function<DataDirectory, Layout> layoutIn, BiFunction<Launch, ClusterPlan, Launch> adapt,
            List<String> properties, Progress progress) throws IOException {
        PortBlock ports = PortBlock.reserve(planAt);
        DataDirectory data = DataDirectory.of(Files.createTempDirectory("synod-" + name + "-"));
        Layout layout = layoutIn.apply(data);
        Launch launch = adapt.apply(layout.launch(ports.plan(), progress), ports.plan());
        data.write(ports.plan());
        data.configure(properties);
        return new OwnCluster(data, layout, ports, launch, progress);
    }

    /** Starts all processes, and waits until the cluster takes values. */
    public void startAll(long secondsMax) {
        new StartUp(data, plan, launcher, progress, secondsMax).startAll();
    }

    /** Returns the directory of the cluster's files. */
    public Path directory() {
        return data.path();
    }

    /** Returns the cluster's members, as commands read them from the cluster file. */
    public ClusterFile file() {
        return ClusterFile.read(data.planFile());
    }

    /** The file by which applications connect. */
    public Path clusterFile() {
        return data.planFile();
    }

    /** Returns all its processes. */
    public List<ServiceName> services() {
        return plan.services();
    }

    /** Returns the data directory of a process's acceptor. */
    public Path acceptorStore(ServiceName service) {
        return layout.acceptorStore(service);
    }

    /** Returns the data directory of a process's learner. */
    public Path learnerStore(ServiceName service) {
        return layout.learnerStore(service);
    }

    public Path logFile(ServiceName service) {
        return data.logFile(service);
    }

    public int udpPort(ServiceName service) {
        return plan.udpPort(service);
    }

    public int httpPort(ServiceName service) {
        return plan.httpPort(service);
    }

    /** Returns the id of a process; -1 if it does not run. */
    public long pid(ServiceName service) {
        return processes.pid(service);
    }

    /**
     * Starts a process with its existing store, and does not wait until the process is ready. Does nothing once the
     * cluster is closed; another thread closes the cluster when the command is interrupted.
     */
    public void start(ServiceName service) {
        synchronized (starting) {
            if (closed) {
                return;
            }
            try {
                launcher.start(service);
            } catch (IOException e) {
                throw new CommandFailure(ExitStatus.FAILED, "cannot start " + service + ": " + e.getMessage(), e);
            }
        }
    }

    /** Gives one process further settings, as {@code name=value}, from its next start on. */
    public void override(ServiceName service, List<String> settings) {
        overrides.put(service, settings);
    }

    /** Kills processes together, as {@code kill -9} does, and waits until they are gone. */
    public void kill(List<ServiceName> services) {
        processes.kill(services);
    }

    /** Asks processes to end, kills those that take too long, and returns the killed processes. */
    public List<ServiceName> stop(List<ServiceName> services) {
        return processes.stop(services, STOP_MAX);
    }

    /** Sends a process a signal, such as {@code STOP}; nothing if it does not run. */
    public void signal(ServiceName service, String signal) {
        processes.signal(service, signal);
    }

    /** Adds a future member to the plan and starts its process, unless the plan already has it. */
    public void join(ServiceName service) {
        if (!services().contains(service)) {
            plan(service, true);
            start(service);
        }
    }

    /** Kills a process that is no member any more, and sets the store of an acceptor aside. */
    public void leave(ServiceName service, int membership) {
        kill(List.of(service));
        if (service.type() == NodeType.ACCEPTOR) {
            data.retire(service, membership);
        }
        plan(service, false);
    }

    /** Writes into the configuration that the log continues a former log, and is formed at a protocol level. */
    public void configure(Continuation continuation, int level) {
        ClusterPlan changed = plan.continuing(plan.name(), continuation, level);
        data.change(changed);
        plan = changed;
    }

    /** Lists a process in the configuration, or takes it out. */
    void plan(ServiceName service, boolean present) {
        Set<ServiceName> next = new HashSet<>(services());
        if (present) {
            next.add(service);
        } else {
            next.remove(service);
        }
        int acceptors = (int) next.stream().filter(other -> other.type().hosts(RoleType.ACCEPTOR)).count();
        ClusterPlan changed = plan.changed(service, present, Quorums.majority(acceptors));
        data.change(changed);
        plan = changed;
    }

    /**
     * Adds a running process to the members or removes it, and waits until the change is complete. An acceptor whose
     * store differs from the store that the cluster knows is added with its new store. Any thread may call it.
     *
     * @return the number of the membership
     * @throws CommandFailure if the change is not complete; repeating the call continues the change
     */
    public int changeMembers(ServiceName service, boolean member, Duration deadline) {
        ClusterFile file = file();
        MembersCalls calls = new MembersCalls(file, file.calls(null), deadline, _ -> {});
        String node = NodeId.of(service.type(), service.id()).toString();
        if (member && !http.hasStarted(httpPort(service))) {
            throw new CommandFailure(ExitStatus.REFUSED, service + " is not ready");
        }
        Members members = calls.awaitComplete();
        boolean isMember = MembersCalls.isMember(members, node);
        if (member && !(isMember && doesItsPart(service))) {
            // A process that is already a member keeps its address.
            members = calls.change(
                    Map.of("put", isMember ? node : node + "=" + ClusterPlan.HOST + ":" + udpPort(service)));
        } else if (!member && isMember) {
            members = calls.change(Map.of("remove", node));
        }
        return members.number();
    }

    private boolean doesItsPart(ServiceName member) {
        return member.type() != NodeType.ACCEPTOR || state(member).report().votes();
    }

    /** Returns a process's answer at a path of its HTTP port; null if the process is silent or reports an error. */
    public @Nullable JsonNode get(ServiceName service, String path) {
        JsonCalls.Response response = http.get(httpPort(service), path);
        return response != null && response.isOk() ? response.body() : null;
    }

    /** Returns the process whose proposer leads; null if none says so. */
    public @Nullable ServiceName leader() {
        for (ServiceName service : services()) {
            if (service.type().hosts(RoleType.PROPOSER) && state(service).report().leads()) {
                return service;
            }
        }
        return null;
    }

    private ServiceState state(ServiceName service) {
        ServiceProcess process = data.living(service);
        NodeView view = process == null ? null : http.paxos(httpPort(service));
        return ServiceState.of(service, process, view != null, view);
    }

    /** Asks all processes side by side. A halted process delays the result by a few seconds. */
    public ClusterState survey() {
        return ClusterState.read(data, plan, http);
    }

    /** Stops all processes for good; the files stay. */
    @Override
    public void close() {
        synchronized (starting) {
            closed = true;
        }
        LocalCluster.stop(data, data.started());
        ports.close();
    }

    /** Deletes the files. */
    public void delete() {
        data.deleteAll();
    }
}
