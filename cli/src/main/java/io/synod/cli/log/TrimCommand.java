package io.synod.cli.log;

import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.property.Ranges;
import io.synod.protocol.RoleType;
import io.synod.response.Problem;
import io.synod.response.ProblemType;
import io.synod.response.TrimResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code synod trim}: asks the trimmer to have the acceptors drop what the trim quorum of learners holds. */
@Command(
        name = "trim",
        description = {
                "Makes the acceptors delete all instances up to instance N.",
                "The trim is refused unless a trim quorum of learners has stored those instances. The refusal names "
                        + "the learner that is behind."
        })
public final class TrimCommand extends Subcommand {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

    @Mixin
    private ClusterOption cluster = new ClusterOption();

    @Parameters(index = "0", paramLabel = "N", description = "The last instance to drop.")
    private long instance;

    @Option(
            names = {"-l", "--learner"},
            paramLabel = "ID",
            description = "The learner (or replica) that requests the trim. Default: the cluster's trimmer, or any "
                    + "learner that may request trims.")
    private @Nullable Integer learner;

    @Option(
            names = {"-x", "--exclude"},
            paramLabel = "ID",
            split = ",",
            description = "Learners (or replicas) that trims stop waiting for until they return. Acceptors must not "
                    + "have heard from them for paxos.learner.exclude-after (10 minutes).")
    private List<Integer> excluded = new ArrayList<>();

    @Override
    protected void execute() {
        Ranges.atLeast("N", instance, 1);
        JsonCalls.Response response = ask(cluster.read());
        if (!response.isOk()) {
            throw new CommandFailure(status(response.status()), response.problem());
        }
        out().println(text(response.as(TrimResult.class)));
    }

    private String request() {
        ObjectNode request = JsonNodeFactory.instance.objectNode().put("instance", instance);
        return (excluded.isEmpty() ? request : request.put("exclude", joined(excluded))).toString();
    }

    private static String joined(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Asks one learner after the other, until one may trim. */
    private JsonCalls.Response ask(ClusterFile file) {
        Iterator<NodeResponse> learners = candidates(file).iterator();
        while (true) {
            JsonCalls rest = new JsonCalls(learners.next(), cluster.calls(file));
            JsonCalls.Response response = rest.ask("/actuator/trim", request(), ANSWER_MAX);
            if (!learners.hasNext() || response.as(Problem.class).type() != ProblemType.MAY_NOT_TRIM) {
                return response;
            }
        }
    }

    /** Returns the learners to ask, at least one. */
    private List<NodeResponse> candidates(ClusterFile file) {
        if (learner == null && file.trimmer() < 0) {
            throw new CommandFailure(ExitStatus.USAGE, "this cluster has no trimmer; --learner names a learner to ask");
        }
        Roster roster = cluster.roster(file);
        NodeResponse best = roster.learner(learner);
        List<NodeResponse> candidates = learner != null ? List.of(best)
                : roster.learners().stream().filter(one -> one.equals(best) || !one.isSilent())
                        .sorted(Comparator.comparing(one -> one.node().id() != file.trimmer() || !roster.serves(one)))
                        .toList();
        List<NodeResponse> asked = candidates.stream().filter(one -> !excluded.contains(one.node().id())).toList();
        for (int gone : excluded) {
            if (asked.isEmpty() || roster.with(RoleType.LEARNER).stream().noneMatch(one -> one.node().id() == gone)) {
                throw new CommandFailure(ExitStatus.USAGE,
                        "--exclude is " + joined(excluded) + "; must be of the learners "
                                + roster.ids(RoleType.LEARNER) + ", but not " + best.node().id() + ", which is asked");
            }
        }
        return asked;
    }

    /** 401, 403 and 409: it was refused. 503: too few answered, and those that were told may still do it. */
    static ExitStatus status(int httpStatus) {
        return switch (httpStatus) {
            case 400 -> ExitStatus.USAGE;
            case 401, 403, 409 -> ExitStatus.REFUSED;
            case 503 -> ExitStatus.UNKNOWN;
            default -> ExitStatus.FAILED;
        };
    }

    private static String text(TrimResult result) {
        String acceptors = result.acceptors().stream().map(point -> point < 0 ? "no answer" : point.toString())
                .collect(Collectors.joining(", "));
        String learners = result.learners().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return "trimmed up to " + result.instance() + "; acceptors have trimmed up to " + acceptors
                + "; learners hold up to " + learners + without(result);
    }

    /**
     * Says whom acceptors do not wait for; and who was named for that and is waited for, since nobody was in the way.
     */
    private static String without(TrimResult result) {
        StringBuilder text = new StringBuilder();
        result.excluded().forEach(id -> text.append("; acceptors trim without learner ").append(id));
        result.notExcluded().forEach(refused -> text.append("; learner ").append(refused.learner())
                .append(" is not excluded: acceptors have not missed it for long enough"));
        return text.toString();
    }
}
