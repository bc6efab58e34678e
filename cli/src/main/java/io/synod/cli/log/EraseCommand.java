package io.synod.cli.log;

import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OutputFormat;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.Ranges;
import io.synod.internal.Failure;
import io.synod.internal.read.ErasureClient;
import io.synod.internal.read.learner.ErasureState;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamLimits;
import io.synod.response.ErasurePreview;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code synod erase}: erases a stream, and waits until every member has removed its values. */
@Command(
        name = "erase",
        description = {
                "Permanently erases the values of a stream, with their headers. Needs an operator's token.",
                "Readers no longer get the values, through any of their streams. The erasure is complete when every "
                        + "member has removed them from its files. Earlier backups keep them.",
                "The command names the other streams that lose values, and the folders and checkpoints that may keep "
                        + "erased data.",
                "\"erase --wait\" without STREAM erases nothing, and waits for all earlier erasures."
        })
public final class EraseCommand extends Subcommand {

    private static final Pattern POSITION = Pattern.compile("(?:([0-9a-f]{16})/)?([1-9]\\d{0,17}):(\\d{1,9})");

    /** The value of {@code --up-to}. The place is null if the option is absent. */
    private record Bound(LogId log, @Nullable LogPosition position) {}

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Parameters(arity = "0..1", paramLabel = "STREAM", description = "The name of one stream; not a prefix.")
    private @Nullable String stream;

    @Option(names = "--up-to", paramLabel = "POSITION",
            description = "The position of the last value to erase, such as 42:7. Default: all values so far.")
    private @Nullable String upTo;

    @Option(names = "--yes", description = "Confirms the erasure.")
    private boolean confirmed;

    @Option(names = "--wait", description = "Wait until the erasure is complete, and say which members are missing.")
    private boolean waits;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "600",
            description = "How long --wait waits. After that the exit status is 4, and the erasure goes on. Default: "
                    + "${DEFAULT-VALUE}.")
    private long timeoutSeconds;

    @Option(names = "--format", paramLabel = "text|json", defaultValue = "text",
            description = "How to print the erasure. Default: text.")
    private OutputFormat format = OutputFormat.TEXT;

    @Override
    protected void execute() throws InterruptedException {
        Bound bound = bound();
        requireArguments(bound);
        try (ClusterAccess access = cluster.open()) {
            erase(bound, new ErasureClient(access.learners()), new ErasureReach(access));
        }
    }

    private void erase(Bound bound, ErasureClient calls, ErasureReach reach) throws InterruptedException {
        ErasurePreview preview = stream == null ? null : reach.preview(stream, bound.position);
        ErasureState begun;
        try {
            begun = stream == null ? calls.ask(LogId.UNKNOWN, LearnerCalls.LATEST_ERASURE)
                    : calls.erase(stream, bound.log, bound.position);
        } catch (Failure e) {
            throw new CommandFailure(statusOf(e), ControlCharacters.escape(String.valueOf(e.getMessage())), e);
        }
        if (Boolean.FALSE.equals(begun.found())) {
            tell("warning: no value of '" + stream + "' was found, so check the name; 'synod streams' lists the names");
        }
        if (stream != null && !ErasureReach.otherStreams(preview).isEmpty()) {
            tell(ControlCharacters.escape(ErasureReach.otherStreams(preview)));
        }
        reach.remains().forEach(line -> tell("warning: " + ControlCharacters.escape(line)));
        ErasureState last = waits && !begun.isComplete() ? await(calls, begun) : begun;
        print(last, begun.found());
        if (waits && !last.isComplete()) {
            throw new CommandFailure(ExitStatus.UNKNOWN, "after " + timeoutSeconds + " s, " + last
                    + ". A member that is down finishes when it returns; 'synod erase --wait' waits again");
        }
    }

    private Bound bound() {
        if (upTo == null) {
            return new Bound(LogId.UNKNOWN, null);
        }
        Matcher parts = POSITION.matcher(upTo);
        if (!parts.matches()) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--up-to is '" + ControlCharacters.escape(upTo)
                            + "'; must be an instance and an index, such as 42:7");
        }
        return new Bound(parts.group(1) == null ? LogId.UNKNOWN : LogId.parse(parts.group(1)),
                new LogPosition(Long.parseLong(parts.group(2)), Integer.parseInt(parts.group(3))));
    }

    private void requireArguments(Bound bound) throws InterruptedException {
        Ranges.atLeast("--timeout", timeoutSeconds, 0);
        if (!waits && isGiven("--timeout")) {
            throw new CommandFailure(ExitStatus.USAGE, "--timeout needs --wait");
        }
        String name = stream;
        if (name == null) {
            // A script whose variable is empty must not be told that its stream is erased.
            if (!waits || confirmed || upTo != null) {
                throw new CommandFailure(ExitStatus.USAGE,
                        "erase needs a STREAM; only 'erase --wait', without --yes and --up-to, takes none");
            }
            return;
        }
        var _ = StreamClient.withinLimits(() -> StreamLimits.stream(name));
        if (!confirmed) {
            throw new CommandFailure(ExitStatus.USAGE, "erase removes the values of '" + name + "'"
                    + (upTo == null ? "" : " up to " + upTo) + " for good, also from their other streams;"
                    + " --yes confirms that" + otherStreams(name, bound));
        }
    }

    /** The request for a confirmation does not depend on a cluster that answers. */
    private String otherStreams(String name, Bound bound) throws InterruptedException {
        try (ClusterAccess access = cluster.open()) {
            String others = ErasureReach.otherStreams(new ErasureReach(access).preview(name, bound.position));
            return others.isEmpty() ? "" : "; " + ControlCharacters.escape(others);
        } catch (CommandFailure | ConfigurationException _) {
            return "";
        }
    }

    private ErasureState await(ErasureClient calls, ErasureState begun) throws InterruptedException {
        tell(begun.toString());
        Progress progress = newProgress();
        AtomicReference<ErasureState> latest = new AtomicReference<>(begun);
        try (var _ = progress.during(() -> String.valueOf(latest.get()))) {
            return calls.await(begun, Duration.ofSeconds(timeoutSeconds), news -> {
                latest.set(news);
                progress.line("synod: " + news);
            });
        } catch (Failure e) {
            // The erasure is in the log, so the status must not say that nothing was done.
            throw new CommandFailure(e instanceof Failure.LogGone ? ExitStatus.GONE : ExitStatus.UNKNOWN,
                    "it is not known whether the erasure at instance " + begun.instance() + " is complete: "
                            + ControlCharacters.escape(String.valueOf(e.getMessage())),
                    e);
        }
    }

    private static ExitStatus statusOf(Failure failure) {
        return switch (failure) {
            case Failure.Denied _ -> ExitStatus.REFUSED;
            case Failure.LogGone _ -> ExitStatus.GONE;
            case Failure.OutcomeUnknown _ -> ExitStatus.UNKNOWN;
            default -> failure.getCause() == null ? ExitStatus.FAILED : ExitStatus.UNREACHABLE;
        };
    }

    private void print(ErasureState state, @Nullable Boolean found) {
        if (format == OutputFormat.TEXT) {
            out().println((stream == null ? "" : "'" + stream + "' is erased for readers; ") + state);
        } else {
            ObjectNode json = JsonNodeFactory.instance.objectNode().put("instance", state.instance())
                    .put("logId", state.log().toString()).put("complete", state.isComplete());
            state.missing().forEach(json.putArray("missing")::add);
            out().println(stream == null ? json : json.put("found", found));
        }
    }

    private void tell(String news) {
        err().println("synod: " + news);
    }
}
