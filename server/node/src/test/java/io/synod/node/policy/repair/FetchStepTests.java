package io.synod.node.policy.repair;

import static io.synod.node.policy.retention.Holdings.UNLIMITED;
import static io.synod.node.policy.retention.Holdings.from;
import static io.synod.node.policy.retention.Holdings.without;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rule K9. */
class FetchStepTests {

    private static @Nullable FetchStep next(Holding own, Holding source) {
        return FetchStep.next(own, true, source, InstanceRanges.NONE, 10);
    }

    private static FetchStep fetch(long first, long last) {
        return new FetchStep(new Range(first, last), false);
    }

    @Test
    void onlyWhatIsLackedAndOfferedIsFetchedTheLatestFirst() {
        assertThat(next(without("5,20-24"), without("23-30"))).isEqualTo(fetch(20, 22));
        assertThat(next(without("20-60"), Holding.inMemory(1, 100))).isEqualTo(fetch(51, 60));
        assertThat(next(without("5"), without("5"))).isNull();
    }

    @Test
    void aBeginningIsTakenOnlyByWhoIsMeantToKeepItAndHasRoom() {
        assertThat(next(from(51), from(45))).isEqualTo(fetch(45, 50));
        assertThat(next(from(81, UNLIMITED, 20), from(1))).isNull();
        assertThat(next(from(56, 50, 50), from(51, 50, 50))).isNull();
        assertThat(FetchStep.next(from(51), false, from(1), InstanceRanges.NONE, 10)).isNull();
    }

    @Test
    void onlyAHoleThatNobodyFillsIsTakenOver() {
        assertThat(next(from(51), without("48-55"))).isEqualTo(new FetchStep(new Range(48, 50), true));
        assertThat(FetchStep.next(from(51), true, without("48-55"), InstanceRanges.of(50, 60), 10)).isNull();
        assertThat(next(from(51), Holding.onDisk(1, 10, InstanceRanges.NONE, Retention.ALL))).isNull();
    }
}
