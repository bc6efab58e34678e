package io.synod.cli.startup;

import io.synod.cli.cluster.ClassArchive;
import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.Installation;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.cluster.LogTail;
import io.synod.cli.cluster.PortOwners;
import io.synod.cli.cluster.ServiceLaunch;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Progress;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.LocalServices;
import io.synod.cli.status.ServiceState;
import io.synod.cluster.RetentionLimits;
import io.synod.protocol.RoleType;
import io.synod.response.NodeDescriptor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Starts services, a few at a time, and waits until each service is ready and the cluster takes values. If a service
 * fails, the reason is shown. After a failure or a signal, the services that were just started are stopped again.
 */
public final class StartUp {

    private static final int POLL_MILLIS = 50;
    private static final int LOG_LINES = 15;
    /** Acceptors hear of each other in less time than this. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final DataDirectory data;
    private final ClusterPlan plan;
    private final LocalCluster cluster;
    private final Progress progress;
    private final long secondsMax;
    private final long beganNanos = System.nanoTime();
    private final LocalServices http;
    private final ConversionWatch conversions = new ConversionWatch();
    private final Object starting = new Object();
    private volatile boolean interrupted;
    private long limitBeganNanos = beganNanos;

    /**
     * @param secondsMax how long to wait for the next service to be ready, and after the last one for a leader; the
     *     time begins anew while a store is being converted
     */
    public StartUp(DataDirectory data, ClusterPlan plan, LocalCluster cluster, Progress progress, long secondsMax) {
        this.data = data;
        this.plan = plan;
        this.cluster = cluster;
        this.progress = progress;
        this.secondsMax = secondsMax;
        this.http = new LocalServices(data.calls(), Duration.ofSeconds(2));
    }

    /** Prepares the start of a cluster whose plan is written. Some of its services may already run. */
    public static StartUp prepare(DataDirectory data, ClusterPlan plan, Progress progress, long secondsMax) {
        return prepare(data, plan, RetentionLimits.NONE, progress, secondsMax);
    }

    /** Prepares a start as the method above does, in which learners are told limits of retention. */
    public static StartUp prepare(DataDirectory data, ClusterPlan plan, RetentionLimits retention, Progress progress,
            long secondsMax) {
        Installation installation = Installation.current();
        ClassArchive archive = ClassArchive.prepare(installation, progress);
        LocalCluster cluster = new LocalCluster(data, new ServiceLaunch(installation, data, plan, archive, retention));
        return new StartUp(data, plan, cluster, progress, secondsMax);
    }

    /** Starts all services of the cluster, and waits until the cluster takes values. */
    public void startAll() {
        start(plan.services(), this::awaitValues);
    }

    /** Starts some services of the cluster, and waits until each is ready. */
    public void startMissing(List<ServiceName> services) {
        start(services, () -> {});
    }

    private void start(List<ServiceName> services, Runnable afterwards) {
        PortOwners.requireFree(plan, services);
        try (OnSignal _ = OnSignal.undo(() -> undo(services))) {
            startInTurn(services);
            afterwards.run();
        } catch (IOException e) {
            LocalCluster.stop(data, services);
            throw new CommandFailure(ExitStatus.FAILED, "cannot start a service: " + e.getMessage(), e);
        } catch (CommandFailure e) {
            progress.line("stopping what was started");
            LocalCluster.stop(data, services);
            throw e;
        }
    }

    private void undo(List<ServiceName> services) {
        synchronized (starting) {
            interrupted = true;
        }
        LocalCluster.stop(data, services);
    }

    /** The lock ensures that the signal's hook either sees the new process or prevents its start. */
    private void startUnlessInterrupted(ServiceName service) throws IOException {
        synchronized (starting) {
            requireNotInterrupted();
            conversions.add(data.logFile(service));
            cluster.start(service);
        }
    }

    private void requireNotInterrupted() {
        if (interrupted) {
            throw new CommandFailure(ExitStatus.INTERRUPTED, "interrupted");
        }
    }

    private void startInTurn(List<ServiceName> services) throws IOException {
        StartQueue queue = new StartQueue(services, Runtime.getRuntime().availableProcessors());
        while (!queue.unready().isEmpty()) {
            for (ServiceName service : queue.takeDue(System.nanoTime())) {
                startUnlessInterrupted(service);
            }
            // Each question takes processor time from the services that are starting.
            Pause.millis((long) POLL_MILLIS * queue.starting().size());
            for (ServiceName service : queue.starting()) {
                requireAlive(service);
                if (http.hasStarted(plan.httpPort(service))) {
                    queue.ready(service);
                    limitBeganNanos = System.nanoTime();
                    progress.line("%6.1f s  %s is ready".formatted(seconds(), service));
                } else {
                    requireNotFailed(service);
                }
            }
            List<ServiceName> unready = queue.unready();
            List<ServiceName> late = queue.starting().isEmpty() ? unready : queue.starting();
            if (!late.isEmpty()) {
                requireTime("not ready: " + join(late), queue.starting());
            }
            progress.state("%6.1f s  %d of %d ready; waiting for %s".formatted(seconds(),
                    services.size() - unready.size(), services.size(), join(unready)));
        }
    }

    /**
     * Waits until the acceptors among some services vote. An acceptor that needs an operator's help is not waited for.
     * Acceptors that cannot form their log, because other acceptors are down, are waited for only briefly.
     *
     * @return a sentence for each acceptor that could vote and does not
     */
    public List<String> awaitVotes(List<ServiceName> services) {
        List<ServiceName> acceptors = services.stream().filter(name -> name.type().hosts(RoleType.ACCEPTOR)).toList();
        long settledNanos = System.nanoTime() + SETTLE_NANOS;
        while (!acceptors.isEmpty()) {
            ClusterState now;
            try {
                now = ClusterState.read(data, plan, http);
            } catch (CommandFailure e) {
                if (e.status() != ExitStatus.REFUSED) {
                    throw e;
                }
                // Without a token the acceptors can be started, but they do not report their state.
                progress.line("it is not known whether the acceptors vote: " + e.getMessage());
                return List.of();
            }
            List<ServiceState> all = now.with(RoleType.ACCEPTOR);
            List<ServiceState> silent = all.stream()
                    .filter(service -> acceptors.contains(service.name()) && !service.report().votes()).toList();
            boolean lacksOthers = !all.stream().allMatch(ServiceState::runs);
            if (silent.stream().allMatch(service -> service.report().staysOut()) || isTimeOver()
                    || lacksOthers && System.nanoTime() - settledNanos > 0) {
                progress.clear();
                return sayWhy(silent, lacksOthers, now.report().isQuorumLost());
            }
            progress.state("%6.1f s  waiting for the vote of %s".formatted(seconds(),
                    join(silent.stream().map(ServiceState::name).toList())));
            Pause.millis(POLL_MILLIS);
        }
        return List.of();
    }

    private List<String> sayWhy(List<ServiceState> silent, boolean lacksOthers, boolean quorumLost) {
        List<String> faults = new ArrayList<>();
        for (ServiceState service : silent) {
            String why = service.report().whyNoVotes();
            if (lacksOthers && service.report().isForming()) {
                progress.line(service.name() + " votes when all acceptors have been started: " + why);
            } else {
                faults.add(service.name() + " does not vote: " + why + (service.report().wayBack().isEmpty() ? ""
                        : quorumLost ? "; too many lost their data, so only ./synod recover helps"
                                : "; " + service.report().wayBack() + " brings it back"));
            }
        }
        return faults;
    }

    /** Waits until the cluster takes values, and says so. */
    public void awaitValues() {
        awaitLeader();
        progress.line("%6.1f s  the cluster takes values".formatted(seconds()));
    }

    /** Waits until a proposer leads and takes values. */
    public void awaitLeader() {
        while (!takesValues()) {
            requireTime("no proposer leads", plan.services());
            progress.state("%6.1f s  waiting for a leader".formatted(seconds()));
            Pause.millis(POLL_MILLIS);
        }
        progress.clear();
    }

    /** Returns whether the cluster takes values now. */
    public boolean takesValues() {
        return ClusterState.read(data, plan, http).report().takesValues();
    }

    private double seconds() {
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    private static String join(List<ServiceName> services) {
        return String.join(" ", services.stream().map(ServiceName::toString).toList());
    }

    private void requireAlive(ServiceName service) {
        requireNotInterrupted();
        if (data.living(service) == null) {
            showLog(service);
            throw new CommandFailure(ExitStatus.FAILED,
                    service + " ended while it started; the last lines of its log are shown above");
        }
    }

    /** A node that has stopped for good keeps running to report the reason, and never becomes ready. */
    private void requireNotFailed(ServiceName service) {
        JsonCalls.Response paxos = http.get(plan.httpPort(service), "/actuator/paxos");
        String failure = paxos == null || !paxos.isOk() ? null : paxos.as(NodeDescriptor.class).loop().failure();
        if (failure != null) {
            throw new CommandFailure(ExitStatus.FAILED, service + " has stopped: " + failure);
        }
    }

    private boolean isTimeOver() {
        if (System.nanoTime() - limitBeganNanos <= TimeUnit.SECONDS.toNanos(secondsMax)) {
            return false;
        }
        List<String> converted = conversions.takeProgress();
        if (converted.isEmpty()) {
            return true;
        }
        converted.forEach(progress::line);
        limitBeganNanos = System.nanoTime();
        return false;
    }

    private void requireTime(String what, List<ServiceName> late) {
        if (isTimeOver()) {
            if (!late.isEmpty()) {
                showLog(late.getFirst());
            }
            throw new CommandFailure(ExitStatus.FAILED, what + " after " + secondsMax + " s");
        }
    }

    private void showLog(ServiceName service) {
        progress.line("--- " + data.logFile(service));
        LogTail.lines(data.logFile(service), LOG_LINES).forEach(progress::line);
        progress.line("---");
    }
}
