package io.synod.cli.load;

import io.synod.cli.shared.ClientProcess;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.ServiceCalls;
import io.synod.runtime.LoopUnavailableException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The target of {@code synod bench} and {@code synod client}: a client node of this process, which submits by
 * datagrams. Its {@link ClosedLoopLoad} replaces values on the node's own thread; this class only opens, watches and
 * drains it.
 */
final class DatagramTarget implements LoadTarget {

    private static final long CALL_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
    private static final long OPEN_NANOS_MAX = TimeUnit.SECONDS.toNanos(15);
    private static final long DRAIN_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration WATCH = Duration.ofSeconds(1);

    /** What the client node knows of the load at one moment. */
    private record ClientState(int lanesOpened, long unfinished, long resent, long repeated, int acceptors) {}

    private final LoadOptions options;
    private final ClientSettings settings;
    private final ClusterFile cluster;
    private final ServiceCalls calls;
    private final LoadStatistics statistics;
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
        this.statistics = new LoadStatistics(options.clients);
    }

    /** Makes the generator that drives this target, and that gives the line of each second to {@code lines}. */
    LoadGenerator generator(Consumer<String> lines) {
        return new LoadGenerator(options.outstanding, options.valueBytes, statistics, lines);
    }

    @Override
    public void drive(LoadGenerator load) throws InterruptedException {
        ClosedLoopLoad[] role = new ClosedLoopLoad[1];
        try (LoadSubscription subscription = new LoadSubscription(options.subscribe, calls, statistics, load::fail);
                ClientProcess process = ClientProcess.start(
                        cluster,
                        random -> role[0] = new ClosedLoopLoad(new Client(settings, random), statistics,
                                load.outstanding(), options.values(), subscription::opened),
                        _ -> {})) {
            subscription.attach(role[0], process.loop());
            Supplier<ClientState> asking = () -> ask(process, role[0]);
            state = asking;
            awaitOpen(load, asking);
            load.begin();
            while (!load.awaitOver(WATCH)) {
                process.requireAlive();
            }
            if (!load.hasFailed()) {
                process.loop().execute((_, _) -> role[0].drain());
                ClientState last = awaitDrained(asking);
                statistics.finished(last.repeated, last.unfinished);
            }
        }
    }

    @Override
    public long resent() {
        Supplier<ClientState> asking = state;
        return asking == null ? 0 : asking.get().resent;
    }

    private void awaitOpen(LoadGenerator load, Supplier<ClientState> asking) throws InterruptedException {
        long deadline = System.nanoTime() + OPEN_NANOS_MAX;
        ClientState now = asking.get();
        while (now.lanesOpened < options.clients && !load.awaitOver(POLL)) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure(
                        ExitStatus.UNREACHABLE,
                        "the cluster opened " + now.lanesOpened + " of " + options.clients + " sessions in "
                                + TimeUnit.NANOSECONDS.toSeconds(OPEN_NANOS_MAX) + " s; " + now.acceptors + " of "
                                + cluster.addresses().layout().acceptors() + " acceptors answer");
            }
            now = asking.get();
        }
    }

    private static ClientState awaitDrained(Supplier<ClientState> asking) throws InterruptedException {
        long deadline = System.nanoTime() + DRAIN_NANOS_MAX;
        ClientState now = asking.get();
        while (now.unfinished > 0 && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL);
            now = asking.get();
        }
        return now;
    }

    private static ClientState ask(ClientProcess process, ClosedLoopLoad role) {
        process.requireAlive();
        try {
            return process.loop().call((nowNanos, _) -> {
                var view = role.client().view(nowNanos);
                int acceptors = 0;
                for (var acceptor : view.learner().acceptors()) {
                    acceptors += acceptor.registered() ? 1 : 0;
                }
                return new ClientState(role.lanesOpened(), role.unfinished(), view.counts().resent(),
                        view.counts().repeated(), acceptors);
            }, CALL_NANOS_MAX);
        } catch (LoopUnavailableException e) {
            throw new CommandFailure(ExitStatus.FAILED, "the client does not answer: " + e.getMessage(), e);
        }
    }
}
