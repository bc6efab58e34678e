package io.synod.submission;

import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.StreamLimits;
import io.synod.role.Deterministic;
import io.synod.submission.AppendAttempts.Attempt;
import io.synod.submission.outcome.AppendOutcome.Obstacle;
import io.synod.submission.outcome.LearnerAnswer.Conclusive;
import io.synod.submission.outcome.LearnerAnswer.Denied;
import io.synod.submission.outcome.LearnerAnswer.Found;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Has learners say why appends were refused (rule T6). Only so many questions are open at a time. Further appends wait
 * in their order and then share questions, so that a burst is explained about as quickly as it is refused.
 *
 * <p>The callers bound the memory of the waiting appends, since an append keeps its caller's room until it ends. A
 * caller may give up after the deadline, so an append that is still waiting then is ended.
 */
@Deterministic
final class RefusedAppends {

    static final int QUESTIONS_MAX = 64;

    private static final Denied TOO_LATE = new Denied(Obstacle.UNAVAILABLE,
            "the append was refused, and no learner has said why until the deadline");

    /** @param failure why the question that the append has shared got no findings; null if it has shared none */
    private record Waiting(Attempt attempt, @Nullable Conclusive failure) {

        AtomicAppend append() {
            return attempt.encoded().append();
        }

        /** A move can change its consumer by the question's conditions (rule W5), and a guard breaks them all. */
        boolean mayShare() {
            return failure == null && append().moves().isEmpty() && append().mark() <= 0;
        }
    }

    private final LearnerQuestions questions;
    private final LongSupplier nowNanos;
    private final BiConsumer<Attempt, Conclusive> explained;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    /** The appends of each open question that have not got their answer, by the question's number. */
    private final TreeMap<Long, ArrayDeque<Waiting>> asked = new TreeMap<>();
    private long lastNumber;
    private boolean isAsking;

    /** @param explained receives one answer for each attempt, which is about that attempt alone */
    RefusedAppends(LearnerQuestions questions, LongSupplier nowNanos, BiConsumer<Attempt, Conclusive> explained) {
        this.questions = questions;
        this.nowNanos = nowNanos;
        this.explained = explained;
    }

    void add(Attempt attempt) {
        waiting.add(new Waiting(attempt, null));
        askMore();
    }

    private void askMore() {
        // Without a learner a question fails at once, and a long queue would overflow the stack.
        if (isAsking) {
            return;
        }
        isAsking = true;
        while (asked.size() < QUESTIONS_MAX && !waiting.isEmpty()) {
            askNext();
        }
        isAsking = false;
        while (!waiting.isEmpty() && nowNanos.getAsLong() - waiting.getFirst().attempt.endNanos() > 0) {
            Waiting late = waiting.remove();
            explained.accept(late.attempt, late.failure == null ? TOO_LATE : late.failure);
        }
    }

    private void askNext() {
        Waiting first = waiting.remove();
        ArrayDeque<Waiting> sharing = new ArrayDeque<>(List.of(first));
        List<AtomicAppend.Condition> conditions = new ArrayList<>(first.append().conditions());
        while (!waiting.isEmpty() && mayJoin(waiting.getFirst(), first, conditions.size())) {
            sharing.add(waiting.remove());
            conditions.addAll(sharing.getLast().append().conditions());
        }
        long number = ++lastNumber;
        asked.put(number, sharing);
        questions.check(first.attempt.encoded().log(), first.append().withConditions(conditions), answer -> {
            distribute(answer, sharing);
            // The question is removed last, so that failAll still ends its appends if the client has thrown.
            asked.remove(number);
            askMore();
        });
    }

    private static boolean mayJoin(Waiting next, Waiting first, int conditions) {
        return first.mayShare() && next.mayShare() && next.attempt.encoded().log().equals(first.attempt.encoded().log())
                && conditions + next.append().conditions().size() <= StreamLimits.CONDITIONS_MAX;
    }

    private void distribute(Conclusive answer, ArrayDeque<Waiting> sharing) {
        if (sharing.size() == 1) {
            explained.accept(sharing.remove().attempt, answer);
        } else if (answer instanceof Found(AppendFindings all)) {
            int from = 0;
            for (Waiting next = sharing.poll(); next != null; next = sharing.poll()) {
                int to = from + next.append().conditions().size();
                explained.accept(next.attempt,
                        new Found(new AppendFindings(all.log(), all.conditions().subList(from, to), List.of(), 0)));
                from = to;
            }
        } else {
            // The position or the stream of a single append may be the cause, so each append asks alone.
            while (!sharing.isEmpty()) {
                waiting.addFirst(new Waiting(sharing.removeLast().attempt, answer));
            }
        }
    }

    /** Ends all appends, because no more answers will be handed in. */
    void failAll(Denied why) {
        asked.values().forEach(sharing -> fail(sharing, why));
        fail(waiting, why);
    }

    private void fail(ArrayDeque<Waiting> appends, Denied why) {
        while (!appends.isEmpty()) {
            explained.accept(appends.remove().attempt, why);
        }
    }
}
