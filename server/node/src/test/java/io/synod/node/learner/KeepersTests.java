package io.synod.node.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.log.StreamOrigins;
import io.synod.node.learner.repair.Maintenance;
import io.synod.node.policy.retention.KeepingEffect;
import io.synod.node.policy.retention.ObjectBase;
import io.synod.node.policy.retention.ObjectKeeping;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.membership.Continuation;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** O1 and T10: retention drops an instance only after its values of objects and its streams are noted elsewhere. */
class KeepersTests {

    private static final LogId LOG = new LogId(7);

    private final DeliveredLog log = Logs.inMemory(8, 1 << 20);
    private final Maintenance maintenance = mock();
    private final ArrayDeque<Maintenance.Job> requested = new ArrayDeque<>();

    @BeforeEach
    void deliver() {
        log.nameLog(LOG);
        LongStream.rangeClosed(1, 4).forEach(at -> log.append(Deliveries.of(at)));
        when(maintenance.request(any()))
                .then(call -> CompletableFuture.completedFuture(requested.add(call.getArgument(0))));
    }

    private void runJob() throws Exception {
        var _ = requested.remove().work().run();
    }

    @Test
    void aCheckpointGetsEachLaterInstanceOnceAndAFailureDoesNotCountAsDone() throws Exception {
        ObjectKeeping keeping = mock();
        when(keeping.onCutWanted(eq(3L), any())).thenReturn(new ObjectKeeping.Allowance(1,
                new KeepingEffect.Append(List.of(new ObjectBase(ObjectLayout.SNAPSHOTS + "seats", 1)), 3)));
        CheckpointStore checkpoints = mock();
        when(checkpoints.all()).thenReturn(List.of(new Checkpoint("app", 2, LOG, 0, 0)));
        doThrow(new IOException("the disk is full")).doNothing().when(checkpoints).append(any(), any());
        DeliveredLog read = mock(DeliveredLog.class, delegatesTo(log));
        ObjectKeeper keeper = new ObjectKeeper(keeping, read, mock(), checkpoints, null, 1_000, maintenance);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(keeper.allowCut(3)).isEqualTo(1);
            runJob();
            verify(keeping).onFailed();
        }

        verify(read, times(2)).get(3);
        verify(checkpoints, times(2)).append(any(), eq(LearnerSnapshot.bare(3, LOG)));
        verify(keeping).onDone(new ObjectKeeping.Holdings(1, 0, 4, 0, List.of(new ObjectBase("app", 2))));
    }

    @Test
    void aCutWaitsForTheStoredOriginsWhichCountOnlyForTheirOwnLog(@TempDir Path data) throws Exception {
        Files.createDirectory(data.resolve("store"));
        LearnerServiceSettings settings = mock();
        when(settings.directory()).thenReturn(data);
        OriginKeeper keeper = restart(settings);
        assertThat(keeper.allowCut(3)).isZero();
        runJob();
        assertThat(keeper.allowCut(3)).isEqualTo(3);
        assertThat(restart(settings).allowCut(4)).isEqualTo(4);

        log.nameLog(new LogId(9));
        assertThat(restart(settings).allowCut(4)).isZero();
        when(settings.continuation()).thenReturn(new Continuation(LOG, 2));
        assertThat(restart(settings).allowCut(4)).isEqualTo(2);
    }

    @Test
    void droppedInstancesWithoutStoredOriginsAreAGap(@TempDir Path data) {
        DeliveredLog restarted = mock();
        StreamOrigins origins = new StreamOrigins();
        when(restarted.origins()).thenReturn(origins);
        when(restarted.first()).thenReturn(3L);

        LearnerServiceSettings settings = mock();
        when(settings.directory()).thenReturn(data);
        var _ = new OriginKeeper(restarted, settings, maintenance, Scheduler.SYSTEM);

        assertThat(origins.gap()).isEqualTo(new StreamOrigins.Gap(1, 2));
    }

    private OriginKeeper restart(LearnerServiceSettings settings) {
        DeliveredLog restarted = mock(DeliveredLog.class, delegatesTo(log));
        doReturn(new StreamOrigins()).when(restarted).origins();
        return new OriginKeeper(restarted, settings, maintenance, Scheduler.SYSTEM);
    }
}
