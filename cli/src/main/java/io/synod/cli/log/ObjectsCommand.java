package io.synod.cli.log;

import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.ResponseReader;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.shared.TextTable;
import io.synod.internal.Failure;
import io.synod.internal.append.Appender;
import io.synod.internal.append.Callbacks;
import io.synod.internal.read.learner.Learners;
import io.synod.internal.replicate.admin.ObjectAdmin;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.response.CheckpointInfo;
import io.synod.submission.concurrent.HedgedCalls;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod objects}: lists the library's replicated objects, and does to one what only an operator may. */
@Command(
        name = "objects",
        description = {
                "Lists the applications' replicated objects, each with its newest snapshot.",
                "\"snapshot NAME\" makes a running copy of the object store a snapshot now. \"delete NAME --yes\" "
                        + "permanently deletes the object's state, and stops its copies.",
                "\"skip NAME POSITION\" makes copies that start from now on skip the command at POSITION. Use it for a "
                        + "command that stops the copies or never returns.",
                "\"activate NAME\" makes a running copy with newer code activate its version, or names the process "
                        + "that prevents the activation.",
                "\"confirm --yes\" says that the list has every object that was used before protocol level 4. A log "
                        + "that began below that level needs this once, if new objects are to start after retention "
                        + "has dropped its beginning."
        })
public final class ObjectsCommand extends Subcommand {

    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);
    private static final Duration SNAPSHOT_MAX = Duration.ofSeconds(30);
    private static final Pattern POSITION = Pattern.compile("([1-9]\\d{0,17}):(\\d{1,9})");

    /** What is done to an object. */
    enum Action {
        LIST, SNAPSHOT, DELETE, SKIP, ACTIVATE, CONFIRM
    }

    /** The newest checkpoint of an object. */
    private record Listed(String name, long instance, String time, long bytes) {}

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Parameters(index = "0", arity = "0..1", paramLabel = "list|snapshot|delete|skip|activate|confirm",
            description = "What to do. Default: list.")
    private Action action = Action.LIST;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The object's name.")
    private @Nullable String name;

    @Parameters(index = "2", arity = "0..1", paramLabel = "POSITION",
            description = "The position of the command to skip, such as 42:7. The application's log output names it.")
    private @Nullable String position;

    @Option(names = "--yes", description = "Confirms a deletion, or that the list is complete.")
    private boolean confirmed;

    @Override
    protected void execute() throws IOException, InterruptedException {
        requireArguments();
        try (ClusterAccess access = action == Action.LIST ? cluster.open() : cluster.openToWrite()) {
            if (action == Action.LIST) {
                print(list(access, GRACE_NANOS), out());
            } else {
                change(access, out());
            }
        }
    }

    private void change(ClusterAccess access, PrintWriter out) throws IOException, InterruptedException {
        String object = name;
        Learners learners = access.knownLearners();
        try (Callbacks callbacks = new Callbacks();
                Appender appender = new Appender(access.submitter(), learners::streamCalls, callbacks, false)) {
            out.println(object == null
                    ? "from instance "
                            + ObjectAdmin.confirm(names(list(access, Long.MAX_VALUE)), appender, learners)
                            + " on, an object without a snapshot"
                            + " counts as new, unless the log has changed it since protocol level 4"
                    : act(new ObjectAdmin(object, appender, learners), "'" + ControlCharacters.escape(object) + "'"));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.USAGE, String.valueOf(e.getMessage()), e);
        } catch (Failure e) {
            throw new CommandFailure(
                    e instanceof Failure.Refused || e instanceof Failure.Denied ? ExitStatus.REFUSED
                            : e instanceof Failure.OutcomeUnknown ? ExitStatus.UNKNOWN : ExitStatus.FAILED,
                    ControlCharacters.escape(String.valueOf(e.getMessage())), e);
        }
    }

    private void requireArguments() {
        String called = "objects " + action.name().toLowerCase(Locale.ROOT);
        boolean isOfAll = action == Action.LIST || action == Action.CONFIRM;
        if ((name == null) != isOfAll || (position == null) == (action == Action.SKIP)) {
            throw new CommandFailure(ExitStatus.USAGE, called + " takes "
                    + (isOfAll ? "no name" : action == Action.SKIP ? "NAME and POSITION" : "one NAME"));
        }
        if (action == Action.CONFIRM && !confirmed) {
            throw new CommandFailure(ExitStatus.USAGE, called + " lets an object that 'synod objects' does not list"
                    + " begin anew, even if it was used before protocol level 4; --yes confirms that");
        }
        if (action == Action.DELETE && !confirmed) {
            throw new CommandFailure(ExitStatus.USAGE,
                    called + " drops the object's state for good, and stops its copies; --yes confirms that");
        }
    }

    private String act(ObjectAdmin object, String quoted) throws IOException, InterruptedException {
        if (action == Action.SNAPSHOT) {
            return quoted + " has a snapshot at instance " + object.snapshot(SNAPSHOT_MAX);
        }
        if (action == Action.ACTIVATE) {
            ObjectAdmin.Activated active = object.activate();
            return "version " + active.version() + " of " + quoted
                    + (active.isNew() ? " is active now" : " was active already; no running copy has newer code");
        }
        if (action == Action.DELETE) {
            return quoted + " is deleted at instance " + object.delete()
                    + "; a copy that starts from now on begins anew";
        }
        Matcher parts = POSITION.matcher(String.valueOf(position));
        if (!parts.matches()) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "POSITION is '" + position + "'; must be an instance and an index, such as 42:7");
        }
        object.skip(Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)));
        return "copies of " + quoted + " that start from now on pass over " + position
                + "; restart the applications that have one";
    }

    /**
     * A learner that was down lacks the newest snapshots, so all are asked.
     *
     * @param graceNanos how long the others are waited for once one has answered
     */
    private static Collection<Listed> list(ClusterAccess access, long graceNanos) throws InterruptedException {
        Map<String, Listed> newest = new TreeMap<>();
        List<CommandFailure> failures = new ArrayList<>();
        List<JsonCalls> learners = access.answeringLearners();
        for (HedgedCalls.Outcome<JsonCalls, JsonCalls.Response> outcome : new HedgedCalls().<JsonCalls,
                JsonCalls.Response>all(learners,
                        learner -> learner.get("/api/checkpoints?all=true", ANSWER_MAX), graceNanos)) {
            switch (outcome) {
                case HedgedCalls.Answered(_, JsonCalls.Response response) when response.isOk() ->
                        response.body().forEach(one -> add(ResponseReader.read(one, CheckpointInfo.class), newest));
                case HedgedCalls.Answered(_, JsonCalls.Response response) ->
                        failures.add(new CommandFailure(TrimCommand.status(response.status()), response.problem()));
                case HedgedCalls.Failed(JsonCalls learner, IOException why) -> failures.add(learner.unreachable(why));
                case HedgedCalls.Late(JsonCalls learner) ->
                        failures.add(learner.unreachable(new IOException("it is late")));
            }
        }
        if (failures.size() == learners.size()) {
            throw failures.getFirst();
        }
        return newest.values();
    }

    /** Returns the names of the objects that have a state in a snapshot. */
    static List<String> storedNames(ClusterAccess access) throws InterruptedException {
        return names(present(list(access, GRACE_NANOS)));
    }

    private static List<Listed> present(Collection<Listed> objects) {
        return objects.stream().filter(object -> object.bytes > ObjectLayout.HEADER_BYTES).toList();
    }

    private static List<String> names(Collection<Listed> objects) {
        return objects.stream().map(Listed::name).filter(listed -> !listed.isEmpty()).toList();
    }

    private static void add(CheckpointInfo checkpoint, Map<String, Listed> newest) {
        String stored = checkpoint.name();
        if (stored != null && stored.startsWith(ObjectLayout.SNAPSHOTS)) {
            Listed listed = new Listed(stored.substring(ObjectLayout.SNAPSHOTS.length()), checkpoint.instance(),
                    checkpoint.time(), checkpoint.bytes());
            newest.merge(listed.name, listed, (one, other) -> one.instance >= other.instance ? one : other);
        }
    }

    private static void print(Collection<Listed> objects, PrintWriter out) {
        List<Listed> present = present(objects);
        if (present.isEmpty()) {
            out.println("no replicated object has a snapshot");
            return;
        }
        TextTable table = new TextTable("OBJECT", "INSTANCE", "BYTES", "STORED");
        present.forEach(
                object -> table.row(ControlCharacters.escape(object.name), object.instance, object.bytes, object.time));
        table.print(out);
    }
}
