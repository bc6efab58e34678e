package io.synod.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Says which entries of one log may be erased and which must be, and judges the values that were read as erased. */
final class ErasureJudge {

    private final Content content;
    private final Logs logs;
    private final Answers answers;

    ErasureJudge(Content content, Logs logs, Answers answers) {
        this.content = content;
        this.logs = logs;
        this.answers = answers;
    }

    /**
     * Returns whether an erasure that can reach an entry had begun before a tick. The log need not have inherited the
     * erasure, because a backup may end before the erasure's instance and still lack the bytes.
     */
    boolean mayBeErased(Entry entry, long tick) {
        return callsFor(entry).anyMatch(call -> call.began < tick && !call.isRefused() && mayReach(call, entry));
    }

    private boolean mayReach(ErasureCall call, Entry entry) {
        if (call.answered < entry.submitted().began()
                || (call.before != null && !entry.place().isBefore(call.before))) {
            return false;
        }
        Log log = call.log == null ? null : logs.find(call.log);
        if (log == null) {
            return true;
        }
        Log owner = content.log.owner(entry.place());
        // A call that was repeated during a recovery may also have taken effect in the log that did not answer.
        return owner.equals(log.owner(entry.place()))
                ? entry.place().instance() < call.instance || logs.during(call.began, call.answered).size() > 1
                : owner.livedDuring(call.began, call.answered);
    }

    /** Returns an erasure that hides an entry at every learner that has delivered an instance, if there is one. */
    Optional<ErasureCall> hiding(Entry entry, long delivered) {
        return callsFor(entry).filter(call -> call.instance <= delivered && isInThisLog(call) && reaches(call, entry))
                .findFirst();
    }

    /** Returns an erasure of an entry that was acknowledged before a tick, if there is one. */
    Optional<ErasureCall> acknowledgedBefore(Entry entry, long tick) {
        return callsFor(entry).filter(call -> call.answered < tick && isInThisLog(call) && reaches(call, entry))
                .findFirst();
    }

    private boolean isInThisLog(ErasureCall call) {
        Log log = call.log == null ? null : logs.find(call.log);
        Place place = new Place(call.instance, 0);
        return log != null && log.owner(place).equals(content.log.owner(place));
    }

    private boolean reaches(ErasureCall call, Entry entry) {
        return call.before == null
                ? !content.select(Selection.ALL).knownBefore(call.began, entry.place()).isEmpty()
                : entry.place().isBefore(call.before) && entry.place().instance() < call.instance;
    }

    private Stream<ErasureCall> callsFor(Entry entry) {
        return entry.streams().stream().flatMap(stream -> answers.erasures.getOrDefault(stream, List.of()).stream());
    }

    void judge(Violations violations) {
        for (Answers.Erased erased : answers.erased.getOrDefault(content.log.id, Map.of()).values()) {
            for (Entry entry : content.select(Selection.ALL).between(erased.place(), erased.place().plus(1))) {
                if (!mayBeErased(entry, erased.known())) {
                    violations.add(Promise.ERASURE, "%s is told that %s is erased, and no erasure reaches it",
                            erased.witness(), entry);
                }
            }
        }
        if (content.entries().stream().anyMatch(Entry::isNameless)) {
            checkNameless(violations);
        }
    }

    /** For each value that is known only as erased, a value with its streams must be missing from the known ones. */
    private void checkNameless(Violations violations) {
        Map<Set<String>, Long> missing = new HashMap<>();
        for (Submitted submitted : answers.writes) {
            submitted.write.values()
                    .forEach(value -> missing.merge(Set.copyOf(value.streams()), submitted.copiesMax(), Long::sum));
        }
        content.entries().stream().filter(entry -> !entry.isNameless())
                .forEach(entry -> missing.merge(Set.copyOf(entry.streams()), -1L, Long::sum));
        for (Entry entry : content.entries()) {
            if (entry.isNameless() && missing.merge(Set.copyOf(entry.streams()), -1L, Long::sum) < 0) {
                violations.add(Promise.REFUSED, "%s is told of %s, and no further value of %s can be in the log",
                        entry.witness(), entry, entry.streams());
            }
        }
    }
}
