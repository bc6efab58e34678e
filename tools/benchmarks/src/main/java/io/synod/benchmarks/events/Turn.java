package io.synod.benchmarks.events;

import io.synod.benchmarks.harness.Results;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.ToDoubleFunction;

/** The trials that ran one after the other: that of Synod, and one for each column of PostgreSQL. */
record Turn(List<Trial> trials) {

    Turn(Trial... trials) {
        this(List.of(trials));
    }

    /** Returns a line of medians. A ratio is the median of the turns' ratios, since a turn meets the same drift. */
    static String line(Row row, List<Turn> turns) {
        StringJoiner line = new StringJoiner(" | ", "| ", " |").add(row.title).add(String.valueOf(row.callers));
        StringJoiner lengths = new StringJoiner(" / ");
        for (int i = 0; i < turns.getFirst().trials.size(); i++) {
            int column = i;
            List<Trial> trials = turns.stream().map(turn -> turn.trials.get(column)).toList();
            line.add(median("%,.0f", trials, Trial::perSecond)).add(median("%,.2f", trials, Trial::p99Millis));
            if (column > 0) {
                line.add(median("%.2f", turns,
                        turn -> turn.trials.getFirst().perSecond() / turn.trials.get(column).perSecond()));
            }
            lengths.add(median("%,.1f", trials, Trial::length));
        }
        return line.merge(lengths).toString();
    }

    private static <T> String median(String format, List<T> all, ToDoubleFunction<T> figure) {
        return String.format(Locale.ROOT, format, Results.median(all, figure));
    }
}
