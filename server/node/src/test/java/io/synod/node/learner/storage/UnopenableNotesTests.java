package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.RetentionLimits;
import io.synod.protocol.ChosenLimits;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A link to itself stands for a file that the host does not open, since permissions do not bind root. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
class UnopenableNotesTests {

    @Test
    void g7TheConfiguredRetentionDoesNotReplaceANoteThatCannotBeOpened(@TempDir Path data) throws IOException {
        Path note = data.resolve(RetentionLimits.NOTE);
        Files.createDirectory(note.getParent());
        Files.createSymbolicLink(note, note);

        assertThatThrownBy(() -> RetentionFiles.open(data, RetentionLimits.of(ChosenLimits.of(_ -> 1L << 30)), false))
                .isInstanceOf(StoreUnusableException.class).hasMessageContaining(note + " cannot be read");

        assertThat(note).isSymbolicLink();
    }
}
