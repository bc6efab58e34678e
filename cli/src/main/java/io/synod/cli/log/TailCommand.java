package io.synod.cli.log;

import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.property.Ranges;
import io.synod.internal.read.ConsumerClient;
import io.synod.internal.read.LogPages;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.stream.StreamFilter;
import io.synod.protocol.stream.StreamLimits;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod tail}: prints the delivered log. Of the same log any learner gives the same lines. */
@Command(
        name = "tail",
        description = {
                "Prints the delivered log, one value per line: INSTANCE:INDEX, a tab and the value, or a JSON object.",
                "Control characters other than tabs are escaped, as in \\n, \\r or \\x1b, so that each value takes one "
                        + "line.",
                "An erased value is printed as (erased), or has \"erased\":true in JSON. --stream and the format raw "
                        + "leave it out.",
                "Without --follow or --local, the command prints all that was acknowledged before it began, or fails. "
                        + "Any learner prints the same lines for the same part of the log."
        })
public final class TailCommand extends Subcommand {

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Option(
            names = "--from",
            paramLabel = "N|TIME|DATE|earliest|latest",
            description = {
                    "Where to begin: an instance, an instance and index such as 42:7, a time such as "
                            + "2026-12-24T18:00:00Z, a day in UTC, earliest (the oldest retained value) or latest "
                            + "(the present). "
                            + "Default: ${DEFAULT-VALUE}."
            })
    private String from = "earliest";

    @Mixin
    private FilterOptions filtering = new FilterOptions();

    @Option(names = {"-f", "--follow"}, description = "Keep printing values as they are delivered, until stopped.")
    private boolean follow;

    @Option(names = "--local", description = "Print what one learner has delivered. That needs no quorum, and may lack "
            + "acknowledged values and erasures.")
    private boolean isLocal;

    @Option(names = {"-n", "--limit"}, paramLabel = "COUNT",
            description = "Stop after COUNT values, but print the rest of an atomic append that has begun.")
    private long limit = Long.MAX_VALUE;

    @Option(
            names = {"-l", "--learner"},
            paramLabel = "ID",
            description = "The learner (or replica) to read from. Default: any available one, and another if that one "
                    + "fails.")
    private @Nullable Integer learner;

    @Option(
            names = "--format",
            paramLabel = "text|long|json|raw",
            description = "How to print a value. The format long adds the time, streams and headers; raw prints only "
                    + "the unchanged bytes and a line feed. Default: ${DEFAULT-VALUE}.")
    private ValueFormat format = ValueFormat.TEXT;

    @Option(names = {"-s", "--stream"}, paramLabel = "NAME",
            description = "Print only the values of this stream. NAME* selects all streams whose names begin with "
                    + "NAME. May be repeated.")
    private List<String> streams = new ArrayList<>();

    @Option(names = "--exact", description = "Refuse a --stream that ends in *, instead of taking it as a prefix. Use "
            + "it where a name is made of input.")
    private boolean isExact;

    @Option(names = {"-r", "--reverse"}, description = "Begin at the end, and print the newest first.")
    private boolean reverse;

    @Option(names = "--consumer", paramLabel = "NAME",
            description = "Start at this consumer's position, and save the new position each second and at the end. "
                    + "--from applies only to a new consumer. While another process owns the consumer, stand by: "
                    + "with --follow for ever, and otherwise for one lease.")
    private @Nullable String consumer;

    @Override
    protected void execute() throws IOException, InterruptedException {
        Ranges.atLeast("--limit", limit, 0);
        var _ = StreamClient.withinLimits(() -> StreamFilter.of(streams));
        if (isExact) {
            if (streams.isEmpty()) {
                throw new CommandFailure(ExitStatus.USAGE, "--exact needs --stream");
            }
            var _ = StreamClient.withinLimits(() -> streams.stream().map(StreamLimits::stream).toList());
        }
        if (reverse && (follow || consumer != null || isGiven("--from"))) {
            throw new CommandFailure(ExitStatus.USAGE, "--reverse takes none of --follow, --consumer and --from");
        }
        var _ = filtering.filter(from);
        if (isGiven("--to") && (reverse || consumer != null)) {
            throw new CommandFailure(ExitStatus.USAGE, "--to takes neither --reverse nor --consumer");
        }
        if (isLocal && (follow || reverse || consumer != null)) {
            throw new CommandFailure(ExitStatus.USAGE, "--local takes none of --follow, --reverse and --consumer");
        }
        if (consumer == null) {
            try (ClusterAccess access = cluster.open()) {
                print(access, null);
            }
            return;
        }
        try (ClusterAccess access = cluster.openToWrite(); StreamClient client = new StreamClient(access)) {
            // This call explains a wrong name, a refused token and a cluster that does not answer.
            var _ = client.positionOf(consumer);
            print(access, client);
        }
    }

    /** @param client moves the consumer; null without one */
    private void print(ClusterAccess access, @Nullable StreamClient client) throws IOException, InterruptedException {
        JsonCalls first = access.learner(learner);
        try (OutputStream out = new FileOutputStream(FileDescriptor.out);
                LearnerFeed feed = new LearnerFeed(first, from, streams, learner == null ? access.direct() : null)) {
            LogPrinter.Options options = new LogPrinter.Options(
                    follow ? LogPrinter.End.NONE : isLocal ? LogPrinter.End.LOCAL : LogPrinter.End.ACKNOWLEDGED, limit,
                    format, filtering.filter(from));
            PositionWriter lines = new PositionWriter(out);
            if (reverse) {
                new LogPrinter(feed, options, lines, err())
                        .runBackwards(new LogPages(learner == null ? access.learners() : first.asLearner(), streams));
                return;
            }
            if (client == null || consumer == null) {
                new LogPrinter(feed, options, lines, err()).run();
            } else {
                Learners known = access.learners();
                new ConsumerTail(client, new ConsumerClient(() -> feed.learnersOr(known), consumer), feed, options,
                        lines, err()).run(from);
            }
            if (!streams.isEmpty() && limit == Long.MAX_VALUE && !isGiven("--to")) {
                err().println("read up to " + feed.feed().from());
            }
        }
    }
}
