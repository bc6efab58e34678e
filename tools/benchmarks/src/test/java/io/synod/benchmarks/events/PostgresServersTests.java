package io.synod.benchmarks.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cli.shared.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresServersTests {

    @Test
    void aMachineWithoutTheServerIsToldWhatToInstall(@TempDir Path empty) {
        assertThatThrownBy(() -> PostgresServers.find(empty.toString(), empty.resolve("none")))
                .isInstanceOf(CommandFailure.class).hasMessageContainingAll("not installed", "package postgresql");
    }

    @Test
    void theNewestVersionWithAServerIsTaken(@TempDir Path versions) throws IOException {
        Files.createDirectories(versions.resolve("17/bin"));
        for (String version : List.of("15", "16")) {
            Path folder = Files.createDirectories(versions.resolve(version, "bin"));
            for (String program : List.of("initdb", "postgres", "pg_basebackup", "pg_ctl")) {
                assertThat(Files.createFile(folder.resolve(program)).toFile().setExecutable(true)).isTrue();
            }
        }
        assertThat(PostgresServers.find(versions.toString(), versions)).isEqualTo(versions.resolve("16/bin"));
    }
}
