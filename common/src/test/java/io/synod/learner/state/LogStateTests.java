package io.synod.learner.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.learner.Batches;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import org.junit.jupiter.api.Test;

class LogStateTests {

    private static final LogId LOG = new LogId(77);

    @Test
    void s13TheRollingHashContinuesAfterASnapshot() {
        LogState original = LogState.empty();
        LogState other = original;
        for (long instance = 1; instance <= 3_000; instance++) {
            Bytes batch = Batches.of("value " + instance);
            original.apply(instance, batch.checksum(), batch);
            if (instance == 1_500) {
                other = LogState.of(original.snapshot(LOG));
            } else if (instance > 1_500) {
                other.apply(instance, batch.checksum(), batch);
            }
        }
        assertThat(original.hashes()).hasSize(2);
        assertThat(other.hashes()).isEqualTo(original.hashes());
    }

    @Test
    void s7AnInstanceThatDoesNotFollowIsRefused() {
        LogState state = LogState.empty();
        assertThatThrownBy(() -> state.apply(2, Bytes.EMPTY.checksum(), Bytes.EMPTY))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("instance 2 does not follow 0");
    }
}
