package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class StreamTurnsTests {

    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SOON = Duration.ofMillis(50);

    /** Takes a turn on another thread, and returns once that thread waits or has ended. */
    private static Future<String> heritageOf(StreamTurns<String> turns, String... streams) {
        FutureTask<String> task = new FutureTask<>(() -> {
            try (var turn = turns.take(List.of(streams))) {
                return String.valueOf(turn.heritage());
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
        StreamTurns<String> turns = new StreamTurns<>(NEVER, NEVER);
        Future<String> same;
        Future<String> overlapping;
        try (var first = turns.take(List.of("a", "b"))) {
            same = heritageOf(turns, "a", "b");
            overlapping = heritageOf(turns, "c", "b");
            assertThat(heritageOf(turns, "d").get()).isEqualTo("null");
            assertThat(List.of(same, overlapping)).noneMatch(Future::isDone);
            first.leave("history");
        }
        assertThat(List.of(same.get(), overlapping.get(), heritageOf(turns, "a", "b").get()))
                .containsExactly("history", "null", "null");
    }

    @Test
    void aHungUpdateHoldsNobodyUpForLong() throws Exception {
        for (var turns : List.of(new StreamTurns<String>(SOON, NEVER), new StreamTurns<String>(NEVER, SOON))) {
            try (var hung = turns.take(List.of("a"))) {
                hung.leave("unfinished");
                assertThat(heritageOf(turns, "a").get()).isEqualTo("null");
            }
        }
    }

    @Test
    void anUpdateWithinAnUpdateDoesNotWaitForItself() throws Exception {
        StreamTurns<String> turns = new StreamTurns<>(NEVER, NEVER);
        try (var _ = turns.take(List.of("a"))) {
            turns.take(List.of("a")).close();
            assertThat(heritageOf(turns, "a")).isNotDone();
        }
    }
}
