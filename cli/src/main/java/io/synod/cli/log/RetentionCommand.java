package io.synod.cli.log;

import io.synod.answer.RetentionStatus;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.RetentionClient;
import io.synod.cli.remote.RetentionClient.Told;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OutputFormat;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.shared.TextTable;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.RetentionLimits;
import java.io.Console;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code synod retention}: shows and changes how much of the log the cluster keeps. */
@Command(
        name = "retention",
        description = {
                "Shows how much of the log the cluster keeps, and what each learner holds.",
                "\"set LIMITS\" changes the limits for all learners, and needs an operator's token. Before it lowers a "
                        + "limit, it says what would be dropped, and asks."
        })
public final class RetentionCommand extends Subcommand {

    enum Action {
        SHOW, SET
    }

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Parameters(index = "0", arity = "0..1", paramLabel = "show|set", description = "What to do. Default: show.")
    private Action action = Action.SHOW;

    @Parameters(index = "1", arity = "0..1", paramLabel = "LIMITS",
            description = "unlimited, or limits such as age=30d,bytes=20GB,instances=unlimited. A limit that is left "
                    + "out stays as it is.")
    private @Nullable String text;

    @Option(names = "--yes", description = "Lower a limit without asking.")
    private boolean confirmed;

    @Option(names = "--format", paramLabel = "text|json", defaultValue = "text",
            description = "How to print the retention. Default: text.")
    private OutputFormat format = OutputFormat.TEXT;

    @Override
    protected void execute() {
        if ((text == null) == (action == Action.SET) || confirmed && action != Action.SET) {
            throw new CommandFailure(ExitStatus.USAGE, action == Action.SET
                    ? "retention set takes LIMITS, such as unlimited or age=30d,bytes=20GB"
                    : "only retention set takes LIMITS and --yes");
        }
        RetentionLimits limits = text == null ? RetentionLimits.NONE : RetentionLimits.parse("LIMITS", text);
        ClusterFile file = cluster.read();
        RetentionClient client = new RetentionClient(cluster.roster(file), cluster.calls(file));
        List<Told> learners = client.ask(limits);
        RetentionStatus status = Objects.requireNonNull(learners.getFirst().status());
        if (action == Action.SET) {
            print(client.set(learners, limits, isLoweringConfirmed(learners)), List.of());
        } else {
            print(status, learners);
        }
    }

    /** Returns false if no limit would be lowered. */
    @SuppressWarnings("SystemConsoleNull") // from Java 25 on it is null again without a terminal
    private boolean isLoweringConfirmed(List<Told> learners) {
        List<String> losses = RetentionClient.losses(learners);
        losses.forEach(line -> err().println("synod: " + line));
        if (confirmed || losses.isEmpty()) {
            return confirmed;
        }
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "that lowers the retention, and dropped values are gone for good; --yes confirms that");
        }
        String answer = console.readLine("Dropped values are gone for good. Lower the retention? [y/N] ");
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw new CommandFailure(ExitStatus.REFUSED, "the retention stays as it is");
        }
        return true;
    }

    private void print(RetentionStatus status, List<Told> learners) {
        if (format == OutputFormat.JSON) {
            out().println(json(status, learners));
        } else {
            explain(status, out());
            if (!learners.isEmpty()) {
                TextTable table = new TextTable("LEARNER", "FIRST", "HOLDS");
                for (Told told : learners) {
                    RetentionStatus own = told.status();
                    table.row(told.name(), own == null ? "-" : own.firstInstance(),
                            own == null ? told.problem() : own.learnerLimits());
                }
                table.print(out());
            }
        }
    }

    private static void explain(RetentionStatus status, PrintWriter out) {
        if (!status.inLog()) {
            out.println("The log has no policy until its leader has raised the protocol level. Try again then.");
            return;
        }
        out.println("The cluster keeps " + status.limits() + ".");
        if (status.chosen().isEmpty()) {
            out.println("Nobody has chosen a limit. 'synod retention set' chooses one.");
        }
    }

    private static ObjectNode json(RetentionStatus status, List<Told> learners) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("logId", status.logId())
                .put("limits", status.limits()).put("chosen", status.chosen()).put("inLog", status.inLog());
        for (Told told : learners) {
            ObjectNode one = json.withArrayProperty("learners").addObject().put("name", told.name());
            RetentionStatus own = told.status();
            if (own == null) {
                one.put("problem", told.problem());
            } else {
                one.put("limits", own.learnerLimits()).put("firstInstance", own.firstInstance());
            }
        }
        return json;
    }
}
