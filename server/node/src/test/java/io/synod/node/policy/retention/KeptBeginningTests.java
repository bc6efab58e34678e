package io.synod.node.policy.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.ChosenLimits;
import io.synod.protocol.InstanceRanges;
import io.synod.retention.Census;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeptBeginningTests {

    private static final long LAST = 1_000;
    private static final Retention FEW = new Retention(100, Long.MAX_VALUE, Long.MAX_VALUE);
    private static final Holding WHOLE = disk(1, Retention.ALL, Retention.ALL);
    private static final Holding SMALL = disk(800, Retention.ALL, FEW);
    private static final Holding GROWING = disk(500, Retention.ALL, Retention.ALL);
    private static final Holding MEMORY = Holding.inMemory(900, LAST);

    private static Holding disk(long first, Retention policy, Retention limits) {
        return new Holding(true, first, LAST, Holding.Lack.NONE, policy, ChosenLimits.NONE, limits,
                new ChosenLimits(1, 1, LAST - first));
    }

    private static long beginning(Holding own, int silent, int old, Holding... others) {
        return KeptBeginning.of(own, () -> new Census(List.of(others), silent, old), !own.hasDisk());
    }

    @Test
    void aWholeCopyDecidesWhoeverElseIsSilent() {
        for (Holding own : List.of(SMALL, GROWING, MEMORY)) {
            assertThat(beginning(own, 1, 0, SMALL, WHOLE)).isEqualTo(1);
            assertThat(beginning(own, 1, 0, SMALL)).isEqualTo(KeptBeginning.UNKNOWN);
            assertThat(beginning(own, 0, 0, GROWING)).isEqualTo(500);
        }
    }

    @Test
    void learnersWithEqualLimitsServeTheirOwnBeginnings() {
        assertThat(beginning(disk(800, FEW, FEW), 1, 0, disk(700, FEW, FEW))).isEqualTo(800);
        assertThat(beginning(SMALL, 0, 0, disk(700, Retention.ALL, FEW))).isEqualTo(800);
    }

    @Test
    void aClusterInMemoryHasNoDoubt() {
        assertThat(KeptBeginning.of(MEMORY, () -> new Census(List.of(Holding.inMemory(1, LAST)), 1, 1), false))
                .isEqualTo(900);
    }

    @Test
    void aPeerThatCannotTellOnlyStopsALearnerThatIsCutShort() {
        assertThat(beginning(SMALL, 0, 1)).isEqualTo(KeptBeginning.UNKNOWN);
        assertThat(beginning(MEMORY, 0, 0, Holding.onDisk(1, 0, InstanceRanges.NONE, Retention.ALL)))
                .isEqualTo(KeptBeginning.UNKNOWN);
        assertThat(beginning(GROWING, 0, 1)).isEqualTo(500);
    }

    @Test
    void aBeginningThatIsGivenUpWaitsForNobody() {
        Holding own = new Holding(true, 500, LAST, new Holding.Lack(InstanceRanges.NONE, 0, 499), Retention.ALL,
                ChosenLimits.NONE, Retention.ALL, ChosenLimits.NONE);
        assertThat(beginning(own, 1, 0)).isEqualTo(500);
    }
}
