package io.synod.learner.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.LearnerHarness;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerRules;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.Envelopes;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Membership;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each instance is read at its own level, however a learner comes by it (rule M18). */
class ProtocolLevelsTests {

    private static final int DISTANCE = 3;

    /** An entry that only the later level has: at the earlier one it is malformed. */
    private static final Bytes OF_LATER_LEVEL = new EntryWriter(16).levelMark().take();

    private static final Bytes RAISE = new LogEntry.Members(DISTANCE,
            Membership.configured(Levels.LINKS, new ClusterLayout(1, 1, 1, false), Quorums.majority(1), 1)
                    .formed(List.of(LearnerHarness.STORE)))
            .toBatch();

    /** The later level begins in instance 5. */
    private static final List<Bytes> LOG =
            List.of(Bytes.EMPTY, RAISE, OF_LATER_LEVEL, OF_LATER_LEVEL, OF_LATER_LEVEL, OF_LATER_LEVEL);

    private static long malformed(LogState state) {
        return state.sessions().counters().malformed;
    }

    private static void applyThrough(LogState state, long last) {
        for (long instance = state.position() + 1; instance <= last; instance++) {
            Bytes batch = LOG.get((int) instance - 1);
            state.apply(instance, batch.checksum(), batch);
        }
    }

    @Test
    void aStoreIsReplayedAtTheLevelOfEachInstance() {
        LearnerRecovery stored = new LearnerRecovery(LearnerHarness.STORE, LearnerHarness.LOG, null, LOG, null, null);
        assertThat(malformed(LogState.of(stored, new LearnerRules()))).isEqualTo(2);
    }

    @Test
    void whatAPeerGivesInOnePartIsReadAtTheLevelOfEachInstance() {
        LearnerHarness harness =
                new LearnerHarness(LearnerHarness.settings(3, 2).withCatchUp(true)).start().register(0);
        harness.service(effects -> harness.learner().learn(LearnerHarness.LOG, 1, LOG, harness.now, effects));
        assertThat(harness.learner().delivered()).isEqualTo(LOG.size());
        assertThat(harness.learner().view(harness.now).counters().malformed()).isEqualTo(2);
    }

    @Test
    void aSnapshotAtAnyInstanceKeepsTheLevelAndTheOneToCome() {
        for (int instance = 1; instance <= LOG.size(); instance++) {
            LogState before = LogState.empty();
            applyThrough(before, instance);
            LogState after = LogState.of(before.snapshot(LearnerHarness.LOG));
            applyThrough(after, LOG.size());
            assertThat(malformed(before) + malformed(after)).as("after instance %d", instance).isEqualTo(2);
        }
    }

    @Test
    void m26AReaderOfLevel5CountsNoMarkBeyondItsLevel() {
        Bytes first = new EntryWriter(16).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT))
                .levelMarks(Levels.OWN.highest()).take();
        LogState state = LogState.empty();
        state.apply(1, first.checksum(), first);
        assertThat(state.level()).isEqualTo(Levels.OWN.highest());
        assertThat(malformed(state)).isZero();

        EntryReader released = new EntryReader(Envelopes.withoutValues(first), Levels.RETENTION);
        int counted = Levels.OLDEST;
        for (LogEntry entry = released.next(); entry != null; entry = released.next()) {
            counted += entry instanceof LogEntry.LevelMark ? 1 : 0;
        }
        assertThat(counted).isEqualTo(Levels.RETENTION);
    }

    @Test
    void earlierBuildsReadTheSnapshotsOfALogThatNamesNoLaterLevel() {
        LogState state = LogState.empty();
        applyThrough(state, 1);
        assertThat(state.snapshot(LearnerHarness.LOG).state().intAt(0)).isEqualTo(3);
    }
}
