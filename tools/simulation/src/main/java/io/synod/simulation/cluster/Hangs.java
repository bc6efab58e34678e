package io.synod.simulation.cluster;

import io.synod.client.output.ClientOutput;
import io.synod.protocol.NodeType;
import io.synod.role.Output;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets hosts hang for up to the length of the run. In a run with this fault, one host also hangs when all other faults
 * have ended, and the cluster must make progress without that host (rule L1).
 */
final class Hangs implements ClusterListener {

    private static final long SECOND = 1_000_000_000L;
    /** The probes of other clients do not prolong this wait for a client or a learner. */
    private static final long TIMEOUT_NANOS = 30 * SECOND;
    private static final int SOCKET_DATAGRAMS_MIN = 4;
    private static final int SOCKET_DATAGRAMS_MAX = 2_048;
    private static final double LEADER_SHARE = 0.3;

    private final Surroundings around;
    private final SeededRandom random;
    private final Cluster cluster;

    /** The clients that have had a value decided since progress is awaited. */
    private final Set<Host> served = new HashSet<>();
    private final Supplier<@Nullable String> connections;
    /** When the wait for progress began; -1 before. */
    private long awaitedNanos = -1;
    private long awaitedInstance;
    private long probeNanos;

    Hangs(Surroundings around, SeededRandom random, Cluster cluster) {
        this.around = around;
        this.random = random;
        this.cluster = cluster;
        this.connections = cluster.workload().probeConnections();
    }

    @Override
    public void start() {
        around.faulty().repeat(around.options().faults().hangNanosMean(), random, this::hangOne);
    }

    private void hangOne() {
        List<Host> up = cluster.hosts().stream().filter(Host::isUp).toList();
        List<Host> leaders = up.stream().filter(cluster::leads).toList();
        List<Host> among = !leaders.isEmpty() && random.chance(LEADER_SHARE) ? leaders : up;
        if (!among.isEmpty() && hung().isEmpty()) {
            hang(random.oneOf(among));
        }
    }

    /** Lets a host hang for a random time, unless it hangs already. The host must be up. */
    void hang(Host host) {
        if (host.isHung()) {
            return;
        }
        around.trace().record(host + " hangs");
        around.faults().hangs++;
        host.hang((int) random.logBetween(SOCKET_DATAGRAMS_MIN, SOCKET_DATAGRAMS_MAX));
        long start = host.starts();
        around.faulty().after(random.logBetween(2 * SECOND, around.options().faultyNanos()), () -> {
            if (host.starts() == start) {
                resume(host);
            }
        });
    }

    private void resume(Host host) {
        if (host.isHung()) {
            around.trace().record(host + " wakes up");
            host.resume();
        }
    }

    private List<Host> hung() {
        return cluster.hosts().stream().filter(Host::isHung).toList();
    }

    /** One host goes on hanging, or begins to hang while users are still busy. */
    @Override
    public void heal() {
        boolean oneHangs = around.options().faults().hangNanosMean() > 0;
        hung().stream().skip(oneHangs && random.nextBoolean() ? 1 : 0).forEach(this::resume);
        if (oneHangs) {
            around.events().after(random.between(1, 2 * SECOND), this::hangOne);
        }
    }

    @Override
    public void output(Host host, Output output) {
        if (awaitedNanos >= 0 && output instanceof ClientOutput.Decided) {
            served.add(host);
        }
    }

    /**
     * Returns what the healed cluster has yet to achieve beside the host that hangs. If nothing is missing, or the
     * cluster cannot do without that host, wakes the host and returns null.
     */
    @Nullable
    String obstacle() {
        if (awaitedNanos < 0) {
            awaitedNanos = around.events().nowNanos();
            awaitedInstance = cluster.decided() + 1;
        }
        List<Host> hung = hung();
        boolean isDemanded = !hung.isEmpty() && cluster.liveness().isProgressDemanded();
        String missing = isDemanded ? missing() : null;
        if (missing == null) {
            around.faults().hangsOutlasted += isDemanded ? 1 : 0;
            hung.forEach(this::resume);
            return null;
        }
        if (around.events().nowNanos() - awaitedNanos > TIMEOUT_NANOS) {
            throw RunFailure.liveness("%s hangs, and after %d s %s", hung, TIMEOUT_NANOS / SECOND, missing);
        }
        if (around.events().nowNanos() >= probeNanos) {
            probeNanos = around.events().nowNanos() + SECOND;
            cluster.submit(1);
        }
        return missing + " while " + hung + " hangs";
    }

    private @Nullable String missing() {
        List<Host> clients = cluster.hosts().stream()
                .filter(host -> host.type() == NodeType.CLIENT && cluster.liveness().reachesMembers(host)).toList();
        for (Host client : clients) {
            if (!served.contains(client)) {
                return client + " has had no value decided";
            }
        }
        String behind = cluster.liveness().learnerBehind(Math.min(awaitedInstance, cluster.decided()));
        return behind == null ? connections.get() : behind;
    }
}
