package io.synod.boot.submit;

import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import io.synod.submission.outcome.AppendOutcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says why an append is not in the log, for HTTP and for WebSockets. */
public final class AppendProblems {

    private AppendProblems() {}

    public static ProblemException of(AppendOutcome.Conflicting conflicting) {
        List<Map<String, @Nullable String>> conflicts =
                conflicting.conflicts().stream().map(AppendProblems::members).toList();
        ProblemException problem = ProblemException.conflict(ProblemType.CONFLICT,
                conflicting.conflicts().stream().map(AppendProblems::sentence).collect(Collectors.joining(" "))
                        + " Nothing of the append is in the log; read again, and decide anew.")
                .with("logId", conflicting.log().toString()).with("conflicts", conflicts);
        return conflicting.conflicts().stream().anyMatch(AppendOutcome.Conflict::isFenced)
                ? problem.with("fenced", true) : problem;
    }

    private static String sentence(AppendOutcome.Conflict conflict) {
        if (!conflict.isOfConsumer()) {
            return "The stream '" + conflict.name() + "' has a value at " + conflict.actual() + ".";
        }
        if (conflict.isFenced()) {
            return "The consumer '" + conflict.name() + "' has another owner, or the move's epoch has ended;"
                    + " POST /api/consumers/reset moves it all the same.";
        }
        return "The consumer '" + conflict.name() + "' "
                + (conflict.actual().isNowhere() ? "does not exist." : "is at " + conflict.actual() + ".");
    }

    private static Map<String, @Nullable String> members(AppendOutcome.Conflict conflict) {
        Map<String, @Nullable String> members = new LinkedHashMap<>();
        members.put(conflict.isOfConsumer() ? "consumer" : "stream", conflict.name());
        members.put(conflict.isOfConsumer() ? "from" : "unchangedSince",
                conflict.expected().isNowhere() ? null : conflict.expected().toString());
        members.put("actual", conflict.actual().isNowhere() ? null : conflict.actual().toString());
        return members;
    }

    public static ProblemException of(AppendOutcome.Impossible impossible) {
        String detail = impossible.message() + ". It is certainly not submitted.";
        return switch (impossible.obstacle()) {
            case BEYOND_THE_END -> ProblemException.badRequest(detail);
            case GONE -> ProblemException.gone(detail);
            case OTHER_LOG -> ProblemException.conflict(ProblemType.OTHER_LOG, detail);
            case TOO_MANY_CONSUMERS -> ProblemException.conflict(ProblemType.TOO_MANY_CONSUMERS, detail);
            case UNAVAILABLE, DENIED -> ProblemException.unavailable(ProblemType.NOT_SUBMITTED, detail);
        };
    }
}
