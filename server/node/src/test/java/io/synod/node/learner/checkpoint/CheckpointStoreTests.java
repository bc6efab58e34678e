package io.synod.node.learner.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.checkpoint.Checkpoint;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.file.StoreFiles;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.checkpoint.CheckpointRefusedException.Reason;
import io.synod.node.policy.retention.ObjectBase;
import io.synod.node.policy.retention.ObjectTails;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.membership.Continuation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.assertj.core.api.Condition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointStoreTests {

    private static final LogId LOG = new LogId(0xABC);
    private static final byte[] DELETION = ObjectLayout.checkpointOf(new byte[0]);

    private Path directory;
    private LogId log = LOG;

    /** The store sets damaged checkpoints aside beside its directory. */
    @BeforeEach
    void makeDirectory(@TempDir Path learner) throws IOException {
        directory = Files.createDirectory(learner.resolve(CheckpointStore.DIRECTORY));
    }

    private CheckpointStore open() {
        return new CheckpointStore(directory, 2, () -> log, () -> Long.MAX_VALUE, () -> Levels.OLDEST,
                () -> Long.MAX_VALUE, () -> 1_000, null);
    }

    private static byte[] random(long seed, int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(seed).nextBytes(bytes);
        return bytes;
    }

    private LearnerSnapshot state(long instance) {
        return new LearnerSnapshot(instance, log, Bytes.wrap(random(instance, 500)));
    }

    private Checkpoint put(CheckpointStore store, long instance, int length) throws IOException {
        return put(store, "", instance, length);
    }

    private Checkpoint put(CheckpointStore store, String name, long instance, int length) throws IOException {
        return store.put(name, state(instance), new ByteArrayInputStream(random(-instance, length)));
    }

    private static byte[] read(CheckpointStore store, Checkpoint checkpoint) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.writeTo(checkpoint, out);
        return out.toByteArray();
    }

    @Test
    void aStateFromBeforeADeletionIsRefused() throws IOException {
        CheckpointStore store = open();
        String seats = ObjectLayout.SNAPSHOTS + "seats";
        Checkpoint deletion = store.put(seats, state(20), new ByteArrayInputStream(DELETION));

        assertThatThrownBy(() -> put(store, seats, 10, 100)).hasMessageContaining("deleted since");
        assertThat(store.all()).containsExactly(deletion);
    }

    @Test
    void aDeletionWithLaterValuesIsStillADeletionAlsoAfterARestart() throws IOException {
        String seats = ObjectLayout.SNAPSHOTS + "seats";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(DELETION);
        bytes.writeBytes(new ObjectLayout.Value(25, 0, 0, Bytes.ofUtf8("later")).toRecord());
        put(open(), seats, 10, 100);
        Checkpoint deletion = open().put(seats, state(30), new ByteArrayInputStream(bytes.toByteArray()));

        assertThat(open().all()).containsExactly(deletion);
        assertThatThrownBy(() -> put(open(), seats, 24, 100)).hasMessageContaining("deleted since");
        assertThat(put(open(), seats, 25, 100).instance()).isEqualTo(25);
    }

    @Test
    void otherBytesOfTheSizeOfADeletionDeleteNothing() throws IOException {
        CheckpointStore store = open();
        String seats = ObjectLayout.SNAPSHOTS + "seats";
        Checkpoint state = put(store, seats, 10, 100);
        Checkpoint other = put(store, seats, 20, DELETION.length);

        assertThat(store.all()).containsExactly(state, other);
    }

    @Test
    void whatARestoreLeavesOutIsHiddenAlsoWhileTheLearnerHasTheFormerLogsId() throws IOException {
        Checkpoint takenOver = put(open(), 10, 1);
        put(open(), 20, 1);

        assertThat(new CheckpointStore(directory, 2, () -> LOG, () -> Long.MAX_VALUE, () -> Levels.OLDEST, () -> 0,
                () -> 1, new Continuation(LOG, 19)).all())
                .containsExactly(takenOver);
    }

    @Test
    void aBackupGetsEachSnapshotOfAnObjectThatItsLogFollows(@TempDir Path backup) throws IOException {
        CheckpointStore store = open();
        put(store, ObjectLayout.SNAPSHOTS + "early", 9, 100);
        put(store, ObjectLayout.SNAPSHOTS + "seats", 10, 100);
        put(store, ObjectLayout.SKIPS + "seats", 5, 100);
        put(store, "books", 15, 100);
        for (Checkpoint earlier : store.all()) {
            put(store, earlier.name(), 20, 100);
        }

        store.linkForBackup(backup, 11);

        assertThat(new CheckpointStore(backup, 2, () -> LOG, () -> Long.MAX_VALUE, () -> Levels.OLDEST, () -> 0,
                () -> 1, null).all())
                .extracting(Checkpoint::instance).containsExactly(5L, 10L, 20L, 20L, 20L, 20L);
    }

    @Test
    void whatWasStoredIsThereWithTheLearnersStateAlsoAfterARestart() throws IOException {
        for (int length : new int[] {0, 1, 65_536, 65_537, 300_000}) {
            Checkpoint stored = put(open(), 7 + length, length);
            CheckpointStore again = open();
            assertThat(again.newest("")).isEqualTo(stored)
                    .isEqualTo(new Checkpoint("", 7 + length, LOG, 1_000, length));
            assertThat(read(again, stored)).isEqualTo(random(-7 - length, length));
            assertThat(again.state(stored)).isEqualTo(state(7 + length));
        }
    }

    @Test
    void theNewestFewAreKept() throws IOException {
        CheckpointStore store = open();
        for (long instance : new long[] {10, 30, 20, 40}) {
            put(store, instance, 10);
        }
        assertThat(store.all()).extracting(Checkpoint::instance).containsExactly(30L, 40L);
        assertThat(store.at("", 20)).isNull();
        assertThat(open().all()).extracting(Checkpoint::instance).containsExactly(30L, 40L);
    }

    @Test
    void theNewestFewOfEachNameAreKept() throws IOException {
        CheckpointStore store = open();
        for (long instance : new long[] {10, 20, 30}) {
            put(store, "", instance, 10);
            put(store, "orders", instance + 1, 11);
            put(store, "../Orders 2", instance, 12);
        }
        for (CheckpointStore opened : new CheckpointStore[] {store, open()}) {
            assertThat(opened.all("")).extracting(Checkpoint::instance).containsExactly(20L, 30L);
            assertThat(opened.all("orders")).extracting(Checkpoint::instance).containsExactly(21L, 31L);
            assertThat(opened.newestOfEach()).extracting(Checkpoint::name).containsExactly("", "../Orders 2", "orders");
            assertThat(opened.atOrBelow(29)).isEqualTo(opened.at("orders", 21));
            for (Checkpoint checkpoint : opened.newestOfEach()) {
                assertThat(read(opened, checkpoint)).isEqualTo(
                        random(-checkpoint.instance(), (int) checkpoint.bytes()));
                assertThat(opened.state(checkpoint)).isEqualTo(state(checkpoint.instance()));
            }
        }
        requireFiles(6);
        assertThatThrownBy(() -> put(store, "orders", 5, 10)).is(refused(Reason.OUTDATED));
        assertThat(put(store, "stock", 5, 10)).isEqualTo(store.newest("stock"));
    }

    /** Its store was emptied, and it joined another log: positions have another meaning there. */
    @Test
    void checkpointsOfAnotherLogCountAsNoneAndAreTheFirstToGo() throws IOException {
        CheckpointStore store = open();
        put(store, 30, 10);
        put(store, 40, 10);
        log = new LogId(0xDEF);
        assertThat(store.newest("")).isNull();
        assertThat(store.atOrBelow(35)).isNull();
        assertThat(store.at("", 30)).isNull();
        assertThat(store.all()).isEmpty();
        Checkpoint first = put(store, 5, 10);
        assertThat(store.newest("")).isEqualTo(first);
        Checkpoint second = put(store, 6, 10);
        assertThat(store.all()).containsExactly(first, second);
        requireFiles(2);
        assertThat(open().newest("")).isEqualTo(second);
    }

    private static InputStream unread() {
        return new ByteArrayInputStream(new byte[1]) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                throw new AssertionError("it is read");
            }
        };
    }

    private static Condition<Throwable> refused(Reason reason) {
        return new Condition<>(
                thrown -> thrown instanceof CheckpointRefusedException refused && refused.reason() == reason,
                "refused as " + reason);
    }

    private void requireFiles(int count) throws IOException {
        try (var files = Files.list(directory)) {
            assertThat(files).hasSize(count);
        }
    }

    @Test
    void aCheckpointThatWouldBeTheFirstToGoIsRefusedBeforeItIsRead() throws IOException {
        CheckpointStore store = open();
        put(store, 20, 10);
        put(store, 30, 10);
        assertThatThrownBy(() -> store.put("", state(10), unread())).is(refused(Reason.OUTDATED));
        Checkpoint again = put(store, 20, 11);
        assertThat(store.at("", 20)).isEqualTo(again);
        requireFiles(2);
    }

    /** Who sends slowly keeps nobody waiting, and is refused when it comes to be the first to go meanwhile. */
    @Test
    void othersAreStoredWhileOneComesIn() throws IOException {
        CheckpointStore store = open();
        InputStream slow = new ByteArrayInputStream(random(1, 10)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                for (long instance : new long[] {20, 30}) {
                    CompletableFuture.supplyAsync(() -> {
                        try {
                            return put(store, instance, 10);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }).orTimeout(20, TimeUnit.SECONDS).join();
                }
                return super.read(bytes, offset, length);
            }
        };
        assertThatThrownBy(() -> store.put("", state(10), slow)).is(refused(Reason.OUTDATED));
        assertThat(store.all()).extracting(Checkpoint::instance).containsExactly(20L, 30L);
        requireFiles(2);
    }

    /** F06: what is left of the disk belongs to the log. */
    @Test
    void aCheckpointForWhichThereIsNoRoomLeavesNothingBehind() throws IOException {
        CheckpointStore store = new CheckpointStore(directory, 2, () -> log, () -> Long.MAX_VALUE, () -> Levels.OLDEST,
                () -> 4_000_000 - StoreFiles.bytesBelow(directory), () -> 1_000, null);
        assertThatThrownBy(() -> put(store, 10, 6_000_000)).is(refused(Reason.NO_ROOM));
        requireFiles(0);
        Checkpoint small = put(store, 20, 2_000_000);
        assertThatThrownBy(() -> put(store, 30, 2_000_000)).is(refused(Reason.NO_ROOM));
        assertThat(store.newest("")).isEqualTo(small);
        requireFiles(1);
    }

    /** F21: one that was not finished is as if it had never been begun. */
    @Test
    void aCheckpointThatBreaksOffLeavesTheOneBefore() throws IOException {
        CheckpointStore store = open();
        Checkpoint before = put(store, 10, 1_000);
        InputStream breaking = new InputStream() {
            private int left = 100_000;

            @Override
            public int read() throws IOException {
                return read(new byte[1], 0, 1);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                if (left == 0) {
                    throw new IOException("connection reset");
                }
                int read = Math.min(left, length);
                left -= read;
                return read;
            }
        };
        assertThatThrownBy(() -> store.put("", state(20), breaking)).hasMessageContaining("connection reset");
        assertThat(store.newest("")).isEqualTo(before);
        requireFiles(1);
        Files.write(directory.resolve("forming-1"), random(1, 100));
        assertThat(open().newest("")).isEqualTo(before);
        requireFiles(1);
    }

    @Test
    void filesOfOthersStayAndAreNoCheckpoints() throws IOException {
        Checkpoint stored = put(open(), 10, 100);
        List<Path> others = List.of(Files.createFile(directory.resolve("._" + file().getFileName())),
                Files.createFile(directory.resolve("README")),
                Files.createFile(Files.createDirectory(directory.resolve("lost+found")).resolve("#12")));

        assertThat(open().all()).containsExactly(stored);
        assertThat(CheckpointFiles.in(directory)).hasSize(1);
        assertThat(others).allMatch(Files::exists);
    }

    @Test
    void aDamagedCheckpointIsNeverHandedOutWhole() throws IOException {
        Checkpoint stored = put(open(), 10, 200_000);
        Path file = file();
        byte[] whole = Files.readAllBytes(file);
        for (int at : new int[] {700, 100_000, whole.length - 12, whole.length - 3}) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 8;
            Files.write(file, flipped);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            assertThatThrownBy(() -> open().writeTo(stored, out)).as("byte %s", at).isInstanceOf(IOException.class);
            assertThat(out.size()).isLessThan(200_000);
        }
    }

    private Path file() throws IOException {
        try (var files = Files.list(directory)) {
            return files.findFirst().orElseThrow();
        }
    }

    /** A learner would continue from it, and hand it to others. */
    @Test
    void theLearnersStateInADamagedCheckpointIsNeitherServedNorStartedOn() throws IOException {
        for (int at : new int[] {0, 5, 15, 25, 33, 100, 500, 538}) {
            CheckpointStore store = open();
            Checkpoint stored = put(store, 10, 1_000);
            Path file = file();
            byte[] flipped = Files.readAllBytes(file);
            flipped[at] ^= 8;
            Files.write(file, flipped);
            assertThat(open().all()).as("byte %s", at).isEmpty();
            Files.write(file, flipped);
            assertThatThrownBy(() -> store.state(stored)).as("byte %s", at).isInstanceOf(IOException.class)
                    .hasMessageContaining(file + " is damaged");
            assertThat(store.all()).isEmpty();
        }
    }

    @Test
    void aCheckpointThatIsCutOffIsLostAndStopsNoStart() throws IOException {
        for (int length : new int[] {0, 3, 40, 540}) {
            Checkpoint stored = put(open(), 10, 1_000);
            Files.write(file(), Arrays.copyOf(Files.readAllBytes(file()), length));
            assertThat(open().lostNames()).as("%s bytes", length).containsExactly(stored.name());
        }
    }

    @Test
    void e3DamagedBytesStayUntilAnErasureAndTheirNameUntilAReplacement() throws IOException {
        CheckpointStore store = open();
        Checkpoint checkpoint = put(store, "books", 10, 100);
        String name = CheckpointFiles.fileName("books", 10);
        Path aside = directory.resolveSibling("damaged-checkpoints").resolve(name);
        byte[] damaged = Files.readAllBytes(directory.resolve(name));
        damaged[damaged.length - 1] ^= 1;
        Files.write(directory.resolve(name), damaged);

        store.check(checkpoint);
        assertThat(aside).hasBinaryContent(damaged);

        store.eraseBuffered();
        assertThat(aside).isEmptyFile();
        assertThat(open().lostNames()).containsExactly("books");

        put(store, "books", 10, 100);
        assertThat(open().lostNames()).isEmpty();
    }

    @Test
    void o6ADeletionReachesNoOtherCheckpointAndKeepsALateCopyOutAfterARestart() throws IOException {
        CheckpointStore store = open();
        Checkpoint earlier = put(store, "books", 5, 100);
        Checkpoint other = put(store, "rooms", 10, 100);
        Checkpoint deleted = put(store, "books", 10, 100);

        store.delete("books", 10);

        assertThat(store.all()).containsExactlyInAnyOrder(earlier, other);
        assertThatThrownBy(() -> open().putCopy("books", state(10), deleted.timeMillis(),
                new ByteArrayInputStream(new byte[1]))).hasMessageContaining("deleted");
        Checkpoint again = put(store, "books", 10, 100);
        assertThat(open().all()).containsExactlyInAnyOrder(earlier, other, again);
    }

    @Test
    void aTailIsAppendedOnceAndAfterADeletionReplacesItsBase() throws IOException {
        CheckpointStore store = open();
        String seats = ObjectLayout.SNAPSHOTS + "seats";
        store.put(seats, state(10), new ByteArrayInputStream(new byte[] {1}));
        var tail = new ObjectTails.Tail(new ObjectBase(seats, 10), true, Bytes.wrap(new byte[] {2}));

        store.append(tail, state(20));
        store.append(tail, state(30));
        assertThat(read(store, store.all().getLast())).containsExactly(1, 2);

        store.append(new ObjectTails.Tail(new ObjectBase(seats, 20), false, Bytes.wrap(DELETION)), state(40));
        assertThat(read(store, store.all().getLast())).isEqualTo(DELETION);
        requireFiles(1);
    }

    @Test
    void o7AfterAnUpgradeOnlyAnObjectDropsTheLogsStateAndItKeepsItsBytes() throws IOException {
        Checkpoint books = put(open(), "books", 10, 100);
        Checkpoint seats = put(open(), ObjectLayout.SNAPSHOTS + "seats", 20, 100);
        CheckpointStore store = new CheckpointStore(directory, 2, () -> LOG, () -> Long.MAX_VALUE,
                () -> Levels.BARE_CHECKPOINTS, () -> Long.MAX_VALUE, () -> 2_000, null);

        store.check(books);
        store.check(seats);

        assertThat(store.all()).filteredOn(store::isBare).containsExactly(seats);
        assertThat(store.state(seats).isBare()).isTrue();
        assertThat(read(store, seats)).isEqualTo(random(-20, 100));
        assertThat(store.atOrBelow(20)).isEqualTo(books);
        assertThat(store.state(books)).isEqualTo(state(10));
    }

    private void putCopy(String name, long instance) throws IOException {
        open().putCopy(name, state(instance), 1_000, new ByteArrayInputStream(new byte[1]));
    }

    @Test
    void o6ACopyGivesWayToALaterCheckpointOfItsNameAndReplacesNoOriginal() throws IOException {
        putCopy("rooms", 4);
        putCopy("books", 5);
        put(open(), "books", 10, 100);
        assertThat(open().all()).extracting(Checkpoint::instance).containsExactly(4L, 10L);

        assertThatThrownBy(() -> putCopy("books", 10)).is(refused(Reason.OUTDATED));
        putCopy("books", 15);
        putCopy("books", 15);
        assertThat(open().all()).extracting(Checkpoint::instance).containsExactly(4L, 10L, 15L);
    }

    @Test
    void o6ADeletionOutdatesOnlyTheCopiesThatItsCheckpointWouldHaveReplaced() throws IOException {
        put(open(), "books", 5, 100);
        put(open(), "books", 10, 100);
        open().delete("books", 10);
        assertThat(open().deletions()).containsExactly(new CheckpointDeletion("books", 10, 6, 1_000));

        putCopy("rooms", 6);
        putCopy("seats", 7);
        open().delete(List.of(new CheckpointDeletion("rooms", 10, 7, 1_000)));
        open().delete(List.of(new CheckpointDeletion("rooms", 10, 6, 999)));
        open().delete(List.of(new CheckpointDeletion("books", 10, 1, 1_000)));
        assertThat(open().all()).hasSize(3);

        open().delete(List.of(new CheckpointDeletion("rooms", 10, 6, 1_000)));
        assertThat(open().all()).extracting(Checkpoint::name).containsExactly("books", "seats");
    }

    @Test
    void o6AStartFinishesADeletionHoweverManyDeletionsOtherNamesHave() throws IOException {
        put(open(), "rooms", 10, 100);
        Path file = file();
        byte[] bytes = Files.readAllBytes(file);
        open().delete("rooms", 10);
        open().delete(LongStream.range(1, 103).mapToObj(at -> new CheckpointDeletion("books", at, at, at)).toList());
        Files.write(file, bytes);

        assertThat(open().deletions()).hasSize(101);
        requireFiles(0);
    }

    @Test
    void aLostCheckpointIsMissedUntilItIsReplacedOrDeleted() throws IOException {
        CheckpointStore store = open();
        for (String name : List.of("books", "rooms")) {
            Checkpoint lost = put(store, name, 10, 100);
            Files.delete(file());
            assertThatThrownBy(() -> read(store, lost)).isInstanceOf(NoSuchFileException.class);
        }
        put(store, "books", 9, 100);
        put(store, "seats", 11, 100);
        store.delete("rooms", 9);
        assertThat(open().lostNames()).containsExactly("books", "rooms");

        put(store, "books", 10, 100);
        store.delete("rooms", 10);
        assertThat(directory.resolveSibling("damaged-checkpoints")).isEmptyDirectory();
    }

    @Test
    void aLostListOfSkippedCommandsKeepsFailingAfterARestart() throws IOException {
        CheckpointStore store = open();
        Checkpoint list = put(store, ObjectLayout.SKIPS + "seats", 10, 100);
        Files.delete(file());
        store.check(list);

        CheckpointStore next = open();
        assertThatThrownBy(() -> read(next, next.all().getFirst())).isInstanceOf(IOException.class);
    }

    @Test
    void aRestoreMakesCopiesOfTheCheckpointsOfApplicationsAndKeepsTheDeletions() throws IOException {
        Checkpoint ofApplication = put(open(), "app", 10, 1);
        Checkpoint ofObject = put(open(), ObjectLayout.SNAPSHOTS + "seats", 10, 100);
        put(open(), "gone", 10, 1);
        open().delete("gone", 10);

        CheckpointNotes.markAsCopies(directory);

        assertThat(open().isCopy(ofApplication)).isTrue();
        assertThat(open().isCopy(ofObject)).isFalse();
        assertThat(open().deletions()).hasSize(1);
    }
}
