package io.synod.cli.local;

import io.synod.cli.cluster.ApplicationUrl;
import io.synod.cli.cluster.ClassArchive;
import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.DataOption;
import io.synod.cli.cluster.HttpProtection;
import io.synod.cli.cluster.Installation;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.cluster.PortOwners;
import io.synod.cli.cluster.ServiceLaunch;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.cluster.ServiceProcess;
import io.synod.cli.remote.RetentionClient;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.RetentionOption;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.shared.TextTable;
import io.synod.cli.startup.StartUp;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.RetentionLimits;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.response.RetentionStatus;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod up}: starts a cluster of local processes and waits until it takes values. */
@Command(name = "up", description = {
        "Starts a cluster of local processes, waits until it takes values, and says what runs where.",
        "Datagrams are encrypted and authenticated with a key that is generated for the cluster. The key is in the "
                + "data directory, and only you can read it.",
        "Acceptors sync what they promise and accept to the data directory before they answer. A cluster that was "
                + "stopped or killed continues from that directory, and options that you leave out keep their previous "
                + "values.",
        "Learners store what they deliver in the data directory too, and continue where they stopped. With --memory, "
                + "acceptors and learners keep their state only in memory.",
        "If part of the cluster already runs, the command starts the missing processes.",
        "The connection string for applications is written to the file url in the data directory. Only you can read "
                + "that file."
})
public final class UpCommand extends Subcommand {

    @Mixin
    private final DataOption data = new DataOption();

    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Mixin
    private final ProtectionOptions protection = new ProtectionOptions();

    @Mixin
    private final RetentionOption retention = new RetentionOption();

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "60",
            description = "how long to wait until each process is ready (default: 60)")
    private long timeoutSeconds;

    @Override
    protected void execute() {
        Progress progress = newProgress();
        DataDirectory directory = data.directory();
        ClusterPlan running = directory.living().isEmpty() ? null : directory.plan();
        boolean isNew = running == null && directory.stopped() == null;
        ClusterPlan plan = running == null ? startAll(directory, progress) : startMissing(directory, running, progress);
        if (retention.isGiven()) {
            if (!isNew) {
                changeRetention(directory, progress);
            }
            directory.noteRetentionOption(retention.limits().toString());
        }
        print(directory, plan, out());
        plan.services().stream().filter(service -> service.type().hosts(RoleType.LEARNER)).findFirst()
                .ifPresent(learner -> progress.line("The console is at " + directory.calls().scheme() + "://"
                        + ClusterPlan.HOST + ":" + plan.httpPort(learner)));
        sayHowToConnect(directory, plan, progress);
        progress.line(data.hint(plan.memory()
                ? "Storage is memory: a restarted acceptor stays out until ./synod rejoin, and the log is lost when a"
                        + " majority of"
                        + " them ends."
                : "The acceptors' stores are in " + directory.stores()
                        + "; ./synod up continues with them after a stop."));
    }

    /** These lines go to the standard error, because scripts read the standard output as a table. */
    private static void sayHowToConnect(DataDirectory directory, ClusterPlan plan, Progress progress) {
        boolean hasTokens = directory.protection().tokens();
        if (hasTokens) {
            progress.line(
                    "The console asks for the token in " + directory.path().resolve(HttpProtection.OPERATOR_TOKEN));
        }
        progress.line("Applications connect to " + ApplicationUrl.of(directory, plan).printable());
        progress.line("That string is" + (hasTokens ? ", with its token," : "") + " in " + directory.urlFile());
    }

    private ClusterPlan startAll(DataDirectory directory, Progress progress) {
        ClusterPlan stopped = directory.stopped();
        ClusterPlan plan = stopped == null ? options.newPlan() : options.planOf(stopped, directory);
        RetentionLimits limits = limitsFor(plan, plan.services());
        HttpProtection chosen = protection.choose(directory);
        PortOwners.requireFree(plan, plan.services());
        Installation installation = Installation.current();
        ClassArchive archive = ClassArchive.prepare(installation, progress);
        directory.protect(chosen, progress::line);
        directory.write(plan);
        LocalCluster cluster =
                new LocalCluster(directory, new ServiceLaunch(installation, directory, plan, archive, limits));
        new StartUp(directory, plan, cluster, progress, timeoutSeconds).startAll();
        return plan;
    }

    private ClusterPlan startMissing(DataDirectory directory, ClusterPlan plan, Progress progress) {
        protection.requireSameAs(directory);
        List<ServiceName> missing =
                plan.services().stream().filter(service -> directory.living(service) == null).toList();
        if (missing.isEmpty()) {
            throw new CommandFailure(ExitStatus.FAILED, "a cluster runs here already (" + directory.path() + "): "
                    + directory.living().size() + " processes; see ./synod status, or stop it with ./synod stop");
        }
        options.requireSameAs(plan, directory);
        directory.writeUrl(plan);
        StartUp startUp = StartUp.prepare(directory, plan, limitsFor(plan, missing), progress, timeoutSeconds);
        startUp.startMissing(missing);
        startUp.awaitVotes(missing).forEach(fault -> progress.line(data.hint(fault)));
        startUp.awaitValues();
        return plan;
    }

    /**
     * A start only raises limits, so the option is also given as an operator's change, unless values would go. An
     * option that a script repeats at each start must not undo what an operator has set since.
     */
    private void changeRetention(DataDirectory directory, Progress progress) {
        RetentionLimits limits = retention.limits();
        try {
            ClusterFile file = ClusterFile.read(directory.planFile());
            RetentionClient client = new RetentionClient(Roster.find(file, directory.calls()), directory.calls());
            List<RetentionClient.Told> learners = client.ask(limits);
            List<String> losses = RetentionClient.losses(learners);
            losses.forEach(progress::line);
            RetentionStatus status = Objects.requireNonNull(learners.getFirst().status());
            String before = directory.retentionOption();
            // Without a note, the option may be a script's that is older than an operator's order.
            boolean isRepeated = before == null ? !status.ordered().isEmpty() : before.equals(limits.toString());
            if (!losses.isEmpty() && (isRepeated || !RetentionClient.dropsNothingNow(learners))) {
                progress.line(data.hint("The retention is not lowered; ./synod retention set " + limits
                        + " does it."));
            } else {
                progress.line("The cluster keeps "
                        + (isRepeated ? status : client.set(learners, limits, !losses.isEmpty())).limits() + ".");
            }
        } catch (CommandFailure e) {
            progress.line("--retention may not be in effect: " + e.getMessage());
        }
    }

    /**
     * Returns the limits of {@code --retention}. They are not written to the plan, because learners keep them. A plan
     * would tell them again at each start, and so undo a later change.
     */
    private RetentionLimits limitsFor(ClusterPlan plan, List<ServiceName> starting) {
        if (retention.isGiven() && plan.memory()) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--retention limits the log on disk, and with --memory there is none; leave one of them out");
        }
        if (retention.isGiven() && learners(starting).isEmpty()) {
            throw new CommandFailure(ExitStatus.USAGE, "--retention is given, but all learners run already; leave the"
                    + " option out, or give it to ./synod up after ./synod stop");
        }
        return retention.limits();
    }

    private static List<ServiceName> learners(List<ServiceName> services) {
        return services.stream()
                .filter(service -> service.type() != NodeType.CLIENT && service.type().hosts(RoleType.LEARNER))
                .toList();
    }

    public static void print(DataDirectory directory, ClusterPlan plan, PrintWriter out) {
        TextTable table = new TextTable("ROLE", "ID", "PID", "UDP", "HTTP", "LOG");
        for (ServiceName service : plan.services()) {
            ServiceProcess process = directory.living(service);
            table.row(service.type(), service.id(), process == null ? "-" : process.pid(), plan.udpPort(service),
                    plan.httpPort(service), directory.logFile(service));
        }
        table.print(out);
    }
}
