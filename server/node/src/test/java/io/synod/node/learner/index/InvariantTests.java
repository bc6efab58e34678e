package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.learner.Learner;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.ReadIndex;
import io.synod.node.learner.call.ReadIndexes;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.protocol.LogId;
import io.synod.role.Invariant;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Each invariant of a learner's log and indexes allows its bound, and refuses the step beyond. */
class InvariantTests {

    private static final LogId LOG = new LogId(7);

    private final LearnerStore store = mock(LearnerStore.class);
    private final DeliveredLog log = Logs.onStore(8, 1 << 20, store);
    private final IndexEngine engine = mock(IndexEngine.class);

    InvariantTests() {
        log.append(Deliveries.of(1));
        when(store.stored()).thenReturn(1L);
        when(store.first()).thenReturn(2L);
        log.append(Deliveries.of(2));
    }

    private static void assertBreaks(String rule, ThrowingCallable step) {
        assertThatThrownBy(step).isInstanceOf(Invariant.Violation.class).hasMessageStartingWith("rule " + rule + " ");
    }

    @Test
    void theLogHasNoGapAndNeverGoesBack() {
        assertBreaks("S7", () -> log.append(Deliveries.of(2)));
        assertBreaks("S7", () -> log.append(Deliveries.of(4)));
        assertBreaks("S7", () -> log.restore(LearnerSnapshot.bare(2, LOG), 0));
        log.restore(LearnerSnapshot.bare(3, LOG), 0);
    }

    @Test
    void theStoreIsNotAheadOfTheDeliveries() {
        when(store.stored()).thenReturn(3L);
        assertBreaks("S9", () -> log.append(Deliveries.of(3)));
        assertBreaks("S9", () -> log.restore(LearnerSnapshot.bare(9, LOG), 0));
    }

    @Test
    void theStoreDropsNothingThatIsYetToBeDelivered() {
        when(store.first()).thenReturn(4L);
        assertBreaks("S12", () -> log.append(Deliveries.of(3)));
    }

    @Test
    void onlyAStoredInstanceIsRewritten() {
        log.replaceInMemory(Deliveries.of(1));
        assertBreaks("E3", () -> log.replaceInMemory(Deliveries.of(2)));
    }

    @Test
    void noReadIsServedBeforeItsInstanceIsReadable() {
        ReadIndexes reads = new ReadIndexes(mock(Learner.class), mock(Loop.class), log, Scheduler.SYSTEM);
        reads.onReadIndex(new ReadIndex(1, LOG, 2));
        assertBreaks("M12", () -> reads.onReadIndex(new ReadIndex(2, LOG, 3)));
    }

    @Test
    void anEntryOfTheIndexLiesInItsSegment() throws IOException {
        IndexEngine.Cursor empty = mock(IndexEngine.Cursor.class);
        when(engine.cursor()).thenReturn(empty);
        IndexTable table = new IndexTable(engine);
        table.beginSegment(5);
        table.addDamaged(5);
        assertBreaks("S12", () -> table.addDamaged(4));
    }

    @Test
    void noKeyIsIndexedTwice() throws IOException {
        KeyTable table = new KeyTable(engine, LOG, 1, false);
        table.turnOver(0, 1, 1);
        table.add(Deliveries.of(1));
        table.commit(2);
        assertBreaks("U6", () -> table.add(Deliveries.of(1)));
    }
}
