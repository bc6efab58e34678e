package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.checkpoint.Checkpoint;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.file.StoreFiles;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.BitFlips;
import io.synod.node.FileKind;
import io.synod.node.Logged;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.policy.retention.ObjectBase;
import io.synod.node.policy.retention.ObjectTails;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.entry.ObjectLayout;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** F30: a checkpoint with a flipped bit is named, and is neither served nor carried into the next checkpoint. */
class CheckpointFlipsTests {

    private static final String NAME = ObjectLayout.SNAPSHOTS + "books";

    private static CheckpointStore open(Path learner) {
        return new CheckpointStore(learner.resolve(CheckpointStore.DIRECTORY), 1, () -> StoreRig.LOG,
                () -> Long.MAX_VALUE, () -> Levels.OLDEST,
                () -> Long.MAX_VALUE, () -> 1_000, null);
    }

    private static LearnerSnapshot state(long instance) {
        return new LearnerSnapshot(instance, StoreRig.LOG, Bytes.ofUtf8("the log's state"));
    }

    private static void appendTail(CheckpointStore store, long base) throws IOException {
        store.append(new ObjectTails.Tail(new ObjectBase(NAME, base), true, Bytes.ofUtf8("a tail")), state(base + 10));
    }

    @Test
    void aFlipInAnyByteOfACheckpointOrItsTailSetsItAside(@TempDir Path directory) throws IOException {
        Path whole = directory.resolve("whole");
        CheckpointStore store = open(whole);
        store.put(NAME, state(10), new ByteArrayInputStream(ObjectLayout.checkpointOf(new byte[16])));
        appendTail(store, 10);
        Path file = Objects.requireNonNull(BitFlips.files(whole).get(FileKind.CHECKPOINT)).getFirst();

        new BitFlips(whole, CheckpointFlipsTests::startAndRead).at(file,
                LongStream.range(0, Files.size(file)).map(at -> 8 * at + at % 8).toArray());
    }

    private static void startAndRead(BitFlips.Flip flip) {
        CheckpointStore store;
        ByteArrayOutputStream served = new ByteArrayOutputStream();
        try (Logged logged = new Logged(CheckpointStore.class.getName())) {
            store = open(flip.directory());
            for (Checkpoint listed : store.all()) {
                assertThatThrownBy(() -> {
                    if (flip.bit() % 2 == 0) {
                        store.writeTo(listed, served);
                    } else {
                        appendTail(store, listed.instance());
                    }
                }).hasMessage(flip.file() + " is damaged");
            }
            assertThat(logged.text()).contains(flip.file() + " is damaged", "another learner");
        }
        assertThat(served.size()).isZero();
        // The learner fetches what it does not list.
        assertThat(store.all()).isEmpty();
        assertThat(open(flip.directory()).all()).isEmpty();
        assertThat(flip.directory().resolve("damaged-checkpoints").resolve(flip.file().getFileName())).exists();
    }

    private static Path newestFile(Path directory) throws IOException {
        return CheckpointFiles.in(directory.resolve(CheckpointStore.DIRECTORY)).getLast();
    }

    /** The offset is that of the flipped byte; -1 deletes the file. */
    @ParameterizedTest
    @ValueSource(ints = {-1, 5, 100})
    void aLostListOfSkippedCommandsIsNeverTakenForNoList(int offset, @TempDir Path directory) throws IOException {
        String name = ObjectLayout.SKIPS + "books";
        CheckpointStore store = open(directory);
        Checkpoint skips = store.put(name, state(10), new ByteArrayInputStream(new byte[99]));
        if (offset < 0) {
            Files.delete(newestFile(directory));
        } else {
            StoreRig.flipBit(newestFile(directory), offset);
        }
        var _ = store.check(skips);

        CheckpointStore restarted = open(directory);
        for (CheckpointStore one : List.of(store, restarted)) {
            one.eraseBuffered();
            assertThat(one.lostNames()).containsExactly(name);
            assertThat(one.atOrBelow(10)).isNull();
            Checkpoint listed = Objects.requireNonNull(one.newest(name));
            assertThatThrownBy(() -> one.writeTo(listed, new ByteArrayOutputStream())).isInstanceOf(IOException.class);
        }
        restarted.putCopy(name, state(10), 0, new ByteArrayInputStream(new byte[99]));
        assertThat(restarted.lostNames()).isEmpty();
        assertThat(directory.resolve("damaged-checkpoints")).isEmptyDirectory();
    }

    @Test
    void anErasureThatMeetsDamageLeavesNoByteOfTheCheckpoint(@TempDir Path directory) throws IOException {
        CheckpointStore store = open(directory);
        store.put("books", state(10), new ByteArrayInputStream(new byte[99]));
        StoreRig.flipBit(newestFile(directory), 5);

        store.eraseBuffered();

        assertThat(StoreFiles.bytesBelow(directory)).isZero();
        assertThat(open(directory).lostNames()).containsExactly("books");
        store.delete("books", 10);
        assertThat(store.lostNames()).isEmpty();
    }

    @Test
    void aCheckpointThatWasDeletedOnPurposeIsNotLostAndDamagedNotesStopNoStart(@TempDir Path directory)
            throws IOException {
        CheckpointStore store = open(directory);
        Checkpoint deleted = store.put("books", state(10), new ByteArrayInputStream(new byte[99]));
        store.delete("books", 10);
        store.delete("cars", 10);
        var _ = store.check(deleted);
        assertThat(store.lostNames()).isEmpty();

        StoreRig.flipBit(directory.resolve("checkpoint-notes"), 12);
        assertThat(open(directory).deletions()).containsExactly(store.deletions().getLast());
    }

    @Test
    void aCheckpointThatWasReplacedWhileAReaderHeldItsDescriptionIsNotDamaged(@TempDir Path directory)
            throws IOException {
        CheckpointStore store = open(directory);
        Checkpoint former = store.put("books", state(10), new ByteArrayInputStream(new byte[16]));
        Checkpoint replacement = store.put("books", state(10), new ByteArrayInputStream(new byte[99]));

        assertThatThrownBy(() -> store.writeTo(former, new ByteArrayOutputStream())).isInstanceOf(IOException.class);
        assertThat(store.all()).containsExactly(replacement);
    }
}
