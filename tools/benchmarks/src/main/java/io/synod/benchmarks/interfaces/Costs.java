package io.synod.benchmarks.interfaces;

import io.synod.benchmarks.harness.Results;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** What the jobs have cost through each interface, as tables of medians. For one thread. */
final class Costs {

    /** The microseconds of one turn, for each call on a small input and for each item of a large one. */
    record Cost(double servers, double client, double elapsed) {}

    private final List<Interface> columns;
    private final Map<String, Map<Interface, List<Cost>>> rows = new LinkedHashMap<>();

    Costs(List<Interface> columns) {
        this.columns = columns;
    }

    void add(String row, Interface through, Cost cost) {
        rows.computeIfAbsent(row, _ -> new EnumMap<>(Interface.class)).computeIfAbsent(through, _ -> new ArrayList<>())
                .add(cost);
    }

    /** Returns the tables in Markdown. */
    String tables() {
        List<Interface> remote = columns.stream().filter(one -> one != Interface.EMBEDDED).toList();
        return table("processor time of the servers, µs", remote, Cost::servers, true) + "\n"
                + table("processor time of the application, µs", columns, Cost::client, false) + "\n"
                + table("elapsed time, µs", columns, Cost::elapsed, false);
    }

    private String table(String heading, List<Interface> shown, ToDoubleFunction<Cost> figure, boolean hasRatio) {
        StringBuilder head = new StringBuilder("| " + heading + " |");
        shown.forEach(one -> head.append(" " + one.title + " |"));
        head.append(hasRatio ? " most to least |" : "");
        StringBuilder table = new StringBuilder(head + "\n" + head.toString().replaceAll("[^|]+", "---") + "\n");
        rows.forEach((row, cells) -> {
            List<Double> medians =
                    shown.stream().map(one -> Results.median(cells.getOrDefault(one, List.of()), figure)).toList();
            table.append("| " + row + " |");
            medians.forEach(median -> table.append(cell(median)));
            var known = medians.stream().mapToDouble(Double::doubleValue).filter(Double::isFinite).summaryStatistics();
            table.append(hasRatio ? cell(known.getMin() > 0 ? known.getMax() / known.getMin() : Double.NaN) : "");
            table.append("\n");
        });
        return table.toString();
    }

    private static String cell(double value) {
        return Double.isFinite(value) ? String.format(Locale.ROOT, value < 10 ? " %.1f |" : " %,.0f |", value) : " |";
    }
}
