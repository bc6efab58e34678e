package io.synod.cli.cluster;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Rest;
import io.synod.protocol.RoleType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Starts services, a few at a time, and waits until each is ready, then until the cluster takes values. If one fails, it shows why
 * and ends those that it started; so does a signal meanwhile.
 */
final class StartUp {

    private static final int POLL_MILLIS = 50;
    private static final int LOG_LINES = 15;
    /** More than it takes acceptors to hear of each other. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final DataDirectory data;
    private final ClusterPlan plan;
    private final LocalCluster cluster;
    private final Progress progress;
    private final long secondsMax;
    private final long beganNanos = System.nanoTime();
    private final LocalServices http;
    private final Object starting = new Object();
    private volatile boolean interrupted;

    /** @param secondsMax how long to wait until all is ready */
    StartUp(DataDirectory data, ClusterPlan plan, LocalCluster cluster, Progress progress, long secondsMax) {
        this.data = data;
        this.plan = plan;
        this.cluster = cluster;
        this.progress = progress;
        this.secondsMax = secondsMax;
        this.http = new LocalServices(data.calls(), Duration.ofSeconds(2));
    }

    /** For a cluster whose plan is written, and of which some may run. */
    static StartUp prepare(DataDirectory data, ClusterPlan plan, Progress progress, long secondsMax) {
        Installation installation = Installation.current();
        ClassArchive archive = ClassArchive.prepare(installation, progress);
        StartUp startUp =
                new StartUp(data, plan, new LocalCluster(installation, data, plan, archive), progress, secondsMax);
        startUp.requireKnownProtocol();
        return startUp;
    }

    /**
     * Sees that what is started can work with what runs.
     *
     * @throws CommandFailure as {@link ClusterState#requireKnownProtocol}
     */
    void requireKnownProtocol() {
        ClusterState now;
        try {
            now = ClusterState.read(data, plan, http);
        } catch (CommandFailure _) {
            // Without a token nothing is said of it, and services can be started all the same.
            return;
        }
        now.requireKnownProtocol();
    }

    /** Starts all of a cluster, and waits until it takes values. */
    void startAll() {
        start(plan.services(), this::awaitValues);
    }

    /** Starts some of a cluster, and waits until each is ready. */
    void startMissing(List<ServiceName> services) {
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

    /** Either the hook sees that the process is there, or it is not started any more. */
    private void startUnlessInterrupted(ServiceName service) throws IOException {
        synchronized (starting) {
            requireNotInterrupted();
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
            // Each question takes processor time from those that start.
            LocalCluster.pause((long) POLL_MILLIS * queue.starting().size());
            for (ServiceName service : queue.starting()) {
                requireAlive(service);
                if (http.hasStarted(plan.httpPort(service))) {
                    queue.ready(service);
                    progress.line("%6.1f s  %s is ready".formatted(seconds(), service));
                } else {
                    requireNotFailed(service);
                }
            }
            List<ServiceName> unready = queue.unready();
            List<ServiceName> late = queue.starting().isEmpty() ? unready : queue.starting();
            requireTime("not ready: " + join(late), queue.starting());
            progress.state("%6.1f s  %d of %d ready; waiting for %s".formatted(seconds(),
                    services.size() - unready.size(), services.size(), join(unready)));
        }
    }

    /**
     * Waits until the acceptors among some services vote. One that somebody must help is not waited for; nor are, for longer than it
     * takes to hear of each other, those that form their log while others that must take part are down: that is said.
     *
     * @return a sentence for each that does not vote though it could
     */
    List<String> awaitVotes(List<ServiceName> services) {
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
                // Without a token they can be started, and say nothing more.
                progress.line("it is not known whether the acceptors vote: " + e.getMessage());
                return List.of();
            }
            List<ServiceState> all = now.with(RoleType.ACCEPTOR);
            List<ServiceState> silent = all.stream()
                    .filter(service -> acceptors.contains(service.name()) && !service.report().votes()).toList();
            boolean lacksOthers = !all.stream().allMatch(ServiceState::runs);
            if (silent.stream().allMatch(service -> service.report().staysOut()) || seconds() > secondsMax
                    || lacksOthers && System.nanoTime() - settledNanos > 0) {
                progress.clear();
                return sayWhy(silent, lacksOthers, now.report().isQuorumLost());
            }
            progress.state("%6.1f s  waiting for the vote of %s".formatted(seconds(),
                    join(silent.stream().map(ServiceState::name).toList())));
            LocalCluster.pause(POLL_MILLIS);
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
                faults.add(service.name() + " does not vote: " + why + (!service.report().mayRejoin() ? ""
                        : quorumLost ? "; too many lost their data, so only ./synod recover helps"
                                : "; ./synod rejoin acceptor " + service.name().id() + " brings it back"));
            }
        }
        return faults;
    }

    /** Waits until the cluster takes values, and says so. */
    void awaitValues() {
        awaitLeader();
        progress.line("%6.1f s  the cluster takes values".formatted(seconds()));
    }

    /** Waits until a proposer leads and takes values. */
    void awaitLeader() {
        while (!takesValues()) {
            requireTime("no proposer leads", plan.services());
            progress.state("%6.1f s  waiting for a leader".formatted(seconds()));
            LocalCluster.pause(POLL_MILLIS);
        }
        progress.clear();
    }

    /** Returns whether the cluster takes values now. */
    boolean takesValues() {
        return ClusterState.read(data, plan, http).report().takesValues();
    }

    private double seconds() {
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    private static String join(Iterable<ServiceName> services) {
        List<String> names = new ArrayList<>();
        services.forEach(service -> names.add(service.toString()));
        return String.join(" ", names);
    }

    private void requireAlive(ServiceName service) {
        requireNotInterrupted();
        if (data.living(service) == null) {
            showLog(service);
            throw new CommandFailure(ExitStatus.FAILED,
                    service + " ended while it started; the last lines of its log are shown above");
        }
    }

    /** A node that has stopped for good, as one of another protocol level does, lives on to say why, and never becomes ready. */
    private void requireNotFailed(ServiceName service) {
        Rest.Answer paxos = http.get(plan.httpPort(service), "/actuator/paxos");
        String failure = paxos == null || !paxos.isOk() ? "" : paxos.body().path("loop").path("failure").asString("");
        if (!failure.isEmpty()) {
            throw new CommandFailure(ExitStatus.FAILED, service + " has stopped: " + failure);
        }
    }

    private void requireTime(String what, List<ServiceName> late) {
        if (System.nanoTime() - beganNanos > TimeUnit.SECONDS.toNanos(secondsMax)) {
            if (!late.isEmpty()) {
                showLog(late.getFirst());
            }
            throw new CommandFailure(ExitStatus.FAILED, what + " after " + secondsMax + " s");
        }
    }

    private void showLog(ServiceName service) {
        progress.line("--- " + data.logFile(service));
        for (String line : LogTail.lines(data.logFile(service), LOG_LINES)) {
            progress.line(line);
        }
        progress.line("---");
    }
}
