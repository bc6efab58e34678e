package io.synod.learner.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.LearnerSnapshot;
import io.synod.protocol.Bytes;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.ClusterRetention;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class LogRetentionTests {

    private static final int FORMED_AT = Long.BYTES + ClusterRetention.LIMITS_BYTES;

    private static final LogId LOG = new LogId(7);
    private static final ClusterRetention POLICY = ClusterRetention.NONE.order(new ChosenLimits(1, 2, 3));

    private static LogState formedAt(int level) {
        EntryWriter writer = new EntryWriter(64).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT));
        for (int marked = Levels.OLDEST; marked < level; marked++) {
            writer.levelMark();
        }
        LogState state = LogState.empty();
        state.apply(1, writer.take());
        return state;
    }

    @Test
    void k1AChangeCountsOnlyIfItFollowsTheLastOneAndOutlastsASnapshot() {
        LogState state = formedAt(Levels.RETENTION);
        state.apply(2, new LogEntry.RetentionChange(0, POLICY).toBatch());
        state.apply(3, new LogEntry.RetentionChange(0, ClusterRetention.NONE).toBatch());

        assertThat(LogState.of(state.snapshot(LOG)).retention())
                .isEqualTo(new LogRetention(true, 2, POLICY, false));
    }

    /** Version 0.7.0 writes 1 until a log has streams, and applies its default limits unless it reads 2. */
    @Test
    void k2NoSnapshotMakesAnEarlierVersionApplyItsDefaultsToANewLog() {
        ByteBuffer stored = ByteBuffer.allocate(LogRetention.BYTES_MAX).put(FORMED_AT, (byte) 1);
        LogRetention read = LogRetention.read(stored);
        assertThat(read).isEqualTo(formedAt(Levels.RETENTION).retention());

        read.writeTo(stored.clear());

        assertThat(stored.get(FORMED_AT)).isEqualTo((byte) 2);
    }

    @Test
    void librariesAndLogsBelowLevel5HaveFormat6() {
        LogState earlier = formedAt(Levels.BOUND);
        earlier.apply(2, new LogEntry.RetentionChange(0, POLICY).toBatch());
        assertThat(earlier.retention()).isEqualTo(LogRetention.NONE);
        assertThat(earlier.snapshot(LOG).state().intAt(0)).isEqualTo(6);

        LearnerSnapshot shown = formedAt(Levels.RETENTION).snapshotForClients(LOG);
        assertThat(shown.state().intAt(0)).isEqualTo(6);
        assertThat(LogState.of(shown).nextLevel()).isEqualTo(Levels.BOUND);
    }

    @Test
    void k15ADropPassesThroughTheLogAndASnapshot() {
        Bytes batch = new LogEntry.RetentionChange(0, ClusterRetention.NONE.drop(41)).toBatch();
        ByteBuffer stored = ByteBuffer.allocate(LogRetention.BYTES_MAX);

        LogRetention.UPGRADED.after(50, batch).writeTo(stored);

        assertThat(LogRetention.read(stored.flip()))
                .isEqualTo(new LogRetention(true, 50, ClusterRetention.NONE.drop(41), true));
    }
}
