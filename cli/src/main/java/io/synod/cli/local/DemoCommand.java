package io.synod.cli.local;

import io.synod.cli.cluster.ClassArchive;
import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.FreePorts;
import io.synod.cli.cluster.Installation;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.startup.StartUp;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code synod demo}: runs the demo on a temporary cluster, and deletes the cluster afterwards. */
@Command(name = "demo", description = {
        "Shows on a temporary cluster that the log survives the loss of its leader.",
        "It starts 3 acceptors, 2 proposers and 2 learners on free ports, and kills the leader while lines are "
                + "submitted. It checks that both learners deliver the same lines, and then puts the cluster under "
                + "load.",
        "The exit status is 0 only if every step succeeded; otherwise the processes' logs are kept."
})
public final class DemoCommand extends Subcommand {

    @Option(names = "--load-seconds", paramLabel = "N", defaultValue = "5",
            description = "how many seconds the load runs; 0 for no load (default: 5)")
    private int loadSeconds;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "120",
            description = "how long to wait until each process is ready (default: 120)")
    private long timeoutSeconds;

    @Override
    protected void execute() throws IOException {
        Progress progress = newProgress();
        Installation installation = Installation.current();
        DataDirectory data = DataDirectory.of(Files.createTempDirectory("synod-demo-"));
        try (OnSignal _ = OnSignal.undo(() -> undo(data))) {
            exitWith(show(installation, data, progress, out()));
        } catch (CommandFailure failure) {
            throw new CommandFailure(failure.status(), failure.getMessage() + "; logs are kept in " + data.path(),
                    failure);
        }
    }

    private ExitStatus show(Installation installation, DataDirectory data, Progress progress, PrintWriter out)
            throws IOException {
        ClusterPlan plan = FreePorts.plan(offset -> new ClusterPlan("demo-" + LocalCluster.randomHex(4), 3, 2, 2, 0,
                offset, null, false));
        ClassArchive archive = ClassArchive.prepare(installation, progress);
        data.write(plan);
        LocalCluster cluster = new LocalCluster(installation, data, plan, archive);
        out.println("A cluster of 3 acceptors, 2 proposers, 2 learners and a client-service, each a process; files in "
                + data.path());
        List<String> faults;
        try {
            new StartUp(data, plan, cluster, progress, timeoutSeconds).startAll();
            faults = new Demo(installation, data, plan, out, loadSeconds).run();
        } finally {
            LocalCluster.stop(data, data.started());
        }
        return end(faults, data, out);
    }

    private static void undo(DataDirectory data) {
        LocalCluster.stop(data, data.started());
        ProcessHandle.current().children().forEach(ProcessHandle::destroy);
        data.deleteAll();
    }

    private static ExitStatus end(List<String> faults, DataDirectory data, PrintWriter out) {
        out.println();
        if (faults.isEmpty()) {
            data.deleteAll();
            out.println("All processes are stopped and their files gone. All went as it should.");
        } else {
            faults.forEach(fault -> out.println("WRONG: " + fault));
            out.println("All processes are stopped; their logs are kept in " + data.path());
        }
        return faults.isEmpty() ? ExitStatus.OK : ExitStatus.FAILED;
    }
}
