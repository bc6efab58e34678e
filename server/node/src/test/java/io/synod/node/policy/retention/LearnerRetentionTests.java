package io.synod.node.policy.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.state.LogRetention;
import io.synod.learner.state.LogRetention.Streams;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.ClusterRetention;
import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Retention;
import io.synod.retention.Retention.Mark;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LearnerRetentionTests {

    private static final Retention DEFAULTS = new Retention(100, 1_000, 7);
    private static final long ALL = Long.MAX_VALUE;

    private static ChosenLimits age(long millis) {
        return new ChosenLimits(millis, ChosenLimits.OPEN, ChosenLimits.OPEN);
    }

    private static LearnerRetention.Settings told(ChosenLimits limits) {
        return new LearnerRetention.Settings(limits, DEFAULTS, ALL);
    }

    private static LogRetention log(long revision, ChosenLimits configured, ChosenLimits ordered, Streams streams) {
        return new LogRetention(true, revision, new ClusterRetention(configured, ordered), streams);
    }

    private static LogRetention unchosen(Streams streams) {
        return log(0, ChosenLimits.NONE, ChosenLimits.NONE, streams);
    }

    private static LearnerRetention started(ChosenLimits told, RetentionNote note, LogRetention log, boolean isAdded) {
        LearnerRetention machine = new LearnerRetention(told(told), note, log);
        machine.onCaughtUp(50, isAdded, true, false);
        return machine;
    }

    @Test
    void k2StreamsLiftOnlyTheDefaultsOfANewLog() {
        RetentionNote fresh = new RetentionNote(age(30), null, false);

        assertThat(started(age(30), fresh, unchosen(Streams.SPARED), false).limits())
                .isEqualTo(new Retention(ALL, ALL, 30));
        for (Streams streams : List.of(Streams.NONE_YET, Streams.NOT_SPARED)) {
            assertThat(started(age(30), fresh, unchosen(streams), false).limits())
                    .isEqualTo(new Retention(100, 1_000, 30));
        }
    }

    @Test
    void k3OnlyAChangedConfigurationRaisesWhatAnOperatorHasSet() {
        LogRetention lowered = log(9, age(30), age(2), Streams.SPARED);
        RetentionNote note = new RetentionNote(age(2), age(30), true);

        LearnerRetention same = started(age(30), note, lowered, false);
        assertThat(same.wanted()).isNull();
        assertThat(same.limits().ageMillisMax()).isEqualTo(2);
        assertThat(same.overruled()).isEqualTo(age(30));
        assertThat(started(age(20), note, lowered, false).wanted())
                .isEqualTo(new LogEntry.RetentionChange(9, new ClusterRetention(age(30), age(20))));
    }

    @Test
    void k3AnUpgradePutsOnlyLimitsThatDifferFromTheDefaultsIntoTheLog() {
        LogRetention upgraded = unchosen(Streams.NOT_SPARED);
        RetentionNote usual = new RetentionNote(DEFAULTS.toLimits(), null, true);
        RetentionNote chosen = new RetentionNote(age(3).or(DEFAULTS.toLimits()), null, true);

        assertThat(started(ChosenLimits.NONE, usual, upgraded, false).wanted()).isNull();
        assertThat(started(ChosenLimits.NONE, chosen, upgraded, false).wanted())
                .isEqualTo(new LogEntry.RetentionChange(0, new ClusterRetention(age(3), ChosenLimits.NONE)));
    }

    @Test
    void k3AStoreWithoutANoteKeepsEverythingIfItHasStreamsOrHasOutgrownTheDefaults() {
        LearnerRetention.Settings untold = told(ChosenLimits.NONE);

        assertThat(LearnerRetention.noteOfUnknown(untold, extent(900), false).kept()).isEqualTo(DEFAULTS.toLimits());
        assertThat(LearnerRetention.noteOfUnknown(untold, extent(900), true).kept())
                .isEqualTo(Retention.ALL.toLimits());
        assertThat(LearnerRetention.noteOfUnknown(untold, extent(1_200), false).kept())
                .isEqualTo(Retention.ALL.toLimits());
    }

    private static LogExtent extent(long bytes) {
        return new LogExtent(new TreeMap<>(Map.of(0L, new Mark(1, 0), 10L, new Mark(2, bytes))), 10, bytes, 0);
    }

    @Test
    void k4ANewMemberTakesThePolicyInsteadOfALowerConfiguration() {
        LearnerRetention added = started(age(1), new RetentionNote(age(1), null, false),
                log(2, age(ALL), ChosenLimits.NONE, Streams.NONE_YET), true);

        assertThat(added.limits().ageMillisMax()).isEqualTo(ALL);
        assertThat(added.wanted()).isNull();
    }

    @Test
    void k3ARestoreDoesNotReviveAnOrderThatWasRaisedAfterTheBackup() {
        LogRetention ofBackup = log(9, ChosenLimits.NONE, age(30), Streams.SPARED);
        LearnerRetention restored =
                started(ChosenLimits.NONE, new RetentionNote(age(ALL), null, false, true), ofBackup, true);
        ClusterRetention raised = new ClusterRetention(ChosenLimits.NONE, age(ALL));

        assertThat(restored.cutLimits()).isEqualTo(Retention.ALL);
        assertThat(restored.wanted()).isEqualTo(new LogEntry.RetentionChange(9, raised));
        assertThat(started(ChosenLimits.NONE, restored.note(), ofBackup, true).cutLimits()).isEqualTo(Retention.ALL);

        restored.onLog(new LogRetention(true, 60, raised, Streams.SPARED));
        assertThat(restored.note().isCarried()).isFalse();
        restored.onLog(log(70, ChosenLimits.NONE, age(5), Streams.SPARED));
        assertThat(restored.cutLimits().ageMillisMax()).isEqualTo(5);
    }

    @Test
    void k4ALearnerThatHasLostItsDiskKeepsTheStreamsThatTheOthersKeep() {
        LearnerRetention wiped =
                new LearnerRetention(told(age(1)), new RetentionNote(age(1), null, false), unchosen(Streams.SPARED));

        wiped.onCaughtUp(50, false, true, true);

        assertThat(wiped.cutLimits()).isEqualTo(Retention.ALL);
        assertThat(wiped.overruled()).isEqualTo(age(1));
        assertThat(wiped.wanted()).isNull();
    }

    @Test
    void k5ALearnerThatIsBehindOnAFullDiskAppliesItsLimitOfBytes() {
        ChosenLimits small = new ChosenLimits(3, 500, ChosenLimits.OPEN);
        LearnerRetention behind =
                new LearnerRetention(told(small), new RetentionNote(small, small, true), unchosen(Streams.SPARED));
        assertThat(behind.cutLimits()).isEqualTo(Retention.ALL);

        behind.onDisk(true);

        assertThat(behind.cutLimits()).isEqualTo(new Retention(ALL, 500, ALL));
    }

    @Test
    void k5ALearnerCutsNothingUntilItKnowsTheClustersLimits() {
        LearnerRetention added = new LearnerRetention(told(ChosenLimits.NONE),
                new RetentionNote(ChosenLimits.NONE, null, false), LogRetention.NONE);
        assertThat(added.cutLimits()).isEqualTo(Retention.ALL);

        added.onCaughtUp(50, true, true, true);
        assertThat(added.cutLimits()).isEqualTo(Retention.ALL);

        added.inherit(age(30).or(DEFAULTS.toLimits()), true);
        assertThat(added.cutLimits()).isEqualTo(new Retention(100, 1_000, 30));
    }
}
