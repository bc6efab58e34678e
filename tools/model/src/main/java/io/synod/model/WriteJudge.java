package io.synod.model;

import java.util.HashMap;
import java.util.Map;

/** Judges the writes that one log has taken: each was wanted, is there once and in order, and met its conditions. */
final class WriteJudge {

    private final Content content;
    private final Logs logs;
    private final Violations violations;
    private final Map<Submitted, Integer> copies = new HashMap<>();
    private final Map<String, Entry> lastOfKey = new HashMap<>();
    private final Map<String, Entry> lastOfSession = new HashMap<>();

    private WriteJudge(Content content, Logs logs, Violations violations) {
        this.content = content;
        this.logs = logs;
        this.violations = violations;
    }

    static void judge(Content content, Logs logs, Violations violations) {
        WriteJudge judge = new WriteJudge(content, logs, violations);
        for (Entry entry : content.entries()) {
            if (entry.member().index() == 0 && !entry.isNameless()) {
                judge.checkCopies(entry);
                judge.checkKey(entry);
                judge.checkRealTime(entry);
                judge.checkSessionOrder(entry);
                judge.checkConditions(entry);
            }
        }
    }

    private void checkCopies(Entry entry) {
        long allowed = entry.submitted().copiesMax();
        if (copies.merge(entry.submitted(), 1, Integer::sum) <= allowed) {
            return;
        }
        if (allowed == 0) {
            violations.add(Promise.REFUSED, "%s was refused, and is at %s", entry.submitted().calls.getFirst(),
                    entry.place());
        } else {
            violations.add(Promise.ONCE, "%s is in the log once more, at %s", entry.submitted().calls.getFirst(),
                    entry.place());
        }
    }

    private void checkKey(Entry entry) {
        String key = entry.submitted().write.key();
        Entry earlier = key == null ? null : lastOfKey.put(key, entry);
        if (earlier != null && !earlier.submitted().equals(entry.submitted()) && !entry.submitted().mayShareItsKey()) {
            violations.add(Promise.ONCE, "%s and %s have the same key", earlier, entry);
        }
    }

    private void checkRealTime(Entry entry) {
        long began = entry.submitted().began();
        for (Entry later : content.select(Selection.ALL).knownBefore(began, entry.place())) {
            violations.add(Promise.ORDER, "%s was submitted after %s had been told %s", entry, later.witness(), later);
        }
        Log owner = content.log.owner(entry.place());
        if (began > owner.ended) {
            violations.add(Promise.ONE_LOG, "the log %s has taken %s after it had ended", owner.id, entry);
        }
    }

    /** A write that was sent again has lost its place, because the session has gone on meanwhile. */
    private void checkSessionOrder(Entry entry) {
        Write.SequenceNumber sequence = entry.submitted().write.sequence();
        if (sequence == null || entry.submitted().calls.size() > 1) {
            return;
        }
        Entry earlier = lastOfSession.put(sequence.session(), entry);
        Write.SequenceNumber before = earlier == null ? null : earlier.submitted().write.sequence();
        if (earlier != null && before != null && before.number() >= sequence.number()) {
            violations.add(Promise.ORDER, "%s is number %d of %s, and follows number %d, %s", entry, sequence.number(),
                    sequence.session(), before.number(), earlier);
        }
    }

    private void checkConditions(Entry entry) {
        for (Write.Condition condition : entry.submitted().write.conditions()) {
            if (condition.unchangedSince().compareTo(new Place(entry.place().instance(), 0)) > 0) {
                violations.add(Promise.CONDITION, "%s names %s, which lay beyond the end of the log", entry,
                        condition.unchangedSince());
            }
            // A write that this log has inherited is judged with the log that took it.
            if (content.log.owner(entry.place()).equals(content.log)
                    && logs.isForeign(condition.log(), condition.unchangedSince(), content.log)) {
                violations.add(Promise.CONDITION, "%s names %s of the log %s, and is taken by the log %s, which has "
                        + "not inherited that place", entry, condition.unchangedSince(),
                        String.valueOf(condition.log()),
                        content.log.id);
            }
            content.select(Selection.of(condition.stream())).between(condition.unchangedSince(), entry.place()).stream()
                    .findFirst().ifPresent(change -> violations.add(Promise.CONDITION,
                            "%s demands that %s is unchanged since %s, and follows %s", entry, condition.stream(),
                            condition.unchangedSince(), change));
        }
    }
}
