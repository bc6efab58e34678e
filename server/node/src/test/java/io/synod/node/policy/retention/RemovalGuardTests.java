package io.synod.node.policy.retention;

import static io.synod.node.policy.retention.Holdings.UNLIMITED;
import static io.synod.node.policy.retention.Holdings.from;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.ChosenLimits;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.retention.Holding;
import io.synod.retention.Retention;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rule K7, for two learners whose acceptors have trimmed instance 90. Null stands for a silent learner. */
class RemovalGuardTests {

    private static final NodeId LEAVING = NodeId.of(NodeType.LEARNER, 0);
    private static final NodeId STAYING = NodeId.of(NodeType.LEARNER, 1);
    private static final Holding SMALL = from(81, UNLIMITED, 20);
    private static final Holding MEMORY = Holding.inMemory(1, 100);

    private static boolean mayLeave(@Nullable Holding leaver, @Nullable Holding stayer) {
        Map<NodeId, Holding> holdings = new HashMap<>();
        if (leaver != null) {
            holdings.put(LEAVING, leaver);
        }
        if (stayer != null) {
            holdings.put(STAYING, stayer);
        }
        return new RemovalGuard(List.of(STAYING), holdings, 90, true).objection(LEAVING) == null;
    }

    private static Holding through(long last) {
        return Holding.onDisk(1, last, InstanceRanges.NONE, Retention.ALL);
    }

    @Test
    void aWholeCopyLeavesOnlyIfASoundDiskThatStaysHasAllThatIsTrimmed() {
        assertThat(mayLeave(from(1), through(90))).isTrue();
        assertThat(mayLeave(from(1), null)).isFalse();
        assertThat(List.of(through(89), from(51), SMALL, MEMORY, Holdings.without("7")))
                .noneMatch(stayer -> mayLeave(from(1), stayer));
    }

    @Test
    void holesMatterOnlyWhereTheLeaverHasTheLastCopy() {
        assertThat(mayLeave(Holdings.without("7,20"), Holdings.without("7"))).isTrue();
        assertThat(mayLeave(Holdings.without("7"), Holdings.without("7,20"))).isFalse();
        assertThat(mayLeave(null, Holdings.without("7"))).isFalse();
    }

    @Test
    void aLearnerThatHasGoneBackMayStillHaveWhatOthersLack() {
        Holding rewound = new Holding(true, 1, 5, new Holding.Lack(InstanceRanges.NONE, 100, 0), Retention.ALL,
                ChosenLimits.NONE, Retention.ALL, ChosenLimits.NONE);

        assertThat(mayLeave(rewound, Holdings.without("20"))).isFalse();
        assertThat(mayLeave(rewound, from(1))).isTrue();
    }

    @Test
    void equalLimitsMayCutAtDifferentMarks() {
        assertThat(mayLeave(from(51, 50, 50), from(55, 50, 50))).isTrue();
        assertThat(mayLeave(SMALL, from(85, UNLIMITED, 20))).isTrue();
        assertThat(mayLeave(from(51, 50, 50), from(71, 50, 50))).isFalse();
    }

    @Test
    void aSilentLearnerLeavesUnlessTheOthersAreKnownToHoldLess() {
        assertThat(List.of(from(1), from(51))).allMatch(stayer -> mayLeave(null, stayer));
        assertThat(List.of(SMALL, MEMORY)).noneMatch(stayer -> mayLeave(null, stayer));
    }

    @Test
    void aClusterInMemoryHasNoCopyToLose() {
        assertThat(mayLeave(MEMORY, Holding.inMemory(81, 100))).isTrue();
        assertThat(new RemovalGuard(List.of(STAYING), Map.of(STAYING, MEMORY), 90, false).objection(LEAVING)).isNull();
    }

    @Test
    void theLastWholeCopyMovesOnlyWithItsStore() {
        List<NodeId> both = List.of(LEAVING, STAYING);
        assertThat(new RemovalGuard(both, Map.of(LEAVING, from(1), STAYING, SMALL), 90, true).objection(LEAVING))
                .isNull();
        assertThat(new RemovalGuard(both, Map.of(LEAVING, through(0), STAYING, SMALL), 90, true).objection(LEAVING))
                .contains("last copy");
    }
}
