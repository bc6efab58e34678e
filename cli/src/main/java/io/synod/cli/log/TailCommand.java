package io.synod.cli.log;

import io.synod.cli.shared.ClusterOption;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Rest;
import io.synod.cli.shared.Roster;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.Ranges;
import io.synod.cluster.ServiceCalls;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod tail}: the delivered log, as one learner has it. Of the same log any learner gives the same lines. */
@Command(
        name = "tail",
        description = {
                "Prints the delivered log: instance, colon, index, tab, value; or a JSON object a line.",
                "In a value control characters but tabs are written as \\n, \\r or \\x1b, so that each has one line.",
                "Any learner prints the same lines for the same part of the log."
        })
public final class TailCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Option(
            names = "--from",
            paramLabel = "N|earliest|latest",
            defaultValue = "earliest",
            description = {
                    "Where to begin: an instance, an instance and an index as 42:7, the earliest that is retained, or the",
                    "present. Default: ${DEFAULT-VALUE}."
            })
    private String from = "earliest";

    @Option(names = {"-f", "--follow"}, description = "Continue as values are delivered, until stopped.")
    private boolean follow;

    @Option(names = {"-n", "--limit"}, paramLabel = "COUNT", description = "Stop after so many values.")
    private long limit = Long.MAX_VALUE;

    @Option(
            names = {"-l", "--learner"},
            paramLabel = "ID",
            description = "The learner (or replica) to ask. Default: any that serves, and another if that one fails.")
    private @Nullable Integer learner;

    @Option(
            names = "--format",
            paramLabel = "text|json|raw",
            defaultValue = "text",
            description = "How to print a value; raw: only its bytes as they are, and a line feed. Default: ${DEFAULT-VALUE}.")
    private ValueFormat format = ValueFormat.TEXT;

    @Override
    public Integer call() throws IOException, InterruptedException {
        ClusterFile file = cluster.read();
        Ranges.atLeast("--limit", limit, 0);
        ServiceCalls calls = cluster.calls(file);
        Roster roster = cluster.roster(file);
        Rest first = new Rest(roster.learner(learner), calls);
        try (OutputStream out = new FileOutputStream(FileDescriptor.out);
                LearnerFeed feed = new LearnerFeed(first, calls, from, learner == null ? roster.file() : null)) {
            new LogPrinter(feed, new LogPrinter.Options(follow, limit, format), new PositionWriter(out),
                    spec.commandLine().getErr()).run();
        }
        return ExitStatus.OK.code();
    }
}
