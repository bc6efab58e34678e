package io.synod.node.policy.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.policy.retention.RetainedLog.Drop;
import io.synod.retention.Retention;
import io.synod.retention.Retention.Mark;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RetainedLogTests {

    private static final long ANY = Long.MAX_VALUE;

    /** Each instance has 100 bytes and takes a millisecond. Every tenth instance has a snapshot of 50 bytes. */
    private static RetainedLog filled(Retention retention, long last) {
        RetainedLog log = new RetainedLog(retention, 1, 0, new TreeMap<>(), new TreeMap<>(), 0);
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
        assertThat(filled(new Retention(50, ANY, ANY), 50).wantedCut(50)).isZero();
        assertThat(filled(new Retention(25, ANY, ANY), 50).wantedCut(50)).isEqualTo(30);
        assertThat(filled(new Retention(ANY, 3_249, ANY), 50).wantedCut(50)).isEqualTo(30);
        assertThat(filled(new Retention(ANY, 3_250, ANY), 50).wantedCut(50)).isEqualTo(20);
        assertThat(filled(new Retention(ANY, ANY, 35), 50).wantedCut(50)).isEqualTo(10);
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
