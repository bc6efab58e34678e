package io.synod.torture;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.status.ClusterState;
import io.synod.health.ServiceReport;
import io.synod.protocol.RoleType;
import io.synod.torture.Fault.Kind;
import io.synod.torture.cluster.Hosts;
import io.synod.torture.cluster.OwnCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Begins and ends disturbances on a cluster. A process suffers only one disturbance at a time that halts or ends it,
 * except when all processes are killed at once. Thread-safe.
 */
final class FaultInjector {

    private static final long FREE_BYTES_LEFT = 8L << 20;
    private static final String HALT_AND_GO = "while kill -STOP $0; do sleep 0.03; kill -CONT $0; sleep 0.03; done";
    private static final Set<Kind> HALTING = EnumSet.of(Kind.KILL, Kind.PAUSE, Kind.HANG, Kind.SLOW);
    private static final Set<Kind> DROPPING =
            EnumSet.of(Kind.CUT_IN, Kind.CUT_OUT, Kind.CUT_LINK, Kind.PARTITION, Kind.LOSS);

    /**
     * What the machine allows.
     *
     * @param firewall whether packets may be dropped
     * @param groups whether the processes run under groups of their own, so that HTTP can be cut
     * @param volume the small disk of an acceptor; null if there is none
     */
    record Means(boolean firewall, boolean groups, @Nullable SmallVolume volume) {

        boolean allow(Kind kind) {
            return kind == Kind.FILL ? volume != null : firewall || !DROPPING.contains(kind);
        }
    }

    private record Active(Fault fault, long endNanos, Runnable cure) {}

    private final Hosts hosts;
    private final OwnCluster cluster;
    private final Means means;
    private final List<Active> active = new ArrayList<>();
    private boolean suspended;

    FaultInjector(Hosts hosts, Means means) {
        this.hosts = hosts;
        this.cluster = hosts.cluster();
        this.means = means;
    }

    /**
     * Begins a disturbance that the means allow, unless it does not fit the cluster's present state.
     *
     * @return the disturbance with the processes that it hit; null if it has to wait
     */
    synchronized @Nullable Fault begin(Fault planned) {
        Fault fault = suspended ? null : aim(planned);
        if (fault == null || !fits(fault)) {
            return null;
        }
        Runnable cure = inflict(fault);
        active.add(new Active(fault, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(fault.millis()), cure));
        return fault;
    }

    /** Ends the disturbances whose time is over. */
    synchronized void endDue() {
        long nowNanos = System.nanoTime();
        end(one -> nowNanos - one.endNanos >= 0);
    }

    /** Ends all disturbances, and begins no others until {@link #resume}. */
    synchronized void suspend() {
        suspended = true;
        end(_ -> true);
    }

    synchronized void resume() {
        suspended = false;
    }

    synchronized boolean isSuspended() {
        return suspended;
    }

    private void end(Predicate<Active> which) {
        for (Active one : active.stream().filter(which).toList()) {
            active.remove(one);
            one.cure.run();
        }
    }

    /** Puts the present processes in the places of the founding ones; returns null if nobody leads who should. */
    private @Nullable Fault aim(Fault planned) {
        List<ServiceName> victims = new ArrayList<>(planned.victims().stream().map(hosts::inPlaceOf).toList());
        if (planned.leader()) {
            ServiceReport report = cluster.survey().report().leader();
            if (report == null) {
                return null;
            }
            ServiceName leader = new ServiceName(report.type(), report.id());
            ServiceName first = victims.getFirst();
            victims.replaceAll(victim -> victim.equals(leader) ? first : victim);
            victims.set(0, leader);
        }
        return planned.hitting(victims, List.of());
    }

    private boolean fits(Fault fault) {
        if (fault.kind() == Kind.FILL) {
            return active.stream().noneMatch(other -> other.fault.kind() == Kind.FILL);
        }
        if (!HALTING.contains(fault.kind())) {
            return true;
        }
        ServiceName victim = fault.victims().getFirst();
        return !isHalted(victim) && !(victim.type().hosts(RoleType.ACCEPTOR) && isAnotherAcceptorAway(victim));
    }

    private boolean isHalted(ServiceName service) {
        return hosts.isDown(service) || active.stream()
                .anyMatch(one -> HALTING.contains(one.fault.kind()) && one.fault.victims().contains(service));
    }

    /** A majority of the acceptors is spared, or no load would be left to harm. */
    private boolean isAnotherAcceptorAway(ServiceName victim) {
        Predicate<ServiceName> other = service -> service.type().hosts(RoleType.ACCEPTOR) && !service.equals(victim);
        if (hosts.present().stream().filter(other).anyMatch(this::isHalted)) {
            return true;
        }
        ClusterState state = cluster.survey();
        return state.services().stream().anyMatch(service -> other.test(service.name()) && !service.report().votes());
    }

    /** Returns what ends the disturbance. */
    private Runnable inflict(Fault fault) {
        List<ServiceName> victims = fault.victims();
        List<Integer> ports = victims.stream().map(cluster::udpPort).toList();
        return switch (fault.kind()) {
            case KILL -> kill(victims);
            case KILL_ALL -> kill(cluster.services());
            case PAUSE, HANG -> pause(victims.getFirst());
            case SLOW -> slow(victims.getFirst());
            case CUT_IN -> drop(Partition.udpPorts(cluster, victims).stream().map(DatagramDrop::to));
            case CUT_OUT -> drop(Partition.udpPorts(cluster, victims).stream().map(DatagramDrop::from));
            case CUT_LINK -> DatagramDrop.between(ports.getFirst(), ports.getLast())::close;
            case PARTITION -> new Partition(cluster, victims, means.groups)::close;
            case LOSS -> lose(fault.percent() / 100.0);
            case FILL -> fill(Objects.requireNonNull(means.volume));
            case WIPE, REPLACE, REPLACE_LOST, DAMAGE, SHRINK, BACKUP, RECOVER, RESTORE, RESTORE_OLDER, RESTORE_AGAIN ->
                    throw new IllegalArgumentException(fault.kind() + " is no disturbance");
        };
    }

    /** Libraries and commands have ports that the system has chosen, so a second rule drops the replies to them. */
    private Runnable lose(double probability) {
        List<Integer> ports = cluster.services().stream().map(cluster::udpPort).toList();
        return drop(Stream.of(DatagramDrop.toPorts(ports, probability), DatagramDrop.leaving(ports, probability)));
    }

    private static Runnable drop(Stream<DatagramDrop> rules) {
        List<DatagramDrop> inserted = rules.toList();
        return () -> inserted.forEach(DatagramDrop::close);
    }

    private Runnable kill(List<ServiceName> victims) {
        List<ServiceName> killed = hosts.kill(victims);
        return () -> hosts.start(killed);
    }

    /** Continuing does no harm to a process that has taken the place of the halted one meanwhile. */
    private Runnable pause(ServiceName victim) {
        cluster.signal(victim, "STOP");
        return () -> cluster.signal(victim, "CONT");
    }

    private Runnable slow(ServiceName victim) {
        long pid = cluster.pid(victim);
        if (pid < 0) {
            // The operator has just ended the victim, and the shell would take -1 for all processes.
            return () -> {};
        }
        try {
            Process shell = new ProcessBuilder("sh", "-c", HALT_AND_GO, String.valueOf(pid))
                    .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            return () -> {
                var _ = shell.destroyForcibly().onExit().join();
                cluster.signal(victim, "CONT");
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Runnable fill(SmallVolume volume) {
        volume.fill(FREE_BYTES_LEFT);
        return volume::free;
    }
}
