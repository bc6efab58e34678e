package io.synod.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.stream.StreamLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConsumerPaceTests {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final ConsumerPace pace = new ConsumerPace(0);

    @Test
    void idleConsumersThatSeeOnlyEachOthersMovesSlowDownToOneMoveAMinute() {
        List<Long> seconds = new ArrayList<>();
        for (long second = 0; second < 200; second++) {
            if (pace.isIdleMoveDue(StreamLimits.CONSUMERS_MAX, second * SECOND)) {
                pace.moved(true, second * SECOND);
                seconds.add(second);
            }
        }

        assertThat(seconds).containsExactly(1L, 3L, 7L, 15L, 31L, 63L, 123L, 183L);
        assertThat(pace.isIdleMoveDue(100_000, 184 * SECOND)).as("on a busy log").isTrue();
        pace.moved(false, 184 * SECOND);
        assertThat(pace.isIdleMoveDue(100, 185 * SECOND)).as("after a value of its own").isTrue();
    }

    @Test
    void onAQuietLogAConsumerMovesOnceAnHour() {
        assertThat(pace.isIdleMoveDue(1, 3_599 * SECOND)).isFalse();
        assertThat(pace.isIdleMoveDue(1, 3_600 * SECOND)).isTrue();
        assertThat(pace.isIdleMoveDue(0, 3_600 * SECOND)).isFalse();
    }
}
