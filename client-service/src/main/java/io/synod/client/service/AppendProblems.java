package io.synod.client.service;

import io.synod.http.Problems;
import io.synod.node.problem.ProblemType;
import io.synod.submission.AppendOutcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

/** Says why an append is not in the log, for HTTP and for WebSockets. */
final class AppendProblems {

    private AppendProblems() {}

    static ProblemDetail of(AppendOutcome.Conflicting conflicting) {
        List<Map<String, @Nullable String>> conflicts =
                conflicting.conflicts().stream().map(AppendProblems::members).toList();
        ProblemDetail problem = Problems.of(HttpStatus.CONFLICT, ProblemType.CONFLICT,
                conflicting.conflicts().stream().map(AppendProblems::sentence).collect(Collectors.joining(" "))
                        + " Nothing of the append is in the log; read again, and decide anew.");
        problem.setProperty("logId", conflicting.log().toString());
        problem.setProperty("conflicts", conflicts);
        return problem;
    }

    private static String sentence(AppendOutcome.Conflict conflict) {
        if (!conflict.isOfConsumer()) {
            return "The stream '" + conflict.name() + "' has a value at " + conflict.actual() + ".";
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

    static ProblemDetail of(AppendOutcome.Impossible impossible) {
        String detail = impossible.message() + ". It is certainly not submitted.";
        return switch (impossible.obstacle()) {
            case NOT_UPGRADED -> Problems.of(HttpStatus.CONFLICT, ProblemType.NOT_UPGRADED, detail);
            case GONE -> Problems.of(HttpStatus.GONE, ProblemType.GONE, detail);
            case OTHER_LOG -> Problems.of(HttpStatus.CONFLICT, ProblemType.OTHER_LOG, detail);
            case TOO_MANY_CONSUMERS -> Problems.of(HttpStatus.CONFLICT, ProblemType.TOO_MANY_CONSUMERS, detail);
            case UNAVAILABLE -> Problems.of(HttpStatus.SERVICE_UNAVAILABLE, ProblemType.NOT_SUBMITTED, detail);
        };
    }
}
