package io.synod.node.learner.storage;

import static io.synod.node.learner.storage.FileSearch.filled;
import static io.synod.node.learner.storage.FileSearch.holding;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.anyList;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.LogState;
import io.synod.node.learner.segment.LogTable;
import io.synod.protocol.Bytes;
import io.synod.protocol.membership.Continuation;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The notes of erasures in a durable store, and purges beside its commits. */
class StoreErasuresTests {

    private static final Bytes NOTE = Bytes.ofUtf8("the erasure");

    @TempDir
    private Path temporary;

    private Path directory() {
        return temporary.resolve("learner");
    }

    private static void appendErasure(StoreRig rig) {
        rig.store.beginErasure(rig.state.position() + 1, NOTE);
        rig.append(100);
    }

    @Test
    void aNoteStaysUntilThePurgeThatCoversIt() throws Exception {
        try (StoreRig rig = StoreRig.openQuick(directory(), StoreRig.ALL)) {
            rig.append(4, 100);
            appendErasure(rig);
            appendErasure(rig);
            rig.settle();
            StoreRig.copy(directory(), temporary.resolve("killed"));
            rig.store.purge(5);
            rig.store.copyTo(temporary.resolve("backup").resolve("store"));
        }
        try (StoreRig rig = StoreRig.open(temporary.resolve("killed"))) {
            assertThat(rig.store.unfinishedErasures()).isEqualTo(Map.of(5L, NOTE, 6L, NOTE));
        }
        assertThat(CopyCheck.read(temporary.resolve("backup")).last()).isEqualTo(6);
        try (StoreRig rig = StoreRig.open(temporary.resolve("backup"))) {
            assertThat(rig.store.unfinishedErasures()).isEqualTo(Map.of(6L, NOTE));
        }
    }

    /** A note has the whole batch of its erasure, and so may have values that the erasure removes. */
    @Test
    void aPurgeLeavesNoByteOfALargeNote() throws Exception {
        try (StoreRig rig = StoreRig.openQuick(directory(), StoreRig.ALL)) {
            rig.store.beginErasure(1, Bytes.wrap(filled("<a value>", 20_000)));
            rig.append(100);
            rig.settle();
            assertThat(holding(directory(), "<a value>")).isNotEmpty();

            rig.store.purge(1);

            assertThat(holding(directory(), "<a value>")).isEmpty();
        }
    }

    @Test
    void aNoteWhoseInstanceWasNotStoredNeverComesBack() {
        try (StoreRig rig = StoreRig.open(directory())) {
            rig.append(4, 100);
            rig.store.beginErasure(5, NOTE);
        }
        try (StoreRig rig = StoreRig.open(directory())) {
            assertThat(rig.store.unfinishedErasures()).isEmpty();
            rig.append(4, 100);
        }
        try (StoreRig rig = StoreRig.open(directory())) {
            assertThat(rig.store.unfinishedErasures()).isEmpty();
        }
    }

    @Test
    void aContinuedLogKeepsOnlyTheNotesThatItTakesOver() {
        try (StoreRig rig = StoreRig.open(directory())) {
            rig.append(4, 100);
            appendErasure(rig);
            appendErasure(rig);
        }
        try (DurableLearnerStore store = new DurableLearnerStore(directory(), StoreRig.identity("test", 0),
                () -> StoreRig.ALL, _ -> {}, new Continuation(StoreRig.LOG, 5), LogTable.Opener.SEGMENTS,
                Scheduler.SYSTEM)) {
            var unused = store.recover();
            assertThat(store.unfinishedErasures()).containsOnlyKeys(5L);
        }
    }

    @Test
    void aPurgeRemovesTheLogThatASnapshotReplacesEvenIfItsCommitStillWaits() throws Exception {
        LogState peer = LogState.empty();
        for (long instance = 1; instance <= 10; instance++) {
            Bytes batch = StoreRig.batch(instance, 1);
            var unused = peer.apply(instance, batch.checksum(), batch);
        }
        LearnerSnapshot snapshot = peer.snapshot(StoreRig.LOG);
        try (StoreRig rig = StoreRig.open(directory())) {
            Bytes batch = rig.append(4, 100).getLast().batch();
            String marker = new String(batch.slice(batch.length() - 20, 20).toByteArray(), StandardCharsets.ISO_8859_1);
            appendErasure(rig);
            rig.settle();
            assertThat(holding(directory(), marker)).isNotEmpty();
            rig.store.beginErasure(10, Bytes.EMPTY);
            rig.store.restore(snapshot);
            rig.store.purge(5);
            assertThat(holding(directory(), marker)).isEmpty();
        }
        try (StoreRig rig = StoreRig.open(directory())) {
            assertThat(rig.store.unfinishedErasures()).isEqualTo(Map.of(10L, Bytes.EMPTY));
        }
    }

    @Test
    void aRewriteWaitsForTheCommitOfItsInstance() throws Exception {
        try (StoreRig rig = StoreRig.open(directory())) {
            rig.append(4, 100);
            rig.settle().append(100);
            Delivered erased = new Delivered(5, Bytes.wrap(filled("-", 100)), List.of());
            rig.store.rewrite(List.of(erased));
            assertThat(rig.store.read(5)).isEqualTo(erased);
        }
    }

    @Test
    void commitsGoOnDuringARewriteAndCloseEndsIt() throws Exception {
        CountDownLatch inRewrite = new CountDownLatch(1);
        CountDownLatch stopped = new CountDownLatch(1);
        StoreRig rig = StoreRig.open(directory(), (path, identity, owner) -> {
            LogTable real = LogTable.Opener.SEGMENTS.open(path, identity, owner);
            LogTable table = mock(LogTable.class, delegatesTo(real));
            assertThatCode(() -> doAnswer(call -> {
                inRewrite.countDown();
                stopped.await();
                real.rewrite(call.<List<Delivered>>getArgument(0));
                return null;
            }).when(table).rewrite(anyList())).doesNotThrowAnyException();
            doAnswer(_ -> {
                real.stopUpkeep();
                stopped.countDown();
                return null;
            }).when(table).stopUpkeep();
            return table;
        });
        FutureTask<Boolean> rewrite = new FutureTask<>(() -> {
            rig.store.rewrite(List.of(new Delivered(4, Bytes.wrap(filled("-", 100)), List.of())));
            return true;
        });
        try (rig) {
            rig.append(4, 100);
            appendErasure(rig);
            new Thread(rewrite).start();
            assertThat(inRewrite.await(20, TimeUnit.SECONDS)).isTrue();
            rig.append(4, 100);
            rig.settle();
        }

        assertThatThrownBy(rewrite::get).cause().isInstanceOf(IOException.class).hasMessageContaining("closed");
        try (StoreRig again = StoreRig.open(directory())) {
            assertThat(again.store.stored()).isEqualTo(9);
            assertThat(again.store.unfinishedErasures()).containsOnlyKeys(5L);
        }
    }

    @Test
    void aFailedCommitFailsThePurgeAndKeepsTheNote() {
        try (StoreRig rig = StoreRig.open(directory(), new FailingLogTable(4, new IOException("EIO")))) {
            rig.append(1, 100);
            rig.settle();
            rig.store.beginErasure(1, NOTE);
            await().until(() -> !holding(directory(), NOTE.utf8()).isEmpty());

            assertThatThrownBy(() -> rig.store.purge(1)).isInstanceOf(IOException.class);
        }
        try (StoreRig rig = StoreRig.open(directory())) {
            assertThat(rig.store.unfinishedErasures()).containsOnlyKeys(1L);
        }
    }
}
