package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.index.Backlogs.Backlog;
import io.synod.node.learner.index.Backlogs.Distance;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.ArgumentCaptor;
import org.rocksdb.RocksDB;

/** Backlogs equal a plain count, and take few reads. The test takes the steps of the index's task itself. */
class BacklogsTests {

    private final DeliveredLog log = mock(withSettings().stubOnly());
    private final ArgumentCaptor<LongSupplier> task = ArgumentCaptor.captor();
    private final List<Delivered> instances = new ArrayList<>();
    private final Random random = new Random(7);
    private StreamIndex index;
    private Backlogs backlogs;
    private long id = 1;
    private long nanos;
    private int reads;

    @BeforeEach
    void open(@TempDir Path directory) {
        RocksDB.loadLibrary();
        when(log.logId()).then(_ -> new LogId(id));
        when(log.first()).thenReturn(1L);
        when(log.last()).then(_ -> (long) instances.size());
        when(log.nextChange()).thenReturn(new CompletableFuture<>());
        when(log.get(anyLong())).then(call -> {
            reads++;
            return instances.get(Math.toIntExact(call.<Long>getArgument(0) - 1));
        });
        Scheduler scheduler = mock();
        when(scheduler.newTask(any(), task.capture())).then(_ -> mock(ScheduledThread.class));
        when(scheduler.nanoTime()).then(_ -> nanos);
        index = new StreamIndex(log, directory.resolve("index"), IndexEngine.Opener.ROCKS, scheduler);
        backlogs = new Backlogs(log, index);
    }

    @AfterEach
    void close() {
        index.close();
        step();
    }

    private void step() {
        nanos += 500_000_000;
        var _ = task.getValue().getAsLong();
    }

    private void grow(int count) {
        for (int i = 0; i < count; i++) {
            long at = instances.size() + 1L;
            String[] values = Collections.nCopies(1 + random.nextInt(3), "v").toArray(String[]::new);
            instances.add(Deliveries.timed(Deliveries.of(at, at, values), 10 * at + id));
        }
    }

    private Backlog counted(LogPosition from) {
        long values = 0;
        long bytes = 0;
        for (Delivered one : instances) {
            if (one.instance() >= from.instance()) {
                values += Math.max(0, one.values() - (one.instance() == from.instance() ? from.index() : 0));
                bytes += one.batch().length();
            }
        }
        return new Backlog(new Distance(values, bytes),
                from.instance() > instances.size() ? Long.MAX_VALUE : 10 * from.instance() + id);
    }

    private void check(List<LogPosition> positions) {
        Map<LogPosition, Backlog> measured = backlogs.of(positions);
        assertThat(positions).allSatisfy(at -> assertThat(measured).containsEntry(at, counted(at)));
    }

    @Test
    void backlogsStayRightWhileTheLogAndTheIndexGrowAndPositionsMove() {
        List<LogPosition> positions = new ArrayList<>();
        for (int round = 0; round < 30; round++) {
            grow(random.nextInt(200));
            for (int steps = random.nextInt(3); steps > 0; steps--) {
                step();
            }
            positions.removeIf(_ -> random.nextInt(5) == 0);
            positions.add(new LogPosition(instances.size() + 1L, random.nextInt(2)));
            for (int i = 0; i < 4; i++) {
                positions.add(new LogPosition(1L + random.nextInt(instances.size() + 1), random.nextInt(5)));
            }
            check(positions);
        }
    }

    @Test
    void theBacklogsOfAnotherLogAreMeasuredAnew() {
        List<LogPosition> positions = List.of(LogPosition.atStartOf(5));
        grow(50);
        check(positions);

        id = 2;
        instances.clear();
        grow(60);

        check(positions);
    }

    @Test
    void manyPositionsShareTheirReadsAndThoseThatRestNeedNone() {
        grow(1_000);
        while (index.lastIndexed() < 1_000) {
            step();
        }
        List<LogPosition> positions = LongStream.rangeClosed(1, 1_000).mapToObj(LogPosition::atStartOf).toList();

        reads = 0;
        check(positions);
        assertThat(reads).as("one for the count, and one for the time").isEqualTo(2_000);

        grow(3);
        reads = 0;
        check(positions);
        assertThat(reads).isEqualTo(3);
    }
}
