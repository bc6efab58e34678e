package io.synod.cli.log;

import io.synod.answer.ConsumerList;
import io.synod.answer.ConsumerStatus;
import io.synod.answer.ValuePage;
import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.LogExtent;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OutputFormat;
import io.synod.cli.shared.TextTable;
import io.synod.cluster.TimeGate;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod consumers}: lists the named positions of the log, and sets or deletes one. */
@Command(
        name = "consumers",
        description = {
                "Lists the consumers (named read positions): each one's position, how many values of all streams "
                        + "follow it, and how much of the retention those values use.",
                "\"set NAME POSITION\" creates or moves a consumer; the position may be earliest or latest. \"delete "
                        + "NAME\" removes a consumer.",
                "After either change, a running reader of that consumer is refused when it next tries to move the "
                        + "consumer."
        })
public final class ConsumersCommand implements Callable<Integer> {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);

    /** What is done. */
    enum Action {
        LIST, SET, DELETE
    }

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Parameters(index = "0", arity = "0..1", paramLabel = "list|set|delete", description = "What to do. Default: list.")
    private Action action = Action.LIST;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The consumer's name.")
    private @Nullable String name;

    @Parameters(index = "2", arity = "0..1", paramLabel = "POSITION",
            description = "Where the consumer continues reading: instance and index such as 42:7, earliest, latest, or "
                    + "a time.")
    private @Nullable String position;

    @Option(names = "--format", paramLabel = "text|json", defaultValue = "text",
            description = "How to print the list. Default: text.")
    private OutputFormat format = OutputFormat.TEXT;

    @Override
    public Integer call() throws InterruptedException {
        if ((name == null) != (action == Action.LIST) || (position == null) == (action == Action.SET)) {
            throw new CommandFailure(ExitStatus.USAGE, "consumers " + action.name().toLowerCase(Locale.ROOT) + " takes "
                    + (action == Action.LIST ? "no name" : action == Action.SET ? "NAME and POSITION" : "one NAME"));
        }
        PrintWriter out = spec.commandLine().getOut();
        String consumer = name;
        try (ClusterAccess access = consumer == null ? cluster.open() : cluster.openToWrite()) {
            if (consumer == null) {
                print(get(access.learner(null), "/api/consumers"), out);
            } else {
                out.println(change(consumer, access));
            }
        }
        out.flush();
        return ExitStatus.OK.code();
    }

    private static JsonCalls.Answer get(JsonCalls learner, String path) {
        return requireOk(learner, ask(learner, path));
    }

    private static JsonCalls.Answer ask(JsonCalls learner, String path) {
        try {
            return learner.get(path, ANSWER_MAX);
        } catch (IOException e) {
            throw learner.unreachable(e);
        }
    }

    private static JsonCalls.Answer requireOk(JsonCalls learner, JsonCalls.Answer answer) {
        if (answer.status() == HttpURLConnection.HTTP_NOT_FOUND) {
            throw new CommandFailure(ExitStatus.REFUSED,
                    learner.name() + " runs a version without consumers: upgrade all servers");
        }
        if (!answer.isOk()) {
            throw new CommandFailure(answer.status() == HttpURLConnection.HTTP_GONE ? ExitStatus.GONE
                    : TrimCommand.status(answer.status()), answer.problem());
        }
        return answer;
    }

    private String change(String consumer, ClusterAccess access) throws InterruptedException {
        LogPosition to = position == null ? LogPosition.NOWHERE : placeOf(position, access.learner(null));
        try (StreamClient client = new StreamClient(access)) {
            LogPosition from = client.positionOf(consumer);
            if (from.isNowhere() && to.isNowhere()) {
                throw new CommandFailure(ExitStatus.REFUSED, "there is no consumer '" + consumer + "'");
            }
            client.move(consumer, from, to);
            return "'" + consumer + "' " + (to.isNowhere() ? "is deleted" : "reads on at " + to)
                    + (from.isNowhere() ? "" : "; it was at " + from);
        }
    }

    /** A learner resolves the words and the time, and refuses what it has not retained. */
    private static LogPosition placeOf(String text, JsonCalls learner) {
        JsonCalls.Answer answer =
                ask(learner, "/api/values?limit=1&from=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
        if (answer.status() == HttpURLConnection.HTTP_FORBIDDEN) {
            return placeWithoutReading(text, learner);
        }
        ValuePage page = requireOk(learner, answer).as(ValuePage.class);
        return text.matches("\\d+(:\\d+)?") ? StreamClient.place("POSITION", text)
                : new LogPosition(
                        page.values().isEmpty() ? page.lastInstance() + 1 : page.values().getFirst().instance(), 0);
    }

    /** A limited token may not read the whole log, but may ask where the log begins and ends. */
    private static LogPosition placeWithoutReading(String text, JsonCalls learner) {
        if (text.equals("latest")) {
            return LogPosition.atStartOf(get(learner, "/api/position").body().path("instance").asLong() + 1);
        }
        if (TimeGate.at(text) != null) {
            throw new CommandFailure(ExitStatus.REFUSED, "a limited token may not search the whole log for a time;"
                    + " 'synod tail --stream NAME --from TIME --limit 1' prints a position to use");
        }
        LogPosition first = LogPosition.atStartOf(LogExtent.at(learner).firstInstance());
        LogPosition place = text.equals("earliest") ? first : StreamClient.place("POSITION", text);
        if (place.isBefore(first)) {
            throw new CommandFailure(ExitStatus.GONE, place + " is no longer retained; the log begins at " + first);
        }
        return place;
    }

    private void print(JsonCalls.Answer listing, PrintWriter out) {
        List<ConsumerStatus> consumers = listing.as(ConsumerList.class).consumers();
        if (format == OutputFormat.JSON) {
            out.println(ControlCharacters.escapeJson(listing.body().toString()));
        } else if (consumers.isEmpty()) {
            out.println("the log has no consumer");
        } else {
            TextTable table = new TextTable("CONSUMER", "POSITION", "BEHIND", "RETENTION", "MOVED");
            for (ConsumerStatus one : consumers) {
                table.row(ControlCharacters.escape(Bytes.ofUtf8(one.name())).utf8(), one.position(),
                        Objects.requireNonNullElse(one.valuesBehind(), "?"),
                        one.retained() ? Math.round(100 * one.retentionUsed()) + "%" : "passed",
                        Objects.toString(one.movedAt(), "-"));
            }
            table.print(out);
        }
    }
}
