package io.synod.node.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.learner.Learner;
import io.synod.learner.setup.StoreDamage;
import io.synod.node.learner.checkpoint.Checkpoints;
import io.synod.runtime.LoopTask;
import io.synod.runtime.loop.Loop;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Acceptors trim by what a learner believes of its store, so no report may be lost on its way. */
class LearnerStoreReportsTests {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReportCountsAsTakenOnlyIfItReachesTheLearner(boolean hasRoom) {
        Learner learner = mock();
        LearnerRepairs repairs = mock();
        Loop loop = mock();
        when(loop.execute(any())).then(call -> {
            if (hasRoom) {
                call.<LoopTask>getArgument(0).run(0, mock());
            }
            return hasRoom;
        });
        LearnerStoreReports reports =
                new LearnerStoreReports(learner, loop, Checkpoints.NONE, _ -> 2, repairs, () -> 77);
        StoreDamage damage = new StoreDamage(3, 4, "a checksum is wrong");

        assertThat(List.of(reports.stored(5), reports.damaged(damage), reports.failed("full"))).containsOnly(hasRoom);

        int taken = hasRoom ? 1 : 0;
        verify(learner, times(taken)).stored(5);
        verify(learner, times(taken)).storeDamaged(damage, 77);
        verify(learner, times(taken)).storeFailed(eq("full"), any());
        verify(repairs).onDamage(damage);
        assertThat(reports.allowCut(5)).isEqualTo(2);
    }
}
