package io.synod.torture;

import io.synod.cli.load.generator.SoakLog;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Progress;
import io.synod.model.History;
import io.synod.runtime.loop.LoopUnavailableException;
import io.synod.torture.FaultInjector.Means;
import io.synod.torture.cluster.ClusterShape;
import io.synod.torture.cluster.Hosts;
import io.synod.torture.cluster.OwnCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod torture} puts a real local cluster under faults and load, and checks the whole history. */
@Command(
        name = "torture",
        description = {
                "Injects faults into a temporary cluster under load, and checks what clients were told against what "
                        + "learners delivered.",
                "The command kills, halts and hangs processes, cuts links, partitions the cluster, drops datagrams, "
                        + "fills a disk, wipes stores and replaces hosts. It makes and restores backups, and recovers "
                        + "from the loss of a quorum. Then it heals the cluster. The seed determines the faults. "
                        + "Cuts, partitions and dropped datagrams need root and iptables, and filling a disk needs "
                        + "root and loop devices. Without those, these faults are skipped."
        },
        exitCodeList = {
                "0:nothing went wrong",
                "2:wrong command line",
                Findings.CRASH + ":a process ended by itself, or a role failed",
                Findings.SAFETY + ":a value was lost, doubled, out of order or not erased, or a lock held twice",
                Findings.LIVENESS + ":the healed cluster made no progress"
        })
public final class TortureCommand implements Callable<Integer> {

    /**
     * Trims come so often that a learner which lost its log always needs instances that the acceptors have trimmed.
     * Learners retain everything, so only a lost store explains a position that is gone.
     */
    private static final List<String> PROPERTIES = List.of("paxos.acceptor.free-bytes-min=16MB",
            "paxos.learner.can-trim=true", "paxos.learner.trim-every=1000");
    private static final long VOLUME_BYTES = 256L << 20;
    private static final long READY_SECONDS_MAX = 600;
    private static final double MINUTES_MIN = 0.25;
    private static final double MINUTES_MAX = 24 * 60;
    private static final long MILLIS_A_MINUTE = 60_000;

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "10",
            description = "How many minutes to run (default: ${DEFAULT-VALUE}).")
    private double minutes;

    @Option(names = "--seed", paramLabel = "S",
            description = "The seed that determines the faults (default: a random seed, which is printed).")
    private @Nullable Long seed;

    @Option(names = "--shape", paramLabel = "roles|replicas|embedded", defaultValue = "roles",
            description = "Which processes the cluster has: a service for each role, three replicas, or three "
                    + "applications with an embedded member each (default: ${DEFAULT-VALUE}).")
    private ClusterShape shape = ClusterShape.ROLES;

    @Option(names = "--csv", paramLabel = "FILE",
            description = "Write statistics to this file every ten seconds: values, latencies, and each process' "
                    + "memory and file sizes.")
    private @Nullable Path csv;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException, LoopUnavailableException {
        if (!(minutes >= MINUTES_MIN && minutes <= MINUTES_MAX)) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--minutes is " + minutes + "; must be between " + MINUTES_MIN + " and " + MINUTES_MAX);
        }
        long chosen = seed == null ? new SecureRandom().nextInt(Integer.MAX_VALUE) : seed;
        PrintWriter out = spec.commandLine().getOut();
        Progress progress = new Progress(spec.commandLine().getErr(), Progress.isTerminal());
        boolean firewall = DatagramDrop.isPossible();
        boolean groups = firewall && Partition.canCutHttp();
        OwnCluster cluster = OwnCluster.prepare(shape, groups, PROPERTIES, progress);
        out.println("seed " + chosen + ", " + minutes + " minutes, " + shape + ", files in " + cluster.directory());
        out.flush();
        try (OnSignal _ = OnSignal.undo(cluster::close)) {
            return run(cluster, chosen, firewall, groups, out);
        }
    }

    private int run(OwnCluster cluster, long chosen, boolean firewall, boolean groups, PrintWriter out)
            throws IOException, InterruptedException, LoopUnavailableException {
        long millis = Math.round(minutes * MILLIS_A_MINUTE);
        Hosts hosts = new Hosts(cluster, shape);
        History history = new History();
        Findings findings = new Findings();
        List<String> summary = new ArrayList<>();
        try (SmallVolume volume = volume(cluster);
                OwnCluster running = cluster;
                SoakLog soak = csv == null ? null : SoakLog.open(csv, cluster.directory())) {
            Means means = new Means(firewall, groups, volume);
            List<Fault> faults = FaultSchedule.draw(chosen, millis, cluster.services()).stream()
                    .filter(fault -> means.allow(fault.kind())).toList();
            print(faults, means, out);
            running.startAll(READY_SECONDS_MAX);
            Torture torture = new Torture(hosts, history, findings, out, soak);
            try (ClientDrivers drivers = ClientDrivers.start(shape, cluster.directory().resolve("log"), out);
                    Nemesis nemesis = new Nemesis(hosts, means, faults, millis, history, findings)) {
                torture.run(nemesis, drivers.running());
                drivers.complaints().forEach(findings::crash);
                summary.addAll(nemesis.summary());
            }
            summary.addAll(torture.summary());
            if (findings.isEmpty()) {
                findings.guard(() -> hosts.stop(hosts.present()), () -> false);
            }
        }
        ProcessLogs.uncaught(cluster.directory().resolve("log")).forEach(findings::crash);
        summary.forEach(out::println);
        findings.lines().forEach(out::println);
        if (findings.isEmpty()) {
            cluster.delete();
            out.println("seed " + chosen + ": nothing went wrong");
        } else {
            out.println("the same faults again: ./synod torture --seed " + chosen + " --minutes "
                    + String.format(Locale.ROOT, "%s", minutes) + " --shape " + shape);
            out.println("logs and stores are kept in " + cluster.directory());
        }
        out.flush();
        return findings.status();
    }

    private static void print(List<Fault> faults, Means means, PrintWriter out) {
        out.println("faults of this seed:");
        faults.forEach(fault -> out.println("  " + fault));
        if (!means.firewall()) {
            out.println("cuts, partitions and losses are left out: they need root and iptables");
        } else if (!means.groups()) {
            out.println("partitions leave HTTP alone: cutting it needs setpriv and the match 'owner' of iptables");
        }
        if (means.volume() == null) {
            out.println("the full disk is left out: it needs root, loop devices and mkfs.ext4");
        }
        out.flush();
    }

    /** Mounts the disk of one acceptor; returns null where no volume can be mounted. */
    private static @Nullable SmallVolume volume(OwnCluster cluster) {
        return SmallVolume.isPossible()
                ? SmallVolume.mount(cluster.acceptorStore(FaultSchedule.lasting(cluster.services())), VOLUME_BYTES)
                : null;
    }
}
