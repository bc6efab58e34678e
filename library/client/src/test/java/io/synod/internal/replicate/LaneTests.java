package io.synod.internal.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The test's own thread stands for each thread that a lane starts. */
class LaneTests {

    private static final long PATIENCE_NANOS = 100;

    private final ArrayDeque<Runnable> started = new ArrayDeque<>();
    private final List<Integer> done = new ArrayList<>();
    private long nanos;
    private final Lane lane = new Lane(2, PATIENCE_NANOS, started::add, () -> nanos);

    private void submit(int count) {
        for (int i = 0; i < count; i++) {
            int number = i;
            lane.execute(() -> done.add(number));
        }
    }

    @Test
    void quickTasksShareAFewThreads() {
        submit(5);
        assertThat(started).hasSize(2);

        started.remove().run();

        assertThat(done).containsExactly(0, 2, 3, 4);
        assertThat(lane.isCrowded()).isFalse();
    }

    @Test
    void tasksThatTakeLongHoldNoOtherTaskUp() {
        submit(5);
        nanos += PATIENCE_NANOS - 1;
        lane.fillPlaces();
        assertThat(started).hasSize(2);

        nanos++;
        lane.fillPlaces();

        assertThat(started).hasSize(4);
    }

    @Test
    void aThreadWhosePlaceWasFilledEndsAfterItsTask() {
        submit(5);
        nanos += PATIENCE_NANOS;
        lane.fillPlaces();

        started.remove().run();

        assertThat(done).containsExactly(0);
    }

    @Test
    void aSerialTaskRunsOnceForAllRequestsBeforeItAndAgainForALaterOne() {
        List<SerialTask> self = new ArrayList<>();
        self.add(new SerialTask(started::add, () -> {
            if (done.add(done.size()) && done.size() == 1) {
                self.getFirst().request();
                assertThat(started).isEmpty();
            }
        }));
        self.getFirst().request();
        self.getFirst().request();
        while (!started.isEmpty()) {
            started.remove().run();
        }
        assertThat(done).containsExactly(0, 1);
    }
}
