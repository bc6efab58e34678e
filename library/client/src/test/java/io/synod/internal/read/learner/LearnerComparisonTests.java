package io.synod.internal.read.learner;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.LogId;
import io.synod.read.LogEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LearnerComparisonTests {

    private static final LogId LOG = new LogId(1);
    private static final List<String> ALL = List.of("own", "other");
    private static final int NEVER = 1_000;
    private static final LongFunction<@Nullable LogEnd> IDLE = _ -> new LogEnd(LOG, 5);
    private static final LongFunction<@Nullable LogEnd> GROWING = second -> new LogEnd(LOG, 5 + 100 * second);

    /**
     * @param seconds how long its answers take
     * @param end gives its answer by the second of the question
     */
    private record Learner(int seconds, LongFunction<@Nullable LogEnd> end) {}

    /** Returns the first second of a minute in which the learner "own" is outrun. */
    private static long outrunAt(Learner own, Learner other) {
        LearnerComparison<String> comparison = new LearnerComparison<>();
        Map<Long, List<Runnable>> answers = new TreeMap<>();
        for (long second = 0; second < 60; second++) {
            for (String name : comparison.toAsk(ALL, second * LearnerComparison.ROUND_NANOS)) {
                Learner learner = name.equals("own") ? own : other;
                LogEnd end = learner.end.apply(second);
                answers.computeIfAbsent(second + learner.seconds, _ -> new ArrayList<>())
                        .add(() -> comparison.onAnswer(name, end));
            }
            answers.getOrDefault(second, List.of()).forEach(Runnable::run);
            if (comparison.isOutrun("own")) {
                return second;
            }
        }
        return NEVER;
    }

    @Test
    void aLearnerThatHangsIsOutrunEvenIfTheLogIsIdle() {
        assertThat(outrunAt(new Learner(NEVER, IDLE), new Learner(0, IDLE))).isEqualTo(2);
    }

    @Test
    void aLearnerThatAnswersAndLacksWhatAnotherHasIsOutrun() {
        assertThat(outrunAt(new Learner(0, IDLE), new Learner(0, _ -> new LogEnd(LOG, 6)))).isEqualTo(2);
        assertThat(outrunAt(new Learner(0, second -> new LogEnd(LOG, second)), new Learner(0, GROWING))).isEqualTo(2);
    }

    @Test
    void aLearnerOfALogThatHasEndedIsOutrunByOneWhoseLogGrows() {
        Learner former = new Learner(0, _ -> new LogEnd(new LogId(2), 1 << 20));
        assertThat(outrunAt(former, new Learner(0, GROWING))).isEqualTo(3);
        assertThat(outrunAt(new Learner(0, IDLE), former)).isEqualTo(NEVER);
    }

    @Test
    void aSlowLinkOutrunsNobody() {
        assertThat(outrunAt(new Learner(7, GROWING), new Learner(6, GROWING))).isEqualTo(NEVER);
        assertThat(outrunAt(new Learner(1, GROWING), new Learner(0, GROWING))).isEqualTo(NEVER);
        assertThat(outrunAt(new Learner(NEVER, IDLE), new Learner(NEVER, IDLE))).isEqualTo(NEVER);
    }

    @Test
    void aLearnerThatIsASecondBehindOrRefusesTheQuestionIsKept() {
        Learner other = new Learner(0, GROWING);
        assertThat(outrunAt(new Learner(0, second -> GROWING.apply(second - 1)), other)).isEqualTo(NEVER);
        assertThat(outrunAt(new Learner(0, _ -> null), other)).isEqualTo(NEVER);
    }

    @Test
    void manyReadersShareOneRound() {
        LearnerComparison<String> comparison = new LearnerComparison<>();
        comparison.toAsk(ALL, 0).forEach(learner -> comparison.onAnswer(learner, null));
        assertThat(comparison.toAsk(ALL, LearnerComparison.ROUND_NANOS - 1)).isEmpty();
    }
}
