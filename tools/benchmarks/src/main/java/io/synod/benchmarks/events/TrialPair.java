package io.synod.benchmarks.events;

import io.synod.benchmarks.harness.Results;
import java.util.List;
import java.util.Locale;

/** The trials of both systems that ran one after the other, and how the table shows them. */
record TrialPair(Trial synod, Trial postgres) {

    static final String HEADING = """
            | load | callers | Synod, a second | p99, ms | PostgreSQL, a second | p99, ms | ratio | events read |
            |---|---|---|---|---|---|---|---|
            """;

    /** Returns a line of medians. The ratio is the median of the pairs' ratios, since a pair meets the same drift. */
    static String line(Row row, List<TrialPair> pairs) {
        return String.format(Locale.ROOT, "| %s | %d | %,.0f | %,.2f | %,.0f | %,.2f | %.2f | %,.1f / %,.1f |",
                row.title, row.callers,
                Results.median(pairs, pair -> pair.synod.perSecond()),
                Results.median(pairs, pair -> pair.synod.p99Millis()),
                Results.median(pairs, pair -> pair.postgres.perSecond()),
                Results.median(pairs, pair -> pair.postgres.p99Millis()),
                Results.median(pairs, pair -> pair.synod.perSecond() / pair.postgres.perSecond()),
                Results.median(pairs, pair -> pair.synod.length()),
                Results.median(pairs, pair -> pair.postgres.length()));
    }
}
