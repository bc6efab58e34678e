package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.ArgumentCaptor;
import org.rocksdb.RocksDB;

/** Readers and erasures pass over only what the index knows. The test takes the steps of the index's task itself. */
class StreamIndexTests {

    private static final StreamFilter ANN = StreamFilter.of(List.of("ann"));
    private static final long LAST = 140;

    private final DeliveredLog log = mock();
    private final ArgumentCaptor<LongSupplier> task = ArgumentCaptor.captor();
    private StreamIndex index;
    private long first = 11;
    private long period = 50;
    private long nanos;

    /** The log begins at 11, its instance 20 is damaged, and the multiples of the period have a value of ann. */
    @BeforeEach
    void open(@TempDir Path directory) throws InterruptedException {
        RocksDB.loadLibrary();
        when(log.logId()).thenReturn(new LogId(7));
        when(log.first()).then(_ -> first);
        when(log.last()).thenReturn(LAST);
        when(log.nextChange()).thenReturn(new CompletableFuture<>());
        when(log.get(anyLong())).then(call -> instance(call.getArgument(0)));
        when(log.get(20)).thenThrow(new RecordDamagedException(20, "a bit flipped", new IOException()));
        Scheduler scheduler = mock();
        when(scheduler.newTask(any(), task.capture())).then(_ -> mock(ScheduledThread.class));
        when(scheduler.nanoTime()).then(_ -> nanos);
        when(scheduler.awaitDone(any(), anyLong())).then(_ -> {
            step();
            return true;
        });
        index = new StreamIndex(log, directory.resolve("index"), IndexEngine.Opener.ROCKS, scheduler);
        step();
    }

    @AfterEach
    void close() {
        index.close();
        step();
    }

    private Delivered instance(long at) {
        Bytes value = new Labels(List.of(at % period == 0 ? "ann" : "bob"), Map.of()).attachTo(Bytes.EMPTY);
        return Deliveries.of(at, Deliveries.run(Deliveries.SESSION, at, 0, value));
    }

    private void step() {
        nanos += 500_000_000;
        var _ = task.getValue().getAsLong();
    }

    private List<Long> copies() throws InterruptedException {
        return Stream.generate(index.copiesOf(List.of(Bytes.ofUtf8("ann")), LAST)::previous)
                .takeWhile(at -> at >= first).toList();
    }

    @Test
    void anInstanceThatIsNotIndexedYetOrDamagedMayHaveAnyStream() throws InterruptedException {
        assertThat(index.lastIndexed()).isEqualTo(LAST - 1);
        assertThat(List.of(LAST, LAST - 1, 49L, 11L)).map(at -> index.storedCandidatesUpTo(ANN, at).lastUpTo(at))
                .containsExactly(LAST, 100L, 20L, 10L);
        assertThat(index.storedCandidates(ANN, 101).firstFrom(101)).isEqualTo(LAST);
        assertThat(index.forEachStreamIn(21, LAST, (_, _) -> {})).isFalse();
        assertThat(index.forEachStreamIn(20, 30, (_, _) -> {})).isFalse();
        assertThat(index.forEachStreamIn(21, 30, (_, _) -> {})).isTrue();
        assertThat(copies()).containsExactly(100L, 50L, 20L);
    }

    @Test
    void theIndexOfAnotherLogIsNotUsedAndIsMadeAgain() throws InterruptedException {
        period = 70;
        when(log.logId()).thenReturn(new LogId(9));

        assertThat(index.storedCandidatesUpTo(ANN, 70).lastUpTo(70)).isEqualTo(70);
        assertThat(copies()).containsExactly(LAST, 70L, 20L);
    }

    @Test
    void e3AnErasureLooksAtEachInstanceThatHasComeBackUntilTheIndexIsMadeAgain() throws InterruptedException {
        first = 9;
        index.onGrowing();
        assertThat(copies()).containsExactly(100L, 50L, 20L, 10L, 9L);

        nanos += 2_000_000_000;
        assertThat(copies()).containsExactly(100L, 50L, 20L);
    }

    @Test
    void e3AnErasureLooksAtEveryInstanceIfTheIndexFails() throws InterruptedException {
        when(log.get(LAST)).thenThrow(new IllegalStateException("a failure"));

        assertThat(copies()).hasSize(130);
    }
}
