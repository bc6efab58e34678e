package io.synod.benchmarks.events;

import io.synod.benchmarks.harness.Results;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The three trials of one turn in a row of aggregates, and how the table shows them. */
record TrialTriple(Trial synod, Trial plain, Trial cached) {

    static final String HEADING = """
            | commands, with warm caches | callers | Synod, a second | p99, ms | plain PostgreSQL, a second | p99, ms \
            | ratio | cached PostgreSQL, a second | p99, ms | ratio | events in a stream |
            |---|---|---|---|---|---|---|---|---|---|---|
            """;

    /** Returns a line of medians, whose ratios are taken as in {@link TrialPair#line}. */
    static String line(Row row, List<TrialTriple> turns) {
        return String.format(Locale.ROOT, "| %s | %d | %s | %s | %.2f | %s | %.2f | %,.1f / %,.1f / %,.1f |",
                row.title, row.callers, cells(turns, TrialTriple::synod),
                cells(turns, TrialTriple::plain),
                Results.median(turns, turn -> turn.synod.perSecond() / turn.plain.perSecond()),
                cells(turns, TrialTriple::cached),
                Results.median(turns, turn -> turn.synod.perSecond() / turn.cached.perSecond()),
                Results.median(turns, turn -> turn.synod.length()),
                Results.median(turns, turn -> turn.plain.length()),
                Results.median(turns, turn -> turn.cached.length()));
    }

    private static String cells(List<TrialTriple> turns, Function<TrialTriple, Trial> column) {
        List<Trial> trials = turns.stream().map(column).toList();
        return String.format(Locale.ROOT, "%,.0f | %,.2f", Results.median(trials, Trial::perSecond),
                Results.median(trials, Trial::p99Millis));
    }
}
