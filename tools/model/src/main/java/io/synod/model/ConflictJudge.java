package io.synod.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Judges the conflicts that one log has answered: a write that can have changed the stream must precede each. */
final class ConflictJudge {

    private final Content content;
    private final Reconstruction known;
    /** For each stream, the tick of the first write that may be in the log at an unknown place. */
    private final Map<String, Long> firstUnseen = new HashMap<>();
    /** By the tick at which they were submitted, the places of the entries that are newer than all before them. */
    private final NavigableMap<Long, Place> newest = new TreeMap<>();

    private ConflictJudge(Content content, Reconstruction known, List<Submitted> writes) {
        this.content = content;
        this.known = known;
        Set<Submitted> seen = new HashSet<>();
        for (Entry entry : content.entries()) {
            seen.add(entry.submitted());
            if (newest.isEmpty() || newest.lastKey() < entry.submitted().began()) {
                newest.put(entry.submitted().began(), entry.place());
            }
        }
        for (Submitted submitted : writes) {
            if (submitted.copiesMax() > (seen.contains(submitted) ? 1 : 0)) {
                submitted.write.values().forEach(value -> value.streams()
                        .forEach(stream -> firstUnseen.merge(stream, submitted.began(), Math::min)));
            }
        }
    }

    static void judge(Content content, Reconstruction known, Logs logs, List<Submitted> writes, Violations violations) {
        ConflictJudge judge = new ConflictJudge(content, known, writes);
        for (Submitted submitted : writes) {
            for (WriteCall call : submitted.calls) {
                if (call.answer == WriteCall.Answer.CONFLICT
                        && logs.during(call.began, call.answered).equals(List.of(content.log))
                        && call.write.conditions().stream().noneMatch(condition -> judge.hasUnseenCause(condition, call)
                                || judge.hasKnownCause(condition, submitted, call))) {
                    violations.add(Promise.CONDITION, "%s got a conflict, although %s held", call,
                            call.write.conditions());
                }
            }
        }
    }

    /** A write that is repeated under its key must be told its place, and is no cause of its own conflict. */
    private boolean hasKnownCause(Write.Condition condition, Submitted submitted, WriteCall call) {
        boolean isRemembered = call.write.key() != null && !submitted.mayShareItsKey();
        return content.select(Selection.of(condition.stream())).between(condition.unchangedSince(), Place.END).stream()
                .anyMatch(change -> change.submitted().began() < call.answered
                        && !(isRemembered && change.submitted().equals(submitted)));
    }

    /** A cause lies before every write that began after the conflict, so readers may have ruled an unseen one out. */
    private boolean hasUnseenCause(Write.Condition condition, WriteCall call) {
        Map.Entry<Long, Place> later = newest.higherEntry(call.answered);
        return firstUnseen.getOrDefault(condition.stream(), Clock.NEVER) < call.answered
                && (later == null || !known.isCovered(content.log, condition.unchangedSince(), later.getValue()));
    }
}
