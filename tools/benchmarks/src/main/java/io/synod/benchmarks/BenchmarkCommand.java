package io.synod.benchmarks;

import io.synod.benchmarks.comparison.LatencyBenchmark;
import io.synod.benchmarks.comparison.OptionsBenchmark;
import io.synod.benchmarks.comparison.PeersBenchmark;
import io.synod.benchmarks.comparison.RoundTripsBenchmark;
import io.synod.benchmarks.comparison.SicknessBenchmark;
import io.synod.benchmarks.cost.IdleBenchmark;
import io.synod.benchmarks.cost.KeyCostBenchmark;
import io.synod.benchmarks.cost.ProfileBenchmark;
import io.synod.benchmarks.cost.SoakBenchmark;
import io.synod.benchmarks.events.EventsBenchmark;
import io.synod.benchmarks.events.ProjectionBenchmark;
import io.synod.benchmarks.harness.Point;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.interfaces.InterfacesBenchmark;
import io.synod.benchmarks.storage.ErasureBenchmark;
import io.synod.benchmarks.storage.HealingBenchmark;
import io.synod.benchmarks.storage.ScaleBenchmark;
import io.synod.benchmarks.storage.ScrubCostBenchmark;
import io.synod.benchmarks.storage.StoreReadsBenchmark;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.property.ConfigurationException;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** What {@code tools/benchmarks/run} starts: one subcommand for each benchmark. */
@Command(
        name = "tools/benchmarks/run",
        synopsisSubcommandLabel = "NAME",
        commandListHeading = "%nNames:%n",
        description = "Runs a benchmark. Each turn goes to standard error, the result to standard output. "
                + "Ctrl-C ends it with the result so far.",
        subcommands = {
                CompareBenchmark.class, AlternateBenchmark.class, PeersBenchmark.class, NetworksBenchmark.class,
                LatencyBenchmark.class, OptionsBenchmark.class, EventsBenchmark.class, ProjectionBenchmark.class,
                ErasureBenchmark.class, ScrubCostBenchmark.class, HealingBenchmark.class, LimitsBenchmark.class,
                ProfileBenchmark.class, FiguresBenchmark.class, KeyCostBenchmark.class, StoreReadsBenchmark.class,
                ScaleBenchmark.class, IdleBenchmark.class, SoakBenchmark.class, SicknessBenchmark.class,
                RoundTripsBenchmark.class, InterfacesBenchmark.class
        })
public final class BenchmarkCommand {

    @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT, description = "Shows this help.")
    boolean help;

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new BenchmarkCommand())
                .registerConverter(Span.class, Span::parse)
                .registerConverter(Point.class, Point::parse)
                .setCaseInsensitiveEnumValuesAllowed(true)
                // What a benchmark does not know, and all that follows, belongs to the command of synod that it runs.
                .setStopAtUnmatched(true)
                .setExecutionStrategy(BenchmarkCommand::execute)
                .setExecutionExceptionHandler((failure, command, _) -> report(failure, command.getErr()).code());
    }

    /** Picocli passes over all arguments after the first unknown one, also for a command that hands none on. */
    private static int execute(ParseResult parsed) {
        for (CommandLine command : parsed.asCommandLineList()) {
            if (!command.getUnmatchedArguments().isEmpty()
                    && command.getCommandSpec().unmatchedArgsBindings().isEmpty()) {
                throw new UnmatchedArgumentException(command, command.getUnmatchedArguments());
            }
        }
        return new RunLast().execute(parsed);
    }

    private static ExitStatus report(Exception failure, PrintWriter err) throws Exception {
        ExitStatus status = switch (failure) {
            case InterruptedException _ -> ExitStatus.INTERRUPTED;
            case CommandFailure known -> known.status();
            case ConfigurationException _ -> ExitStatus.USAGE;
            case IOException _ -> ExitStatus.FAILED;
            default -> throw failure;
        };
        if (status != ExitStatus.INTERRUPTED) {
            err.println("benchmarks: "
                    + (failure instanceof IOException io ? CommandFailure.text(io) : failure.getMessage()));
        }
        for (Throwable cleanUp : failure.getSuppressed()) {
            err.println("benchmarks: " + cleanUp.getMessage());
        }
        return status;
    }
}
