package io.synod.node.learner.repair;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyList;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.state.BufferedValues;
import io.synod.learner.state.LogState;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.learner.storage.StoreRepair;
import io.synod.node.policy.repair.FetchStep;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.stream.Labels;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.thread.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What a learner writes when a lost instance returns after an erasure (rule E3). */
class RangeFetcherTests {

    private static final LogId LOG = new LogId(7);
    private static final SessionId SESSION = new SessionId(1, 3);

    private final LogState state = LogState.empty();
    private final DeliveredLog log = mock(RETURNS_DEEP_STUBS);
    private final LearnerStore store = mock();
    /** Names what the store was given, in order. */
    private final List<String> written = new ArrayList<>();

    private Delivered decide(EntryWriter entries) {
        Bytes batch = entries.take();
        long instance = state.position() + 1;
        return new Delivered(instance, batch, state.apply(instance, batch));
    }

    private static EntryWriter write(long number, String text) {
        return new EntryWriter(0).beginValues(SESSION, number)
                .value(new Labels(List.of("ann"), Map.of()).attachTo(Bytes.ofUtf8(text))).endValues();
    }

    private boolean note(String what, long instance, Bytes bytes) {
        return written.add(what + " " + instance + " " + new String(bytes.toByteArray(), ISO_8859_1).contains("stays"));
    }

    private RangeFetcher fetcher() throws Exception {
        Maintenance maintenance = mock();
        when(maintenance.call(any())).then(call -> call.<Maintenance.Work<?>>getArgument(0).run());
        StoreRepair repair = mock();
        when(repair.insert(anyList())).then(_ -> written.add("fill"));
        doAnswer(call -> {
            Delivered one = call.<List<Delivered>>getArgument(0).getFirst();
            return note("instance", one.instance(), one.batch());
        }).when(store).rewrite(anyList());
        doAnswer(call -> {
            LearnerSnapshot one = call.getArgument(0);
            return note("snapshot", one.instance(), one.state());
        }).when(store).rewrite(any(LearnerSnapshot.class));
        Loop loop = mock();
        when(loop.call(any(), anyLong())).thenReturn(true);
        ErasureWalk walk =
                new ErasureWalk(mock(RETURNS_DEEP_STUBS), loop, log, mock(), store, mock(), Scheduler.SYSTEM);
        return new RangeFetcher(repair, maintenance, new PartEraser(walk, log, mock(), store), log, mock(),
                mock(RETURNS_DEEP_STUBS), LearnerSettings.Storing.MEMORY, () -> true, Scheduler.SYSTEM);
    }

    /** The value waits from instance 3 until instance 5, which returns. Instance 4 is still a hole. */
    @Test
    void theCopiesOfAValueThatHadWaitedArePutBackBeforeItsInstance() throws Exception {
        var _ = decide(new EntryWriter(0).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT)).levelMark().levelMark()
                .open(new LogEntry.OpenSession(1, 2, 100)));
        var _ = decide(new EntryWriter(0));
        LearnerSnapshot before = state.snapshot(LOG);
        Delivered early = decide(write(2, "stays"));
        var _ = decide(new EntryWriter(0));
        LearnerSnapshot erased = BufferedValues.erase(state.snapshot(LOG), _ -> true);
        LogPart part = new LogPart(List.of(decide(write(1, "ends the wait"))), 6);
        when(log.first()).thenReturn(1L);
        when(log.erasures().hasAnyFrom(1)).thenReturn(true);
        when(log.unmasked(3))
                .thenReturn(early.withBatch(Objects.requireNonNull(RewrittenBatch.erase(early.batch(), _ -> true))));
        when(log.unmasked(4)).thenThrow(mock(RecordDamagedException.class));
        when(log.unmasked(2)).thenReturn(new Delivered(2, Bytes.EMPTY, List.of()));
        when(store.snapshots()).thenReturn(List.of(2L, 4L));
        when(store.snapshotAtOrBelow(2)).thenReturn(before);
        when(store.snapshotAtOrBelow(4)).thenReturn(erased);

        assertThat(fetcher().take(new FetchStep(new Range(5, 5), false), "a peer", (_, _) -> part, List.of())).isTrue();

        assertThat(written).containsExactly("snapshot 4 true", "instance 3 true", "fill");
        var _ = verify(log, never()).unmasked(1);
    }
}
