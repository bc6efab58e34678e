package io.synod.cli.log;

import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.CatchUp;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OutputFormat;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.property.Ranges;
import io.synod.response.ErasureList;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code synod erasures}: lists the erasures that a learner has on record, a page at a time. */
@Command(
        name = "erasures",
        description = {
                "Lists the erasures in the order of the log, also those that retention has dropped.",
                "Each line has the erasure's instance, its time, the stream, and the position before which the "
                        + "stream's values are erased, separated by tabs or as a JSON object.",
                "Without a quorum, the command prints what the learner has, and ends with status 1."
        })
public final class ErasuresCommand extends Subcommand {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Option(names = "--after", paramLabel = "INSTANCE", description = "List only the erasures after this instance.")
    private long after;

    @Option(names = "--learner", paramLabel = "ID", description = "The learner to ask. Default: one that is current.")
    private @Nullable Integer learner;

    @Option(names = "--format", paramLabel = "text|json", defaultValue = "text",
            description = "How to print an erasure. Default: text.")
    private OutputFormat format = OutputFormat.TEXT;

    @Override
    protected void execute() throws InterruptedException {
        Ranges.atLeast("--after", after, 0);
        try (ClusterAccess access = cluster.open()) {
            print(access.learner(learner));
        }
    }

    private void print(JsonCalls rest) {
        // The list is wanted most when a cluster is lost, so it is printed without a quorum too.
        CatchUp catchUp = CatchUp.at(rest);
        String query = "after=" + after;
        ErasureList page;
        do {
            page = page(rest, query);
            for (ErasureList.Item erasure : page.erasures()) {
                out().println(lineOf(erasure, page.logId()));
            }
            page.gaps().forEach(gap -> warn("the list may lack erasures of the instances " + gap.firstInstance()
                    + " to " + gap.lastInstance() + ", which " + rest.name() + " has not found in its log or at"
                    + " another learner"));
            query = "after=" + page.next() + "&log=" + page.logId();
        } while (page.more());
        if (page.inherited() > 0) {
            warn("the list lacks erasures of a former log that this log has yet to repeat: " + page.inherited());
        }
        if (!catchUp.isConfirmed()) {
            throw new CommandFailure(ExitStatus.FAILED,
                    "the list may lack the latest erasures, since " + rest.name() + " " + catchUp.doubt());
        }
    }

    private static ErasureList page(JsonCalls rest, String query) {
        JsonCalls.Response response;
        try {
            response = rest.getLocal("/api/erasures?" + query, ANSWER_MAX);
        } catch (IOException e) {
            throw rest.unreachable(e);
        }
        if (response.isOk()) {
            return response.as(ErasureList.class);
        }
        throw new CommandFailure(response.status() / 100 == 4 ? ExitStatus.REFUSED : ExitStatus.FAILED,
                rest.name() + " lists no erasures: " + response.problem());
    }

    private String lineOf(ErasureList.Item erasure, String log) {
        if (format == OutputFormat.TEXT) {
            return erasure.instance() + "\t" + Objects.toString(erasure.time(), "-") + "\t"
                    + ControlCharacters.escape(erasure.stream()) + "\t" + erasure.before();
        }
        return JsonNodeFactory.instance.objectNode().put("instance", erasure.instance())
                .put("time", erasure.time()).put("stream", erasure.stream())
                .put("before", erasure.before()).put("logId", log).toString();
    }

    private void warn(String text) {
        err().println("synod: warning: " + text);
    }
}
