package io.synod.node.learner.call;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.cluster.RetentionLimits;
import io.synod.learner.state.LogRetention;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.storage.KeptRetention;
import io.synod.node.policy.retention.LogExtent;
import io.synod.protocol.ChosenLimits;
import io.synod.protocol.ClusterRetention;
import io.synod.protocol.Levels;
import io.synod.retention.Retention;
import io.synod.runtime.LoopTask;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** K1: no limit of retention is lowered without a confirmation. */
class RetentionCallsTests {

    private static final RetentionLimits LIMITS = new RetentionLimits(null, null, 5_000L);

    private final KeptRetention kept = mock();
    private RetentionCalls calls;

    /** An order holds only if it names revision 2. */
    @BeforeEach
    void connect() {
        when(kept.beyond(any())).thenReturn(new LogExtent.Part(0, 0, 0));
        when(kept.extent()).thenReturn(mock());
        doAnswer(call -> call.<CompletableFuture<Boolean>>getArgument(2).complete(call.<Long>getArgument(1) == 2))
                .when(kept).order(any(), anyLong(), any());
        Loop loop = mock();
        when(loop.execute(any())).then(call -> {
            call.<LoopTask>getArgument(0).run(0, mock());
            return true;
        });
        calls = new RetentionCalls(kept, loop, Logs.inMemory(2, 1), Scheduler.SYSTEM, () -> Levels.DROPPING, mock());
    }

    private static KeptRetention.View view(long revision, long ofCluster, long own) {
        Retention limits = new Retention(own, Long.MAX_VALUE, Long.MAX_VALUE);
        return new KeptRetention.View(
                new LogRetention(true, revision, ClusterRetention.NONE, true),
                new Retention(ofCluster, Long.MAX_VALUE, Long.MAX_VALUE), limits, limits, ChosenLimits.NONE);
    }

    @ParameterizedTest
    @CsvSource({"9000, 1000", "1000, 9000"})
    void aRaiseThatAnotherChangeTurnsIntoALoweringNeedsAConfirmation(long ofCluster, long own) throws Exception {
        when(kept.view()).thenReturn(view(1, 1_000, 1_000), view(2, ofCluster, own));

        assertThatThrownBy(() -> calls.set(LIMITS, false)).hasMessageContaining("that lowers");
        var _ = calls.set(LIMITS, true);

        ClusterRetention ordered = ClusterRetention.NONE.order(LIMITS.toChosen());
        verify(kept).order(argThat(change -> change.apply(ClusterRetention.NONE).equals(ordered)), eq(1L), any());
        verify(kept).order(argThat(change -> change.apply(ClusterRetention.NONE).equals(ordered)), eq(2L), any());
    }
}
