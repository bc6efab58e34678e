package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.RetentionLimits;
import io.synod.learner.state.LogRetention;
import io.synod.node.BitFlips;
import io.synod.node.FileKind;
import io.synod.node.policy.retention.RetentionNote;
import io.synod.protocol.ChosenLimits;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetentionFlipsTests {

    @Test
    void belowLevelFiveAFlipRefusesTheStartOrChangesNoLimit(@TempDir Path directory) throws IOException {
        Path whole = directory.resolve("whole");
        Files.createDirectories(whole.resolve("store"));
        var _ = RetentionFiles.open(whole, RetentionLimits.FORMER_DEFAULTS, true);
        Path file = Objects.requireNonNull(BitFlips.files(whole).get(FileKind.RETENTION)).getFirst();

        new BitFlips(whole, flip -> {
            RetentionNote note;
            try {
                note = RetentionFiles.open(flip.directory(), RetentionLimits.NONE, false)
                        .storedOrRebuilt(LogRetention.NONE);
            } catch (StoreUnusableException e) {
                flip.requireNamedIn(e, "start the learner once with all of");
                return;
            }
            assertThat(Objects.requireNonNull(note).kept()).isEqualTo(RetentionLimits.FORMER_DEFAULTS.toChosen());
        }).at(file, LongStream.range(0, Files.size(file)).map(at -> 8 * at + at % 8).toArray());
    }

    /** A link to itself makes the system fail the question whether the file exists, as an error of the disk does. */
    @Test
    void aNoteThatCannotBeLookedUpIsNotTakenForAbsent(@TempDir Path directory) throws IOException {
        Files.createDirectories(directory.resolve("store"));
        Path note = directory.resolve(RetentionLimits.NOTE);
        Files.createSymbolicLink(note, note);

        assertThatThrownBy(() -> RetentionFiles.open(directory, RetentionLimits.NONE, false)
                .storedOrRebuilt(LogRetention.NONE))
                .isInstanceOf(StoreUnusableException.class).hasMessageContaining(note.toString());
    }

    @Test
    void aFlipInTheConfigurationThatHadItsEffectChangesNoLimit(@TempDir Path directory) throws IOException {
        Path whole = directory.resolve("whole");
        Files.createDirectories(whole.resolve("store"));
        ChosenLimits limits = RetentionLimits.FORMER_DEFAULTS.toChosen();
        RetentionFiles.open(whole, RetentionLimits.NONE, true).store(new RetentionNote(limits, limits, true));
        Path file = Objects.requireNonNull(BitFlips.files(whole).get(FileKind.CONFIGURED)).getFirst();
        new BitFlips(whole, flip -> assertThat(RetentionFiles.open(flip.directory(), RetentionLimits.NONE, false)
                .stored()).isEqualTo(new RetentionNote(limits, null, false)))
                .at(file, LongStream.range(0, Files.size(file)).map(at -> 8 * at + at % 8).toArray());
    }
}
