package io.synod.node.learner;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.node.learner.call.ErasureCalls;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.UnfinishedErasures;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.LogEntry;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.util.List;
import org.junit.jupiter.api.Test;

/** E11: what a former log has erased is hidden at once, and is erased again. */
class InheritedErasuresTests {

    @Test
    void theValuesAreHiddenBeforeTheStartAndTheRequestIsRepeatedUntilTheLogHasIt() {
        List<LogEntry.Erasure> all = List.of(new LogEntry.Erasure(Bytes.ofUtf8("ann"), LogPosition.atStartOf(4)));
        KeptErasures record = mock();
        when(record.inherited(anyInt())).thenReturn(all);
        UnfinishedErasures unfinished = mock();
        DeliveredLog log = mock();
        when(log.erasures()).thenReturn(unfinished);
        ErasureCalls calls = mock();
        Scheduler scheduler = mock();
        when(scheduler.start(any(), any())).then(call -> {
            call.<Runnable>getArgument(1).run();
            return mock(ScheduledThread.class);
        });

        InheritedErasures inherited = new InheritedErasures(record, log, calls, scheduler);
        verify(unfinished).hide(all);

        when(record.inherited(anyInt())).thenReturn(all).thenReturn(all).thenReturn(List.of());
        inherited.start();
        verify(calls, times(2)).request(eq(all), any());
    }
}
