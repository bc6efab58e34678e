package io.synod.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResultsTests {

    private final ByteArrayOutputStream table = new ByteArrayOutputStream();
    private final Results results = new Results("load", "values/s", List.of("ours", "theirs"),
            new PrintStream(table, true, StandardCharsets.UTF_8),
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));

    private List<String> lines() {
        results.close();
        return table.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void theTableHasMediansAndTheirRatioAndLeavesEmptyWhatWasNotMeasured() {
        for (int rate : List.of(9_000, 1_000, 3_000)) {
            results.add("1x64", 0, new Figure(rate, rate / 10.0));
        }
        results.add("1x64", 1, new Figure(1_000, 10));
        results.add("1x64", 1, new Figure(3_000, 30));
        results.add("untimed", 0, new Figure(5, 0));
        assertThat(lines()).containsExactly(
                "| load | ours, values/s | p50, µs | theirs, values/s | p50, µs | ours to theirs |",
                "|---|---|---|---|---|---|",
                "| 1x64 | 3,000 | 300 | 2,000 | 20 | 1.50 |",
                "| untimed | 5.0 | | | | |");
    }

    @Test
    void everySecondTurnRunsBackwardsAndKeepsItsColumns() throws IOException, InterruptedException {
        List<String> order = new ArrayList<>();
        for (int turn = 0; turn < 2; turn++) {
            results.turn("row", () -> {
                order.add("ours");
                return new Figure(300, 1);
            }, () -> {
                order.add("theirs");
                return new Figure(100, 2);
            });
        }
        assertThat(order).containsExactly("ours", "theirs", "theirs", "ours");
        assertThat(lines()).endsWith("| row | 300 | 1 | 100 | 2 | 3.00 |");
    }

    @Test
    void aFigureIsReadFromTheReportAmongOtherLines() {
        assertThat(Figure.read("INFO connected\n{\"valuesPerSecond\":12.5,\"latencyMicros\":{\"p50\":80.1}}\n"))
                .isEqualTo(new Figure(12.5, 80.1));
    }
}
