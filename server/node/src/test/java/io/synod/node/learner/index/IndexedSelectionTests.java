package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.node.learner.index.IndexTable.Candidates;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.StreamFilter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A reader passes over an instance only if the index of the present log rules it out, and it is still retained. */
class IndexedSelectionTests {

    @Test
    void candidatesCountNeitherForADroppedInstanceNorForAnotherLog() {
        Candidates former = onlyAt(8);
        Candidates present = onlyAt(5);
        StreamIndex index = mock();
        when(index.recentCandidates(any(), anyLong())).thenReturn(former, present);
        DeliveredLog log = mock();
        when(log.logId()).thenReturn(new LogId(7));
        when(log.first()).thenReturn(3L);
        IndexedSelection selection = new IndexedSelection(index, log, StreamFilter.of(List.of("ann")));

        assertThat(selection.firstFrom(2)).isEqualTo(2);
        assertThat(selection.firstFrom(3)).isEqualTo(8);
        when(log.logId()).thenReturn(new LogId(9));
        assertThat(selection.firstFrom(3)).isEqualTo(5);
    }

    private static Candidates onlyAt(long instance) {
        Candidates candidates = mock();
        when(candidates.end()).thenReturn(10L);
        when(candidates.covers(anyLong())).thenReturn(true);
        when(candidates.firstFrom(anyLong())).thenReturn(instance);
        return candidates;
    }
}
