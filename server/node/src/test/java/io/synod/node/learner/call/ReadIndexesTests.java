package io.synod.node.learner.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.learner.Learner;
import io.synod.learner.output.ReadIndex;
import io.synod.node.learner.log.Logs;
import io.synod.protocol.LogId;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.loop.LoopCall;
import io.synod.runtime.thread.Scheduler;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** M12: a read is served only by a question that was sent after the read began. */
class ReadIndexesTests {

    @Test
    void theAnswerToAnEarlierQuestionServesNoLaterRead() {
        Learner learner = mock();
        when(learner.askReadIndex()).thenReturn(1L, 2L);
        ArrayDeque<LoopCall<?>> queued = new ArrayDeque<>();
        Loop loop = mock();
        when(loop.call(any())).then(call -> {
            queued.add(call.getArgument(0));
            return new CompletableFuture<>();
        });
        ReadIndexes indexes = new ReadIndexes(learner, loop, Logs.inMemory(2, 1), Scheduler.SYSTEM);
        CompletableFuture<ReadIndex> first = indexes.ask();
        var _ = queued.remove().call(0, mock());
        CompletableFuture<ReadIndex> second = indexes.ask();
        var _ = queued.remove().call(0, mock());
        CompletableFuture<ReadIndex> unasked = indexes.ask();

        indexes.onReadIndex(new ReadIndex(1, LogId.UNKNOWN, 0));
        assertThat(first).isCompleted();
        assertThat(second).isNotDone();
        indexes.onReadIndex(new ReadIndex(2, LogId.UNKNOWN, 0));
        assertThat(second).isCompleted();
        indexes.end("the learner has stopped");
        assertThat(unasked).isCompletedExceptionally();
    }
}
