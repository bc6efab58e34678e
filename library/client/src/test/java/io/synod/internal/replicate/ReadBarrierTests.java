package io.synod.internal.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.internal.Failure;
import io.synod.learner.ReadPoint;
import io.synod.protocol.LogId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A copy has applied 100 instances of a log, and a recovery has begun another, which is at instance 60. */
class ReadBarrierTests {

    private static final LogId FORMER = new LogId(1);
    private static final LogId RECOVERED = new LogId(2);
    private static final Duration WAIT = Duration.ofSeconds(10);

    private final CopyProgress progress = new CopyProgress();

    private CompletableFuture<Long> read(LogId log, Duration patience) {
        progress.reach(FORMER, 100);
        return new ReadBarrier(() -> CompletableFuture.completedFuture(new ReadPoint(1, log, 60)), progress, patience)
                .pass();
    }

    @Test
    void inItsOwnLogItAnswersAtOnce() {
        assertThat(read(FORMER, WAIT)).isCompletedWithValue(100L);
    }

    @Test
    void itAnswersOnceALearnerHasConfirmedItsStateInTheNewLog() {
        CompletableFuture<Long> read = read(RECOVERED, WAIT);
        assertThat(read).isNotDone();
        progress.reach(RECOVERED, 100);
        assertThat(read).succeedsWithin(WAIT);
    }

    @Test
    void itNeverAnswersFromStateThatWasAbandoned() {
        assertThat(read(RECOVERED, Duration.ofMillis(100))).failsWithin(WAIT).withThrowableThat()
                .withMessageContaining("has the state of log " + FORMER);
    }

    @Test
    void whereTheCopyStopsForThatTheQueryIsToldWhy() {
        CompletableFuture<Long> read = read(RECOVERED, WAIT);
        progress.fail(new Failure("no learner has the log"));
        assertThat(read).failsWithin(WAIT).withThrowableThat().withMessageContaining("no learner has the log");
    }
}
