package io.synod.lock.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.lock.internal.Tenure.Renewal;
import org.junit.jupiter.api.Test;

class TenureTests {

    private static final long MILLI = 1_000_000;

    private final Tenure tenure = new Tenure(0, 600);

    @Test
    void aRenewalIsDueAfterAThirdAndAgainAfterEachSixth() {
        assertThat(tenure.renewIfDue(199 * MILLI)).isNull();
        assertThat(tenure.renewIfDue(200 * MILLI)).isEqualTo(new Renewal(600, 200 * MILLI, 0));
        assertThat(tenure.renewIfDue(299 * MILLI)).isNull();
        assertThat(tenure.renewIfDue(300 * MILLI)).isEqualTo(new Renewal(600, 300 * MILLI, 0));
    }

    @Test
    void aLeaseCountsFromTheSendingOfAnAnsweredRenewal() {
        Renewal renewal = tenure.renew(600, 200 * MILLI);
        assertThat(tenure.remainingNanos(500 * MILLI)).isEqualTo(40 * MILLI);

        tenure.onRenewed(renewal, true);

        assertThat(tenure.remainingNanos(500 * MILLI)).isEqualTo(240 * MILLI);
    }

    @Test
    void aShorterLeaseCountsAtOnceAndAnEarlierRenewalDoesNotExtendIt() {
        Renewal shorter = tenure.renew(100, 10 * MILLI);
        assertThat(tenure.remainingNanos(10 * MILLI)).isEqualTo(90 * MILLI);

        var _ = tenure.renew(5_000, 20 * MILLI);
        tenure.onRenewed(shorter, true);

        assertThat(tenure.remainingNanos(20 * MILLI)).isEqualTo(80 * MILLI);
    }

    @Test
    void aLostLockIsNeitherRenewedNorReleased() {
        tenure.onRenewed(tenure.renew(600, 0), false);

        assertThat(tenure.remainingNanos(0)).isZero();
        assertThat(tenure.renewIfDue(400 * MILLI)).isNull();
        assertThat(tenure.end()).isFalse();
    }
}
