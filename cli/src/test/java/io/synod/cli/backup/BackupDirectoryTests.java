package io.synod.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.backup.BackupLayout;
import io.synod.backup.BackupNote;
import io.synod.backup.FileSum;
import io.synod.cli.shared.CommandFailure;
import io.synod.file.StoreFiles;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupDirectoryTests {

    private static final LogId LOG = new LogId(-7);
    private static final String EARLIER_NOTE = "cluster=orders\nlearner=1\nlog=fffffffffffffff9\ninstance=42\n";

    /** Notes each step, and fails from one of them on, which leaves what a kill would. */
    private final class WatchedDirectory extends BackupDirectory {
        private final List<String> steps = new ArrayList<>();
        private final int stepsMax;

        WatchedDirectory(Path at, int stepsMax) {
            super(at, _ -> {});
            this.stepsMax = stepsMax;
        }

        private void step(String what, Path file) throws IOException {
            if (steps.size() == stepsMax) {
                throw new IOException("killed");
            }
            steps.add(what + " /" + path.relativize(file));
        }

        @Override
        void sync(Path file) throws IOException {
            step("sync", file);
        }

        @Override
        void move(Path from, Path to) throws IOException {
            step("move", from);
            super.move(from, to);
            step("moved to", to);
        }

        @Override
        void deleteTree(Path top) throws IOException {
            for (Path file : StoreFiles.tree(top).reversed()) {
                step("delete", file);
                super.deleteTree(file);
            }
        }
    }

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path path;

    private BackupDirectory directory(Path at) {
        return new WatchedDirectory(at, Integer.MAX_VALUE);
    }

    private static BackupNote backUp(BackupDirectory directory, Continuation continues, boolean keepFormer)
            throws IOException {
        directory.prepare();
        Path file = directory.beginGathering().resolve(BackupLayout.IDENTITY);
        Files.createDirectories(file.getParent());
        Files.writeString(file, continues.toString());
        BackupNote note = new BackupNote("orders", 1, continues, 1, Map.of(BackupLayout.IDENTITY, FileSum.of(file)));
        directory.replace(note, keepFormer, Set.of());
        return note;
    }

    @Test
    void otherUsersCanEnterNeitherANewDirectoryNorTheFolderOfTheFiles() throws IOException {
        BackupDirectory directory = directory(path.resolve("new"));

        try (var _ = directory.lockToWrite()) {
            for (Path made : List.of(path.resolve("new"), directory.beginGathering())) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(made))).as("%s", made)
                        .isEqualTo("rwx------");
            }
        }
    }

    @Test
    void aBackupSaysOfWhatItIs() throws IOException {
        BackupNote note = backUp(directory(path), new Continuation(LOG, 42, new Continuation(new LogId(5), 40)), false);

        assertThat(directory(path).read().note()).isEqualTo(note);
        assertThat(path.resolve("learner/backup.properties")).content().contains("log=fffffffffffffff9\n",
                "instance=42\n", "continues=fffffffffffffff9:42,0000000000000005:40\n");
    }

    @Test
    void nothingOfTheFormerBackupIsTouchedBeforeAllOfTheNewOneIsDurable() throws IOException {
        backUp(directory(path), new Continuation(LOG, 42), false);
        WatchedDirectory next = new WatchedDirectory(path, Integer.MAX_VALUE);

        backUp(next, new Continuation(LOG, 43), false);

        assertThat(next.steps).startsWith("sync /learner.new/store/identity.properties", "sync /learner.new/store",
                "sync /learner.new", "sync /learner.new/backup.properties", "sync /learner.new", "sync /",
                "move /learner", "moved to /learner.old", "move /learner.new", "moved to /learner",
                "delete /learner.old/backup.properties");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKillAtAnyStepLeavesAWholeBackupAndNothingInTheWayOfTheNext(boolean keepFormer) throws IOException {
        int kills = 0;
        for (boolean killed = true; killed; kills++) {
            Path at = Files.createDirectory(path.resolve("try-" + kills));
            BackupNote former = backUp(directory(at), new Continuation(LOG, 42), false);
            try {
                backUp(new WatchedDirectory(at, kills), new Continuation(LOG, 43), keepFormer);
                killed = false;
            } catch (IOException e) {
                assertThat(e).hasMessage("killed");
            }
            Backup left = directory(at).read();
            assertThat(left.faults(_ -> {})).isEmpty();
            if (keepFormer && !left.note().equals(former)) {
                assertThat(notesKept(at)).containsExactly(former);
            }
            BackupNote next = backUp(directory(at), new Continuation(LOG, 44), false);
            assertThat(directory(at).read()).isEqualTo(new Backup(at.resolve("learner"), next));
            assertThat(List.of(at.resolve("learner.new"), at.resolve("learner.old"))).noneMatch(Files::exists);
        }
        assertThat(kills).isGreaterThan(10);
    }

    @Test
    void anotherLogThatAnEarlierBuildLeftHalfReplacedIsKept() throws IOException {
        backUp(directory(path), new Continuation(new LogId(5), 1), false);
        Files.writeString(Files.createDirectory(path.resolve("learner.old")).resolve(BackupNote.FILE), EARLIER_NOTE);

        backUp(directory(path), new Continuation(new LogId(5), 2), false);

        assertThat(notesKept(path)).extracting(BackupNote::continues).containsExactly(new Continuation(LOG, 42));
    }

    @Test
    void aHalfReplacedBackupWhoseNoteIsDamagedIsKept() throws IOException {
        backUp(directory(path), new Continuation(LOG, 42), false);
        Files.writeString(leaveHalfReplaced().resolve(BackupNote.FILE), "");

        backUp(directory(path), new Continuation(LOG, 43), false);

        assertThat(path.resolve("kept-unknown/learner/store/values")).hasContent("the only copy");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHalfReplacedBackupWithoutANoteGoesOnlyIfItsSuccessorWasInPlace(boolean succeeded) throws IOException {
        if (succeeded) {
            backUp(directory(path), new Continuation(LOG, 42), false);
        }
        leaveHalfReplaced();

        backUp(directory(path), new Continuation(LOG, 43), false);

        assertThat(Files.exists(path.resolve("kept-unknown/learner/store/values"))).isEqualTo(!succeeded);
    }

    @Test
    void aFormerBackupThatCannotBeExaminedIsNotTakenForAMissingOne() throws IOException {
        BackupNote note = backUp(directory(path), new Continuation(LOG, 42), false);
        Path loop = Files.createSymbolicLink(path.resolve("loop"), path.resolve("loop"));

        assertThatThrownBy(() -> directory(loop).replacementBy(note, Cut.POLICY)).isInstanceOf(IOException.class);
        assertThatThrownBy(new Backup(loop, note)::retention).isInstanceOf(IOException.class);
    }

    private Path leaveHalfReplaced() throws IOException {
        Path former = path.resolve("learner.old");
        Files.writeString(Files.createDirectories(former.resolve("store")).resolve("values"), "the only copy");
        return former;
    }

    private List<BackupNote> notesKept(Path at) throws IOException {
        List<BackupNote> notes = new ArrayList<>();
        for (Path kept : StoreFiles.tree(at)) {
            if (kept.getFileName().toString().startsWith("kept-")) {
                notes.add(directory(kept).read().note());
            }
        }
        return notes;
    }

    /** As builds wrote it that knew of one log alone. */
    @Test
    void anEarlierNoteNamesTheLogAndItsLastInstance() throws IOException {
        Files.writeString(Files.createDirectory(path.resolve("learner")).resolve(BackupNote.FILE), EARLIER_NOTE);
        assertThat(directory(path).read().note())
                .isEqualTo(new BackupNote("orders", 1, new Continuation(LOG, 42), 0, Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"continues=", "continues=unknown:42", "continues=no hex:42", "continues=5:0", "continues=5",
            "learner=x"})
    void aDamagedEarlierNoteIsNamed(String line) throws IOException {
        Path note = Files.createDirectory(path.resolve("learner")).resolve(BackupNote.FILE);
        Files.writeString(note, EARLIER_NOTE + line + "\n");

        assertThatThrownBy(directory(path)::read).isInstanceOf(CommandFailure.class)
                .hasMessageContaining(note + " is damaged");
    }

    @Test
    void aNoteThatIsCutOrChangedAnywhereIsDamaged() throws IOException {
        String text = backUp(directory(path), new Continuation(LOG, 42), false).text();
        for (int at = 0; at < text.length(); at++) {
            String cut = text.substring(0, at);
            String changed = cut + (char) (text.charAt(at) ^ 1) + text.substring(at + 1);
            assertThatThrownBy(() -> BackupNote.parse(cut)).as(cut).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> BackupNote.parse(changed)).as(changed)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
