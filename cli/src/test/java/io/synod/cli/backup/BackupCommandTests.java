package io.synod.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.SynodCommand;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.Levels;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code backup} into a directory that holds a backup already, from a learner that answers as the test says. */
@Timeout(60)
@Tag("slow")
class BackupCommandTests {

    private static final String IDENTITY = "store/identity.properties";
    private static final String SEGMENT = "store/log/1.segment";
    private static final String STATE = "store/log/state-a";
    private static final String CHECKPOINT = "checkpoints/00000000000000000040.checkpoint";
    private static final String NOTE = "backup.properties";
    private static final String KEPT = "kept-00000000000000aa-100";

    private record Result(int exit, String out, String err) {}

    enum Damage {
        MISSING, CUT, FLIPPED;

        void inflict(Path file) throws IOException {
            String text = Files.readString(file);
            switch (this) {
                case MISSING -> Files.delete(file);
                case CUT -> Files.writeString(file, text.substring(0, text.length() - 4));
                case FLIPPED -> Files.writeString(file, text.replace('1', '3'));
            }
        }
    }

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    @SuppressWarnings("NullAway.Init") // set before each test
    private BackupLearner learner;

    private Map<String, String> former = Map.of();

    @BeforeEach
    void makeAFirstBackup() throws IOException {
        learner = new BackupLearner();
        // The policy limits the age, and the learner does not know the age of its log.
        learner.serve("/actuator/health", () -> 200, () -> "{}");
        learner.serve("/actuator/paxos", () -> 200, () -> BackupLearner.view(Holding.onDisk(learner.first, 500,
                InstanceRanges.NONE, new Retention(Long.MAX_VALUE, Long.MAX_VALUE, 1_000)), Levels.OWN.highest()));
        learner.files
                .putAll(Map.of(IDENTITY, "store 1", SEGMENT, "instances 1 to 100", STATE, "manifest 1", CHECKPOINT,
                        "balance 12"));
        Files.writeString(directory.resolve("cluster.properties"),
                "synod.http.learner-0=127.0.0.1:" + learner.port() + "\n");
        assertThat(backup().exit()).isZero();
        former = Map.copyOf(learner.files);
        learner.fetched.clear();
    }

    @AfterEach
    void stopLearner() {
        learner.close();
    }

    @Test
    void aCopyWhoseEndNoQuorumConfirmsIsKeptAndEndsWithOne() throws IOException {
        learner.files.put(STATE, "manifest 2");
        learner.lags = true;

        Result result = backup();

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("is kept", "may lack values after instance 100", "no quorum answered",
                "may hold values that were erased");
        assertThat(held(target())).isEqualTo(learner.files);
    }

    @Test
    void aCopyThatEndsBeforeTheReadIndexIsKeptAndEndsWithOne() throws IOException {
        learner.readIndex = 100;
        assertThat(backup().exit()).isZero();
        learner.files.put(STATE, "manifest 2");
        learner.readIndex = 107;

        Result result = backup();

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("lacks instances 101 to 107");
        assertThat(held(target())).isEqualTo(learner.files);
    }

    @Test
    void onlyWhatHasChangedTravelsAndTheLearnersCopyIsDropped() throws IOException {
        learner.continues = "00000000000000aa:200";
        learner.files.putAll(Map.of("store/log/101.segment", "instances 101 to 200", STATE, "manifest 2"));

        assertThat(backup()).isEqualTo(
                new Result(0, target() + " holds log 00000000000000aa up to instance 200; 30 bytes travelled\n", ""));
        assertThat(learner.fetched).containsExactlyInAnyOrder("store/log/101.segment", STATE);
        assertThat(held(target())).isEqualTo(learner.files);
        assertThat(entries()).containsExactly("backup.lock", "learner");
        assertThat(learner.copies).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aDamagedFileIsFoundByVerifyAndFetchedAgain(Damage damage) throws IOException {
        for (String file : former.keySet()) {
            damage.inflict(target().resolve("learner").resolve(file));
            assertThat(backup().exit()).isZero();
            assertThat(held(target())).isEqualTo(former);
            assertThat(verify(target()).out()).contains("is whole, and holds log 00000000000000aa up to instance 100");

            damage.inflict(target().resolve("learner").resolve(file));
            Result verified = verify(target());
            assertThat(verified.exit()).isEqualTo(1);
            assertThat(verified.err()).contains("is damaged: " + file);
            assertThat(backup().exit()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBackupWhoseNoteIsDamagedIsKeptBesideTheNewOne(Damage damage) throws IOException {
        damage.inflict(target().resolve("learner").resolve(NOTE));
        assertThat(verify(target()).exit()).isNotZero();
        learner.files.put(SEGMENT, "other instances");

        Result result = backup();

        assertThat(result.exit()).isZero();
        assertThat(result.err()).contains("kept-unknown");
        assertThat(held(target())).isEqualTo(learner.files);
        assertThat(held(target().resolve("kept-unknown"))).isEqualTo(former);
    }

    /** Backs up a file that is too large to be read by every run, and returns it. */
    private Path largeFile() throws IOException {
        learner.files.put(SEGMENT, "1".repeat(2 * Backup.SMALL_BYTES));
        assertThat(backup().exit()).isZero();
        learner.fetched.clear();
        return Files.setLastModifiedTime(target().resolve("learner").resolve(SEGMENT), FileTime.fromMillis(1_000));
    }

    @Test
    void anUpdateReadsNoUntouchedFileUntilVerifyHasFoundItDamaged() throws IOException {
        Path file = largeFile();
        FileTime written = Files.getLastModifiedTime(file);
        Damage.FLIPPED.inflict(file);
        Files.setLastModifiedTime(file, written);

        assertThat(backup().exit()).isZero();
        assertThat(learner.fetched).isEmpty();

        assertThat(verify(target()).err()).contains(SEGMENT + " differs from its checksum");
        assertThat(backup().exit()).isZero();
        assertThat(held(target())).isEqualTo(learner.files);
    }

    @ParameterizedTest
    @EnumSource
    void aLargeFileThatSomebodyHasChangedIsFetchedAgain(Damage damage) throws IOException {
        damage.inflict(largeFile());

        assertThat(backup().exit()).isZero();
        assertThat(held(target())).isEqualTo(learner.files);
    }

    @Test
    void anUntouchedFileThatTheLearnerHasRewrittenIsFetchedAgain() throws IOException {
        Path file = largeFile();
        learner.files.put(SEGMENT, Files.readString(file).replace('1', '0'));

        assertThat(backup().exit()).isZero();
        assertThat(held(target())).isEqualTo(learner.files);
    }

    /** An application may store a checkpoint again at the same instance. */
    @Test
    void aFileThatHasTheSameNameAndLengthButOtherBytesIsFetched() throws IOException {
        learner.files.put(CHECKPOINT, "balance 13");
        assertThat(backup().exit()).isZero();
        assertThat(held(target())).isEqualTo(learner.files);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            00000000000000bb:500                     |  1 | which is another log
            00000000000000aa:99                      |  1 | lacks what came after instance 99
            00000000000000bb:500,00000000000000aa:60 |  1 | lacks what came after instance 60
            00000000000000aa:500                     | 50 | in another store that begins later
            """)
    void whatLacksSomeOfTheFormerBackupIsRefusedOrPutBesideIt(String continues, long first, String why)
            throws IOException {
        learner.continues = continues;
        learner.first = first;
        learner.files.putAll(Map.of(IDENTITY, "store 2", SEGMENT, "other instances"));

        Result refused = backup();
        assertThat(refused.exit()).isEqualTo(3);
        assertThat(refused.err()).contains("holds log 00000000000000aa up to instance 100", why, "--keep-former");
        assertThat(held(target())).isEqualTo(former);
        assertThat(learner.fetched).isEmpty();
        assertThat(learner.copies).isEmpty();

        assertThat(backup("--keep-former").err()).contains(KEPT);
        assertThat(held(target())).isEqualTo(learner.files);
        assertThat(held(target().resolve(KEPT))).isEqualTo(former);
        assertThat(verify(target().resolve(KEPT)).exit()).isZero();
    }

    @Test
    void aLogThatTookAllOfTheBackupOverReplacesIt() throws IOException {
        learner.continues = "00000000000000bb:500,00000000000000aa:100";
        learner.files.put(IDENTITY, "store 2");
        assertThat(backup("--keep-former").exit()).isZero();
        assertThat(held(target())).isEqualTo(learner.files);
        assertThat(entries()).containsExactly("backup.lock", "learner");
    }

    @Test
    void whatRetentionHasDroppedLeavesTheBackupWithAWord() throws IOException {
        learner.first = 50;
        Result result = backup();
        assertThat(result.exit()).isZero();
        assertThat(result.err()).contains("retention has dropped the instances before 50");
        assertThat(entries()).containsExactly("backup.lock", "learner");

        learner.first = 70;
        assertThat(backup("--keep-former").exit()).isZero();
        assertThat(verify(target().resolve(KEPT)).out()).contains("from instance 50");
    }

    /** A learner that jumps to a peer's snapshot keeps its store's identity. */
    @ParameterizedTest
    @CsvSource({"101, false", "102, true"})
    void aFormerBackupThatTheNewOneDoesNotJoinIsKept(long first, boolean kept) throws IOException {
        learner.continues = "00000000000000aa:500";
        learner.first = first;
        learner.files.put(SEGMENT, "later instances");

        Result result = backup();

        assertThat(result.exit()).isZero();
        assertThat(held(target())).isEqualTo(learner.files);
        assertThat(entries().contains(KEPT)).isEqualTo(kept);
        if (kept) {
            assertThat(result.err()).contains("do not join", KEPT).doesNotContain("retention has dropped");
            assertThat(held(target().resolve(KEPT))).isEqualTo(former);
        }
    }

    @ParameterizedTest
    @CsvSource({"store/log/state-b, 1", "checkpoints/00000000000000000039.checkpoint, 1",
            "checkpoints/00000000000000000090-6162.checkpoint, 1", "store/log/state-b, 50"})
    void aFormerBackupWithACheckpointThatTheNewOneLacksIsKept(String instead, long first) throws IOException {
        learner.first = first;
        learner.files.remove(CHECKPOINT);
        learner.files.put(instead, "other");

        Result result = backup();

        assertThat(result.exit()).isZero();
        assertThat(result.err()).contains(CHECKPOINT, KEPT);
        assertThat(held(target())).isEqualTo(learner.files);
        assertThat(held(target().resolve(KEPT))).isEqualTo(former);
    }

    @Test
    void aLaterCheckpointTakesThePlaceOfOneOfItsName() throws IOException {
        String named = "checkpoints/00000000000000000050-6162.checkpoint";
        learner.files.put(named, "books 1");
        assertThat(backup().err()).isEmpty();
        learner.files.keySet().removeAll(List.of(CHECKPOINT, named));
        learner.files.putAll(Map.of("checkpoints/00000000000000000041.checkpoint", "balance 13",
                "checkpoints/00000000000000000100-6162.checkpoint", "books 2"));

        assertThat(backup().err()).isEmpty();

        assertThat(held(target())).isEqualTo(learner.files);
        assertThat(entries()).containsExactly("backup.lock", "learner");
    }

    @Test
    void aFileThatChangesOnItsWayFailsTheBackupAndLeavesTheFormer() throws IOException {
        learner.files.put(STATE, "manifest 2");
        learner.sending = content -> content.replace('2', '6');

        Result result = backup();

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains(STATE + " came with other bytes");
        assertThat(held(target())).isEqualTo(former);
        assertThat(entries()).containsExactly("backup.lock", "learner");
        assertThat(learner.copies).isEmpty();
    }

    @Test
    void aPathThatLeadsOutOfTheBackupIsRefused() {
        learner.files.put("../outside", "anything");
        assertThat(backup().err()).contains("names the file '../outside'");
        assertThat(target().resolve("outside")).doesNotExist();
    }

    @Test
    void filesOfOthersAreNeverDeleted() throws IOException {
        Path beside = Files.writeString(target().resolve("README"), "mine");
        Files.writeString(target().resolve("learner/notes.txt"), "mine too");
        assertThat(verify(target()).err()).contains("notes.txt is no part of the backup");

        assertThat(backup().exit()).isZero();

        assertThat(beside).hasContent("mine");
        assertThat(target().resolve(KEPT).resolve("learner/notes.txt")).hasContent("mine too");
        assertThat(held(target())).isEqualTo(former);
    }

    @ParameterizedTest
    @CsvSource({"learner", "learner.new", "learner.old"})
    void aFolderThatNoBackupMadeIsLeftAlone(String name) throws IOException {
        Path other = directory.resolve("other");
        Path file = Files.writeString(Files.createDirectories(other.resolve(name)).resolve("thesis.txt"), "mine");

        Result result = backupInto(other);

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains(name + " is in the way");
        assertThat(file).hasContent("mine");
    }

    @Test
    void aBackupThatWasKilledBetweenItsRenamesStillGuardsItsLog() throws IOException {
        Files.move(target().resolve("learner"), target().resolve("learner.old"));
        learner.continues = "00000000000000bb:1";
        assertThat(backup().exit()).isEqualTo(3);
        assertThat(held(target())).isEqualTo(former);
    }

    @ParameterizedTest
    @CsvSource({"backup", "elsewhere"})
    void twoAtOnceBothEndWithAWholeBackup(String second) throws Exception {
        learner.files.putAll(Map.of(STATE, "manifest 2", SEGMENT, "instances 1 to 200"));
        CompletableFuture<Result> other = new CompletableFuture<>();
        CompletableFuture<Boolean> met = new CompletableFuture<>();
        AtomicBoolean begun = new AtomicBoolean();
        // The first backup stands in its first download until the second has ended, or says that it waits.
        learner.sending = content -> {
            if (!begun.getAndSet(true)) {
                StringWriter err = new StringWriter() {
                    @Override
                    public void flush() {
                        met.complete(true);
                    }
                };
                Thread.ofPlatform().start(() -> {
                    other.complete(run(err, arguments(directory.resolve(second))));
                    met.complete(true);
                });
                assertThat(met).succeedsWithin(8, TimeUnit.SECONDS);
            }
            return content;
        };

        Result one = backup();

        assertThat(one.exit()).as(one.err()).isZero();
        assertThat(other.get().exit()).as(other.get().err()).isZero();
        assertThat(held(target())).isEqualTo(learner.files);
        assertThat(held(directory.resolve(second))).isEqualTo(learner.files);
    }

    @Test
    void aLearnerThatIsErasingIsAskedAgainButNotForever() throws IOException {
        learner.files.put(SEGMENT, "instances 1 to ...");
        learner.erasing.set(10);
        Result refused = backup();
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("makes no copy: an erasure is being carried out");
        assertThat(held(target())).isEqualTo(former);

        learner.erasing.set(2);
        Result result = backup();
        assertThat(result.exit()).isZero();
        assertThat(result.err()).containsOnlyOnce("is asked again: an erasure is being carried out");
        assertThat(held(target())).isEqualTo(learner.files);
        assertThat(entries()).containsExactly("backup.lock", "learner");
    }

    @Test
    void verifyMakesNothingWhereThereIsNoBackup() {
        Result result = verify(directory.resolve("nothing"));
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("there is no backup in");
        assertThat(directory.resolve("nothing")).doesNotExist();
    }

    private Path target() {
        return directory.resolve("backup");
    }

    private Result backup(String... options) {
        return backupInto(target(), options);
    }

    private Result backupInto(Path target, String... options) {
        return run(new StringWriter(), arguments(target, options));
    }

    private List<String> arguments(Path target, String... options) {
        List<String> arguments = new ArrayList<>(
                List.of("backup", target.toString(), "--cluster", directory.resolve("cluster.properties").toString()));
        arguments.addAll(List.of(options));
        return arguments;
    }

    private static Result verify(Path target) {
        return run(new StringWriter(), List.of("backup", "--verify", target.toString()));
    }

    private static Result run(StringWriter err, List<String> arguments) {
        StringWriter out = new StringWriter();
        int exit = SynodCommand.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
                .execute(arguments.toArray(String[]::new));
        return new Result(exit, out.toString(), err.toString());
    }

    /** Returns the content of each of a backup's files but its note. */
    private static Map<String, String> held(Path backup) throws IOException {
        Path learner = backup.resolve("learner");
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> walk = Files.walk(learner)) {
            for (Path file : walk.filter(path -> Files.isRegularFile(path) && !path.endsWith(NOTE)).toList()) {
                files.put(learner.relativize(file).toString(), Files.readString(file));
            }
        }
        return files;
    }

    private List<String> entries() throws IOException {
        try (Stream<Path> entries = Files.list(target())) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }
}
