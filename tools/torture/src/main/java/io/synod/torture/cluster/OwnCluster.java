package io.synod.torture.cluster;

import io.synod.cli.cluster.ClassArchive;
import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.FreePorts;
import io.synod.cli.cluster.Installation;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.cluster.ServiceProcess;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.MembersCalls;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Rest;
import io.synod.cli.startup.StartUp;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.LocalServices;
import io.synod.cli.status.ServiceState;
import io.synod.cluster.ClusterFile;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A cluster of local processes that belongs to one command. The cluster has a temporary directory and free ports, and
 * the command may kill, halt and restart any process. Only one thread at a time may act on the same process.
 */
public final class OwnCluster implements AutoCloseable {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(1);
    private static final int POLL_MILLIS = 10;
    private static final long SIGNAL_SECONDS_MAX = 10;

    private final DataDirectory data;
    private volatile ClusterPlan plan;
    private final LocalCluster processes;
    private final Progress progress;
    private final LocalServices http = new LocalServices(ClusterFile.usual().calls(null), ANSWER_MAX);
    /** Locked while a process is started. */
    private final Object starting = new Object();
    private boolean closed;

    private OwnCluster(DataDirectory data, ClusterPlan plan, LocalCluster processes, Progress progress) {
        this.data = data;
        this.plan = plan;
        this.processes = processes;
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
        Installation installation = Installation.current();
        DataDirectory data = DataDirectory.of(Files.createTempDirectory("synod-" + name + "-"));
        ClusterPlan plan = FreePorts.plan(offset -> new ClusterPlan(name + "-" + LocalCluster.randomHex(4), acceptors,
                proposers, learners, 0, offset, ClusterPlan.NO_TRIMMER, false));
        ClassArchive archive = ClassArchive.prepare(installation, progress);
        data.write(plan);
        data.configure(properties);
        return new OwnCluster(data, plan, new LocalCluster(installation, data, plan, archive), progress);
    }

    /** Starts all processes, and waits until the cluster takes values. */
    public void startAll(long secondsMax) {
        new StartUp(data, plan, processes, progress, secondsMax).startAll();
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

    /** Returns the directory of an acceptor's or a learner's store. */
    public Path store(ServiceName service) {
        return data.storeDirectory(service);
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
        ServiceProcess process = data.living(service);
        return process == null ? -1 : process.pid();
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
                processes.start(service);
            } catch (IOException e) {
                throw new CommandFailure(ExitStatus.FAILED, "cannot start " + service + ": " + e.getMessage(), e);
            }
        }
    }

    /** Kills processes together, as {@code kill -9} does, and waits until they are gone. */
    public void kill(List<ServiceName> services) {
        List<ProcessHandle> handles = new ArrayList<>();
        for (ServiceName service : services) {
            ServiceProcess process = data.living(service);
            ProcessHandle handle = process == null ? null : process.handle();
            if (handle != null) {
                handles.add(handle);
            }
        }
        handles.forEach(ProcessHandle::destroyForcibly);
        while (services.stream().anyMatch(service -> data.living(service) != null)) {
            Pause.millis(POLL_MILLIS);
        }
    }

    /** Sends a process a signal, such as {@code STOP}; nothing if it does not run. */
    public void signal(ServiceName service, String signal) {
        long pid = pid(service);
        if (pid < 0) {
            return;
        }
        try {
            Process kill = new ProcessBuilder("kill", "-" + signal, String.valueOf(pid)).start();
            if (!kill.waitFor(SIGNAL_SECONDS_MAX, TimeUnit.SECONDS) || kill.exitValue() != 0) {
                throw new CommandFailure(ExitStatus.FAILED, "cannot send " + signal + " to " + service);
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot run kill: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitStatus.INTERRUPTED, "interrupted", e);
        }
    }

    /** Deletes the store of a stopped acceptor or learner. The directory stays, because it may be a volume. */
    public void wipe(ServiceName service) {
        Path store = store(service);
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!file.equals(store)) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot wipe " + store + ": " + e.getMessage(), e);
        }
    }

    /**
     * Tells an acceptor that has lost its store to rejoin. If the acceptor cannot rejoin yet, the caller must repeat
     * the call.
     *
     * @return false if the acceptor is not a member, and must be added again by {@link #changeMembers}
     */
    public boolean rejoin(ServiceName acceptor) {
        Rest.Answer answer = http.post(httpPort(acceptor), "/actuator/rejoin", "{}");
        return answer == null || !answer.body().path("remedy").asString("").equals("ADD");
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

    private void plan(ServiceName service, boolean present) {
        Set<ServiceName> next = new HashSet<>(services());
        if (present) {
            next.add(service);
        } else {
            next.remove(service);
        }
        int acceptors = (int) next.stream().filter(other -> other.type() == NodeType.ACCEPTOR).count();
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
        JsonNode members = calls.awaitComplete();
        boolean isMember = MembersCalls.isMember(members, node);
        if (member && !(isMember && doesItsPart(service))) {
            // A process that is already a member keeps its address.
            members = calls.change(
                    Map.of("put", isMember ? node : node + "=" + ClusterPlan.HOST + ":" + udpPort(service)));
        } else if (!member && isMember) {
            members = calls.change(Map.of("remove", node));
        }
        return members.path("number").asInt(0);
    }

    /** Returns true unless a member reports that the last change of members is complete. */
    public boolean isChanging() {
        ClusterFile file = file();
        try {
            return !new MembersCalls(file, file.calls(null), Duration.ofSeconds(1), _ -> {}).look().path("waitsFor")
                    .asString("").isEmpty();
        } catch (CommandFailure _) {
            return true;
        }
    }

    private boolean doesItsPart(ServiceName member) {
        return member.type() != NodeType.ACCEPTOR || state(member).report().votes();
    }

    /** Returns a process's answer at a path of its HTTP port; null if the process is silent or reports an error. */
    public @Nullable JsonNode get(ServiceName service, String path) {
        Rest.Answer answer = http.get(httpPort(service), path);
        return answer != null && answer.isOk() ? answer.body() : null;
    }

    /** Returns the process whose proposer leads; null if none says so. */
    public @Nullable ServiceName leader() {
        for (ServiceName service : services()) {
            if (service.type() == NodeType.PROPOSER && state(service).report().leads()) {
                return service;
            }
        }
        return null;
    }

    /** Returns what an acceptor says of itself in one word, such as {@code voting}; {@code down} if it does not run. */
    public String word(ServiceName service) {
        return state(service).word();
    }

    /** Returns why the loop of a process failed; empty if it did not, or does not say so. */
    public String loopFailure(ServiceName service) {
        return state(service).report().loopFailure();
    }

    private ServiceState state(ServiceName service) {
        ServiceProcess process = data.living(service);
        JsonNode view = process == null ? null : http.paxos(httpPort(service));
        return ServiceState.of(service, process, view != null, view);
    }

    /** Returns a line for each problem of the cluster; empty if all processes are ready and a proposer leads. */
    public List<String> complaints() {
        List<String> complaints = new ArrayList<>();
        ClusterState state = ClusterState.read(data, plan, http);
        if (!state.report().takesValues()) {
            complaints.add("no proposer leads");
        }
        for (ServiceState service : state.services()) {
            service.report().complaints().forEach(complaint -> complaints.add(service.name() + " " + complaint));
            if (service.process() == null || !service.report().ready()) {
                complaints.add(service.name() + " " + service.word());
            }
        }
        return complaints;
    }

    /** Stops all processes for good; the files stay. */
    @Override
    public void close() {
        synchronized (starting) {
            closed = true;
        }
        LocalCluster.stop(data, data.started());
    }

    /** Deletes the files. */
    public void delete() {
        data.deleteAll();
    }
}
