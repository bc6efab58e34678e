package io.synod.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TarArchiveTests {

    @TempDir
    private Path temporary;

    private Path archive(String name, FileTime changed, String... files) throws IOException {
        Content content = new Content(Files.createDirectory(temporary.resolve(name)));
        for (String file : files) {
            content.add(file, "text of " + file);
            Files.setLastModifiedTime(content.file(file), changed);
        }
        assertThat(content.file("bin/run").toFile().setExecutable(true, false)).isTrue();
        content.addLink("link", "bin/run");
        Path archive = temporary.resolve(name + ".tar.gz");
        TarArchive.write(archive, content.below("home/", temporary));
        return archive;
    }

    @Test
    void theSameFilesMakeTheSameBytesWheneverTheyWereWritten() throws IOException {
        Path first = archive("first", FileTime.fromMillis(0), "bin/run", "lib/a", "lib/b");
        Path second = archive("second", FileTime.fromMillis(1_000_000_000), "lib/b", "lib/a", "bin/run");
        assertThat(first).hasSameBinaryContentAs(second);
    }

    @Test
    void foldersComeBeforeWhatIsInThemAndProgramsCanBeRun() throws IOException {
        List<String> entries = new ArrayList<>();
        try (InputStream file = Files.newInputStream(archive("it", FileTime.fromMillis(0), "bin/run", "lib/a"));
                TarArchiveInputStream tar = new TarArchiveInputStream(new GZIPInputStream(file))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                entries.add(Integer.toOctalString(entry.getMode() & 0777) + " " + entry.getName()
                        + (entry.isSymbolicLink() ? " -> " + entry.getLinkName() : ""));
            }
        }
        assertThat(entries).containsExactly("755 home/", "755 home/bin/", "755 home/bin/run", "755 home/lib/",
                "644 home/lib/a", "755 home/link -> bin/run");
    }
}
