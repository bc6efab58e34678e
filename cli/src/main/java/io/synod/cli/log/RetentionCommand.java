package io.synod.cli.log;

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
import io.synod.response.RetentionStatus;
import java.io.Console;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
                        + "limit, it says what would be dropped, and asks.",
                "\"drop INSTANCE\" makes all learners drop the log before that instance, once, and asks too. It is "
                        + "refused if the newest checkpoint of an application needs an earlier instance."
        })
public final class RetentionCommand extends Subcommand {

    enum Action {
        SHOW, SET, DROP
    }

    private static final Pattern POSITION = Pattern.compile("([1-9]\\d{0,17})(:\\d{1,9})?");

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Parameters(index = "0", arity = "0..1", paramLabel = "show|set|drop", description = "What to do. Default: show.")
    private Action action = Action.SHOW;

    @Parameters(index = "1", arity = "0..1", paramLabel = "LIMITS|INSTANCE",
            description = "unlimited, or limits such as age=30d,bytes=20GB,instances=unlimited. A limit that is left "
                    + "out stays as it is. For drop, the first instance that stays.")
    private @Nullable String text;

    @Option(names = "--yes", description = "Lower a limit, or drop, without asking.")
    private boolean confirmed;

    @Option(names = "--format", paramLabel = "text|json", defaultValue = "text",
            description = "How to print the retention. Default: text.")
    private OutputFormat format = OutputFormat.TEXT;

    @Override
    protected void execute() {
        if (action == Action.SHOW ? text != null || confirmed : text == null) {
            throw new CommandFailure(ExitStatus.USAGE, switch (action) {
                case SET -> "retention set takes LIMITS, such as unlimited or age=30d,bytes=20GB";
                case DROP -> "retention drop takes INSTANCE, the first instance that stays";
                case SHOW -> "only retention set takes LIMITS and --yes, and retention drop INSTANCE and --yes";
            });
        }
        String argument = String.valueOf(text);
        RetentionLimits limits =
                action == Action.SET ? RetentionLimits.parse("LIMITS", argument) : RetentionLimits.NONE;
        long before = action == Action.DROP ? instanceIn(argument) : 0;
        ClusterFile file = cluster.read();
        RetentionClient client = new RetentionClient(cluster.roster(file), cluster.calls(file));
        List<Told> learners = client.ask(limits);
        RetentionStatus status = Objects.requireNonNull(learners.getFirst().status());
        switch (action) {
            case SHOW -> print(status, learners);
            case SET -> print(client.set(learners, limits, isLoweringConfirmed(learners)), List.of());
            case DROP -> {
                confirm("that drops the values of all streams before instance " + before, "Drop them?");
                print(client.dropBefore(learners, before), List.of());
                err().println("synod: each running learner cuts its log there within seconds");
            }
        }
    }

    /** Learners drop whole instances, so a position such as 42:7 keeps all of its instance. */
    private static long instanceIn(String text) {
        Matcher parts = POSITION.matcher(text.strip());
        if (!parts.matches()) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "INSTANCE is '" + text + "'; must be an instance from 1, or a position such as 42:0");
        }
        return Long.parseLong(parts.group(1));
    }

    /** Returns false if no limit would be lowered. */
    private boolean isLoweringConfirmed(List<Told> learners) {
        List<String> losses = RetentionClient.losses(learners);
        losses.forEach(line -> err().println("synod: " + ControlCharacters.escape(line)));
        if (losses.isEmpty()) {
            return confirmed;
        }
        confirm("that lowers the retention", "Lower the retention?");
        return true;
    }

    @SuppressWarnings("SystemConsoleNull") // from Java 25 on it is null again without a terminal
    private void confirm(String effect, String question) {
        if (confirmed) {
            return;
        }
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            throw new CommandFailure(ExitStatus.USAGE,
                    effect + ", and dropped values are gone for good; --yes confirms that");
        }
        String answer =
                console.readLine("synod: %s, and dropped values are gone for good. %s [y/N] ", effect, question);
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw new CommandFailure(ExitStatus.REFUSED, "the retention stays as it is");
        }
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
        if (status.droppedBefore() != null) {
            out.println("An operator has dropped the log before instance " + status.droppedBefore() + ".");
        }
        if (status.chosen().isEmpty()) {
            out.println("No limit is set. To set one, run 'synod retention set'.");
        }
    }

    private static ObjectNode json(RetentionStatus status, List<Told> learners) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("logId", status.logId())
                .put("limits", status.limits()).put("chosen", status.chosen()).put("inLog", status.inLog());
        if (status.droppedBefore() != null) {
            json.put("droppedBefore", status.droppedBefore());
        }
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
