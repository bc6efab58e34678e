package io.synod.retention;

import static io.synod.retention.Holdings.UNLIMITED;
import static io.synod.retention.Holdings.from;
import static io.synod.retention.Holdings.without;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.ChosenLimits;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.retention.Census.Copies;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule K8. */
class CensusTests {

    private static Census of(Holding... holdings) {
        return new Census(List.of(holdings), 0, 0);
    }

    private static Holding through(long last, long behindThrough) {
        return new Holding(true, 1, last, new Holding.Lack(InstanceRanges.NONE, behindThrough, 0), Retention.ALL,
                ChosenLimits.NONE, Retention.ALL, ChosenLimits.NONE);
    }

    @Test
    void theRangeWithTheFewestCopiesIsNamed() {
        Census census = of(without("5-9"), without("8-12"), without("50"));

        assertThat(census.shortfall()).isEqualTo(new Copies(new Range(8, 9), 1, 3));
        assertThat(census.lost()).isEqualTo(InstanceRanges.NONE);
    }

    @Test
    void aSmallDiskOrAMemoryIsNoCopyAndIsNotMissed() {
        Census census = of(from(1), from(81, UNLIMITED, 20), Holding.inMemory(1, 100));

        assertThat(census.leastProtected()).isEqualTo(new Copies(new Range(1, 80), 1, 1));
        assertThat(census.shortfall()).isNull();
        assertThat(of(Holding.inMemory(1, 100)).leastProtected()).isNull();
    }

    @Test
    void aBeginningIsMissedOnlyIfNoLimitExplainsIt() {
        assertThat(of(from(1), from(51)).shortfall()).isEqualTo(new Copies(new Range(1, 50), 1, 2));
        assertThat(of(from(51, 50, 50), from(56, 50, 50)).leastProtected())
                .isEqualTo(new Copies(new Range(56, 100), 2, 2));
    }

    @Test
    void anEndIsMissedOnlyIfAcceptorsNoLongerSupplyIt() {
        assertThat(of(from(1), through(60, 0)).shortfall()).isNull();
        assertThat(of(from(1), through(60, 90)).shortfall()).isEqualTo(new Copies(new Range(61, 90), 1, 2));
    }

    @Test
    void aRangeIsLostOnlyIfEveryMemberSaysThatItLacksIt() {
        List<Holding> both = List.of(without("5-9"), without("8-12"));

        assertThat(new Census(both, 0, 0).lost()).hasToString("8-9");
        assertThat(List.of(new Census(both, 1, 0), new Census(both, 0, 1), of(without("8"), through(3, 0)),
                of(without("8"), Holding.inMemory(1, 100)))).allMatch(census -> census.lost().isEmpty());
    }

    @Test
    void aSilentMemberIsMissedAndAnUnknownOneIsNot() {
        assertThat(new Census(List.of(from(1)), 1, 0).shortfall()).isEqualTo(new Copies(new Range(1, 100), 1, 2));
        assertThat(new Census(List.of(from(1)), 0, 1).shortfall()).isNull();
    }

    @Test
    void givingUpExcusesOnlyWhatNobodyHas() {
        Holding accepted = Holdings.of(new Holding.Lack(InstanceRanges.of(8, 9), 0, 9), 1, UNLIMITED, UNLIMITED);

        assertThat(of(accepted, without("8-9")).shortfall()).isNull();
        assertThat(of(accepted, without("9")).shortfall()).isEqualTo(new Copies(new Range(8, 8), 1, 2));
    }
}
