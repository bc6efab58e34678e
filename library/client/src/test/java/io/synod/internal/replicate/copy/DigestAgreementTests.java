package io.synod.internal.replicate.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.internal.replicate.notice.Notice;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DigestAgreementTests {

    private static final long SELF = 5;
    private static final long LATE = DigestAgreement.REPORTS_NANOS;
    private static final DigestAgreement.Verdict NOTHING = new DigestAgreement.Verdict(List.of(), 0, 0);
    private static final DigestAgreement.Verdict RIGHT = new DigestAgreement.Verdict(List.of(7L), 0, 0);
    private static final DigestAgreement.Verdict WRONG = new DigestAgreement.Verdict(List.of(), 7, 0);

    private final DigestAgreement agreement = new DigestAgreement(SELF);

    /** Returns whether this copy, with a digest of 1 after so many exceptions, is found wrong beside others. */
    private boolean isWrong(long throwCount, Notice.Report... others) {
        LongStream.range(0, others.length).forEach(other -> agreement.heardOf(10 + other));
        var _ = agreement.begin(new Notice.Report(7, 1L, throwCount, null));
        for (int other = 0; other < others.length; other++) {
            assertThat(agreement.judge(0).wrongAt()).as("before all have reported").isZero();
            agreement.onReport(10 + other, others[other]);
        }
        agreement.reported(7, 0);
        return agreement.judge(0).wrongAt() == 7 || agreement.judge(LATE).wrongAt() == 7;
    }

    @Test
    void aMajorityIsRightEvenIfItHasThrown() {
        assertThat(isWrong(0, new Notice.Report(7, 2L, 1, null), new Notice.Report(7, 2L, 1, null))).isTrue();
    }

    @Test
    void ofTwoTheOneThatHasThrownIsWrong() {
        assertThat(isWrong(1, new Notice.Report(7, 2L, 0, null))).isTrue();
    }

    @Test
    void aCopyThatCannotBeComparedHasNoVote() {
        assertThat(isWrong(1, new Notice.Report(7, null, 0, null), new Notice.Report(7, null, 0, null))).isFalse();
    }

    @Test
    void answersWaitAfterTheFirstExceptionFromAPlaceButNotForCopiesThatWereSilent() {
        agreement.heardOf(10);
        assertThat(agreement.threw(6, "here")).isTrue();
        var _ = agreement.begin(new Notice.Report(7, 1L, 1, null));

        agreement.reported(7, 0);
        assertThat(agreement.judge(LATE - 1)).isEqualTo(NOTHING);
        assertThat(agreement.doubted()).isEqualTo(6);
        assertThat(agreement.judge(LATE)).isEqualTo(RIGHT);
        assertThat(agreement.doubted()).isZero();

        assertThat(agreement.threw(8, "here")).isFalse();
        assertThat(agreement.threw(9, "elsewhere")).isTrue();
        assertThat(agreement.doubted()).isZero();
    }

    @Test
    void aLateReportStillCounts() {
        var _ = agreement.begin(new Notice.Report(7, 1L, 1, null));
        agreement.reported(7, 0);
        assertThat(agreement.judge(0)).isEqualTo(RIGHT);

        agreement.onReport(10, new Notice.Report(7, 2L, 0, null));

        assertThat(agreement.doubted()).isEqualTo(7);
        assertThat(agreement.judge(LATE)).isEqualTo(NOTHING);
        assertThat(agreement.judge(2 * LATE)).isEqualTo(WRONG);
    }

    /** The other copy of the tie has the lower id, and at most as many exceptions. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void aTieWaitsForACopyThatHasNeverWritten(long throwCount) {
        agreement.heardOf(1);
        var _ = agreement.begin(new Notice.Report(7, 1L, throwCount, null));
        agreement.reported(7, 0);
        agreement.onReport(1, new Notice.Report(7, 2L, 0, null));
        assertThat(agreement.judge(0)).isEqualTo(NOTHING);

        agreement.onReport(10, new Notice.Report(7, 1L, throwCount, null));

        assertThat(agreement.judge(1)).isEqualTo(RIGHT);
    }

    @Test
    void aCopyThatWouldWinATieGivesNoAnswerUntilTheOthersHadTheirTime() {
        var _ = agreement.begin(new Notice.Report(7, 1L, 0, null));
        agreement.reported(7, 0);
        agreement.onReport(10, new Notice.Report(7, 2L, 0, null));
        assertThat(agreement.judge(0)).isEqualTo(NOTHING);
        assertThat(agreement.doubted()).isEqualTo(7);

        agreement.onReport(11, new Notice.Report(7, 2L, 0, null));

        assertThat(agreement.judge(1)).isEqualTo(WRONG);
    }

    @Test
    void theOthersAreNotLateWhileTheOwnReportStandsBehindABacklog() {
        agreement.heardOf(10);
        var _ = agreement.begin(new Notice.Report(7, 1L, 1, null));

        assertThat(agreement.judge(10 * LATE)).isEqualTo(NOTHING);
        agreement.reported(7, 10 * LATE);
        assertThat(agreement.judge(11 * LATE - 1)).isEqualTo(NOTHING);

        agreement.onReport(10, new Notice.Report(7, 2L, 0, null));
        agreement.onReport(11, new Notice.Report(7, 2L, 0, null));
        assertThat(agreement.judge(11 * LATE - 1)).isEqualTo(WRONG);
    }

    @Test
    void aCopyThatHasLeftOutNoticesDoubtsItsFirstExceptionAlthoughItKnowsNoOtherCopy() {
        DigestAgreement starting = new DigestAgreement(1);
        starting.onNoticesMissed();
        var _ = starting.threw(7, "somewhere");
        var _ = starting.begin(new Notice.Report(7, 1L, 1, null));
        starting.reported(7, 0);

        assertThat(starting.doubted()).isEqualTo(7);
        assertThat(starting.judge(0)).isEqualTo(NOTHING);
        assertThat(starting.judge(DigestAgreement.REPORTS_NANOS)).isEqualTo(RIGHT);
        assertThat(starting.hasOthers()).isFalse();
    }

    @Test
    void aCopyThatIsHeldUpByACommandDoesNotTakeTheOthersForGone() {
        DigestAgreement slow = new DigestAgreement(1);
        slow.heardOf(2);
        var _ = slow.begin(new Notice.Report(7, 1L, 1, null));
        slow.reported(7, 0);

        slow.onHeldUp(DigestAgreement.REPORTS_NANOS);

        assertThat(slow.judge(DigestAgreement.REPORTS_NANOS)).isEqualTo(NOTHING);
        assertThat(slow.hasOthers()).isTrue();
    }
}
