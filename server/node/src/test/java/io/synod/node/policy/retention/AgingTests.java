package io.synod.node.policy.retention;

import static io.synod.protocol.entry.LogEntry.Timestamp.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.policy.retention.Aging.Step;
import io.synod.node.policy.retention.Aging.Times;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AgingTests {

    private static final long AGE = 80_000;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private static Set<Step> steps(long oldest, long unmarked, long log, long present) {
        return new Aging(0).steps(AGE, 0, () -> new Times(oldest, unmarked, log, present));
    }

    @Test
    void k14ValuesGetASnapshotAfterAnEighthOfTheAge() {
        assertThat(steps(1_000, 1_000, 11_000, 11_000)).isEmpty();
        assertThat(steps(1_000, 1_000, 11_001, 11_001)).containsExactly(Step.SNAPSHOT);
        assertThat(steps(1_000, NONE, 11_001, 11_001)).isEmpty();
    }

    @Test
    void c3OnlyTheLogsTimeLeadsToACut() {
        assertThat(steps(1_000, NONE, 81_000, 81_000)).isEmpty();
        assertThat(steps(1_000, NONE, 81_001, 81_001)).containsExactly(Step.CUT);
        assertThat(steps(1_000, NONE, 1_000, 81_001)).containsExactly(Step.TIMESTAMP);
        assertThat(steps(NONE, NONE, 1_000, 81_001)).as("an empty log").isEmpty();
    }

    @Test
    void aClockThatIsAheadAsksOnlyOnceASpan() {
        Aging aging = new Aging(0);
        long day = TimeUnit.DAYS.toMillis(1);

        assertThat(LongStream.range(0, 3 * 3_600)
                .filter(at -> !aging.steps(day, at * SECOND, () -> new Times(1, NONE, 1, 2 * day)).isEmpty()))
                .containsExactly(0L, 3_600L, 7_200L);
    }

    @Test
    void aLogWithoutALimitIsNotRead() {
        assertThat(new Aging(0).steps(Long.MAX_VALUE, 0, () -> {
            throw new AssertionError();
        })).isEmpty();
    }

    @Test
    void aCutWaitsForASecondAndThenGoesOnUnderLoad() {
        CutDelay delay = new CutDelay();

        assertThat(delay.allowCut(10, -5 * SECOND)).isZero();
        assertThat(delay.allowCut(20, -4 * SECOND - 1)).isZero();
        assertThat(delay.allowCut(30, -4 * SECOND)).isEqualTo(10);
        assertThat(delay.allowCut(30, -3 * SECOND)).isEqualTo(30);
        assertThat(delay.allowCut(5, -3 * SECOND)).isEqualTo(5);
    }
}
