package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class UpdateQueueTests {

    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SOON = Duration.ofMillis(50);

    /** Takes a permit on another thread, and returns once that thread waits or has ended. */
    private static Future<String> heritageOf(UpdateQueue<String> queue, String... streams) {
        FutureTask<String> task = new FutureTask<>(() -> {
            try (var permit = queue.take(List.of(streams))) {
                return String.valueOf(permit.heritage());
            }
        });
        Thread thread = Thread.ofPlatform().daemon().start(task);
        while (!task.isDone() && thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        return task;
    }

    @Test
    void onlyAWaitingUpdateOfTheSameStreamsInherits() throws Exception {
        UpdateQueue<String> queue = new UpdateQueue<>(NEVER, NEVER);
        Future<String> same;
        Future<String> overlapping;
        try (var first = queue.take(List.of("a", "b"))) {
            same = heritageOf(queue, "a", "b");
            overlapping = heritageOf(queue, "c", "b");
            assertThat(heritageOf(queue, "d").get()).isEqualTo("null");
            assertThat(List.of(same, overlapping)).noneMatch(Future::isDone);
            first.leave("history");
        }
        assertThat(List.of(same.get(), overlapping.get(), heritageOf(queue, "a", "b").get()))
                .containsExactly("history", "null", "null");
    }

    @Test
    void aHungUpdateHoldsNobodyUpForLong() throws Exception {
        for (var queue : List.of(new UpdateQueue<String>(SOON, NEVER), new UpdateQueue<String>(NEVER, SOON))) {
            try (var hung = queue.take(List.of("a"))) {
                hung.leave("unfinished");
                assertThat(heritageOf(queue, "a").get()).isEqualTo("null");
            }
        }
    }

    @Test
    void anUpdateWithinAnUpdateDoesNotWaitForItself() throws Exception {
        UpdateQueue<String> queue = new UpdateQueue<>(NEVER, NEVER);
        try (var _ = queue.take(List.of("a"))) {
            queue.take(List.of("a")).close();
            assertThat(heritageOf(queue, "a")).isNotDone();
        }
    }
}
