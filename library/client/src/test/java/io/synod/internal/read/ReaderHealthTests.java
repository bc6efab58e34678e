package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.internal.Failure;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault;
import io.synod.protocol.LogId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReaderHealthTests {

    private static final List<String> ALL = List.of("a", "b");
    private static final LearnerFault GONE = new LearnerException(4_410, "dropped").fault();
    private static final LearnerFault BROKEN = LearnerException.broken("down").fault();
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);
    private static final LogId FORMER = new LogId(1);
    private static final LogId PRESENT = new LogId(2);

    private final ReaderHealth<String> health = new ReaderHealth<>(1);

    private boolean passesOver(LogId named) {
        return health.passesOver(named, () -> ALL);
    }

    @Test
    void aHoleAtEachLearnerIsWaitedOutButALostRangeEndsTheReadByName() {
        for (int minutes = 0; minutes < 4; minutes++) {
            health.onEnded(new LearnerException(4_500, "instance 4 is damaged here").fault(), ALL, "4:0",
                    minutes * MINUTE);
        }
        String loss = "instances 4 to 6 are lost at every learner; the log continues at 7";
        assertThatThrownBy(() -> health.onEnded(new LearnerException(4_500, loss).fault(), ALL, "4:0", 0))
                .isInstanceOf(Failure.LogGone.class).hasMessage(loss);
    }

    @Test
    void aReaderBeginsWithALearnerOfTheClientsLogAndThenFollowsRecoveries() {
        health.prefer(PRESENT, FORMER);
        assertThat(passesOver(LogId.UNKNOWN)).isFalse();
        assertThat(passesOver(FORMER)).isTrue();
        assertThat(health.policy().choose(ALL)).isEqualTo("a");
        assertThat(passesOver(PRESENT)).isFalse();
        assertThat(passesOver(new LogId(3))).isFalse();
    }

    @Test
    void aReaderTakesAnotherLogOnceItHasTriedEveryLearner() {
        health.prefer(PRESENT, LogId.UNKNOWN);
        assertThat(passesOver(FORMER)).isTrue();
        health.onEnded(BROKEN, ALL, "1:0", 0);
        assertThat(passesOver(FORMER)).isFalse();
    }

    @Test
    void aReaderTakesALogThatContinuesTheClientsLog() {
        health.prefer(FORMER, FORMER);
        assertThat(passesOver(PRESENT)).isFalse();
    }

    @Test
    void aReaderGivesUpWhenEveryLearnerLacksWhatFollows() {
        health.onEnded(GONE, ALL, "7:0", 0);
        assertThat(health.policy().choose(ALL)).isEqualTo("a");

        assertThatThrownBy(() -> health.onEnded(GONE, ALL, "7:0", 0)).isInstanceOf(Failure.LogGone.class)
                .hasMessage("no learner has the log from 7:0 on: dropped");
    }

    @Test
    void aReaderWaitsAMinuteForTheOnlyLearnerThatMayHaveIt() {
        health.onEnded(GONE, ALL, "7:0", 0);
        health.onEnded(BROKEN, ALL, "7:0", MINUTE);
        health.onEnded(GONE, ALL, "7:0", MINUTE);

        assertThatThrownBy(() -> health.onEnded(BROKEN, ALL, "7:0", MINUTE + 1))
                .hasMessageStartingWith("no learner that answers");
    }

    /** Reads nothing once a second for half a minute, and returns the seconds at which the reader leaves a learner. */
    private long[] leaves(boolean isBehind, List<String> all) {
        return LongStream.range(0, 30).filter(second -> health.onRead(isBehind, all, "7:0", second * SECOND))
                .toArray();
    }

    @Test
    void aReaderThatIsBehindLeavesStalledLearnersMoreSlowlyInEachRound() {
        assertThat(leaves(true, ALL)).containsExactly(2, 5, 10, 15, 24);
        assertThat(health.policy().choose(ALL)).isEqualTo("a");
    }

    @Test
    void aReaderThatIsCurrentStays() {
        assertThat(leaves(false, ALL)).isEmpty();
    }

    @Test
    void aReaderStaysWithItsOnlyLearner() {
        assertThat(leaves(true, List.of("a"))).isEmpty();
    }

    @Test
    void aReaderStaysWithALearnerThatBringsSomething() {
        for (long second = 0; second < 10; second++) {
            assertThat(health.onRead(true, ALL, second / 2 + ":0", second * SECOND)).isFalse();
        }
    }

    @Test
    void aReaderStaysWithALearnerWhoseFrameIsStillArriving() {
        for (long second = 0; second < 30; second++) {
            health.onPart();
            assertThat(health.onRead(true, ALL, "7:0", second * SECOND)).isFalse();
        }
    }

    /** One learner refuses, and the other accepts the position and brings nothing. */
    private void refuseAndStall(long nanos) {
        health.onEnded(GONE, ALL, "7:0", nanos);
        health.onValues();
        assertThat(health.onRead(true, ALL, "7:0", nanos)).isFalse();
        assertThat(health.onRead(true, ALL, "7:0", nanos + 10 * SECOND)).isTrue();
    }

    @Test
    void aReaderGivesUpWhenOneLearnerLacksWhatFollowsAndTheOtherStalls() {
        refuseAndStall(0);
        refuseAndStall(10 * SECOND);

        assertThatThrownBy(() -> refuseAndStall(MINUTE + SECOND)).isInstanceOf(Failure.LogGone.class);
    }

    /** One learner refuses. The other accepts the position, and closes before it could count as stalled. */
    private void refuseAndPause(boolean isBehind, long nanos) {
        health.onEnded(GONE, ALL, "7:0", nanos);
        health.onValues();
        assertThat(health.onRead(isBehind, ALL, "7:0", nanos)).isFalse();
        health.onEnded(new LearnerException(1_013, "it is cut off").fault(), ALL, "7:0", nanos + SECOND);
    }

    @Test
    void aReaderThatIsBehindGivesUpWhenOneLearnerLacksWhatFollowsAndTheOtherIsCutOff() {
        for (long second = 0; second <= 60; second++) {
            refuseAndPause(true, second * SECOND);
        }

        assertThatThrownBy(() -> refuseAndPause(true, MINUTE + SECOND)).isInstanceOf(Failure.LogGone.class);
    }

    @Test
    void aReaderThatIsCurrentOutlastsAClusterWithoutAQuorum() {
        for (long second = 0; second < 200; second++) {
            refuseAndPause(false, second * SECOND);
        }

        assertThat(health.isLacking()).isFalse();
    }

    @Test
    void aRefusalOfLongAgoDoesNotEndTheReaderOfAQuietLog() {
        health.onStalled(ALL, "7:0", 0);
        health.onEnded(new LearnerException(409, "another log").fault(), ALL, "7:0", 0);
        health.onValues();

        health.onEnded(BROKEN, ALL, "7:0", 60 * MINUTE);

        assertThat(health.isLacking()).isFalse();
    }

    @Test
    void aStalledLearnerThatGoesOnEndsTheLack() {
        refuseAndStall(0);
        health.onEnded(GONE, ALL, "7:0", 10 * SECOND);
        health.onValues();
        assertThat(health.isLacking()).isTrue();

        assertThat(health.onRead(true, ALL, "8:0", 11 * SECOND)).isFalse();

        assertThat(health.isLacking()).isFalse();
    }

    @Test
    void aLearnerThatWasLeftDoesNotOvertakeTheNextUntilTheReaderGetsFurther() {
        assertThat(health.policy().candidates(ALL)).containsExactly("b", "a");
        health.policy().turnTo(ALL.indexOf("a"));
        health.onEnded(GONE, ALL, "7:0", 0);
        assertThat(health.policy().candidates(ALL)).containsExactly("b");
        health.onCaughtUp();
        assertThat(health.policy().candidates(ALL)).containsExactly("b", "a");
    }

    @Test
    void pausesDoubleUntilALearnerSendsSomething() {
        assertThat(LongStream.generate(() -> health.policy().nextPauseNanos() / 1_000_000).limit(9).toArray())
                .containsExactly(10, 20, 40, 80, 160, 320, 640, 1_000, 1_000);

        health.policy().onServed();

        assertThat(health.policy().nextPauseNanos()).isEqualTo(10_000_000);
    }
}
