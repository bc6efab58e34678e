package io.synod.node.learner.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.learner.Learner;
import io.synod.learner.output.TrimOutcome;
import io.synod.runtime.LoopTask;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** S9: a trim leaves out only the other learners that its request names. */
class TrimsTests {

    private final Learner role = mock();
    private final Loop loop = mock();
    private final Trims trims = new Trims(loop, role, Scheduler.SYSTEM, () -> 3, Duration.ZERO);

    @Test
    void aRequestExcludesTheNamedLearnerAndIsAudited() throws InterruptedException {
        when(loop.execute(any())).then(call -> {
            call.<LoopTask>getArgument(0).run(0, mock());
            trims.onOutcome(new TrimOutcome(1, 7, TrimOutcome.Kind.TRIMMED, List.of(), List.of(), List.of(),
                    List.of(2), List.of()));
            return true;
        });
        List<String> audited = new ArrayList<>();

        assertThat(trims.trim("7", "2", audited::add).excluded()).containsExactly(2);

        verify(role).requestTrim(eq(1L), eq(7L), eq(List.of(2)), anyLong(), any());
        assertThat(audited).containsExactly("instance=7 exclude=2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1,3", "1,1", ""})
    void aWrongNameRefusesTheWholeRequest(String exclude) {
        assertThatThrownBy(() -> trims.trim("7", exclude, _ -> {})).hasMessageContaining("ids of other learners");
    }
}
