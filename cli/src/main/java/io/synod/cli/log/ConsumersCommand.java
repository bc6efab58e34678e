package io.synod.cli.log;

import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OutputFormat;
import io.synod.cli.shared.Subcommand;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamLimits;
import io.synod.response.ConsumerList;
import io.synod.response.ConsumerOwnership;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod consumers}: lists the named positions of the log, and shows or changes one. */
@Command(
        name = "consumers",
        description = {
                "Lists the consumers (named read positions): each one's position, how many values of all streams "
                        + "follow it, and how much of the retention those values use.",
                "\"set NAME POSITION\" creates or moves a consumer; the position may be earliest or latest. \"delete "
                        + "NAME\" removes a consumer.",
                "Either change ends the epoch of the consumer's owner, and refuses the next move of any other reader.",
                "The list also has each one's state (running, unowned, abandoned, stuck or hung), owner and last "
                        + "error. \"show NAME\" adds the parked values.",
                "\"skip NAME [POSITION]\" passes the value at which a consumer is stuck, or gives up a parked value. "
                        + "\"retry NAME [POSITION]\" has all parked values tried again, or one."
        })
public final class ConsumersCommand extends Subcommand {

    /** What is done. */
    enum Action {
        LIST, SHOW, SET, DELETE, SKIP, RETRY
    }

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION",
            description = "list, show, set, delete, skip or retry. Default: list.")
    private Action action = Action.LIST;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The consumer's name.")
    private @Nullable String name;

    @Parameters(index = "2", arity = "0..1", paramLabel = "POSITION",
            description = "Where the consumer continues reading: instance and index such as 42:7, earliest, latest, or "
                    + "a time. For skip and retry, the position of a value.")
    private @Nullable String position;

    @Option(names = "--format", paramLabel = "text|json", defaultValue = "text",
            description = "How to print for list and show. Default: text.")
    private OutputFormat format = OutputFormat.TEXT;

    @Override
    protected void execute() throws InterruptedException {
        requireArguments();
        String consumer = Objects.requireNonNullElse(name, "");
        boolean mayMove = action == Action.SET || action == Action.DELETE;
        LogPosition value = mayMove || position == null ? null : StreamClient.place("POSITION", position);
        PrintWriter out = out();
        try (ClusterAccess access = mayMove ? cluster.openToWrite() : cluster.open()) {
            ConsumerAdmin admin = new ConsumerAdmin(access);
            switch (action) {
                case LIST -> print(admin.list(), out);
                case SHOW -> print(admin.show(consumer), out);
                case SET, DELETE -> out.println(admin.set(consumer, position));
                case SKIP -> out.println(admin.skip(consumer, value));
                case RETRY -> out.println(admin.retry(consumer, value));
            }
        }
    }

    private void requireArguments() {
        String consumer = name;
        String wanted = switch (action) {
            case LIST -> consumer == null ? null : "no name";
            case SHOW, DELETE -> consumer != null && position == null ? null : "one NAME";
            case SET -> position != null ? null : "NAME and POSITION";
            case SKIP, RETRY -> consumer != null ? null : "NAME, and may take POSITION";
        };
        if (wanted != null) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "consumers " + action.name().toLowerCase(Locale.ROOT) + " takes " + wanted);
        }
        if (consumer != null) {
            var _ = StreamClient.withinLimits(() -> StreamLimits.name("consumer", consumer));
        }
    }

    private void print(JsonCalls.Response response, PrintWriter out) {
        if (format == OutputFormat.JSON) {
            out.println(JsonLines.text(response.body()));
        } else if (action == Action.LIST) {
            ConsumerPrinter.list(response.as(ConsumerList.class).shown(), out);
        } else {
            ConsumerPrinter.show(response.as(ConsumerOwnership.class), out);
        }
    }
}
