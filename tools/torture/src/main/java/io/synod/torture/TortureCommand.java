package io.synod.torture;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.load.SoakLog;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Progress;
import io.synod.protocol.NodeType;
import io.synod.runtime.LoopUnavailableException;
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
                "The command kills and halts processes, cuts links, drops datagrams, fills a disk, wipes stores and "
                        + "replaces members. Then it heals the cluster. The seed determines the faults. Cutting links "
                        + "and dropping datagrams need root and iptables, and filling a disk needs root and loop "
                        + "devices. Without those, these faults are skipped."
        },
        exitCodeList = {
                "0:nothing went wrong",
                "2:wrong command line",
                Findings.CRASH + ":a process ended by itself, or a role failed",
                Findings.SAFETY + ":a value was lost, doubled or out of order, or a lock held twice",
                Findings.LIVENESS + ":the healed cluster made no progress"
        })
public final class TortureCommand implements Callable<Integer> {

    /** Trims come so often that a learner which lost its log always needs instances that the acceptors have trimmed. */
    private static final List<String> PROPERTIES = List.of("paxos.acceptor.free-bytes-min=16MB",
            "paxos.learner.can-trim=true", "paxos.learner.trim-every=1000");
    private static final long VOLUME_BYTES = 256L << 20;
    private static final long READY_SECONDS_MAX = 120;
    private static final double MINUTES_MIN = 0.25;
    private static final double MINUTES_MAX = 24 * 60;
    private static final long MILLIS_A_MINUTE = 60_000;

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "10",
            description = "How many minutes to run (default: ${DEFAULT-VALUE}).")
    private double minutes;

    @Option(names = "--seed", paramLabel = "S",
            description = "The seed that determines the faults (default: a random seed, which is printed).")
    private @Nullable Long seed;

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
        OwnCluster cluster = OwnCluster.prepare("torture", 3, 2, 2, PROPERTIES, progress);
        out.println("seed " + chosen + ", " + minutes + " minutes, files in " + cluster.directory());
        out.flush();
        try (OnSignal _ = OnSignal.undo(cluster::close)) {
            return run(cluster, chosen, out);
        }
    }

    private int run(OwnCluster cluster, long chosen, PrintWriter out)
            throws IOException, InterruptedException, LoopUnavailableException {
        long millis = Math.round(minutes * MILLIS_A_MINUTE);
        boolean firewall = DatagramDrop.isPossible();
        List<Fault> faults = schedule(cluster, chosen, millis);
        print(faults, firewall, out);
        Findings findings;
        List<String> summary;
        try (SmallVolume volume = volume(cluster, out);
                OwnCluster running = cluster;
                SoakLog soak = csv == null ? null : SoakLog.open(csv, cluster.directory());
                FaultInjector injector = new FaultInjector(cluster, firewall, volume)) {
            running.startAll(READY_SECONDS_MAX);
            Torture torture = new Torture(cluster, injector, faults, millis, out, soak);
            findings = torture.run();
            summary = torture.summary();
        }
        summary.forEach(out::println);
        findings.lines().forEach(out::println);
        if (findings.isEmpty()) {
            cluster.delete();
            out.println("seed " + chosen + ": nothing went wrong");
        } else {
            out.println("the same faults again: ./synod torture --seed " + chosen + " --minutes "
                    + String.format(Locale.ROOT, "%s", minutes));
            out.println("logs and stores are kept in " + cluster.directory());
        }
        out.flush();
        return findings.status();
    }

    private static List<Fault> schedule(OwnCluster cluster, long chosen, long millis) {
        List<String> others = new ArrayList<>(names(cluster, NodeType.PROPOSER));
        others.addAll(names(cluster, NodeType.LEARNER));
        others.addAll(names(cluster, NodeType.CLIENT));
        return Schedule.draw(chosen, millis, names(cluster, NodeType.ACCEPTOR),
                names(cluster, NodeType.PROPOSER), names(cluster, NodeType.LEARNER), others);
    }

    private static List<String> names(OwnCluster cluster, NodeType type) {
        return cluster.services().stream().filter(service -> service.type() == type).map(ServiceName::toString)
                .toList();
    }

    private static void print(List<Fault> faults, boolean firewall, PrintWriter out) {
        out.println("faults of this seed:");
        faults.forEach(fault -> out.println("  " + fault));
        if (!firewall) {
            out.println("cuts and losses are left out: they need root and iptables");
        }
        out.flush();
    }

    /** Mounts the disk of the last acceptor; returns null where no volume can be mounted. */
    private static @Nullable SmallVolume volume(OwnCluster cluster, PrintWriter out) {
        if (!SmallVolume.isPossible()) {
            out.println("the full disk is left out: it needs root, loop devices and mkfs.ext4");
            return null;
        }
        List<ServiceName> acceptors = cluster.services().stream()
                .filter(service -> service.type() == NodeType.ACCEPTOR).toList();
        return SmallVolume.mount(cluster.store(acceptors.getLast()), VOLUME_BYTES);
    }
}
