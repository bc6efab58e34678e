package io.synod.cli.log;

import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OutputFormat;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.property.Ranges;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.StreamLimits;
import io.synod.protocol.stream.StreamListing;
import io.synod.read.ListRequest;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code synod streams}: lists the streams. It prints each page as it comes, so a long list takes no more memory. */
@Command(
        name = "streams",
        description = {
                "Lists the streams that have a retained value, in the order of their names.",
                "Each line has a name, and the position and the time of that stream's last value, separated by tabs "
                        + "or as a JSON object."
        })
public final class StreamsCommand extends Subcommand {

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "List only the streams whose names begin so.")
    private String prefix = "";

    @Option(names = "--after", paramLabel = "NAME", description = "Begin after this name.")
    private @Nullable String after;

    @Option(names = {"-n", "--limit"}, paramLabel = "COUNT", description = "Stop after COUNT streams.")
    private long limit = Long.MAX_VALUE;

    @Option(names = "--format", paramLabel = "text|json", defaultValue = "text",
            description = "How to print a stream. Default: text.")
    private OutputFormat format = OutputFormat.TEXT;

    @Override
    protected void execute() throws IOException, InterruptedException {
        Ranges.atLeast("--limit", limit, 1);
        var _ = StreamClient.withinLimits(() -> ListRequest.of(prefix, after, 1));
        try (ClusterAccess access = cluster.open()) {
            Learners learners = access.learners();
            // Standard output belongs to the process, so it stays open.
            print(learners, new PositionWriter(new FileOutputStream(FileDescriptor.out)), err());
        } catch (Failure e) {
            throw new CommandFailure(statusOf(e), String.valueOf(e.getMessage()), e);
        }
    }

    private static ExitStatus statusOf(Failure failure) {
        if (failure instanceof Failure.Denied) {
            return ExitStatus.REFUSED;
        }
        if (!(failure.getCause() instanceof LearnerException refusal)) {
            return ExitStatus.UNREACHABLE;
        }
        return switch (refusal.code()) {
            case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN -> ExitStatus.REFUSED;
            default -> ExitStatus.FAILED;
        };
    }

    private void print(Learners learners, PositionWriter lines, PrintWriter err)
            throws IOException, InterruptedException {
        String next = after;
        long left = limit;
        LogId log = LogId.UNKNOWN;
        boolean isComplete = true;
        do {
            StreamListing page = learners.listStreams(
                    ListRequest.of(prefix, next, (int) Math.min(left, StreamLimits.LISTED_MAX)));
            if (log.isKnown() && !log.equals(page.log())) {
                throw new CommandFailure(ExitStatus.FAILED,
                        "the cluster has changed to another log while its streams were listed; list them again");
            }
            for (StreamListing.Item stream : page.streams()) {
                lines.writeLine(lineOf(stream, page.log()));
            }
            lines.flush();
            log = page.log();
            isComplete &= page.isComplete();
            left -= page.streams().size();
            next = page.next();
        } while (next != null && left > 0);
        if (!isComplete) {
            err.println("retention has dropped the beginning of the log, so streams without a later value are missing");
        }
        if (next != null) {
            err.println("the list goes on; continue with --after and the last name");
        } else if (left == limit) {
            err.println("no stream found");
        }
    }

    private Bytes lineOf(StreamListing.Item stream, LogId log) {
        String time = stream.millis() == 0 ? null : Instant.ofEpochMilli(stream.millis()).toString();
        if (format == OutputFormat.TEXT) {
            return ControlCharacters
                    .escape(Bytes.ofUtf8(stream.name() + "\t" + stream.last() + "\t" + (time == null ? "-" : time)));
        }
        ObjectNode line = JsonNodeFactory.instance.objectNode().put("name", stream.name())
                .put("position", stream.last().toString());
        if (time != null) {
            line.put("time", time);
        }
        return Bytes.ofUtf8(JsonLines.text(line.put("logId", log.toString())));
    }
}
