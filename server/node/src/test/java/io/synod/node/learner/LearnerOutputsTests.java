package io.synod.node.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;

import io.synod.learner.Learner;
import io.synod.learner.output.ReadIndex;
import io.synod.logging.Logger;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.peer.CatchUpClient;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.membership.Continuation;
import org.junit.jupiter.api.Test;

class LearnerOutputsTests {

    private static final LogId FORMER = new LogId(7);
    private static final LogId RESTORED = new LogId(9);

    @Test
    void aReadIndexOfANewLogEndsThePositionsThatTheLogHasNotTakenOver() {
        DeliveredLog log = Logs.continuing(new Continuation(FORMER, 18));
        log.nameLog(FORMER);
        LearnerOutputs outputs = new LearnerOutputs(mock(Learner.class), log, mock(LearnerStore.class),
                mock(ServedCalls.class, RETURNS_MOCKS), mock(KeptErasures.class),
                mock(CatchUpClient.class), null, mock(Logger.class));

        outputs.accept(new ReadIndex(1, RESTORED, 18));

        assertThat(log.logId()).isEqualTo(RESTORED);
        assertThat(log.isOther(FORMER.toString(), new LogPosition(23, 0))).isTrue();
    }
}
