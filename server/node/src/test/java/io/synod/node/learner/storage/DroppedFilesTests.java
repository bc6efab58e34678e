package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mockStatic;

import io.synod.file.StoreFiles;
import io.synod.learner.setup.StoreDamage;
import io.synod.protocol.InstanceRanges.Range;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.InOrder;

/** K13: no file that may have a last copy is deleted, until the store has its instances or an erasure comes. */
class DroppedFilesTests {

    @TempDir
    private Path data;

    @Test
    void anErasureEmptiesADroppedFileAndASoundCopyOfItStillBecomesARemnant() throws Exception {
        try (TableRig rig = new TableRig(data.resolve("store"))) {
            Path file = rig.appendFile(3);
            byte[] sound = Files.readAllBytes(file);
            rig.flip(rig.marker(2));
            rig.table.upkeep().mend(new Range(2, 2));
            assertThat(FileSearch.holding(data.resolve("store/dropped"), rig.marker(2))).hasSize(1);

            Files.write(Files.createDirectory(data.resolve("store/dropped.partial")).resolve("left"), sound);
            var _ = rig.table.upkeep().purge();
            assertThat(FileSearch.holding(data, rig.marker(2))).isEmpty();

            Files.write(file, sound);
            rig.restart();
            try (CopyReader remnant =
                    CopyReader.open(StoreCopies.remnantsIn(data).getFirst(), LogEngine.ROCKS, StoreRig.LOG, null)) {
                assertThat(remnant.isSalvaged()).isFalse();
                assertThat(remnant.read(2)).isEqualTo(rig.instances(2, 2).getFirst());
            }
            rig.table.reviewDroppedFiles(rig.table.droppedFiles());
            assertThat(FileSearch.holding(data.resolve("store"), rig.marker(2))).isEmpty();
        }
    }

    @Test
    void aStoreWithHolesKeepsAFileThatItDoesNotKnow() throws IOException {
        try (TableRig rig = new TableRig(data.resolve("store"))) {
            rig.appendFile(3);
            StoreNotes.note(data.resolve("store"), new StoreDamage(2, 2, "its file is missing"));
            Files.writeString(rig.engine.resolve("000001.sst"), "put back");

            rig.restart();

            assertThat(FileSearch.holding(data.resolve("store/dropped"), "put back")).hasSize(1);
            assertThat(FileSearch.holding(data.resolve("store/dropped"), rig.marker(1))).isEmpty();
        }
    }

    @Test
    void aMissingFileIsAwaitedAndKeptEvenIfOnlyAPartComesBack() throws Exception {
        try (TableRig rig = new TableRig(data.resolve("store"))) {
            Path file = rig.appendFile(3);
            byte[] sound = Files.readAllBytes(file);
            Files.delete(file);
            rig.restart();
            rig.table.upkeep().mend(new Range(1, 3));
            Path kept = rig.table.droppedFiles().getFirst().path().resolve(file.getFileName());

            Files.write(file, Arrays.copyOf(sound, 1_000));
            rig.restart();
            assertThat(kept).hasSize(1_000);
            assertThat(StoreCopies.remnantsIn(data)).isEmpty();

            Files.write(file, sound);
            rig.restart();
            assertThat(kept).hasBinaryContent(sound);
            assertThat(rig.table.droppedFiles()).hasSize(1);
        }
    }

    @Test
    void aStoreAwaitsFilesWhileItHasARemnant() throws IOException {
        DroppedFiles dropped = new DroppedFiles(data.resolve("store/engine"));
        assertThat(dropped.isAnyAwaited()).isFalse();
        Files.createDirectory(data.resolve("remnant-1"));
        assertThat(dropped.isAnyAwaited()).isTrue();
    }

    @Test
    void aFolderIsDurableBeforeItGetsItsName() throws Exception {
        try (TableRig rig = new TableRig(data.resolve("store"));
                var files = mockStatic(StoreFiles.class, CALLS_REAL_METHODS)) {
            rig.appendFile(3);
            rig.flip(rig.marker(2));
            rig.table.upkeep().mend(new Range(2, 2));

            Path partial = data.resolve("store/dropped.partial");
            Path named = rig.table.droppedFiles().getFirst().path();
            InOrder order = inOrder(StoreFiles.class);
            order.verify(files, () -> StoreFiles.syncTree(partial));
            order.verify(files, () -> StoreFiles.move(partial, named));
        }
    }

    @Test
    void aRemnantHasTheFormerStateAndTheFilesOfItsFolderOfTheEngineAndOfOtherRemnants() throws Exception {
        try (TableRig rig = new TableRig(data.resolve("store"))) {
            List<Path> files = List.of(rig.appendFile(3), rig.appendFile(3), rig.appendFile(3));
            byte[] sound = Files.readAllBytes(files.getFirst());
            rig.flip(rig.marker(2));
            rig.flip(rig.marker(5));
            rig.table.upkeep().mend(new Range(2, 5));
            assertThat(rig.table.droppedFiles().getFirst().path().resolve("engine"))
                    .isDirectoryContaining("glob:**.sst");
            Path other = Files.createDirectories(data.resolve("remnant-1/store/engine"));
            Files.writeString(other.resolve("000001.sst"), "only there");

            Files.write(files.getFirst(), sound);
            rig.restart();

            Path remnant = StoreCopies.remnantsIn(data).stream().filter(one -> !other.startsWith(one)).findAny()
                    .orElseThrow();
            assertThat(List.of(rig.marker(2), rig.marker(8), "only there"))
                    .allSatisfy(text -> assertThat(FileSearch.holding(remnant, text)).isNotEmpty());
            assertThat(remnant.resolve("store/engine").resolve(files.get(1).getFileName())).isNotEmptyFile();
        }
    }
}
