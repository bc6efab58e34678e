package io.synod.cli.load;

import io.synod.cli.load.generator.LoadGenerator;
import io.synod.cli.load.generator.LoadStatistics;
import io.synod.cli.load.generator.LoadTarget;
import io.synod.cli.remote.ClientProcess;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.cluster.ClientNode;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.runtime.loop.LoopUnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The target of {@code synod bench} and {@code synod client}: a client node of this process, which submits by
 * datagrams. Its {@link ClientLoad} submits values on the node's own thread; this class opens, watches and drains the
 * node, and wakes it when values of a fixed rate are due.
 */
public final class DatagramTarget implements LoadTarget {

    private static final long CALL_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
    private static final long OPEN_NANOS_MAX = TimeUnit.SECONDS.toNanos(15);
    private static final long DRAIN_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration WATCH = Duration.ofSeconds(1);

    /** What the client node knows of the load at one moment. */
    private record ClientState(int producersOpened, long unfinished, long resent, long repeated, long acceptors) {}

    private final LoadOptions options;
    private final ClientSettings settings;
    private final ClusterFile cluster;
    private final ServiceCalls calls;
    /** Asks the client node; null until the node runs. */
    private volatile @Nullable Supplier<ClientState> state;

    /**
     * Checks the options, and connects nothing yet.
     *
     * @param calls how the cluster's services are called over HTTP
     */
    DatagramTarget(LoadOptions options, ClusterFile cluster, ServiceCalls calls) {
        this.options = options;
        this.settings = options.settings(cluster);
        this.cluster = cluster;
        this.calls = calls;
    }

    /** Returns a target with one client, which takes the window and the size of values from its generator. */
    public static LoadTarget of(ClusterFile cluster, ServiceCalls calls) {
        return load -> {
            LoadOptions options = new LoadOptions();
            options.outstanding = load.outstanding();
            options.valueBytes = load.valueBytes();
            new DatagramTarget(options, cluster, calls).drive(load);
        };
    }

    /**
     * Makes the generator that drives this target.
     *
     * @param rate values a second, or {@link LoadGenerator#NO_RATE}
     * @param lines takes the line of each second
     */
    LoadGenerator generator(int rate, Consumer<String> lines) {
        return new LoadGenerator(options.outstanding * options.clients, options.valueBytes, rate,
                new LoadStatistics(options.clients), lines);
    }

    @Override
    public void drive(LoadGenerator load) throws IOException, InterruptedException {
        if (load.hasRate()) {
            driveOpenLoop(load);
        } else {
            driveClosedLoop(load);
        }
    }

    private void driveClosedLoop(LoadGenerator load) throws InterruptedException {
        LoadStatistics statistics = load.statistics();
        LoadSubscription subscription = new LoadSubscription(options.subscribe, calls, statistics, load::fail);
        ClosedLoopLoad role = new ClosedLoopLoad(new Client(settings, ClientNode.newRandom()), statistics,
                options.outstanding, options.values(), subscription::opened);
        try (subscription; ClientProcess process = ClientProcess.start(cluster, role)) {
            subscription.attach(role, process.loop());
            open(load, process, role);
            load.begin();
            while (!load.awaitOver(WATCH)) {
                process.requireAlive();
            }
            finish(load, process, role);
        }
    }

    private void driveOpenLoop(LoadGenerator load) throws IOException, InterruptedException {
        OpenLoopLoad role = new OpenLoopLoad(new Client(settings, ClientNode.newRandom()), load, options.outstanding,
                options.values());
        try (ClientProcess process = ClientProcess.start(cluster, role)) {
            process.loop().whenEnded(() -> {
                try {
                    process.requireAlive();
                } catch (CommandFailure e) {
                    load.fail(e);
                }
            });
            open(load, process, role);
            load.offer(dueNanos -> {
                role.offer(dueNanos);
                // The loop's own timer counts in milliseconds. If the mailbox is full, the loop comes round anyway.
                process.loop().execute((_, _) -> {});
            });
            finish(load, process, role);
        }
    }

    private static void finish(LoadGenerator load, ClientProcess process, ClientLoad role)
            throws InterruptedException {
        if (!load.hasFailed()) {
            process.loop().execute((_, _) -> role.drain());
            long deadline = System.nanoTime() + DRAIN_NANOS_MAX;
            ClientState last = ask(process, role);
            while (last.unfinished > 0 && System.nanoTime() - deadline < 0) {
                Thread.sleep(POLL);
                last = ask(process, role);
            }
            load.statistics().finished(last.repeated, last.unfinished);
        }
    }

    @Override
    public long resent() {
        Supplier<ClientState> asking = state;
        return asking == null ? 0 : asking.get().resent;
    }

    private void open(LoadGenerator load, ClientProcess process, ClientLoad role) throws InterruptedException {
        Supplier<ClientState> asking = () -> ask(process, role);
        state = asking;
        long deadline = System.nanoTime() + OPEN_NANOS_MAX;
        ClientState now = asking.get();
        while (now.producersOpened < options.clients && !load.awaitOver(POLL)) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure(
                        ExitStatus.UNREACHABLE,
                        "the cluster opened " + now.producersOpened + " of " + options.clients + " sessions in "
                                + TimeUnit.NANOSECONDS.toSeconds(OPEN_NANOS_MAX) + " s; " + now.acceptors + " of "
                                + cluster.addresses().layout().acceptors() + " acceptors answer");
            }
            now = asking.get();
        }
    }

    private static ClientState ask(ClientProcess process, ClientLoad role) {
        process.requireAlive();
        try {
            return process.loop().call((nowNanos, _) -> {
                var view = role.client.view(nowNanos);
                long acceptors = view.learner().acceptors().stream().filter(acceptor -> acceptor.registered()).count();
                return new ClientState(role.producersOpened(), role.unfinished(), view.counts().resent(),
                        view.counts().repeated(), acceptors);
            }, CALL_NANOS_MAX);
        } catch (LoopUnavailableException e) {
            throw new CommandFailure(ExitStatus.FAILED, "the client does not answer: " + e.getMessage(), e);
        }
    }
}
