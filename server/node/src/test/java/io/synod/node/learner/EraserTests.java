package io.synod.node.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyList;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.LogState;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.index.StreamCopies;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.UnfinishedErasures;
import io.synod.node.learner.repair.ErasureWalk;
import io.synod.node.learner.repair.Maintenance;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.Labels;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.loop.LoopCall;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.InOrder;

/** E3 and E6: an erasure is finished only after every place that has its values was rewritten. */
class EraserTests {

    private static final SessionId SESSION = new SessionId(1, 3);
    private static final Bytes STREAM = Bytes.ofUtf8("ann");

    private final Learner learner = mock();
    private final DeliveredLog log = mock();
    private final UnfinishedErasures unfinished = mock();
    private final KeptErasures record = mock();
    private final LearnerStore store = mock();
    private final CheckpointStore checkpoints = mock();
    private final StoreCopies copies = mock();
    private final LogState state = LogState.empty();
    private final ArrayDeque<Maintenance.Job> requested = new ArrayDeque<>();
    private final List<Delivered> rewritten = new ArrayList<>();
    private final Erasures erasures = new Erasures(new HashMap<>());
    private Eraser eraser;

    /** The value of instance 2 waits in the snapshot there until instance 3, and instance 4 erases both values. */
    @BeforeEach
    void start() throws Exception {
        decide(new EntryWriter(0).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT)).levelMark().levelMark()
                .open(new LogEntry.OpenSession(1, 2, 100)).take());
        decide(value(2, 1));
        when(store.snapshots()).thenReturn(List.of(2L));
        when(store.snapshotAtOrBelow(2)).thenReturn(state.snapshot(new LogId(7)));
        decide(value(1, 1));
        Bytes batch = new EntryWriter(0).erasure(new LogEntry.Erasure(STREAM, LogPosition.atStartOf(4))).take();
        decide(batch);
        erasures.add(4, batch);
        when(unfinished.upTo(4)).thenReturn(erasures);
        when(unfinished.lastUpTo(4)).thenReturn(4L);
        AtomicLong first = new AtomicLong(4);
        when(unfinished.first()).then(_ -> first.get());
        doAnswer(_ -> first.getAndSet(Long.MAX_VALUE)).when(unfinished).finish(4);
        when(log.erasedThrough()).then(_ -> Math.min(4, first.get() - 1));
        when(log.erasures()).thenReturn(unfinished);
        when(log.first()).thenReturn(2L);
        when(log.await(any(), anyLong(), any())).thenReturn(true);
        when(learner.logState()).thenReturn(state);
        when(store.stored()).thenReturn(4L);
        doAnswer(call -> rewritten.addAll(call.getArgument(0))).when(store).rewrite(anyList());
        when(copies.erasedThrough(anyLong(), any())).thenReturn(Long.MAX_VALUE);
        eraser = newEraser();
        eraser.start();
    }

    private Eraser newEraser() throws Exception {
        StreamCopies found = mock();
        when(found.previous()).thenReturn(3L, 2L, 0L);
        StreamIndex index = mock();
        when(index.copiesOf(any(), eq(4L))).thenReturn(found);
        Loop loop = mock();
        when(loop.call(any(), anyLong())).then(call -> call.<LoopCall<?>>getArgument(0).call(0, mock()));
        Maintenance maintenance = mock();
        when(maintenance.request(any()))
                .then(call -> CompletableFuture.completedFuture(requested.add(call.getArgument(0))));
        ErasureWalk walk = new ErasureWalk(learner, loop, log, index, store, ErasureWalk.Holes.NONE, Scheduler.SYSTEM);
        return new Eraser(learner, walk, log, record, store, checkpoints, copies, maintenance, Scheduler.SYSTEM);
    }

    private static Bytes value(long number, int repeats) {
        Bytes value = new Labels(List.of(STREAM.utf8()), Map.of()).attachTo(Bytes.ofUtf8("secret".repeat(repeats)));
        return new EntryWriter(0).beginValues(SESSION, number).value(value).endValues().take();
    }

    private void decide(Bytes batch) {
        long instance = state.position() + 1;
        when(log.unmasked(instance)).thenReturn(new Delivered(instance, batch, state.apply(instance, batch)));
    }

    private void runJob() throws Exception {
        var _ = requested.remove().work().run();
    }

    @Test
    void theValuesStayHiddenUntilAllIsRewrittenPurgedAndRecorded() throws Exception {
        runJob();

        assertThat(rewritten).extracting(Delivered::instance).containsExactly(3L, 2L);
        assertThat(rewritten).noneMatch(
                one -> new String(one.batch().toByteArray(), StandardCharsets.ISO_8859_1).contains("secret"));
        InOrder order = inOrder(log, store, checkpoints, record, unfinished, learner);
        order.verify(learner).erased(3);
        order.verify(unfinished).whenBegun(any());
        rewritten.forEach(one -> order.verify(log).replaceInMemory(one));
        order.verify(store).rewrite(any(LearnerSnapshot.class));
        order.verify(checkpoints).eraseBuffered();
        order.verify(store).purge(4);
        order.verify(record).save();
        order.verify(unfinished).finish(4);
        order.verify(learner).erased(4);
        assertThat(requested).isEmpty();
    }

    @Test
    void aLargeInstanceIsRewrittenOnce() throws Exception {
        when(log.unmasked(3)).thenReturn(new Delivered(3, value(1, 700_000), List.of()));
        runJob();

        assertThat(rewritten).extracting(Delivered::instance).containsExactly(3L, 2L);
    }

    @Test
    void aPassWaitsUntilTheStoreHasAllItsInstances() throws Exception {
        when(store.stored()).thenReturn(3L);
        runJob();
        verify(store, never()).purge(anyLong());

        when(store.flush(any())).thenReturn(true);
        runJob();
        verify(learner).erased(4);
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "4, 1"})
    void aSnapshotIsDroppedOnlyIfTheInstanceAfterItIsCut(long first, int drops) throws Exception {
        when(log.first()).thenReturn(first);
        runJob();

        verify(store, times(drops)).dropSnapshot(2);
        verify(store, times(1 - drops)).rewrite(any(LearnerSnapshot.class));
    }

    @Test
    void aSnapshotThatOnePassHasSparedIsReadAgainByTheNext() throws Exception {
        when(unfinished.upTo(4)).thenReturn(new Erasures(new HashMap<>()), erasures);
        when(unfinished.first()).thenReturn(4L);
        runJob();
        runJob();

        verify(store).rewrite(any(LearnerSnapshot.class));
    }

    @Test
    void aSnapshotAtTheLastInstanceIsReadAndNoLaterOne() throws Exception {
        when(store.snapshots()).thenReturn(List.of(4L, 5L));
        runJob();

        verify(store).snapshotAtOrBelow(4);
        verify(store, never()).snapshotAtOrBelow(5);
    }

    @Test
    void aCopyOfTheStoreKeepsTheErasureUnfinished() throws Exception {
        when(copies.erasedThrough(eq(4L), any())).thenThrow(new IOException("a passing error")).thenReturn(1L);
        runJob();
        runJob();

        verify(learner).erased(1);
        verify(learner, never()).erased(4);
    }

    @Test
    void aStopSavesTheRecordForARestore() throws IOException {
        eraser.close();

        verify(record).save();
    }
}
