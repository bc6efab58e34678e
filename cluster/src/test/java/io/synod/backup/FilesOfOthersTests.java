package io.synod.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FilesOfOthersTests {

    private static void write(Path store, List<String> names) throws IOException {
        for (String name : names) {
            Files.createDirectories(StoreFiles.parentOf(store.resolve(name)));
            Files.writeString(store.resolve(name), "12345");
        }
    }

    @Test
    void theListingOfAStoreLeavesThemOut(@TempDir Path store) throws IOException {
        List<String> own = List.of("engine/000012.sst", "engine/MANIFEST-000005", "erasures", "identity.properties",
                "log/0000000000000000001-1-000000000000f00d.segment", "log/state-a");
        write(store, own);
        write(store, List.of("lost+found/#12", "log/lost+found/#13", "log/.DS_Store", "passwords.txt"));

        assertThat(StoreListing.of(store).files()).isEqualTo(own);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
    void aLinkedDirectoryIsMeasuredButNoLinkInIt(@TempDir Path directory) throws IOException {
        Path volume = directory.resolve("volume");
        write(volume, List.of("a", "b/c"));
        Files.createSymbolicLink(volume.resolve("up"), directory);

        assertThat(StoreFiles.bytesBelow(Files.createSymbolicLink(directory.resolve("data"), volume))).isEqualTo(10);
    }
}
