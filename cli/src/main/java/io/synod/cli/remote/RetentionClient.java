package io.synod.cli.remote;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.RetentionLimits;
import io.synod.cluster.http.ServiceCalls;
import io.synod.response.RetentionStatus;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Asks the learners of a cluster about retention, and changes it through one of them. */
public record RetentionClient(Roster roster, ServiceCalls calls) {

    /** This exceeds the waits of a learner for the end of the log, for checkpoints and for the decision. */
    private static final Duration CHANGE_MAX = Duration.ofSeconds(60);

    private static final Duration ANSWER_MAX = Duration.ofSeconds(3);

    /**
     * What one learner has said.
     *
     * @param status null if the learner has not said it
     * @param problem why it has not; empty if it has
     */
    public record Told(JsonCalls learner, String name, @Nullable RetentionStatus status, String problem) {}

    /**
     * Asks each learner for its retention, and for what other limits would drop. The first result has a status.
     *
     * @throws CommandFailure if no learner tells
     */
    public List<Told> ask(RetentionLimits proposed) {
        // This call explains a cluster that has no learner to ask.
        var _ = roster.learner(null);
        String query = proposed.equals(RetentionLimits.NONE) ? "" : "?" + proposed.toString().replace(',', '&');
        List<Told> all = new ArrayList<>();
        boolean hasAnswer = false;
        for (NodeResponse node : roster.learners()) {
            JsonCalls learner = new JsonCalls(node, calls);
            String name = node.node().toString();
            try {
                JsonCalls.Response response = learner.get("/api/retention" + query, ANSWER_MAX);
                hasAnswer = true;
                all.add(response.isOk() ? new Told(learner, name, response.as(RetentionStatus.class), "")
                        : new Told(learner, name, null, response.problem()));
            } catch (IOException _) {
                all.add(new Told(learner, name, null, "it does not answer"));
            }
        }
        all.sort(Comparator.comparing(told -> told.status == null));
        if (all.getFirst().status == null) {
            throw new CommandFailure(hasAnswer ? ExitStatus.REFUSED : ExitStatus.UNREACHABLE,
                    all.stream().map(told -> told.name + ": " + told.problem).collect(Collectors.joining("; ")));
        }
        return all;
    }

    /**
     * Sets limits through the first of the learners that takes the call.
     *
     * @param learners the result of {@link #ask}
     * @throws CommandFailure if the change is refused, or its outcome is unknown
     */
    public RetentionStatus set(List<Told> learners, RetentionLimits limits, boolean mayLower) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("confirm", mayLower);
        limits.toProperties().forEach((name, text) -> body.put(name.substring(RetentionLimits.PREFIX.length()), text));
        return change(learners, body);
    }

    /**
     * Drops the log before an instance, through the first of the learners that takes the call.
     *
     * @param learners the result of {@link #ask}
     * @throws CommandFailure if the change is refused, or its outcome is unknown
     */
    public RetentionStatus dropBefore(List<Told> learners, long instance) {
        return change(learners, JsonNodeFactory.instance.objectNode().put("confirm", true).put("before", instance));
    }

    private static RetentionStatus change(List<Told> learners, ObjectNode body) {
        String refusal = "";
        for (Told told : learners.stream().filter(one -> one.status != null).toList()) {
            JsonCalls.Response response;
            try {
                response = told.learner.post("/api/retention", body.toString(), CHANGE_MAX);
            } catch (IOException e) {
                throw new CommandFailure(ExitStatus.UNKNOWN, told.learner + " has not answered, so the retention may"
                        + " or may not be changed; repeating the command is harmless", e);
            }
            if (response.isOk()) {
                return response.as(RetentionStatus.class);
            }
            refusal = told.name + ": " + response.problem();
            if (response.status() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT) {
                throw new CommandFailure(ExitStatus.UNKNOWN, refusal);
            }
            if (response.status() != HttpURLConnection.HTTP_NOT_FOUND
                    && response.status() != HttpURLConnection.HTTP_UNAVAILABLE) {
                break;
            }
        }
        throw new CommandFailure(ExitStatus.REFUSED, refusal);
    }

    /** Says what lower limits would drop, in a line for each learner; none if no limit would be lowered. */
    public static List<String> losses(List<Told> learners) {
        List<String> lines = new ArrayList<>();
        boolean lowers = false;
        for (Told told : learners) {
            RetentionStatus.Lowering lowering = told.status == null ? null : told.status.lowering();
            lowers |= lowering != null;
            if (lowering != null) {
                lines.add(told.name + " keeps " + lowering.from() + ", and " + lowering.inWords());
            } else if (told.status == null) {
                lines.add(told.name + " has not said what it would drop: " + told.problem);
            }
        }
        return lowers ? lines : List.of();
    }

    /** Returns whether every learner has said that it would drop nothing now. */
    public static boolean dropsNothingNow(List<Told> learners) {
        return learners.stream().allMatch(told -> told.status != null
                && (told.status.lowering() == null || told.status.lowering().instances() == 0));
    }
}
