package io.synod.node.learner.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.learner.Learner;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.view.CatchUpProgress;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.loop.LoopCall;
import org.junit.jupiter.api.Test;

/** K6: a skip drops the learner's log, so its permission holds only for the position at which it was given. */
class CatchUpClientTests {

    @Test
    void aLearnerThatHasMovedOnDoesNotSkip() {
        CatchUpProgress progress = mock();
        when(progress.next()).thenReturn(5L);
        when(progress.accepted()).thenReturn(true);
        Learner learner = mock();
        when(learner.progress()).thenReturn(progress);
        when(learner.restore(any(), any(), any())).thenReturn(progress);
        Loop loop = mock();
        when(loop.call(any(), anyLong())).then(call -> call.<LoopCall<?>>getArgument(0).call(0, mock()));
        CatchUpClient client = new CatchUpClient(learner, loop, mock(PeerCalls.class, RETURNS_MOCKS));
        LearnerSnapshot snapshot = new LearnerSnapshot(9, new LogId(7), Bytes.EMPTY);

        assertThat(client.restore(snapshot, 4)).isFalse();
        verify(learner, never()).restore(any(), any(), any());
        assertThat(client.restore(snapshot, 5)).isTrue();
    }
}
