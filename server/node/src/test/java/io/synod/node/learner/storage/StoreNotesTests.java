package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.LearnerStopped;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.setup.SuspectLog;
import io.synod.protocol.InstanceRanges;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a store knows of its holes and doubts outlasts a restart, and goes with its copies. */
class StoreNotesTests {

    private static final StoreDamage DAMAGE = new StoreDamage(InstanceRanges.parse("3-4,9"), "a checksum is wrong");

    @TempDir
    private Path data;

    private StoreDirectory open() {
        return StoreDirectory.open(data, TableRig.IDENTITY, (engine, _) -> Files.createDirectory(engine));
    }

    @Test
    void holesAreNotedUntilTheyAreFilledAndADoubtForGood() throws IOException {
        SuspectLog why = new SuspectLog(LearnerStopped.Reason.HASH_DIFFERS, "instance 7 differs");
        try (StoreDirectory opened = open()) {
            StoreNotes notes = new StoreNotes(data, opened);
            assertThat(notes.lack(DAMAGE, null)).isTrue();
            assertThat(notes.lack(null, why)).isTrue();
            notes.update(DAMAGE, why);
            assertThat(notes.lack(DAMAGE, why)).isFalse();
            assertThat(new StoreNotes(data, opened).damage()).isEqualTo(DAMAGE);
            Path copy = Files.createDirectory(data.resolve("copy"));
            opened.copyNotesTo(copy);
            assertThat(StoreNotes.holesIn(copy)).isEqualTo(DAMAGE.holes());
            assertThat(copy.resolve("doubted")).exists();

            notes.update(null, null);
            assertThat(new StoreNotes(data, opened).damage()).isNull();
            assertThat(new StoreNotes(data, opened).suspectLog()).isEqualTo(why);
        }
    }

    @Test
    void withoutTheNoteOfTheHolesNoFileCountsAsChecked() throws IOException {
        try (StoreDirectory opened = open()) {
            Files.writeString(opened.file(StoreNotes.UNREADABLE), "damaged");
            Files.createFile(opened.file("scrub"));
            Files.createFile(opened.file("checked-files"));

            assertThat(new StoreNotes(data, opened).damage()).isNull();
            assertThat(opened.file("scrub")).doesNotExist();
            assertThat(opened.file("checked-files")).doesNotExist();
        }
    }
}
