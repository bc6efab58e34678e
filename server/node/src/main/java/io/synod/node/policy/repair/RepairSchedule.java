package io.synod.node.policy.repair;

import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a learner turns to which source for something that it lacks. An attempt that has helped is followed by
 * the next at once. After any other, that source is left alone for a pause that doubles each time. Sources that fail or
 * hang thus give way to the others, and a lack that nobody can fill costs little. Not thread-safe.
 */
@Deterministic
public final class RepairSchedule {

    /** What a learner may lack. Subjects do not wait for each other. */
    public enum Subject {
        /** What the other learners hold. The need never ends, so the longest pause is the usual interval. */
        HOLDINGS(false, 250, 4_000),
        /** The extent of the store's damage, and a snapshot after that damage. */
        STORE(true, 100, 5_000),
        /** The next step of the scrub. */
        SCRUB(true, 1_000, 60_000),
        /** The holes and the beginning of the log. */
        INSTANCES(true, 100, 5_000),
        /** The gaps in the record of erasures (rule E10). */
        ERASURES(false, 250, 60_000),
        /** The origins of streams (rule T10). */
        ORIGINS(true, 100, 60_000),
        /** The messages of consumers' errors (rule W7). */
        FAILURES(false, 1_000, 1_000);

        /** Large transfers are made from one source at a time. */
        private final boolean isExclusive;
        private final long pauseNanosMin;
        private final long pauseNanosMax;

        Subject(boolean isExclusive, long pauseMillisMin, long pauseMillisMax) {
            this.isExclusive = isExclusive;
            this.pauseNanosMin = TimeUnit.MILLISECONDS.toNanos(pauseMillisMin);
            this.pauseNanosMax = TimeUnit.MILLISECONDS.toNanos(pauseMillisMax);
        }
    }

    /** One turn to one source. */
    public record Attempt(Subject subject, String source) {}

    private record Pause(long nanos, long endNanos) {}

    /** The attempts that are under way, and whether their subject has become urgent since they began. */
    private final Map<Attempt, Boolean> running = new LinkedHashMap<>();
    private final Map<Attempt, Pause> pauses = new LinkedHashMap<>();

    /**
     * Returns the attempts that begin now. The caller reports the end of each.
     *
     * @param sources who may have what is lacked, the preferred first; none if nothing is lacked
     */
    public List<Attempt> step(Subject subject, List<String> sources, long nowNanos) {
        pauses.entrySet().removeIf(one -> one.getKey().subject == subject && !sources.contains(one.getKey().source)
                && nowNanos - one.getValue().endNanos >= 0);
        List<Attempt> due = sources.stream().map(source -> new Attempt(subject, source))
                .filter(attempt -> waitNanos(attempt, nowNanos) <= 0)
                .sorted(Comparator.comparingLong(attempt -> waitNanos(attempt, nowNanos))).toList();
        List<Attempt> begun = new ArrayList<>();
        for (Attempt attempt : due) {
            boolean isTaken = subject.isExclusive && running.keySet().stream().anyMatch(one -> one.subject == subject);
            if (!isTaken && running.putIfAbsent(attempt, false) == null) {
                begun.add(attempt);
            }
        }
        return begun;
    }

    private long waitNanos(Attempt attempt, long nowNanos) {
        Pause pause = pauses.get(attempt);
        return pause == null ? Long.MIN_VALUE : pause.endNanos - nowNanos;
    }

    /** Records the end of an attempt. */
    public void onEnded(Attempt attempt, boolean hasHelped, long nowNanos) {
        boolean isUrgent = Boolean.TRUE.equals(running.remove(attempt));
        Pause last = pauses.remove(attempt);
        if (!hasHelped && !isUrgent) {
            Subject subject = attempt.subject;
            long nanos = last == null ? subject.pauseNanosMin : Math.min(2 * last.nanos, subject.pauseNanosMax);
            pauses.put(attempt, new Pause(nanos, nowNanos + nanos));
        }
    }

    /** Ends the pauses of a subject, because something new is lacked. */
    public void hurry(Subject subject) {
        pauses.keySet().removeIf(attempt -> attempt.subject == subject);
        running.replaceAll((attempt, isUrgent) -> isUrgent || attempt.subject == subject);
    }
}
