package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogTable;
import io.synod.storage.ResourceExhaustedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What only the system's own files show: interrupts, threads, deleted files that are open, and errors of the host. */
public class RealFilesTests {

    private static ModelledLog withTenInstances(Path volume) throws IOException {
        ModelledLog log = new ModelledLog(volume, 4_500);
        log.changes().append(10).snapshot().commit();
        return log;
    }

    @Test
    public void anInterruptedThreadReadsAndKeepsItsInterrupt(@TempDir Path volume)
            throws IOException, InterruptedException {
        ModelledLog log = withTenInstances(volume);
        Thread.currentThread().interrupt();
        try {
            assertThat(Content.of(log.table)).isEqualTo(log.model);
        } finally {
            assertThat(Thread.interrupted()).as("G7: the interrupt").isTrue();
        }
        log.append(1);
        log.requireWhole();
        log.table.close();
    }

    @Test
    void readersMissNothingWhileTheyAreInterruptedAndTheLogChanges(@TempDir Path volume) throws Exception {
        ModelledLog log = withTenInstances(volume);
        LogTable table = log.table;
        AtomicLong first = new AtomicLong(1);
        AtomicLong last = new AtomicLong(10);
        AtomicBoolean isOver = new AtomicBoolean();
        List<FutureTask<Long>> readers = new ArrayList<>();
        List<Thread> threads = new ArrayList<>();
        for (int count = 0; count < 2; count++) {
            readers.add(new FutureTask<>(() -> {
                long reads = 0;
                do {
                    for (long at = first.get(); at <= last.get(); at++, reads++) {
                        byte[] record = table.read(at);
                        assertThat(record.length > 0 ? Content.idOf(at, record) > 0 : at < first.get()).isTrue();
                    }
                    assertThat(LogRecords.snapshot(10, table.readSnapshot(10)).length()).isPositive();
                } while (!isOver.get());
                return reads;
            }));
            threads.add(Thread.ofPlatform().daemon().start(readers.getLast()));
        }
        try {
            for (int round = 0; round < 10; round++) {
                log.append(3);
                last.set(log.model.last());
                threads.getFirst().interrupt();
                log.rewrite(first.get() + 4, last.get());
                log.rewriteSnapshot(10);
                log.changes().and(new LogChange.Cut(first.addAndGet(3) - 1)).commit();
                threads.getLast().interrupt();
                log.purge();
                log.requireWhole();
            }
        } finally {
            isOver.set(true);
        }
        for (FutureTask<Long> reader : readers) {
            assertThat(reader.get(30, TimeUnit.SECONDS)).isPositive();
        }
        table.close();
    }

    @DisabledOnOs(OS.WINDOWS)
    @ParameterizedTest
    @ValueSource(strings = {"commit", "check", "copy", "close"})
    void theGrowingSegmentIsSavedAfterItWasDeleted(String next, @TempDir Path volume)
            throws IOException, InterruptedException {
        ModelledLog log = withTenInstances(volume);
        Files.delete(log.segments().getLast());

        switch (next) {
            case "commit" -> log.append(1);
            case "check" -> assertThat(log.table.check(10).what()).contains("was deleted");
            case "copy" -> assertThat(ModelledLog.contentOf(log.copy(1))).isEqualTo(log.model);
            default -> log.table.close();
        }

        assertThat(ModelledLog.contentOf(log.directory)).isEqualTo(log.model);
        log.table.close();
    }

    @Test
    void theGrowingSegmentIsSavedAfterACopyHasReplacedIt(@TempDir Path volume)
            throws IOException, InterruptedException {
        ModelledLog log = withTenInstances(volume);
        Path growing = log.segments().getLast();
        Files.move(Files.copy(growing, volume.resolve("copy")), growing, StandardCopyOption.REPLACE_EXISTING);

        log.append(1);

        assertThat(ModelledLog.contentOf(log.directory)).isEqualTo(log.model);
        log.table.close();
    }

    /** A link to itself cannot be opened by anybody, whereas rights do not stop root. */
    @DisabledOnOs(OS.WINDOWS)
    @Test
    public void aFileThatTheHostDoesNotOpenIsNoDamage(@TempDir Path volume) throws IOException, InterruptedException {
        ModelledLog log = withTenInstances(volume);
        StoredFile file = new StoredFile(log.segments().getFirst());
        Files.delete(file.path);
        Files.createSymbolicLink(file.path, file.path);

        assertThatThrownBy(() -> log.table.read(1), "G7").isInstanceOf(ResourceExhaustedException.class);
        assertThatThrownBy(() -> log.table.check(1), "G7").isInstanceOf(ResourceExhaustedException.class);
        assertThatThrownBy(() -> log.rewrite(1), "G7").isInstanceOf(ResourceExhaustedException.class);
        log.table.close();
        assertThatThrownBy(log::open).hasMessageContaining(file.path.toString());

        Files.delete(file.path);
        file.putBack();
        log.open();
        log.requireWhole();
        log.table.close();
    }
}
