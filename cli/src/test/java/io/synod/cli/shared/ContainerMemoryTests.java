package io.synod.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerMemoryTests {

    @ParameterizedTest
    @CsvSource({"memory.max, 1073741824, anon 1030000000, true", "memory.max, 1073741824, anon 900000000, false",
            "memory.max, max, anon 1030000000, false", "memory/memory.limit_in_bytes, 1073741824, rss 1030000000, true",
            "memory/memory.limit_in_bytes, 1073741824, rss 900000000, false"})
    void onlyWhatTheKernelCannotTakeBackCounts(String file, String limit, String held, boolean isShort,
            @TempDir Path groups) throws IOException {
        Files.createDirectory(groups.resolve("memory"));
        Files.writeString(Files.writeString(groups.resolve(file), limit + "\n").resolveSibling("memory.stat"),
                "cache 170000000\nfile 170000000\n" + held + "\nactive_anon 900000000\ntotal_rss 900000000\n");
        assertThat(new ContainerMemory(groups).isShort()).isEqualTo(isShort);
    }
}
