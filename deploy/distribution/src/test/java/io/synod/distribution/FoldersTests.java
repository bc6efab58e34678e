package io.synod.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FoldersTests {

    @TempDir
    private Path temporary;

    @Test
    void aProcessThatHasAnOldFileOpenGoesOnReadingIt() throws IOException {
        Path folder = temporary.resolve("programs");
        Folders.replace(folder, empty -> Files.writeString(empty.resolve("a.jar"), "old"));
        Files.writeString(folder.resolve("left.jar"), "old");
        try (InputStream running = Files.newInputStream(folder.resolve("a.jar"))) {
            Folders.replace(folder, empty -> Files.writeString(empty.resolve("a.jar"), "new"));
            assertThat(running).hasContent("old");
        }
        assertThat(folder.resolve("a.jar")).hasContent("new");
        assertThat(folder.toFile().list()).containsExactly("a.jar");
        assertThat(temporary.toFile().list()).containsExactly("programs");
    }

    @Test
    void aBuildThatFailsLeavesTheOldFolderAndNothingOfItselfInTheNext() throws IOException {
        Path folder = temporary.resolve("programs");
        Folders.replace(folder, empty -> Files.writeString(empty.resolve("a.jar"), "old"));
        assertThatThrownBy(() -> Folders.replace(folder, empty -> {
            Files.writeString(empty.resolve("half.jar"), "half");
            throw new IOException("no space left");
        })).hasMessage("no space left");
        assertThat(folder.resolve("a.jar")).hasContent("old");

        Folders.replace(folder, empty -> Files.writeString(empty.resolve("a.jar"), "new"));
        assertThat(folder.toFile().list()).containsExactly("a.jar");
    }
}
