package io.synod.node.policy.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.state.LogRetention;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.ClusterRetention;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LearnerRetentionTests {

    private static final ChosenLimits FORMER = ChosenLimits.FORMER_DEFAULTS;
    private static final long ALL = Long.MAX_VALUE;

    private static ChosenLimits age(long millis) {
        return new ChosenLimits(millis, ChosenLimits.OPEN, ChosenLimits.OPEN);
    }

    private static LearnerRetention.Settings told(ChosenLimits limits) {
        return new LearnerRetention.Settings(limits, ALL);
    }

    private static LogRetention log(long revision, ChosenLimits configured, ChosenLimits ordered) {
        return new LogRetention(true, revision, new ClusterRetention(configured, ordered), false);
    }

    private static LogRetention unchosen() {
        return log(0, ChosenLimits.NONE, ChosenLimits.NONE);
    }

    private static LogRetention formedBelow5(long revision, ChosenLimits configured, ChosenLimits ordered) {
        return new LogRetention(true, revision, new ClusterRetention(configured, ordered), true);
    }

    private static RetentionNote settled(ChosenLimits kept) {
        return new RetentionNote(kept, ChosenLimits.NONE, true);
    }

    private static LearnerRetention started(ChosenLimits told, RetentionNote note, LogRetention log, boolean isAdded) {
        LearnerRetention machine = new LearnerRetention(told(told), note, log);
        machine.onCaughtUp(50, isAdded, true, false);
        return machine;
    }

    @Test
    void k2ALimitThatNobodyHasChosenDropsNothing() {
        RetentionNote fresh = new RetentionNote(age(30), null, false);

        for (LogRetention log : List.of(unchosen(), LogRetention.NONE)) {
            assertThat(started(age(30), fresh, log, false).cutLimits()).isEqualTo(new Retention(ALL, ALL, 30));
            LearnerRetention untold = started(ChosenLimits.NONE, settled(ChosenLimits.NONE), log, false);
            assertThat(untold.cutLimits()).isEqualTo(Retention.ALL);
            assertThat(untold.wanted()).isNull();
        }
    }

    @Test
    void k2TheDefaultsThatAnEarlierVersionHasNotedAreLiftedAndOtherLimitsStay() {
        LogRetention upgraded = formedBelow5(0, ChosenLimits.NONE, ChosenLimits.NONE);
        RetentionNote ofBackup = new RetentionNote(FORMER, null, true, true);

        for (RetentionNote note : List.of(settled(FORMER), ofBackup)) {
            LearnerRetention usual = started(ChosenLimits.NONE, note, upgraded, false);
            assertThat(usual.cutLimits()).isEqualTo(Retention.ALL);
            assertThat(usual.wanted()).isNull();
        }
        LearnerRetention chosen = started(ChosenLimits.NONE, settled(age(3).or(FORMER)), upgraded, false);
        assertThat(chosen.cutLimits()).isEqualTo(new Retention(ALL, ALL, 3));
        assertThat(chosen.wanted())
                .isEqualTo(new LogEntry.RetentionChange(0, new ClusterRetention(age(3), ChosenLimits.NONE)));
    }

    @Test
    void k2AChosenLimitStaysAlthoughItEqualsAFormerDefault() {
        ChosenLimits week = age(FORMER.ageMillis());
        ChosenLimits none = ChosenLimits.NONE;

        assertThat(List.of(started(week, settled(FORMER), formedBelow5(0, none, none), false),
                started(none, settled(FORMER), formedBelow5(9, none, week), false),
                started(none, settled(week), log(9, week, none), false)))
                .extracting(LearnerRetention::cutLimits).containsOnly(new Retention(ALL, ALL, week.ageMillis()));
    }

    /** A learner of 0.7.0 has raised the lower limit of another learner to the default in its note. */
    @Test
    void k2ADefaultThatAnEarlierVersionHasPutIntoThePolicyIsLifted() {
        LogRetention raised = formedBelow5(9, age(FORMER.ageMillis()), ChosenLimits.NONE);

        for (RetentionNote note : List.of(settled(FORMER), new RetentionNote(ChosenLimits.NONE, null, false))) {
            LearnerRetention learner = started(ChosenLimits.NONE, note, raised, true);
            assertThat(learner.cutLimits()).isEqualTo(Retention.ALL);
            assertThat(learner.wanted())
                    .isEqualTo(new LogEntry.RetentionChange(9, new ClusterRetention(age(ALL), ChosenLimits.NONE)));
        }
    }

    /** A learner of 0.7.0 would take an open limit for 7 days, and raise it to its 30 days again. */
    @Test
    void k4ALearnerWithoutALimitRaisesThePolicyToANumberAndThenRests() {
        LearnerRetention untold = started(ChosenLimits.NONE, settled(ChosenLimits.NONE),
                log(9, age(30 * 86_400_000L), ChosenLimits.NONE), false);
        assertThat(untold.wanted())
                .isEqualTo(new LogEntry.RetentionChange(9, new ClusterRetention(age(ALL), ChosenLimits.NONE)));

        untold.onLog(log(60, age(ALL), ChosenLimits.NONE));

        assertThat(untold.wanted()).isNull();
    }

    @Test
    void k6TheDefaultsOfAnEarlierVersionAtAPeerJustifyNoSkip() {
        Retention former = Retention.of(FORMER);
        Holding peer = Holding.onDisk(500, 900, InstanceRanges.NONE, former);

        assertThat(new LearnerRetention(told(ChosenLimits.NONE), settled(ChosenLimits.NONE), unchosen()).limitsAt(peer))
                .isEqualTo(Retention.ALL);
        assertThat(new LearnerRetention(told(ChosenLimits.NONE), settled(FORMER), log(9, FORMER, ChosenLimits.NONE))
                .limitsAt(peer)).as("somebody has chosen these numbers").isEqualTo(former);
    }

    @Test
    void k3OnlyAChangedConfigurationRaisesWhatAnOperatorHasSet() {
        LogRetention lowered = log(9, age(30), age(2));
        RetentionNote note = new RetentionNote(age(2), age(30), true);

        LearnerRetention same = started(age(30), note, lowered, false);
        assertThat(same.wanted()).isNull();
        assertThat(same.limits().ageMillisMax()).isEqualTo(2);
        assertThat(same.overruled()).isEqualTo(age(30));
        assertThat(started(age(20), note, lowered, false).wanted())
                .isEqualTo(new LogEntry.RetentionChange(9, new ClusterRetention(age(30), age(20))));
    }

    @Test
    void k4ANewMemberTakesThePolicyInsteadOfALowerConfiguration() {
        LearnerRetention added = started(age(1), new RetentionNote(age(1), null, false),
                log(2, age(ALL), ChosenLimits.NONE), true);

        assertThat(added.limits().ageMillisMax()).isEqualTo(ALL);
        assertThat(added.wanted()).isNull();
    }

    @Test
    void k3ARestoreDoesNotReviveAnOrderThatWasRaisedAfterTheBackup() {
        LogRetention ofBackup = log(9, ChosenLimits.NONE, age(30));
        LearnerRetention restored =
                started(ChosenLimits.NONE, new RetentionNote(age(ALL), null, false, true), ofBackup, true);
        ClusterRetention raised = new ClusterRetention(ChosenLimits.NONE, age(ALL));

        assertThat(restored.cutLimits()).isEqualTo(Retention.ALL);
        assertThat(restored.wanted()).isEqualTo(new LogEntry.RetentionChange(9, raised));
        assertThat(started(ChosenLimits.NONE, restored.note(), ofBackup, true).cutLimits()).isEqualTo(Retention.ALL);

        restored.onLog(new LogRetention(true, 60, raised, false));
        assertThat(restored.note().isCarried()).isFalse();
        restored.onLog(log(70, ChosenLimits.NONE, age(5)));
        assertThat(restored.cutLimits().ageMillisMax()).isEqualTo(5);
    }

    @Test
    void k4ALearnerThatHasLostItsDiskKeepsWhatTheOthersKeep() {
        LearnerRetention wiped =
                new LearnerRetention(told(age(1)), new RetentionNote(age(1), null, false), unchosen());

        wiped.onCaughtUp(50, false, true, true);
        assertThat(wiped.cutLimits()).isEqualTo(Retention.ALL);

        wiped.onLog(log(51, age(1), ChosenLimits.NONE));
        wiped.onLog(log(52, age(ALL), ChosenLimits.NONE));

        assertThat(wiped.cutLimits()).isEqualTo(Retention.ALL);
        assertThat(wiped.overruled()).isEqualTo(age(1));
        assertThat(wiped.wanted()).isNull();
    }

    @Test
    void k4TheLimitsOfFoundersThatStartAfterTheFirstValueCount() {
        LearnerRetention late = new LearnerRetention(told(age(1)), new RetentionNote(age(1), null, false), unchosen());
        late.onCaughtUp(50, false, true, true);
        assertThat(late.wanted())
                .isEqualTo(new LogEntry.RetentionChange(0, new ClusterRetention(age(1), ChosenLimits.NONE)));

        late.onLog(log(51, age(1), ChosenLimits.NONE));

        assertThat(late.cutLimits()).isEqualTo(new Retention(ALL, ALL, 1));
    }

    @Test
    void k5ALearnerThatIsBehindOnAFullDiskAppliesItsLimitOfBytes() {
        ChosenLimits small = new ChosenLimits(3, 500, ChosenLimits.OPEN);
        LearnerRetention behind =
                new LearnerRetention(told(small), new RetentionNote(small, small, true), unchosen());
        assertThat(behind.cutLimits()).isEqualTo(Retention.ALL);

        behind.onDisk(true);

        assertThat(behind.cutLimits()).isEqualTo(new Retention(ALL, 500, ALL));
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void k4ANewStoreInAnOldLogKeepsEverythingUntilThePolicyHasTheLimitsOfTheOthers(boolean isAdded, boolean hasPeers) {
        ChosenLimits told = new ChosenLimits(3, 500, ChosenLimits.OPEN);
        LearnerRetention fresh =
                new LearnerRetention(told(told), new RetentionNote(told, null, false), LogRetention.NONE);
        fresh.onCaughtUp(50, isAdded, true, hasPeers);
        assertThat(fresh.cutLimits()).isEqualTo(Retention.ALL);

        fresh.onLog(formedBelow5(0, ChosenLimits.NONE, ChosenLimits.NONE));
        assertThat(fresh.cutLimits()).isEqualTo(Retention.ALL);
        assertThat(fresh.wanted()).isNull();
        // A backup carries the note, and a restore would apply its limits.
        assertThat(fresh.note()).isEqualTo(new RetentionNote(ChosenLimits.NONE, null, false));

        fresh.onLog(formedBelow5(60, new ChosenLimits(30, 100, ChosenLimits.OPEN), ChosenLimits.NONE));
        assertThat(fresh.cutLimits()).isEqualTo(new Retention(ALL, 500, 30));
        assertThat(fresh.note().isSettled()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, true"})
    void k4TheLimitsOfAnOldStoreBecomeThePolicy(boolean isSettled, boolean isCarried) {
        LearnerRetention old = new LearnerRetention(told(ChosenLimits.NONE),
                new RetentionNote(age(30), null, isSettled, isCarried), LogRetention.NONE);
        old.onCaughtUp(50, true, true, true);
        assertThat(old.wanted()).isNull();

        old.onLog(formedBelow5(0, ChosenLimits.NONE, ChosenLimits.NONE));

        assertThat(old.wanted())
                .isEqualTo(new LogEntry.RetentionChange(0, new ClusterRetention(age(30), ChosenLimits.NONE)));
    }
}
