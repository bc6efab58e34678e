package io.synod.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.backup.BackupLayout;
import io.synod.backup.BackupNote;
import io.synod.backup.FileSum;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.cli.SynodCommand;
import io.synod.cluster.RetentionLimits;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.Levels;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.retention.Holding;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the cluster's policy takes values out of a backup. Each of two learners holds 1 GB of the last ten days. */
@Timeout(60)
@Tag("slow")
class CutLearnerBackupTests {

    private static final String ALL = "unlimited";
    private static final int MAY_LACK = 1;
    private static final int REFUSED = 3;

    private final class Learner {
        final BackupLearner http = new BackupLearner();
        volatile RetentionLimits own = RetentionLimits.NONE;
        volatile int viewStatus = 200;
        volatile int level = Levels.OWN.highest();
        volatile boolean hasDisk = true;
        volatile long givenUpThrough;

        Learner(int id) throws IOException {
            http.id = id;
            http.files.put(BackupLayout.IDENTITY, "store " + id);
            http.serve("/actuator/health", () -> 200, () -> "{}");
            http.serve("/actuator/paxos", () -> viewStatus, () -> viewStatus != 200 ? "{}"
                    : BackupLearner.view(hasDisk ? holding() : Holding.inMemory(1, 100), level));
        }

        Holding holding() {
            return new Holding(true, http.first, 100,
                    new Holding.Lack(InstanceRanges.parse(http.holes), 0, givenUpThrough),
                    (level < Levels.RETENTION ? own.or(policy) : policy).toRetention(), ChosenLimits.NONE,
                    own.or(policy).toRetention(),
                    new ChosenLimits(Duration.ofDays(10).toMillis() + 1, (1L << 30) + 1, 101));
        }

        void cut(long first, String ownLimits) {
            http.first = first;
            own = ownLimits.isEmpty() ? RetentionLimits.NONE : RetentionLimits.parse("own", ownLimits);
        }
    }

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    private volatile RetentionLimits policy = RetentionLimits.parse("policy", ALL);
    private final StringWriter said = new StringWriter();
    private final Learner zero;
    private final Learner one;

    CutLearnerBackupTests() throws IOException {
        zero = new Learner(0);
        one = new Learner(1);
    }

    @AfterEach
    void stopLearners() {
        zero.http.close();
        one.http.close();
    }

    @ParameterizedTest
    @CsvSource({"unlimited, bytes=1GB", "unlimited, ''", "age=30d, bytes=1GB", "age=30d, ''", "bytes=5GB, bytes=1GB"})
    void aCutLearnerIsPassedOver(String limits, String own) throws IOException {
        backUpUnder(limits);
        zero.cut(50, own);

        assertThat(backup()).isZero();
        assertHolds(1, 1);
    }

    @ParameterizedTest
    @CsvSource({"unlimited, bytes=1GB, 50", "unlimited, '', 150", "age=30d, bytes=1GB, 50", "age=30d, age=10d, 50"})
    void aCutCopyReplacesNoWholeBackup(String limits, String own, long first) throws IOException {
        backUpUnder(limits);
        zero.cut(first, own);
        zero.http.continues = "00000000000000aa:200";

        assertThat(backup("--learner", "0")).isEqualTo(REFUSED);
        one.http.lags = true;
        assertThat(backup()).isEqualTo(REFUSED);
        one.http.close();
        assertThat(backup()).isEqualTo(REFUSED);
        assertThat(said.toString()).contains("learner-1 begins at instance 1", "learner-1 does not say what it holds");
        assertHolds(0, 1);

        assertThat(backup("--keep-former")).isEqualTo(MAY_LACK);
        assertThat(note(kept()).first()).isEqualTo(1);
        assertThat(backup()).isEqualTo(MAY_LACK);
    }

    @Test
    void aFirstBackupThatIsCutIsKeptAndBecomesWholeAgain() throws IOException {
        zero.cut(50, "bytes=1GB");
        one.viewStatus = 503;
        assertThat(backup()).isEqualTo(MAY_LACK);
        assertHolds(0, 50);

        one.viewStatus = 200;
        assertThat(backup()).isZero();
        assertHolds(1, 1);
    }

    @Test
    void whereAllLearnersAreCutAFirstBackupTakesTheLongestLog() throws IOException {
        zero.cut(50, "");
        one.cut(40, "");

        assertThat(backup()).isZero();
        assertHolds(1, 40);
        assertThat(said.toString()).contains("lacks the instances before 40", "no other learner has them");
    }

    @Test
    void aBeginningThatThePolicyKeepsAndSmallDisksHaveDroppedIsALack() throws IOException {
        zero.cut(50, "bytes=1GB");
        one.cut(50, "bytes=1GB");

        assertThat(backup()).isEqualTo(MAY_LACK);
        assertThat(said.toString()).contains("which a limit of learner 0 has dropped");
    }

    @Test
    void aLearnerInMemoryIsPassedOver() throws IOException {
        zero.hasDisk = false;

        assertThat(backup()).isZero();
        assertHolds(1, 1);
    }

    @ParameterizedTest
    @CsvSource({"age=10d, ''", "bytes=1GB, ''", "instances=100, ''", "age=10d, bytes=1GB", "instances=100, bytes=5GB"})
    void thePolicyShortensABackupOfTheSameLearner(String limits, String own) throws IOException {
        backUpUnder(limits);
        zero.cut(50, own);
        one.cut(40, "");
        assertThat(backup()).isZero();
        assertHolds(0, 50);

        one.http.close();
        zero.cut(60, own);
        assertThat(backup()).isZero();
        assertHolds(0, 60);
        assertThat(said.toString()).doesNotContain("warning");
    }

    @Test
    void thePolicyShortensABackupThatMovesToAnotherLearner() throws IOException {
        backUpUnder("instances=100");
        zero.cut(50, "bytes=1GB");
        one.cut(20, "");

        assertThat(backup()).isZero();
        assertHolds(1, 20);
    }

    @Test
    void belowLevelFiveTheLimitsOfTheRemainingLearnerAreNotThePolicy() throws IOException {
        backUpUnder(ALL);
        zero.http.close();
        one.level = Levels.BOUND;
        one.cut(50, "bytes=1GB");

        assertThat(backup()).isEqualTo(REFUSED);
        assertHolds(0, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCutFarWithinThePolicyKeepsTheFormerBackupUnlessAllLearnersShareIt(boolean isShared) throws IOException {
        backUpUnder("age=30d");
        zero.cut(50, "");
        one.cut(50, "");
        one.viewStatus = isShared ? 200 : 503;

        assertThat(backup()).isEqualTo(isShared ? 0 : MAY_LACK);
        assertThat(Files.exists(kept())).isEqualTo(!isShared);
    }

    @Test
    void aLearnerThatStatesNoHoldingShortensNoBackup() throws IOException {
        backUpUnder(ALL);
        zero.cut(50, "");
        zero.viewStatus = 503;

        assertThat(backup("--learner", "0")).isEqualTo(REFUSED);
    }

    @Test
    void aCopyIsNotJudgedByTheAnswersOfAnotherLearnerAtTheSameAddress() throws IOException {
        backUpUnder("instances=100");
        zero.cut(50, "");
        one.cut(50, "bytes=1GB");
        zero.http.id = 1;

        assertThat(backup()).isEqualTo(REFUSED);
    }

    @ParameterizedTest
    @CsvSource({"unlimited, '', 3", "age=30d, bytes=1GB, 3", "bytes=1GB, '', 0", "age=10d, bytes=1GB, 0"})
    void theHoldingDecidesWhetherABackupIsShortened(String limits, String own, int exit) throws IOException {
        backUpUnder(limits);
        zero.cut(50, own);

        assertThat(backup("--learner", "0")).isEqualTo(exit);
        assertHolds(0, exit == 0 ? 50 : 1);
    }

    @Test
    void aLearnerThatFindsAHoleIsPassedOver() throws IOException {
        zero.http.unnoticed = "7";

        assertThat(backup()).isZero();
        assertHolds(1, 1);
    }

    @Test
    void aCopyWithAHoleReplacesOnlyABackupThatLacksItToo() throws IOException {
        backUpUnder(ALL);
        zero.http.unnoticed = "7-9";
        one.http.unnoticed = "7-8";

        assertThat(backup()).isEqualTo(REFUSED);
        assertThat(said.toString()).contains("the former backup has instances 7 to 8", "synod repair --from");
        assertHolds(0, 1);
        assertThat(backup("--keep-former")).isEqualTo(MAY_LACK);
        assertThat(note(kept()).holes()).isEqualTo(InstanceRanges.NONE);
        one.givenUpThrough = 8;
        assertThat(backup()).isZero();
        assertThat(note(directory).holes()).hasToString("7-8");
    }

    @Test
    void aLostListOfSkippedCommandsSupersedesNoList() throws IOException {
        String list = "checkpoints/" + CheckpointFiles.fileName(ObjectLayout.SKIPS + "seats", 5);
        zero.http.files.put(list, "3:0");
        backUpUnder(ALL);
        Backup former = Backup.read(directory.resolve(BackupLayout.LEARNER));
        BackupNote next =
                new BackupNote("orders", 0, former.note().continues(), 1, Map.of(list, FileSum.of(new byte[0])));

        assertThat(BackupOverwrite.of(former, next, Cut.POLICY).loss()).isEqualTo(BackupOverwrite.Loss.CHECKPOINTS);
    }

    private void backUpUnder(String limits) throws IOException {
        policy = RetentionLimits.parse("policy", limits).or(RetentionLimits.parse("policy", ALL));
        assertThat(backup()).isZero();
        assertHolds(0, 1);
    }

    private int backup(String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.properties"), """
                paxos.cluster.learners=127.0.0.1:%1$d,127.0.0.1:%2$d
                synod.http.learner-0=127.0.0.1:%1$d
                synod.http.learner-1=127.0.0.1:%2$d
                """.formatted(zero.http.port(), one.http.port()));
        List<String> arguments = new ArrayList<>(List.of("backup", directory.toString(), "--cluster", file.toString()));
        arguments.addAll(List.of(options));
        return SynodCommand.commandLine().setOut(new PrintWriter(said)).setErr(new PrintWriter(said))
                .execute(arguments.toArray(String[]::new));
    }

    private void assertHolds(int learner, long first) throws IOException {
        assertThat(note(directory)).as(said.toString()).extracting(BackupNote::learner, BackupNote::first)
                .containsExactly(learner, first);
        assertThat(kept()).doesNotExist();
    }

    private Path kept() {
        return directory.resolve("kept-00000000000000aa-100");
    }

    private static BackupNote note(Path backup) throws IOException {
        return Backup.read(backup.resolve(BackupLayout.LEARNER)).note();
    }
}
