package io.synod.torture.workload.user;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.model.Place;
import io.synod.torture.application.Mark;
import io.synod.torture.workload.Scene;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A learner that has caught up has no excuse for refusing a place that it had. */
class LogStartsTests {

    private static final String LEARNER = "learner-0";

    private final Scene scene = new Scene();
    private final LogStarts logStarts = scene.user.context.logStarts;

    @BeforeEach
    void loseAStoreAndRecover() {
        scene.losses = 1;
        scene.era = 2;
    }

    private void catchUp() {
        logStarts.caughtUp(LEARNER, new LogStarts.Beginning(logStarts.epoch(), "second", 100));
    }

    private boolean mayRefuse(String log, long instance, boolean isOfOtherLog) {
        return logStarts.mayRefuse(LEARNER, logStarts.of(LEARNER), new Mark(log, new Place(instance, 0)),
                isOfOtherLog);
    }

    @Test
    void onlyPlacesUpToTheFirstInstanceMayBeGoneUntilTheNextLoss() {
        assertThat(mayRefuse("second", 101, false)).isTrue();
        catchUp();
        assertThat(mayRefuse("second", 100, false)).isTrue();
        assertThat(mayRefuse("second", 101, false)).isFalse();
        scene.losses++;
        assertThat(mayRefuse("second", 101, false)).isTrue();
    }

    @Test
    void thePresentLogIsAnotherLogOnlyUntilTheLearnerHasFoundIt() {
        assertThat(mayRefuse("second", 200, true)).isTrue();
        catchUp();
        assertThat(mayRefuse("first", 200, true)).isTrue();
        assertThat(mayRefuse("second", 200, true)).isFalse();
        scene.era++;
        catchUp();
        assertThat(mayRefuse("second", 200, true)).isTrue();
    }
}
