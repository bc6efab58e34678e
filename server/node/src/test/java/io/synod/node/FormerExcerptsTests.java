package io.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Version 0.6.0 kept a second copy of small values, which no erasure of this version would reach. */
@Timeout(60)
class FormerExcerptsTests {

    @Test
    void e3AStartDeletesTheExcerpts(@TempDir Path directory) throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            cluster.stop(0);
            Path excerpts = Files.createDirectories(cluster.data(0).resolve("backup/stream-excerpts"));
            Files.writeString(excerpts.resolve("000009.sst"), "a value");
            cluster.start(0);
            assertThat(excerpts).doesNotExist();
        }
    }
}
