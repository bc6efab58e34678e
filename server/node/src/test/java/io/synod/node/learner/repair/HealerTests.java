package io.synod.node.learner.repair;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyList;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.learner.state.LogState;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.node.learner.storage.StoreHealing;
import io.synod.node.policy.repair.HealingStep;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.Labels;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.loop.LoopCall;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule E12: what a learner writes of the instances that another store gives. */
class HealerTests {

    private static final LogId LOG = new LogId(7);
    private static final SessionId SESSION = new SessionId(1, 3);

    private final LogState state = LogState.empty();
    private final DeliveredLog log = Logs.inMemory(100, 1_000_000);
    private final KeptErasures record = new KeptErasures(null, LOG, null, 0, 0);
    private final StreamIndex index = mock(RETURNS_DEEP_STUBS);
    private final PeerHoldings holdings = mock(RETURNS_DEEP_STUBS);
    private final List<Delivered> filled = new ArrayList<>();

    HealerTests() throws IOException {}

    private Delivered decide(EntryWriter entries) {
        Bytes batch = entries.take();
        long instance = log.last() + 1;
        Delivered delivered = new Delivered(instance, batch, state.apply(instance, batch));
        record.delivered(LOG, instance, batch);
        log.append(delivered);
        return delivered;
    }

    private static EntryWriter write(long number, String text) {
        return new EntryWriter(0).beginValues(SESSION, number)
                .value(new Labels(List.of("ann"), Map.of()).attachTo(Bytes.ofUtf8(text))).endValues();
    }

    private Healer healer() throws Exception {
        Learner learner = mock(RETURNS_DEEP_STUBS);
        when(learner.logState()).thenReturn(state);
        Loop loop = mock();
        when(loop.call(any(), anyLong())).then(call -> call.<LoopCall<?>>getArgument(0).call(0, mock()));
        Maintenance maintenance = mock();
        when(maintenance.call(any())).then(call -> call.<Maintenance.Work<?>>getArgument(0).run());
        StoreHealing store = mock();
        when(store.fill(anyList())).then(call -> filled.addAll(call.getArgument(0)));
        return new Healer(store, maintenance,
                new ErasureWalk(learner, loop, log, index, record, store, mock(), Scheduler.SYSTEM), holdings,
                () -> true);
    }

    /** The source has carried out the erasure before it delivered the duplicate, and so has kept that copy. */
    @ParameterizedTest
    @CsvSource({"a hole, 1, false", "a dropped beginning that the index still has, 6, true"})
    void aCopyThatThisLearnerMayHaveErasedDoesNotComeBack(String what, long first, boolean isIndexed) throws Exception {
        log.nameLog(LOG);
        var _ = decide(new EntryWriter(0).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT)).levelMark().levelMark()
                .open(new LogEntry.OpenSession(1, 2, 100)));
        var _ = decide(write(1, "secret"));
        var _ = decide(new EntryWriter(0).erasure(new LogEntry.Erasure(Bytes.ofUtf8("ann"), new LogPosition(3, 0))));
        LogPart part = new LogPart(List.of(decide(write(1, "secret")), decide(write(2, "stays"))), 3);
        when(holdings.own().first()).thenReturn(first);
        when(index.hasSeen(5)).thenReturn(isIndexed);

        assertThat(healer().take(new HealingStep(new Range(4, 5), false), "a peer", (_, _) -> part)).isTrue();

        assertThat(filled).as(what).map(one -> new String(one.batch().toByteArray(), ISO_8859_1)).satisfiesExactly(
                duplicate -> assertThat(duplicate).doesNotContain("secret"),
                later -> assertThat(later).contains("stays"));
    }
}
