package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.consumer.PacedCursor;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.protocol.stream.StreamLimits;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClaimMachineTests {

    private static final LogPosition VALUE = new LogPosition(42, 7);
    private static final ConsumerReply OWNED = new ConsumerReply.Owned("owned");
    private static final ConsumerReply SILENCE = new ConsumerReply.Unanswered("silent");

    private final ClaimMachine machine = new ClaimMachine("me", 9_000, TimeUnit.SECONDS.toNanos(2), at(0));

    /** The clock wraps round during each test. */
    private static long at(long millis) {
        return Long.MAX_VALUE - 1_000 + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private static ConsumerView view(long generation, LogPosition... due) {
        return new ConsumerView(new LogId(1), LogPosition.NOWHERE, 9_000, 7, generation, LogPosition.NOWHERE,
                LogPosition.NOWHERE, List.of(due), List.of(due));
    }

    private static ConsumerReply done(LogPosition... due) {
        return new ConsumerReply.Done(view(1, due));
    }

    private static ConsumerFault failure(int attempts) {
        return new ConsumerFault(VALUE, "orders", "Broken", false, attempts);
    }

    private ConsumerAction call(long sentMillis, long answeredMillis, ConsumerReply reply) {
        ConsumerAction action = Objects.requireNonNull(machine.next(at(sentMillis)), "no call is due");
        machine.onReply(reply, at(answeredMillis));
        return action;
    }

    @Test
    void aStandbyClaimsFourTimesASecondAndHasNothingToRelease() {
        call(0, 0, OWNED);
        assertThat(machine.next(at(249))).isNull();
        assertThat(call(250, 250, OWNED)).isEqualTo(new ConsumerAction.Claim("me", 9_000));
        assertThat(machine.isHeld(at(250))).isFalse();
        assertThat(machine.release(at(250))).isNull();
    }

    @Test
    void aClaimWithoutAnAnswerIsReleasedOnce() {
        call(0, 0, SILENCE);
        assertThat(machine.release(at(1))).isEqualTo(new ConsumerAction.Release("me", null, ""));
        assertThat(machine.release(at(1))).isNull();
    }

    @Test
    void w3TheLeaseCountsFromTheSendingAndALateRenewalRestoresIt() {
        call(0, 2_000, done());
        assertThat(machine.next(at(2_999))).isNull();
        call(3_000, 6_000, SILENCE);
        assertThat(machine.isHeld(at(8_999))).isTrue();
        assertThat(machine.isHeld(at(9_000))).isFalse();
        call(20_000, 21_000, done());
        assertThat(machine.isHeld(at(28_999))).isTrue();
        assertThat(machine.isHeld(at(29_000))).isFalse();
    }

    @Test
    void aRenewalUnderWayDoesNotUndoALoss() {
        call(0, 0, done());
        assertThat(machine.next(at(3_000))).isNotNull();
        machine.onFenced();
        machine.onReply(done(), at(3_001));
        assertThat(machine.isHeld(at(3_001))).isFalse();
        assertThat(machine.next(at(9_000))).isNull();
        assertThat(machine.release(at(9_000))).isNotNull();
        assertThat(machine.isResetIn(view(1))).isFalse();
        assertThat(machine.isResetIn(view(8))).isTrue();
    }

    @Test
    void onlyTheFirstFailureAndTheRecoveryAreReportedAtOnce() {
        call(0, 0, done());
        machine.onFailed(failure(1), "why");
        assertThat(call(1, 1, done())).isEqualTo(new ConsumerAction.Renew(7, failure(1), "why"));
        machine.onFailed(failure(2), "why");
        machine.onHandling(VALUE, "orders", at(2));
        assertThat(machine.next(at(2))).isNull();
        machine.onHandled();
        assertThat(call(3, 3, done())).isEqualTo(new ConsumerAction.Renew(7, null, ""));
    }

    @Test
    void aHandlerThatDoesNotReturnIsReportedAndKeepsTheLease() {
        call(0, 0, done());
        machine.onHandling(VALUE, "orders", at(100));
        assertThat(machine.waitNanos(at(2_000))).isEqualTo(TimeUnit.MILLISECONDS.toNanos(100));
        assertThat(call(2_100, 2_100, done()))
                .isEqualTo(new ConsumerAction.Renew(7, new ConsumerFault(VALUE, "orders", "", true, 1), ""));
        assertThat(machine.next(at(5_099))).isNull();
        assertThat(machine.isHeld(at(11_000))).isTrue();
    }

    @Test
    void workWithoutAValueCanHangAndItsEndLeavesAFailureStanding() {
        call(0, 0, done());
        machine.onFailed(failure(1), "why");
        machine.onHandling(LogPosition.NOWHERE, "", at(0));
        assertThat(call(2_000, 2_000, done()))
                .isEqualTo(new ConsumerAction.Renew(7, new ConsumerFault(LogPosition.NOWHERE, "", "", true, 1), ""));
        machine.onReturned();
        assertThat(call(2_001, 2_001, done())).isEqualTo(new ConsumerAction.Renew(7, failure(1), "why"));
    }

    @Test
    void aSlowRenewalDoesNotMakeAValueDueAgain() {
        call(0, 0, done(VALUE));
        assertThat(machine.due()).containsExactly(VALUE);
        assertThat(machine.next(at(3_000))).isNotNull();
        machine.onParkingChanged(VALUE, false, view(1));
        machine.onReply(done(VALUE), at(3_001));
        assertThat(machine.due()).isEmpty();
        assertThat(machine.isPassed(VALUE)).isTrue();
    }

    @Test
    void aStandbyNeverBeginsWithoutAnEpoch() {
        call(0, 0, OWNED);
        call(250, 250, new ConsumerReply.Unsupported("no token"));
        assertThat(machine.isHeld(at(250))).isFalse();
    }

    @Test
    void aSlowRefusalDoesNotProveThatTheOwnerLives() {
        call(0, 0, OWNED);
        call(4_000, 7_000, OWNED);
        assertThat(machine.isOutlastedBy(5_000)).isFalse();
        call(7_250, 7_250, OWNED);
        assertThat(machine.isOutlastedBy(5_000)).isTrue();
    }

    /** In this worst case, each renewal and each move has an instance of its own. */
    @ParameterizedTest
    @ValueSource(ints = {1, 30, 300, StreamLimits.CONSUMERS_MAX})
    void renewalsDoNotMakeIdleConsumersMoveInARapidCycle(int consumers) {
        AtomicLong nowNanos = new AtomicLong(at(0));
        AtomicLong moves = new AtomicLong();
        PacedCursor<Long> idle =
                new PacedCursor<Long>(1L, LogPosition::atStartOf, PacedCursor.Timing.EACH_SECOND, nowNanos::get) {
                    @Override
                    protected void store(Long to) {
                        moves.incrementAndGet();
                        onStored(to);
                    }
                };
        long renewals = 0;
        for (long millis = 0; millis < 3_600_000; millis += 200) {
            if (machine.next(at(millis)) != null) {
                machine.onReply(done(), at(millis));
                renewals++;
            }
            nowNanos.set(at(millis));
            idle.keepUp(1 + consumers * (renewals + moves.get()), true);
        }
        assertThat(moves.get()).isBetween(1L, consumers <= 300 ? 66 : renewals / 2 + 6);
    }
}
