package io.synod.lock.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.lock.internal.Acquisition.Step;
import io.synod.lock.internal.LeaseTerm.Renewal;
import io.synod.lock.internal.LockTable.Waiter;
import io.synod.lock.internal.SilenceTimers.Holding;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcquisitionTests {

    private static final long SECOND = 1_000_000_000;
    private static final long LEASE_MILLIS = 3_000;
    private static final Holding OTHER = new Holding(4, 0, LEASE_MILLIS, 0);

    private final SilenceTimers silenceTimers = new SilenceTimers();
    private final Pollers pollers = new Pollers();
    private long numbers;

    private Acquisition call(long leaseMillis, long waitNanos, long nowNanos) {
        return new Acquisition("a", leaseMillis, waitNanos, silenceTimers, pollers, () -> ++numbers, nowNanos);
    }

    /** Waits in vain twice. Request -2 then stays in the queue, from the second 2 on. */
    private void pollTwice(long leaseMillis, long requestedMillis) {
        Acquisition first = refused(SECOND, 0);
        assertThat(first.onHolder(OTHER, SECOND)).isEqualTo(new Step.Leave(1));
        assertThat(first.onFence(0, SECOND)).isEqualTo(new Step.TimedOut());
        Acquisition second = call(leaseMillis, SECOND, SECOND);
        assertThat(second.begin(SECOND)).isEqualTo(new Step.Acquire(-2, requestedMillis, true));
        assertThat(second.onFence(0, SECOND)).isEqualTo(new Step.Look(false));
        assertThat(second.onHolder(OTHER, 2 * SECOND)).isEqualTo(new Step.TimedOut());
    }

    /** Returns a call that has found the lock held. */
    private Acquisition refused(long waitNanos, long nowNanos) {
        Acquisition call = call(LEASE_MILLIS, waitNanos, nowNanos);
        assertThat(call.begin(nowNanos)).isEqualTo(new Step.Acquire(numbers, LEASE_MILLIS, waitNanos > 0));
        assertThat(call.onFence(0, nowNanos)).isEqualTo(new Step.Look(false));
        return call;
    }

    private static Step.Renew renew(long nowNanos) {
        return new Step.Renew(5, new Renewal(LEASE_MILLIS, nowNanos, 0));
    }

    @Test
    void callsThatDoNotWaitMeasureAHoldersSilenceTogether() {
        assertThat(refused(0, 0).onHolder(OTHER, 0)).isEqualTo(new Step.TimedOut());

        Acquisition later = call(LEASE_MILLIS, 0, 3 * SECOND);
        assertThat(later.begin(3 * SECOND)).isEqualTo(new Step.Look(true));
        assertThat(later.onHolder(OTHER, 3 * SECOND)).isEqualTo(new Step.AskAhead(0));
        assertThat(later.onAhead(List.of(), 3 * SECOND)).isEqualTo(new Step.Expire(4, 0, List.of()));
        assertThat(later.onExpired(3 * SECOND)).isEqualTo(new Step.Acquire(2, LEASE_MILLIS, false));
        assertThat(later.onFence(5, 3 * SECOND)).isInstanceOfSatisfying(Step.Granted.class,
                granted -> assertThat(granted.fence()).isEqualTo(5));
    }

    @Test
    void aRenewalEndsTheSilenceAndTheCopyMayKnowOfALongerOne() {
        Acquisition call = refused(60 * SECOND, 0);
        assertThat(call.onHolder(OTHER, 0)).isEqualTo(new Step.Await(SECOND));

        assertThat(call.onHolder(new Holding(4, 1, LEASE_MILLIS, 2_500), 3 * SECOND))
                .isEqualTo(new Step.Await(SECOND / 2));
    }

    @Test
    void aCallLeavesTheQueueAtItsDeadline() {
        Acquisition call = refused(SECOND / 2, 0);

        assertThat(call.onHolder(OTHER, 0)).isEqualTo(new Step.Await(SECOND / 2));
        assertThat(call.onAwaited(0, SECOND / 2)).isEqualTo(new Step.AskQueued(1));
        assertThat(call.onQueued(true)).isEqualTo(new Step.Look(false));
        assertThat(call.onHolder(OTHER, SECOND / 2)).isEqualTo(new Step.Leave(1));
        assertThat(call.onFence(0, SECOND / 2)).isEqualTo(new Step.TimedOut());
    }

    @Test
    void aLateGrantIsConfirmedAndALostOneIsRequestedAgain() {
        Acquisition call = refused(60 * SECOND, 0);

        assertThat(call.onQueued(false)).isEqualTo(new Step.Leave(1));
        assertThat(call.onFence(5, SECOND)).isEqualTo(renew(SECOND));
        assertThat(call.onRenewed(renew(SECOND).renewal(), false, SECOND))
                .isEqualTo(new Step.Acquire(2, LEASE_MILLIS, true));
    }

    @Test
    void aLeaseThatIsShorterThanARoundTripIsGivenUpAfterThreeRenewals() {
        Acquisition call = refused(60 * SECOND, 0);

        assertThat(call.onAwaited(5, 4 * SECOND)).isEqualTo(renew(4 * SECOND));
        assertThat(call.onRenewed(renew(4 * SECOND).renewal(), true, 8 * SECOND)).isEqualTo(renew(8 * SECOND));
        assertThat(call.onRenewed(renew(8 * SECOND).renewal(), true, 12 * SECOND)).isEqualTo(renew(12 * SECOND));
        assertThat(call.onRenewed(renew(12 * SECOND).renewal(), true, 16 * SECOND)).isEqualTo(new Step.Unconfirmed());
    }

    @Test
    void aSilenceThatTheLogHasToldGrowsWhileNobodyWrites() {
        Holding silent = new Holding(4, 0, LEASE_MILLIS, 2_000);
        Acquisition call = refused(60 * SECOND, 0);
        assertThat(call.onHolder(silent, 0)).isEqualTo(new Step.Await(SECOND));

        assertThat(call.onHolder(silent, SECOND)).isEqualTo(new Step.AskAhead(1));
    }

    /** The lease is of three seconds, so the grace approaches 600 ms. */
    @ParameterizedTest
    @CsvSource({"1, 300", "2, 400", "99, 594"})
    void theWaitersBeforeARequestGetAGraceAndAreThenRemoved(int count, long graceMillis) {
        List<Waiter> ahead = LongStream.rangeClosed(1, count).mapToObj(process -> new Waiter(process, 1)).toList();
        long graceNanos = graceMillis * SECOND / 1_000;
        Holding longDead = new Holding(4, 0, LEASE_MILLIS, 60_000);
        Acquisition call = refused(60 * SECOND, 0);

        assertThat(call.onHolder(longDead, 0)).isEqualTo(new Step.AskAhead(1));
        assertThat(call.onAhead(ahead, 0)).isEqualTo(new Step.Await(graceNanos));
        assertThat(call.onHolder(longDead, graceNanos)).isEqualTo(new Step.AskAhead(1));
        assertThat(call.onAhead(ahead, graceNanos)).isEqualTo(new Step.Expire(4, 0, ahead));
    }

    @Test
    void eachHolderThatFallsSilentBeginsANewGrace() {
        List<Waiter> ahead = List.of(new Waiter(7, 1));
        Acquisition call = refused(60 * SECOND, 0);
        assertThat(call.onHolder(new Holding(4, 0, LEASE_MILLIS, LEASE_MILLIS), 0)).isEqualTo(new Step.AskAhead(1));

        assertThat(call.onHolder(new Holding(5, 0, LEASE_MILLIS, LEASE_MILLIS), 9 * SECOND))
                .isEqualTo(new Step.AskAhead(1));
        assertThat(call.onAhead(ahead, 9 * SECOND)).isInstanceOf(Step.Await.class);
    }

    @Test
    void aPollerRunsNoCommandAndLosesItsPlaceWhenItStaysAway() {
        pollTwice(LEASE_MILLIS, LEASE_MILLIS);
        Acquisition third = call(LEASE_MILLIS, SECOND / 2, 5 * SECOND / 2);

        assertThat(third.begin(5 * SECOND / 2)).isEqualTo(new Step.AskPlace(-2));
        assertThat(pollers.takeGranted(-2)).as("the call has the request").isEmpty();
        assertThat(third.onQueued(true)).isEqualTo(new Step.Look(false));
        assertThat(third.onHolder(OTHER, 3 * SECOND)).isEqualTo(new Step.TimedOut());

        assertThat(pollers.takeAbandoned(5 * SECOND - 1)).isEmpty();
        assertThat(pollers.takeAbandoned(5 * SECOND)).extracting(Pollers.Request::number).containsExactly(-2L);
    }

    @Test
    void aPollerQueuesForAShortLeaseAndExtendsItWhenItGetsTheLock() {
        long hour = 3_600_000;
        pollTwice(hour, 10_000);
        Acquisition third = call(hour, SECOND, 2 * SECOND);
        assertThat(third.begin(2 * SECOND)).isEqualTo(new Step.AskPlace(-2));

        assertThat(third.onAwaited(5, 2 * SECOND)).isEqualTo(new Step.Renew(5, new Renewal(hour, 2 * SECOND, 1)));
    }

    @Test
    void aCallThatDoesNotWaitEndsAKeptRequestAndThenAsksForItself() {
        pollTwice(LEASE_MILLIS, LEASE_MILLIS);
        Acquisition third = call(LEASE_MILLIS, 0, 2 * SECOND);

        assertThat(third.begin(2 * SECOND)).isEqualTo(new Step.Leave(-2));
        assertThat(third.onFence(0, 2 * SECOND)).isEqualTo(new Step.Acquire(3, LEASE_MILLIS, false));
    }
}
