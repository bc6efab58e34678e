package io.synod.model;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Judges whether the calls of one register that one log certainly has are linearizable. */
final class ObjectJudge {

    private final String object;
    private final Violations violations;
    private final Map<String, ObjectCall> updates = new HashMap<>();
    private final Map<Long, String> idAt = new HashMap<>(Map.of(0L, ""));
    private final Map<String, Long> countOf = new HashMap<>(Map.of("", 0L));
    /** By tick, the answers that named a higher count than all answers before. */
    private final NavigableMap<Long, ObjectCall> highest = new TreeMap<>();

    private ObjectJudge(String object, Violations violations) {
        this.object = object;
        this.violations = violations;
    }

    static void judge(String object, List<ObjectCall> calls, Content content, Logs logs, Violations violations) {
        ObjectJudge judge = new ObjectJudge(object, violations);
        for (ObjectCall call : calls) {
            if (call.update != null && judge.updates.put(call.update, call) != null) {
                throw new IllegalArgumentException("two updates of " + object + " have the id '" + call.update + "'");
            }
        }
        calls.stream().filter(call -> call.hasReturned() && content.hasCall(logs, call.began, call.answered))
                .sorted(Comparator.comparingLong(call -> call.answered)).forEach(judge::take);
    }

    private void take(ObjectCall call) {
        if (call.update == null) {
            observe(call, call.count, call.id);
            requireAfterKnown(call, call.count);
        } else {
            observe(call, call.count - 1, call.id);
            observe(call, call.count, call.update);
        }
        if (highest.isEmpty() || highest.lastEntry().getValue().count < call.count) {
            highest.put(call.answered, call);
        }
    }

    /** An answer says that the update with this id gave the register this count. */
    private void observe(ObjectCall witness, long count, String id) {
        String other = idAt.putIfAbsent(count, id);
        if (other != null) {
            if (!other.equals(id)) {
                report("%s names '%s' as update %d, and an earlier answer names '%s'", witness, id, count, other);
            }
            return;
        }
        Long again = countOf.putIfAbsent(id, count);
        ObjectCall update = updates.get(id);
        if (again != null) {
            report("'%s' took effect as update %d and as update %d", id, again, count);
        } else if (update == null || update.began > witness.answered) {
            report("%s names the update '%s', which nobody had called", witness, id);
        } else if (update.isRefused) {
            report("%s was refused, and took effect as update %d", update, count);
        } else {
            requireAfterKnown(update, count - 1);
        }
    }

    /** A call must find the register at least as far as every answer before the call has shown it. */
    private void requireAfterKnown(ObjectCall call, long found) {
        Map.Entry<Long, ObjectCall> known = highest.lowerEntry(call.began);
        if (known != null && known.getValue().count > found) {
            report("%s found %d updates, and began after %s had been told of %d", call, found, known.getValue(),
                    known.getValue().count);
        }
    }

    private void report(String format, Object... arguments) {
        violations.add(Promise.LINEARIZABLE_OBJECT, "in " + object.replace("%", "%%") + ", " + format, arguments);
    }
}
