package io.synod.node.policy.retention;

import static io.synod.protocol.entry.LogEntry.Timestamp.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.policy.retention.RetainedLog.Drop;
import io.synod.retention.Retention;
import io.synod.retention.Retention.Mark;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RetainedLogTests {

    private static final long ANY = Long.MAX_VALUE;

    /** Each instance has 100 bytes and takes a millisecond. Every tenth instance has a snapshot of 50 bytes. */
    private static RetainedLog filled(Retention retention, long last) {
        RetainedLog log = new RetainedLog(retention, 1, 0, new TreeMap<>(), new TreeMap<>());
        for (long instance = 1; instance <= last; instance++) {
            log.onAppended(instance, 100);
            if (instance % 10 == 0) {
                assertThat(log.onSnapshot(instance, 50, instance)).isEqualTo(new Mark(instance, 100 * instance));
            }
        }
        return log;
    }

    @Test
    void eachLimitWantsTheLowestCutThatKeepsIt() {
        assertThat(filled(new Retention(50, ANY, ANY), 50).wantedCut(50, at -> at)).isZero();
        assertThat(filled(new Retention(25, ANY, ANY), 50).wantedCut(50, at -> at)).isEqualTo(30);
        assertThat(filled(new Retention(ANY, 3_249, ANY), 50).wantedCut(50, at -> at)).isEqualTo(30);
        assertThat(filled(new Retention(ANY, 3_250, ANY), 50).wantedCut(50, at -> at)).isEqualTo(20);
        assertThat(filled(new Retention(ANY, ANY, 35), 50).wantedCut(50, at -> at)).isEqualTo(10);
    }

    @Test
    void c3AMarkIsOnlyAsOldAsTheTimestampsOfTheLogProve() {
        Retention byAge = new Retention(ANY, ANY, 35);

        assertThat(filled(byAge, 50).wantedCut(1_050, at -> 1_000 + at)).as("marked by a clock that was behind")
                .isEqualTo(10);
        assertThat(filled(byAge, 50).wantedCut(1_050, at -> at <= 20 ? at : NONE)).as("values without a time")
                .isEqualTo(20);
        assertThat(filled(byAge, 50).wantedCut(NONE, at -> at)).as("a log without a time").isZero();
        assertThat(filled(new Retention(25, ANY, 35), 50).wantedCut(1_050, _ -> NONE)).as("another limit")
                .isEqualTo(30);
    }

    @Test
    void k14OverdueInstancesGoAlthoughTheyShareTheirSnapshotWithYoungOnes() {
        RetainedLog log = filled(new Retention(ANY, ANY, 8_000), 10);
        LongFunction<RetainedLog.@Nullable Dated> aSecondEach =
                at -> new RetainedLog.Dated(at == 3 ? NONE : 1_000 * at, 100);

        assertThat(log.markOverdue(11_000, aSecondEach)).as("within two spans of the limit").isNull();
        assertThat(log.markOverdue(12_000, at -> null)).as("a hole").isNull();
        assertThat(log.markOverdue(12_000, aSecondEach)).isEqualTo(Map.entry(2L, new Mark(2_000, 200)));
        assertThat(log.cut(2)).containsExactly(new Drop.Log(2));
        assertThat(log.markOverdue(99_000, aSecondEach)).isEqualTo(Map.entry(10L, new Mark(10_000, 1_000)));
    }

    @Test
    void c3AMarkOfAClockThatWasAheadGoesWithALaterOne() {
        RetainedLog log = filled(new Retention(ANY, ANY, 35), 0);
        for (long instance = 1; instance <= 2; instance++) {
            log.onAppended(instance, 100);
            var _ = log.onSnapshot(instance, 50, instance == 1 ? 1_000_000 : 2);
        }

        assertThat(log.wantedCut(50, at -> at)).isEqualTo(2);
    }

    @Test
    void theLogIsCutAtTheLastAllowedMarkWhoseSnapshotStays() {
        RetainedLog log = filled(new Retention(5, ANY, ANY), 50);

        assertThat(log.cut(9)).isEmpty();
        assertThat(log.cut(29)).containsExactly(new Drop.Log(20), new Drop.Snapshot(10));
        assertThat(log.first()).isEqualTo(21);
        assertThat(log.cut(5)).isEmpty();
    }

    @Test
    void snapshotsAreThinnedBetweenTheOldestAndTheRecentOnes() {
        assertThat(filled(new Retention(ANY, ANY, ANY), 260).thinSnapshots())
                .containsExactly(new Drop.Snapshot(20), new Drop.Snapshot(40));
    }
}
