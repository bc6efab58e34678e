package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.file.StoreFiles;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.Logs;
import io.synod.protocol.LogId;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.ArgumentCaptor;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class LogFollowerTests {

    private static final Duration REST = Duration.ofMillis(20);

    private LogFollower.Step result = LogFollower.Step.CURRENT;

    @Test
    void anIdleFollowerTakesNoStepUntilTheLogChanges(@TempDir Path directory) {
        DeliveredLog log = Logs.inMemory(8, 1 << 20);
        Scheduler scheduler = mock(Scheduler.class);
        ScheduledThread task = mock(ScheduledThread.class);
        ArgumentCaptor<LongSupplier> step = ArgumentCaptor.forClass(LongSupplier.class);
        when(scheduler.newTask(any(), step.capture())).thenReturn(task);
        var kind = new LogFollower.Kind<String>("table", REST, REST, _ -> "", _ -> result);
        var follower = new LogFollower<>(kind, log, directory.resolve("t"), _ -> mock(IndexEngine.class), scheduler);

        for (Runnable change : List.<Runnable>of(() -> log.nameLog(new LogId(7)), log::forgetCachedStreams,
                follower::rebuild, () -> log.append(Deliveries.of(1)))) {
            assertThat(step.getValue().getAsLong()).isEqualTo(Long.MAX_VALUE);
            clearInvocations(task);
            change.run();
            verify(task).unpark();
        }

        assertThat(step.getValue().getAsLong()).as("while instances come").isEqualTo(REST.toNanos());
        result = LogFollower.Step.HINDERED;
        assertThat(step.getValue().getAsLong()).as("after a read has failed").isEqualTo(REST.toNanos());
    }

    @Test
    void aTableThatFailsInAStepOrAQuestionIsDeleted(@TempDir Path directory) throws IOException {
        DeliveredLog log = Logs.inMemory(8, 1 << 20);
        log.nameLog(new LogId(7));
        Scheduler scheduler = mock();
        ArgumentCaptor<LongSupplier> step = ArgumentCaptor.captor();
        when(scheduler.newTask(any(), step.capture())).then(_ -> mock(ScheduledThread.class));
        LogFollower.Use<String, LogFollower.Step> use = mock();
        IOException damage = new IOException("a bit flipped");
        when(use.apply("")).thenThrow(damage).thenReturn(result).thenThrow(damage).thenReturn(result);
        Path table = directory.resolve("t");
        var kind = new LogFollower.Kind<String>("table", REST, REST, _ -> "", use);
        var follower = new LogFollower<>(kind, log, table, _ -> mock(IndexEngine.class), scheduler);

        for (Runnable failure : List.<Runnable>of(() -> assertThat(step.getValue().getAsLong()).isZero(),
                () -> assertThat(follower.ask(LogFollower.Step.BEHIND, use)).isEqualTo(LogFollower.Step.BEHIND))) {
            Files.createDirectory(table);
            failure.run();
            var _ = step.getValue().getAsLong();
            assertThat(table).doesNotExist();
        }
    }

    /** A follower whose steps the test takes, each after its pause. */
    private static final class Stepped {

        final LogFollower.Use<String, LogFollower.Step> use = mock();
        final LogFollower<String> follower;
        private final ArgumentCaptor<LongSupplier> step = ArgumentCaptor.captor();
        private long nowNanos;

        Stepped(Path table) {
            DeliveredLog log = Logs.inMemory(8, 1 << 20);
            log.nameLog(new LogId(7));
            Scheduler scheduler = mock();
            when(scheduler.newTask(any(), step.capture())).then(_ -> mock(ScheduledThread.class));
            when(scheduler.nanoTime()).then(_ -> nowNanos);
            var kind = new LogFollower.Kind<String>("table", REST, Duration.ofSeconds(1), _ -> "", use);
            follower = new LogFollower<>(kind, log, table, _ -> mock(IndexEngine.class), scheduler);
        }

        /** Returns the pause in milliseconds. */
        long step() {
            long pauseNanos = step.getValue().getAsLong();
            nowNanos += pauseNanos == Long.MAX_VALUE ? 0 : pauseNanos;
            return Duration.ofNanos(pauseNanos).toMillis();
        }
    }

    private static IOException ofRocksDb(Status.Code code) {
        return RocksIndexEngine.failed(new RocksDBException("any words", new Status(code, Status.SubCode.None, "")));
    }

    @Test
    void anErrorOfTheHostDeletesNothingAndTheTableAnswersAgain(@TempDir Path table) throws IOException {
        Path file = Files.createFile(table.resolve("000012.sst"));
        Stepped rig = new Stepped(table);
        IOException error = ofRocksDb(Status.Code.IOError);
        when(rig.use.apply("")).thenThrow(error, error, error, error).thenReturn(result);

        assertThat(List.of(rig.step(), rig.step(), rig.step(), rig.step())).containsExactly(250L, 500L, 1_000L, 1_000L);
        var _ = rig.step();
        assertThat(rig.follower.ask("none", _ -> {
            throw error;
        })).isEqualTo("none");
        var _ = List.of(rig.step(), rig.step());

        assertThat(rig.follower.ask("none", _ -> "answer")).isEqualTo("answer");
        assertThat(file).exists();
    }

    @Test
    void aFileThatGivesNoBytesIsDamageAlthoughTheEngineCallsItAnIoError(@TempDir Path table) throws IOException {
        assumeFalse(StoreFiles.IS_WINDOWS, "a folder can be opened, and then fails each read");
        Files.createDirectory(table.resolve("000012.sst"));
        Path current = Files.createFile(table.resolve("CURRENT"));
        Stepped rig = new Stepped(table);
        when(rig.use.apply("")).thenThrow(ofRocksDb(Status.Code.IOError));

        var _ = List.of(rig.step(), rig.step(), rig.step(), rig.step());

        assertThat(current).doesNotExist();
    }

    @Test
    void aRebuildKeepsALinkedFolderAndTheFilesOfOthers(@TempDir Path directory) throws IOException {
        assumeFalse(StoreFiles.IS_WINDOWS, "links need a privilege");
        Path volume = Files.createDirectory(directory.resolve("volume"));
        Path own = Files.createFile(volume.resolve("000012.sst"));
        Path other = Files.createFile(volume.resolve("README"));
        Path link = Files.createSymbolicLink(directory.resolve("t"), volume);
        Stepped rig = new Stepped(link);
        when(rig.use.apply("")).thenThrow(ofRocksDb(Status.Code.Corruption)).thenReturn(result);

        var _ = List.of(rig.step(), rig.step());

        assertThat(link).isSymbolicLink();
        assertThat(own).doesNotExist();
        assertThat(other).exists();
    }
}
