package io.synod.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FiguresBenchmarkTests {

    @Test
    void eachTableReplacesOnlyItsOwnPartOfTheManual() throws IOException {
        String before = Files.readString(Path.of("../..", FiguresBenchmark.PAGE));
        String page = before;

        for (FiguresBenchmark.Table table : FiguresBenchmark.Table.values()) {
            page = FiguresBenchmark.replaced(FiguresBenchmark.replaced(page, table, "OUTDATED"), table, table.name());
        }

        assertThat(page).contains("EVENTS", "PEERS", "FAILOVER").doesNotContain("OUTDATED")
                .contains(before.lines().filter(line -> line.startsWith("#")).toList());
    }
}
