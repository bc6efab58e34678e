package io.synod.simulation.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.checkpoint.CheckpointFiles;
import io.synod.file.StoreFiles;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.checkpoint.CheckpointDeletion;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.simulation.RemovedCall;
import io.synod.simulation.random.SeededRandom;
import io.synod.storage.CheckedLines;
import io.synod.storage.StoreUnusableException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What a power cut leaves of the files that the product writes itself, during an operation and after it. */
@Isolated("a mutant changes a class for the whole JVM")
class DurableFilesTests {

    private static final int SEEDS = 40;
    private static final LogId LOG = new LogId(7);
    private static final String SEATS = ObjectLayout.SNAPSHOTS + "seats";
    private static final byte[] STATE = ObjectLayout.checkpointOf(new byte[1]);
    private static final byte[] DELETION = ObjectLayout.checkpointOf(new byte[0]);

    @FunctionalInterface
    private interface Operation {
        void run(Path volume) throws IOException;
    }

    @FunctionalInterface
    private interface Look {
        Object at(Path volume) throws IOException;
    }

    /** What was seen after the cuts that broke an operation off, and after those that followed its return. */
    private record Outcomes(Set<String> during, Set<String> after) {}

    private static Outcomes cutAtEachStep(Operation setUp, Operation operation, Look look) throws IOException {
        Outcomes seen = new Outcomes(new TreeSet<>(), new TreeSet<>());
        try (SimulatedFileSystem system = new SimulatedFileSystem()) {
            for (int steps = 0; seen.after.isEmpty(); steps++) {
                for (int seed = 0; seed < SEEDS; seed++) {
                    Path volume = Files.createDirectory(system.getPath("/" + steps + "-" + seed));
                    setUp.run(volume);
                    system.failAfter(steps);
                    Set<String> outcomes = seen.after;
                    try {
                        operation.run(volume);
                    } catch (IOException | StoreUnusableException e) {
                        assertThat(e).hasMessageEndingWith("the power is off");
                        outcomes = seen.during;
                    }
                    system.cutPower(volume, new SeededRandom(seed));
                    outcomes.add(look.at(volume).toString());
                }
            }
        }
        return seen;
    }

    /** Begins with the file {@code a/f} and the empty directory {@code b}, and looks at all files. */
    private static Outcomes cutAtEachStep(Operation operation) throws IOException {
        return cutAtEachStep(volume -> {
            Files.writeString(Files.createDirectory(volume.resolve("a")).resolve("f"), "old");
            Files.createDirectory(volume.resolve("b"));
            StoreFiles.syncTree(volume);
        }, operation, volume -> {
            List<String> files = new ArrayList<>();
            for (Path file : StoreFiles.tree(volume)) {
                if (Files.isRegularFile(file) && !file.toString().endsWith(".new")) {
                    files.add(volume.relativize(file) + "=" + StoreFiles.read(file).strip());
                }
            }
            return String.join(" ", files);
        });
    }

    @Test
    void whatIsNotSyncedMayBeLostOrTorn() throws IOException {
        assertThat(cutAtEachStep(at -> Files.writeString(at.resolve("a/f"), "older")).after)
                .containsOnly("a/f=o", "a/f=ol", "a/f=old", "a/f=olde", "a/f=older");
        assertThat(cutAtEachStep(at -> Files.delete(at.resolve("a/f"))).after).containsOnly("a/f=old", "");
        assertThat(cutAtEachStep(at -> Files.createLink(at.resolve("b/f"), at.resolve("a/f"))).after)
                .containsOnly("a/f=old", "a/f=old b/f=old");
    }

    @Test
    void aFileIsReplacedWholeOrNotAtAll() throws IOException {
        Outcomes seen = cutAtEachStep(at -> StoreFiles.write(at.resolve("a/f"), List.of("new")));

        assertThat(seen.during).containsOnly("a/f=old", "a/f=new");
        assertThat(seen.after).containsOnly("a/f=new");
    }

    @Test
    void aMovedFileHasOnlyItsNewName() throws IOException {
        Outcomes seen = cutAtEachStep(at -> StoreFiles.move(at.resolve("a/f"), at.resolve("b/f")));

        assertThat(seen.during).containsOnly("a/f=old", "a/f=old b/f=old", "b/f=old");
        assertThat(seen.after).containsOnly("b/f=old");
    }

    @Test
    void newDirectoriesStay() throws IOException {
        Outcomes seen = cutAtEachStep(
                at -> StoreFiles.write(StoreFiles.createDirectories(at.resolve("c/d")).resolve("f"), List.of("new")));

        assertThat(seen.after).containsOnly("a/f=old c/d/f=new");
    }

    @Test
    void deletedFilesDoNotComeBack() throws IOException {
        assertThat(cutAtEachStep(at -> StoreFiles.delete(at.resolve("a/f"))).after).containsOnly("");
        assertThat(cutAtEachStep(at -> StoreFiles.deleteTree(at.resolve("a"))).after).containsOnly("");
    }

    @Test
    void anInterruptedThreadCleansUpAndStaysInterrupted() throws IOException {
        Outcomes seen = cutAtEachStep(at -> {
            Thread.currentThread().interrupt();
            try {
                StoreFiles.deleteTree(at.resolve("a"));
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
        });

        assertThat(seen.after).containsOnly("");
    }

    @Test
    void appendedLinesStay() throws IOException {
        Outcomes seen = cutAtEachStep(at -> CheckedLines.write(at.resolve("f"), List.of("1")),
                at -> CheckedLines.append(at.resolve("f"), List.of("2", "3")),
                at -> CheckedLines.read(at.resolve("f")).sound());

        assertThat(seen.during).isSubsetOf("[1]", "[1, 2]", "[1, 2, 3]");
        assertThat(seen.after).containsOnly("[1, 2, 3]");
    }

    private static CheckpointStore checkpoints(Path volume) {
        return new CheckpointStore(volume.resolve(CheckpointStore.DIRECTORY), 1, () -> LOG, () -> Long.MAX_VALUE,
                () -> Levels.OLDEST, () -> Long.MAX_VALUE,
                () -> 1, null);
    }

    private static CheckpointStore put(Path volume, long instance, byte[] bytes) throws IOException {
        CheckpointStore store = checkpoints(volume);
        store.put(SEATS, LearnerSnapshot.bare(instance, LOG), new ByteArrayInputStream(bytes));
        return store;
    }

    private static List<Long> checkpointInstances(Path volume) throws IOException {
        List<Long> instances = new ArrayList<>();
        for (Path file : CheckpointFiles.in(volume.resolve(CheckpointStore.DIRECTORY))) {
            assertThatCode(() -> CheckpointFiles.requireReadable(file)).doesNotThrowAnyException();
            instances.add(CheckpointFiles.header(file).instance());
        }
        return instances;
    }

    @Test
    void theFirstCheckpointStays() throws IOException {
        Outcomes seen = cutAtEachStep(_ -> {}, at -> put(at, 1, STATE), DurableFilesTests::checkpointInstances);

        assertThat(seen.after).containsOnly("[1]");
    }

    @Test
    void anOutdatedCheckpointDoesNotComeBackAfterAnErasure() throws IOException {
        Outcomes seen = cutAtEachStep(at -> put(at, 1, STATE), at -> put(at, 2, STATE).eraseBuffered(),
                DurableFilesTests::checkpointInstances);

        assertThat(seen.during).isSubsetOf("[1]", "[1, 2]", "[2]");
        assertThat(seen.after).containsOnly("[2]");
    }

    @Test
    void theStateOfADeletedObjectDoesNotComeBack() throws IOException {
        Outcomes seen = cutAtEachStep(at -> put(at, 1, STATE), at -> put(at, 2, DELETION),
                DurableFilesTests::checkpointInstances);

        assertThat(seen.after).containsOnly("[2]");
    }

    @Test
    void aCopyThatADeletionHasOutdatedDoesNotComeBack() throws IOException {
        Outcomes seen = cutAtEachStep(
                at -> checkpoints(at).putCopy("app", LearnerSnapshot.bare(1, LOG), 1, new ByteArrayInputStream(STATE)),
                at -> checkpoints(at).delete(List.of(new CheckpointDeletion("app", 2, 1, 1))),
                DurableFilesTests::checkpointInstances);

        assertThat(seen.after).containsOnly("[]");
    }

    @Test
    @Tag("slow")
    void eachRemovedSyncIsNoticed() throws IOException, ClassNotFoundException {
        assertFailWithout(StoreFiles.class, "FileChannel.force", this::aFileIsReplacedWholeOrNotAtAll);
        assertFailWithout(StoreFiles.class, "StoreFiles.syncParent", this::aFileIsReplacedWholeOrNotAtAll,
                this::aMovedFileHasOnlyItsNewName, this::newDirectoriesStay, this::deletedFilesDoNotComeBack);
        assertFailWithout(CheckpointFiles.class, "StoreFiles.sync", this::theFirstCheckpointStays);
        assertFailWithout(CheckpointStore.class, "StoreFiles.syncDirectory",
                this::anOutdatedCheckpointDoesNotComeBackAfterAnErasure, this::theStateOfADeletedObjectDoesNotComeBack,
                this::aCopyThatADeletionHasOutdatedDoesNotComeBack);
    }

    private static void assertFailWithout(Class<?> caller, String call, ThrowingCallable... tests)
            throws IOException, ClassNotFoundException {
        try (var _ = new RemovedCall(caller.getName(), call)) {
            for (ThrowingCallable test : tests) {
                assertThatThrownBy(test, "%s without %s", caller, call).isInstanceOf(AssertionError.class);
            }
        }
    }
}
