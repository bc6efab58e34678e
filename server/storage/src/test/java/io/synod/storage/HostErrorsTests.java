package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostErrorsTests {

    private static final Path DATA = Path.of("data");
    private static final long MUCH = 1L << 40;
    private static final String NO_SPACE = "No space left on device";

    private static IOException ofOpening(String words) {
        return new FileSystemException("data/lock", null, words);
    }

    @Test
    void g7AFileThatCannotBeOpenedIsNoDamageInAnyLanguage() {
        assertThat(List.of(ofOpening("Zu viele offene Dateien"), new AccessDeniedException("a"),
                new ClosedByInterruptException(), new UncheckedIOException(ofOpening("any"))))
                .allMatch(HostErrors::isOfTheHost);
        assertThat(List.of(new NoSuchFileException("a"), new EOFException(), new IOException("Input/output error"),
                new IOException("'Too many open files' is no record"))).noneMatch(HostErrors::isOfTheHost);
    }

    @Test
    void eachCauseHasItsOwnRemedy() {
        assertThat(HostErrors.explain(DATA, ofOpening("Too many open files"), 0)).endsWith("limit of open files");
        assertThat(HostErrors.explain(DATA, ofOpening("Read-only file system"), 0)).contains("mount the file system");
        assertThat(HostErrors.explain(DATA, new IOException("Disk quota exceeded"), MUCH))
                .startsWith("Disk quota exceeded; raise the quota");
        assertThat(HostErrors.explain(DATA, new IOException("Input/output error"), 0)).contains("check the disk");
        assertThat(HostErrors.explain(DATA, new IOException("something else"), MUCH)).isEqualTo("something else");
    }

    @Test
    void aLackOfInodesIsNotCalledAFullDisk() {
        assertThat(HostErrors.explain(DATA, ofOpening(NO_SPACE), 50 << 20)).contains("no inode")
                .doesNotContain("is full");
        assertThat(HostErrors.explain(DATA, new IOException(NO_SPACE), MUCH)).contains("inodes", "quota");
        assertThat(HostErrors.explain(DATA, ofOpening(NO_SPACE), 0)).contains("the disk is full");
        assertThat(HostErrors.explain(DATA, new IOException("Kein Platz mehr"), 4_096)).contains("the disk is full");
    }

    @Test
    void aWrongOwnerIsNamed(@TempDir Path data) throws IOException {
        Path file = Files.createFile(data.resolve("state-a"));

        assertThat(HostErrors.explain(data, new IOException("it fails", new AccessDeniedException(file.toString()))))
                .contains("lacks the permission for that file of " + Files.getOwner(file), "give " + data);
    }
}
