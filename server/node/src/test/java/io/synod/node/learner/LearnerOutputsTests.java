package io.synod.node.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerNotice;
import io.synod.learner.output.LearnerRestored;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.output.ReadIndex;
import io.synod.learner.setup.SuspectLog;
import io.synod.learner.state.LogState;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.membership.Continuation;
import org.junit.jupiter.api.Test;

class LearnerOutputsTests {

    private static final LogId FORMER = new LogId(7);
    private static final LogId RESTORED = new LogId(9);

    private final ServedCalls calls = mock(ServedCalls.class, RETURNS_DEEP_STUBS);
    private final LearnerMedium medium = mock(RETURNS_DEEP_STUBS);

    @Test
    void aReadIndexOfANewLogEndsThePositionsThatTheLogHasNotTakenOver() {
        DeliveredLog log = Logs.continuing(new Continuation(FORMER, 18));
        log.nameLog(FORMER);
        LearnerOutputs outputs = new LearnerOutputs(mock(), log, mock(), calls, medium, mock());

        outputs.accept(new ReadIndex(1, RESTORED, 18));

        assertThat(log.logId()).isEqualTo(RESTORED);
        assertThat(log.isOther(FORMER.toString(), new LogPosition(23, 0))).isTrue();
    }

    @Test
    void deliveriesSkipsAndDoubtsReachTheLogTheStoreAndTheRecordOfErasures() {
        Learner learner = mock();
        when(learner.logId()).thenReturn(FORMER);
        when(learner.logState()).thenReturn(LogState.empty());
        LearnerStore store = mock();
        KeptErasures record = medium.erasureRecord();
        DeliveredLog log = Logs.onStore(8, 1_000, store);
        LearnerOutputs outputs = new LearnerOutputs(learner, log, store, calls, medium, mock());
        Delivered first = Deliveries.of(1, 1, "value");
        LearnerSnapshot snapshot = new LearnerSnapshot(5, RESTORED, Bytes.EMPTY);

        outputs.accept(first);
        verify(store).append(any(), eq(FORMER));
        verify(record).delivered(FORMER, 1, first.batch());

        when(learner.logId()).thenReturn(RESTORED);
        outputs.accept(new LearnerRestored(snapshot));
        assertThat(log.logId()).isEqualTo(RESTORED);
        verify(store).restore(snapshot);
        verify(record).skipped(RESTORED, 5, 0);
        verify(medium).onSkipped();
        verify(medium, times(2)).onDelivered();

        outputs.accept(snapshot);
        verify(store).snapshot(snapshot);

        outputs.accept(new LearnerStopped(LearnerStopped.Reason.HASH_DIFFERS, 5, "it differs"));
        assertThat(log.availability().stopped()).contains("it differs");
        verify(calls.readIndexes()).end("it differs");
        verify(store).suspect(new SuspectLog(LearnerStopped.Reason.HASH_DIFFERS, "it differs"));
    }

    @Test
    void noticesReachRetentionAndKeepReadersFromAStaleLog() {
        DeliveredLog log = Logs.inMemory(2, 1);
        Learner learner = mock();
        when(learner.logId()).thenReturn(RESTORED);
        LearnerOutputs outputs = new LearnerOutputs(learner, log, mock(), calls, medium, mock());

        outputs.accept(mock(LearnerNotice.Registered.class));
        outputs.accept(new LearnerNotice.CaughtUp(5));
        outputs.accept(new LearnerNotice.ContactChanged("cut off"));
        outputs.accept(new LearnerNotice.MembershipChanged("removed"));
        assertThat(log.logId()).isEqualTo(RESTORED);
        verify(medium).onCaughtUp(5);
        verify(calls.readIndexes()).refuse("removed");
        assertThat(log.availability().paused()).isEqualTo("cut off");
        assertThat(log.availability().stopped()).isEqualTo("removed");

        outputs.accept(new LearnerNotice.ContactChanged(null));
        outputs.accept(new LearnerNotice.MembershipChanged(null));
        assertThat(log.availability().halted()).isNull();
    }
}
