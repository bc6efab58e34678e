package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import io.synod.node.learner.storage.StoreCopy.Kind;
import io.synod.runtime.thread.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class StoreCopiesTests {

    @TempDir
    private Path directory;
    private final AtomicLong nanos = new AtomicLong();
    private final Semaphore changes = new Semaphore(0);
    private StoreCopies copies;

    @BeforeEach
    void open() throws IOException {
        Scheduler scheduler = mock(Scheduler.class, delegatesTo(Scheduler.SYSTEM));
        doAnswer(_ -> nanos.get()).when(scheduler).nanoTime();
        copies = new StoreCopies(directory, 0, scheduler);
        copies.open();
    }

    @AfterEach
    void close() {
        copies.close();
    }

    private Path begin(Kind kind, String name, long erasedThrough) throws Exception {
        try (StoreCopy copy = copies.acquire(kind, name)) {
            copy.begin(() -> erasedThrough);
            return Files.createDirectories(copy.path());
        }
    }

    private boolean use(String backup) throws InterruptedException {
        try (StoreCopy copy = copies.acquire(Kind.BACKUP, backup)) {
            return copy.exists();
        }
    }

    private void pass(long minutes) {
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(minutes));
        var _ = copies.expire();
    }

    @Test
    void aCopyOutlivesTheBeginningAndTheEndOfAnother() throws Exception {
        Path file = Files.writeString(begin(Kind.BACKUP, "a", 0).resolve("file"), "of a");
        Path other = begin(Kind.BACKUP, "b", 0);
        try (StoreCopy copy = copies.acquire(Kind.BACKUP, "b")) {
            copy.delete();
        }
        assertThat(file).hasContent("of a");
        assertThat(other).doesNotExist();
        assertThat(use("b")).isFalse();
    }

    @Test
    void aCopyFromBeforeAnErasureDelaysItOnlyWhileItIsUsed() throws Exception {
        Path before = begin(Kind.BACKUP, "before", 40);
        Path after = begin(Kind.BACKUP, "after", 50);
        assertThat(copies.erasedThrough(50, changes::release)).isEqualTo(40);
        pass(1);
        assertThat(before).exists();

        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        var _ = copies.erasedThrough(50, changes::release);
        changes.acquire();
        assertThat(copies.erasedThrough(50, changes::release)).isEqualTo(Long.MAX_VALUE);
        assertThat(before).doesNotExist();
        assertThat(after).exists();
    }

    @Test
    void aRemnantThatNobodyHasOpenedDelaysEveryErasure() throws Exception {
        Files.createDirectory(directory.resolve("remnant-1"));
        assertThat(copies.erasedThrough(50, changes::release)).isZero();

        copies.openRemnants(remnant -> CopyReader.open(remnant, StoreRig.LOG, null));
        assertThat(directory.resolve("set-aside-remnant-1")).exists();
        assertThat(changes.availablePermits()).isOne();
        assertThat(copies.erasedThrough(50, changes::release)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void theCopyOfASilentCommandGoesButAStagedBackupWaits() throws Exception {
        Path slow = begin(Kind.BACKUP, "slow", 0);
        Path killed = begin(Kind.BACKUP, "killed", 0);
        Path offered = begin(Kind.OFFERED, "", 0);
        Path staged = begin(Kind.STAGED, "", 0);
        pass(1);
        assertThat(offered).doesNotExist();
        assertThat(use("slow")).isTrue();
        pass(59);
        assertThat(killed).doesNotExist();
        assertThat(slow).exists();
        copies.close();
        assertThat(staged).exists();
    }

    @Test
    void ofTooManyCopiesTheLeastRecentlyUsedGoes() throws Exception {
        for (int i = 0; i < StoreCopies.BACKUPS_MAX; i++) {
            begin(Kind.BACKUP, "c" + i, 0);
        }
        assertThat(use("c0")).isTrue();
        begin(Kind.BACKUP, "one-more", 0);
        assertThat(List.of(use("c0"), use("c1"), use("c2"))).containsExactly(true, false, true);
    }

    @Test
    void anAcquiredCopyNeitherExpiresNorHoldsUpAnother() throws Exception {
        Path read = begin(Kind.BACKUP, "read", 0);
        try (var _ = copies.acquire(Kind.BACKUP, "read")) {
            pass(61);
            begin(Kind.BACKUP, "other", 0);
        }
        pass(1);
        assertThat(read).exists();
    }

    @Test
    void aSecondUserOfACopyWaitsForTheFirst() throws Exception {
        FutureTask<Boolean> second = new FutureTask<>(() -> use("shared"));
        try (StoreCopy first = copies.acquire(Kind.BACKUP, "shared")) {
            Thread.ofPlatform().start(second);
            assertThatThrownBy(() -> second.get(100, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
            first.begin(() -> 0);
        }
        assertThat(second.get()).isTrue();
    }

    @Test
    void aStartDeletesTheCopiesOfAnEarlierProcess() throws Exception {
        List<Path> left = List.of(begin(Kind.BACKUP, "left", 0), begin(Kind.OFFERED, "", 0), begin(Kind.STAGED, "", 0));
        new StoreCopies(directory, 0, Scheduler.SYSTEM).open();
        assertThat(left).allSatisfy(path -> assertThat(path).doesNotExist());
    }

    @Test
    void noUnfinishedCopyOutlastsAStartOrGetsIntoTheNextCopy() throws IOException {
        Files.createDirectories(directory.resolve("remnant.partial/left"));
        Files.createDirectories(directory.resolve("set-aside.forming/left"));
        StoreCopies.deletePartial(directory);
        assertThat(directory).isEmptyDirectory();

        Files.createDirectories(directory.resolve("remnant.partial/left"));
        assertThat(StoreCopies.make(directory.resolve("remnant-1"), _ -> {})).isEmptyDirectory();
    }

    @Test
    void aCopyThatIsBegunAgainHasNoneOfItsFormerFiles() throws Exception {
        Files.createFile(begin(Kind.STAGED, "", 0).resolve("former"));
        assertThat(begin(Kind.STAGED, "", 0)).isEmptyDirectory();
    }

    @Test
    void manyBackupsDisplaceNeitherAStagedBackupNorACopyInUse() throws Exception {
        List<Path> kept = List.of(begin(Kind.STAGED, "", 0), begin(Kind.BACKUP, "read", 0));
        try (var _ = copies.acquire(Kind.BACKUP, "read")) {
            for (int i = 0; i <= StoreCopies.BACKUPS_MAX; i++) {
                begin(Kind.BACKUP, "c" + i, 0);
            }
        }
        assertThat(kept).allSatisfy(path -> assertThat(path).exists());
    }

    @Test
    void aSentFileNeedsItsChecksumAPlaceInABackupAndRoom() throws Exception {
        byte[] bytes = {1, 2, 3};
        String sum = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        try (StoreCopy copy = copies.acquire(Kind.STAGED, "")) {
            copy.put("store/sound", 3, sum, new ByteArrayInputStream(bytes));
            assertThat(copy.path().resolve("store/sound")).hasBinaryContent(bytes);

            assertThatThrownBy(() -> copy.put("store/other", 3, sum, new ByteArrayInputStream(new byte[3])))
                    .hasMessageContaining("checksum");
            assertThat(copy.path().resolve("store/other")).doesNotExist();
            assertThatThrownBy(() -> copy.put("store/../../store", 3, sum, new ByteArrayInputStream(bytes)))
                    .hasMessageContaining("must be a path below");
            assertThatThrownBy(() -> copy.put("store/huge", Long.MAX_VALUE, sum, new ByteArrayInputStream(bytes)))
                    .hasMessageContaining("no room");
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void aPassingErrorSetsNoRemnantAside() throws IOException {
        Path remnant = Files.createDirectory(directory.resolve("remnant-1"));
        assertThatThrownBy(() -> copies.openRemnants(path -> {
            throw new FileSystemException(path.toString(), null, "Too many open files");
        })).isInstanceOf(FileSystemException.class);
        assertThat(remnant).exists();
    }
}
