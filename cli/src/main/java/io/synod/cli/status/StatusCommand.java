package io.synod.cli.status;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.DataOption;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OutputFormat;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.property.Ranges;
import io.synod.health.ClusterReport;
import io.synod.health.Verdict;
import io.synod.protocol.NodeId;
import java.io.Console;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod status}: shows the cluster's health, and the state of each process. */
@Command(name = "status", description = {
        "Shows the cluster's health, what to do about any problem, and the state of each process.",
        "For each process it shows which proposer leads, and the instance up to which the process knows the log to be "
                + "decided. For a learner, that is the last delivered instance. For an acceptor it also shows the "
                + "number of stored instances. The last lines say how many copies the least protected range of the "
                + "log has, and when each learner's last scrub ended.",
        "The exit status is 0 if there is a leader, all processes run and do their work, and no copy of the log is "
                + "missing, even if a learner is behind. "
                + "It is 5 if no process runs or answers, and 1 otherwise. With --ready it is 0 if the "
                + "cluster takes values, and 1 if not."
})
public final class StatusCommand extends Subcommand {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);
    /** The time between the two surveys from which the throughput is computed. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);
    private static final String HOME = "\u001b[H";
    private static final String ERASE_TO_END_OF_LINE = "\u001b[K";
    private static final String ERASE_BELOW = "\u001b[J";

    @Mixin
    private final DataOption data = new DataOption();

    @Option(names = "--cluster", paramLabel = "FILE",
            description = "a file that names one or more members of a cluster started elsewhere (environment: "
                    + ClusterOption.VARIABLE + ")")
    private @Nullable Path file;

    @Option(names = "--token-file", paramLabel = "FILE",
            description = "the file with the token for HTTP requests (environment: SYNOD_TOKEN_FILE)")
    private @Nullable Path tokenFile;

    @Option(names = "--format", paramLabel = "text|json", defaultValue = "text",
            description = "the output format; json prints one object per line (default: text)")
    private OutputFormat format = OutputFormat.TEXT;

    @Option(names = {"-w", "--watch"}, paramLabel = "TIME", arity = "0..1", fallbackValue = "2s",
            converter = Durations.class, description = "refresh at this interval (2s if left out), until interrupted")
    private @Nullable Duration watch;

    @Option(names = "--ready", description = "only report whether the cluster takes values")
    private boolean ready;

    @Option(names = "--ok-to-stop", paramLabel = "NODE",
            description = "only report whether the cluster goes on working without a member, such as replica-1; the "
                    + "exit status is 0 if so, and 3 if that member must wait for another")
    private @Nullable String spared;

    private List<String> remarks = List.of();

    @Override
    protected void execute() {
        exitWith(tell());
    }

    private ExitStatus tell() {
        file = ClusterOption.file(file, isGiven("--data"));
        if (spared != null) {
            return tellWhetherSpared(spared);
        }
        if (ready) {
            if (watch != null) {
                throw new CommandFailure(ExitStatus.USAGE, "--ready checks only once, so leave --watch out");
            }
            return tellWhetherReady();
        }
        Supplier<ClusterState> look = look();
        if (watch != null) {
            return watch(look, Ranges.positive("--watch", watch));
        }
        ClusterState before = look.get();
        ClusterState now = before;
        if (before.report().takesValues()) {
            Pause.millis(BETWEEN_LOOKS.toMillis());
            now = look.get();
        }
        print(now, before, out());
        if (!now.report().anyRuns()) {
            return ExitStatus.UNREACHABLE;
        }
        return now.report().isHealthy() ? ExitStatus.OK : ExitStatus.FAILED;
    }

    /** Returns a function that surveys the cluster that the options name. */
    private Supplier<ClusterState> look() {
        if (file != null) {
            RemoteCluster remote = remote(file);
            remarks = remote.remarks();
            return remote::look;
        }
        DataDirectory directory = data.directory();
        ClusterPlan plan = directory.requirePlan();
        LocalServices http = new LocalServices(directory.calls(tokenFile), ANSWER_MAX);
        return () -> {
            ClusterState state = ClusterState.read(directory, plan, http);
            return state.lacksMembers() ? state.withMembersOf(http.roster(ClusterFile.read(directory.planFile())))
                    : state;
        };
    }

    private RemoteCluster remote(Path elsewhere) {
        if (isGiven("--data")) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--data and --cluster both select a cluster; give only one of them");
        }
        ClusterFile cluster = ClusterOption.readRemote(elsewhere);
        return new RemoteCluster(cluster, new LocalServices(cluster.calls(tokenFile), ANSWER_MAX));
    }

    private ExitStatus tellWhetherSpared(String name) {
        if (ready || watch != null || format != OutputFormat.TEXT) {
            throw new CommandFailure(ExitStatus.USAGE, "--ok-to-stop goes with none of --ready, --watch and --format");
        }
        NodeId node;
        try {
            node = NodeId.parse(name);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.USAGE, "--ok-to-stop: " + e.getMessage(), e);
        }
        RemoteCluster remote = file == null ? null : remote(file);
        ClusterReport report = (remote == null ? look().get() : remote.look()).report();
        if (!report.anyRuns()) {
            throw new CommandFailure(ExitStatus.UNREACHABLE, "no member of the cluster answers");
        }
        String need = report.needOf(node, remote == null ? Set.of() : remote.stopping());
        out().println(need == null ? node + " may stop" : node + " must not stop yet: " + need);
        if (need != null && remote != null) {
            remote.adviceOnPods().forEach(out()::println);
        }
        return need == null ? ExitStatus.OK : ExitStatus.REFUSED;
    }

    private ExitStatus tellWhetherReady() {
        try {
            ClusterState state = look().get();
            Verdict verdict = Verdict.of(state.report(), null);
            out().println(format == OutputFormat.JSON ? StatusJson.of(state, verdict, null, remarks)
                    : hint(verdict.toString()));
            return state.report().takesValues() ? ExitStatus.OK : ExitStatus.FAILED;
        } catch (CommandFailure e) {
            // The absence of a local cluster is a valid result of this command.
            throw e.status() == ExitStatus.UNREACHABLE ? new CommandFailure(ExitStatus.FAILED, "" + e.getMessage(), e)
                    : e;
        }
    }

    private ExitStatus watch(Supplier<ClusterState> look, Duration pause) {
        boolean rewrite = format == OutputFormat.TEXT && isAtATerminal();
        ClusterState before = null;
        if (rewrite) {
            out().print(HOME + ERASE_BELOW);
        }
        while (!out().checkError()) {
            ClusterState now = look.get();
            StringWriter text = new StringWriter();
            print(now, before, new PrintWriter(text));
            out().print(rewrite
                    ? HOME + text.toString().replace("\n", ERASE_TO_END_OF_LINE + "\n") + ERASE_BELOW
                    : text + (format == OutputFormat.TEXT ? System.lineSeparator() : ""));
            out().flush();
            before = now;
            Pause.millis(pause.toMillis());
        }
        return ExitStatus.OUTPUT_CLOSED;
    }

    @SuppressWarnings("SystemConsoleNull") // from Java 25 on it is null again where there is no terminal
    private static boolean isAtATerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    private void print(ClusterState now, @Nullable ClusterState before, PrintWriter out) {
        Verdict verdict = Verdict.of(now.report(), before == null ? null : before.report());
        Throughput throughput = before == null ? null : Throughput.between(before, now);
        if (format == OutputFormat.JSON) {
            out.println(StatusJson.of(now, verdict, throughput, remarks));
        } else {
            out.println(hint(verdict.toString()));
            if (throughput != null) {
                out.println(throughput);
            }
            StringWriter table = new StringWriter();
            now.print(new PrintWriter(table));
            out.print(hint(table.toString()));
            remarks.forEach(out::println);
            now.historyLines().forEach(out::println);
        }
        out.flush();
    }

    /** Adds this command's options for the cluster to the commands that a text suggests. */
    private String hint(String text) {
        return file == null ? data.hint(text) : ClusterOption.hint(text, file);
    }
}
