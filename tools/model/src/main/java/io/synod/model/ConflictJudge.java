package io.synod.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Judges the conflicts that one log has answered: a write that can have changed the stream must precede each. */
final class ConflictJudge {

    private ConflictJudge() {}

    static void judge(Content content, Logs logs, List<Submitted> writes, Violations violations) {
        // A write that nobody has seen in the log may still be the cause.
        Map<String, Long> firstUnseen = firstUnseen(content, writes);
        for (Submitted submitted : writes) {
            for (WriteCall call : submitted.calls) {
                if (call.answer == WriteCall.Answer.CONFLICT
                        && logs.during(call.began, call.answered).equals(List.of(content.log))
                        && call.write.conditions().stream()
                                .noneMatch(condition -> canHaveFailed(condition, call, content, firstUnseen))) {
                    violations.add(Promise.CONDITION, "%s got a conflict, although %s held", call,
                            call.write.conditions());
                }
            }
        }
    }

    private static boolean canHaveFailed(Write.Condition condition, WriteCall call, Content content,
            Map<String, Long> firstUnseen) {
        return firstUnseen.getOrDefault(condition.stream(), Clock.NEVER) < call.answered
                || content.select(Selection.of(condition.stream())).between(condition.unchangedSince(), Place.END)
                        .stream().anyMatch(change -> change.submitted().began() < call.answered);
    }

    /** Returns for each stream the tick of the first write that may be in the log at an unknown place. */
    private static Map<String, Long> firstUnseen(Content content, List<Submitted> writes) {
        Set<Submitted> seen = new HashSet<>();
        content.entries().forEach(entry -> seen.add(entry.submitted()));
        Map<String, Long> first = new HashMap<>();
        for (Submitted submitted : writes) {
            if (submitted.copiesMax() > (seen.contains(submitted) ? 1 : 0)) {
                submitted.write.values().forEach(value -> value.streams()
                        .forEach(stream -> first.merge(stream, submitted.began(), Math::min)));
            }
        }
        return first;
    }
}
