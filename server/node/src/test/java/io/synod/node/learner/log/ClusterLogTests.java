package io.synod.node.learner.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.node.learner.storage.MemoryLearnerStore;
import io.synod.node.policy.erasure.Erasures;
import io.synod.node.policy.retention.KeptBeginning;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogPosition;
import io.synod.protocol.StorageId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** K12 and T10: no reader passes a value unawares because this learner lacks a part of the log. */
class ClusterLogTests {

    private final LogSources sources = mock();
    private final DeliveredLog log = new DeliveredLog(2, 1_000, new MemoryLearnerStore(StorageId.UNKNOWN), null,
            sources, Erasures::new);
    private final ClusterLog cluster = log.cluster();

    @BeforeEach
    void beginLaterThanTheCluster() {
        log.append(Deliveries.of(5));
        when(sources.keptFrom()).thenReturn(3L);
    }

    private static LogPosition at(long instance) {
        return LogPosition.atStartOf(instance);
    }

    @Test
    void aResetGoesOnlyWhereTheClusterIsKnownToKeepTheLog() {
        assertThat(cluster.keptPosition(LogPosition.NOWHERE)).isEqualTo(at(3));
        assertThat(cluster.keptPosition(at(3))).isEqualTo(at(3));
        assertThatThrownBy(() -> cluster.keptPosition(at(2))).hasMessageContaining("no longer retained");

        when(sources.keptFrom()).thenReturn(KeptBeginning.UNKNOWN);
        assertThat(cluster.keptPosition(at(5))).isEqualTo(at(5));
        assertThatThrownBy(() -> cluster.keptPosition(at(4))).hasMessageContaining("may keep more");
    }

    @Test
    void aReadBackwardsEndsOnlyAtTheBeginningOfTheCluster() {
        assertThat(cluster.continueBackwards(null, 5, at(6), at(7))).isEqualTo(at(6));
        assertThat(cluster.continueBackwards(null, 5, at(5), at(7))).isEqualTo(at(7));
        assertThatThrownBy(() -> cluster.continueBackwards(null, 5, at(5), at(5))).hasMessageContaining("ask another");
        assertThat(cluster.continueBackwards(null, 3, at(3), null)).isEqualTo(at(3));
    }

    @Test
    void anInstanceIsLostOnlyIfNoLearnerHasItOrItIsGivenUp() {
        when(sources.lost()).thenReturn(InstanceRanges.of(3, 3));
        when(sources.givenUp()).thenReturn(InstanceRanges.of(4, 4));

        assertThat(List.of(3L, 4L, 5L)).filteredOn(cluster::isLost).containsExactly(3L, 4L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReaderThatPassesGivenUpInstancesSelectsTheSameValues(boolean isWanted) {
        Selection values = mock();
        when(values.matches(null)).thenReturn(isWanted);
        when(values.admits(7)).thenReturn(isWanted);
        Selection passing = new WithoutGivenUp(values, InstanceRanges.of(4, 4), () -> {});

        assertThat(List.of(passing.matches(null), passing.admits(7))).containsOnly(isWanted);
    }
}
