package io.synod.service.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import io.synod.backup.FileSum;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.setup.StoreDamage;
import io.synod.node.learner.call.Backups;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.learner.repair.StoreInspection;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.learner.storage.DurableLearnerStore;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.learner.storage.StoreReports;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.response.BackupFile;
import io.synod.response.BackupManifest;
import io.synod.retention.Retention;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreIdentity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class BackupsTests {

    private static final LogId LOG = new LogId(0xabc);
    private static final Backups.Owner OWNER = new Backups.Owner("orders", 0);

    private record Reports(CountDownLatch durable) implements StoreReports {
        @Override
        public boolean stored(long through) {
            durable.countDown();
            return true;
        }

        @Override
        public void cut(long newFirst) {}

        @Override
        public boolean damaged(@Nullable StoreDamage damage) {
            return true;
        }

        @Override
        public boolean failed(String cause) {
            return true;
        }
    }

    @TempDir
    private Path directory;

    private final DeliveredLog log = Logs.inMemory(100, 1_000_000);
    private final RecordWindow window = new RecordWindow(1, 100, 1_000_000);
    private DurableLearnerStore store;
    private StoreCopies copies;
    private Backups backups;

    private void append(long instance, int bytes) {
        byte[] batch = new byte[bytes];
        new SplittableRandom(instance).nextBytes(batch);
        window.append(new Delivered(instance, Bytes.wrap(batch), List.of()), store.stored());
        store.append(window, LOG);
    }

    @BeforeEach
    void storeAnInstanceAndACheckpoint() throws Exception {
        store = new DurableLearnerStore(directory,
                new StoreIdentity("orders", RoleType.LEARNER, 0, new StorageId(1, 2),
                        new CommitTag(0x1122334455L, -77)),
                () -> new Retention(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE), _ -> {}, null,
                LogTable.Opener.SEGMENTS, Scheduler.SYSTEM);
        store.recover();
        Reports reports = new Reports(new CountDownLatch(1));
        store.attach(reports);
        append(1, 10);
        reports.durable().await();
        CheckpointStore checkpoints = new CheckpointStore(directory.resolve(CheckpointStore.DIRECTORY), 2, () -> LOG,
                () -> Long.MAX_VALUE, () -> Levels.OLDEST,
                () -> Long.MAX_VALUE, () -> 1_000, null);
        checkpoints.put("", new LearnerSnapshot(1, LOG, Bytes.wrap(new byte[10])),
                new ByteArrayInputStream(new byte[100]));

        log.nameLog(LOG);
        copies = new StoreCopies(directory, 0, Scheduler.SYSTEM);
        copies.open();
        backups = new Backups(OWNER, copies, log, store, checkpoints, mock(StoreInspection.class),
                Scheduler.SYSTEM);
    }

    private static AbstractThrowableAssert<?, ?> assertRefused(int status, ThrowingCallable call) {
        return assertThatThrownBy(call).isInstanceOfSatisfying(ProblemException.class,
                refusal -> assertThat(refusal.status()).isEqualTo(status));
    }

    @AfterEach
    void closeTheStore() {
        store.close();
    }

    @Test
    void eachFileOfACopyIsAsListedWhileOtherCopiesComeAndGo() throws Exception {
        BackupManifest backup = backups.take("mine", false);
        assertThat(backups.take("", false).files()).isNotEmpty();
        assertThat(backups.file("", "store/identity.properties")).isRegularFile();
        backups.release("");

        assertThat(backup.first()).isEqualTo(1);
        assertThat(backup.continues()).isEqualTo("0000000000000abc:1");
        assertThat(backup.files()).isNotEmpty().allSatisfy(file -> {
            byte[] bytes = Files.readAllBytes(Objects.requireNonNull(backups.file("mine", file.path())));
            assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)))
                    .isEqualTo(file.sha256());
        });
        assertThat(backups.file("", "store/identity.properties")).isNull();
    }

    @Test
    void aCopyHoldsWhatWasDeliveredJustBefore() throws Exception {
        // The store lets this many bytes wait for a second.
        append(2, 200_000);

        BackupManifest backup = backups.take("mine", false);

        assertThat(backup.instance()).isEqualTo(2);
    }

    @Test
    void damageThatNobodyHasReadYetRefusesTheCopy() throws IOException {
        Path file = directory.resolve("checkpoints/00000000000000000001.checkpoint");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 50] ^= 1;
        Files.write(file, bytes);

        assertRefused(409, () -> backups.take("mine", false))
                .hasMessageContainingAll(file.getFileName() + " is damaged", "another learner");
        assertThat(directory.resolve("backup")).isEmptyDirectory();
    }

    /** Returns a large file of the log that a backup has checked, by its path in the backup. */
    private String checkedFile() throws Exception {
        for (int instance = 2; instance <= 20; instance++) {
            append(instance, 40_000);
        }
        String path = backups.take("first", false).files().stream().max(Comparator.comparingLong(BackupFile::bytes))
                .orElseThrow().path();
        Files.setLastModifiedTime(directory.resolve(path), FileTime.fromMillis(1_000));
        append(21, 10);
        assertThat(backups.take("first", false).files()).extracting(BackupFile::path).contains(path);
        return path;
    }

    /** Flips a bit as a failing disk does, which leaves the file's time as it is. */
    private void rot(String path) throws IOException {
        Path file = directory.resolve(path);
        FileTime written = Files.getLastModifiedTime(file);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.setLastModifiedTime(Files.write(file, bytes), written);
    }

    @Test
    void aCheckedFileIsNotReadAgainAfterARestartUntilItIsFetched() throws Exception {
        String path = checkedFile();
        String sound = FileSum.of(directory.resolve(path)).sha256();
        rot(path);
        backups = new Backups(OWNER, copies, log, store, mock(), mock(StoreInspection.class), Scheduler.SYSTEM);

        assertThat(backups.take("mine", false).files()).extracting(BackupFile::sha256).contains(sound);

        assertRefused(409, () -> backups.file("mine", path)).hasMessageContaining(path);
        assertRefused(409, () -> backups.take("mine", false));
        assertRefused(409, () -> backups.take("mine", false));
    }

    @Test
    void aCheckedFileWithAnotherTimeIsReadAgain() throws Exception {
        String path = checkedFile();
        rot(path);
        Files.setLastModifiedTime(directory.resolve(path), FileTime.fromMillis(999));

        assertRefused(409, () -> backups.take("mine", false));
    }

    @Test
    void aDamagedRecordOfCheckedFilesVouchesForNothing() throws Exception {
        String path = checkedFile();
        String sound = FileSum.of(directory.resolve(path)).sha256();
        Path record = directory.resolve("store/checked-files");
        assertThat(record).content().contains(sound);
        Files.writeString(record, Files.readString(record).replace(sound, "0".repeat(64)));

        assertThat(backups.take("mine", false).files()).extracting(BackupFile::sha256).contains(sound);
    }

    @Test
    void aFileThatIsNotOlderThanItsCopyIsReadAgain() throws Exception {
        String path = checkedFile();
        Files.setLastModifiedTime(directory.resolve(path), FileTime.from(Instant.now().plusSeconds(100)));
        assertThat(backups.take("mine", false).instance()).isEqualTo(21);
        rot(path);

        assertRefused(409, () -> backups.take("mine", false));
    }

    @Test
    void callersThatShareACopyEachGetAWholeList() throws Exception {
        Callable<Void> caller = () -> {
            for (int round = 0; round < 15; round++) {
                assertThat(backups.take("", false).files()).extracting(BackupFile::path).contains(
                        "checkpoints/00000000000000000001.checkpoint", "store/log/state-a",
                        "store/identity.properties");
                backups.release("");
            }
            return null;
        };
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Void> ended : threads.invokeAll(List.of(caller, caller, caller))) {
                ended.get();
            }
        }
    }

    @Test
    void aCallerThatNamesNoCopyGetsNoChecksums() throws Exception {
        BackupManifest backup = backups.take("", false);

        assertThat(backup.continues()).isEqualTo("0000000000000abc:1");
        assertThat(backup.files()).isNotEmpty().allSatisfy(file -> {
            assertThat(file.sha256()).isNull();
            assertThat(backups.file("", file.path())).hasSize(file.bytes());
        });
    }

    @Test
    @Tag("slow")
    void aLargeCopyIsReadOnlyForACallerThatNamesIt() throws Exception {
        Path checkpoint = directory.resolve("checkpoints/00000000000000000001.checkpoint");
        try (RandomAccessFile file = new RandomAccessFile(checkpoint.toFile(), "rw")) {
            file.setLength(file.length() + 1);
            assertRefused(409, () -> backups.take("", false));
            file.setLength(Backups.UNNAMED_READ_BYTES_MAX + 1);
        }

        assertThat(backups.take("", false).continues()).isEqualTo("0000000000000abc:1");
        assertRefused(409, () -> backups.take("mine", false));
    }

    @Test
    void aLearnerThatWasRemovedGivesNoCopy() {
        log.availability().noMember("learner 0 is not in membership 3");

        assertRefused(409, () -> backups.take("mine", false)).hasMessageContaining("learner 0 is not in membership 3");
    }

    @Test
    void aNameThatIsAPathIsRefused() {
        assertRefused(400, () -> backups.release("x/../../store"));
        assertThat(directory.resolve("store")).isNotEmptyDirectory();
    }

    @Test
    void aNameIsNoPath() throws InterruptedException {
        assertThat(backups.take("4f-A", false).files()).isNotEmpty();
        assertThatThrownBy(() -> backups.take("a/../../store", false))
                .hasMessageContaining("letters, digits and hyphens");
        assertThat(backups.file("4f-A/../..", "store/identity.properties")).isNull();
    }
}
