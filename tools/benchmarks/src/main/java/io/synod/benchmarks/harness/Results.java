package io.synod.benchmarks.harness;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The figures of a benchmark, by row (the load) and column (what is compared). Each figure is printed as progress when
 * it comes. Closing prints a table in Markdown, with the medians of the turns and the ratios of the first column to
 * each other one, so an interrupted benchmark still shows what it has. For one thread.
 */
public final class Results implements AutoCloseable {

    /** Runs one load. */
    @FunctionalInterface
    public interface Measurement {
        Figure run() throws IOException, InterruptedException;
    }

    /** Below this a rate is shown with a decimal. */
    private static final int SLOW_PER_SECOND = 20;

    private final String heading;
    private final String unit;
    private final List<String> columns;
    private final PrintStream out;
    private final PrintStream progress;
    /** For each row, for each column, the figure of each turn. */
    private final Map<String, List<List<Figure>>> rows = new LinkedHashMap<>();

    /**
     * Makes an empty table for standard output, with its progress on standard error.
     *
     * @param heading stands above the names of the rows; heading and names may span cells, parted by {@code |}
     * @param unit of throughput, such as {@code values/s}
     */
    public Results(String heading, String unit, String... columns) {
        this(heading, unit, List.of(columns), System.out, System.err);
    }

    Results(String heading, String unit, List<String> columns, PrintStream out, PrintStream progress) {
        this.heading = heading;
        this.unit = unit;
        this.columns = columns;
        this.out = out;
        this.progress = progress;
    }

    /**
     * Runs the next turn of a row: one measurement for each column from the first on. Every second turn runs them
     * backwards, so that a machine whose speed drifts favours no column.
     */
    public void turn(String row, Measurement... measurements) throws IOException, InterruptedException {
        boolean backwards = cells(row).getFirst().size() % 2 == 1;
        Figure[] figures = new Figure[measurements.length];
        for (int i = 0; i < measurements.length; i++) {
            int column = backwards ? measurements.length - 1 - i : i;
            figures[column] = measurements[column].run();
        }
        addTurn(row, List.of(figures));
    }

    /** Adds the figures of one turn, one for each column from the first on. */
    public void addTurn(String row, List<Figure> figures) {
        for (int column = 0; column < figures.size(); column++) {
            add(row, column, figures.get(column));
        }
        for (int column = 1; column < figures.size(); column++) {
            progress.printf(Locale.ROOT, "%-26s %s in this turn: %.2f%n", row, ratioName(column),
                    figures.getFirst().perSecond() / figures.get(column).perSecond());
        }
    }

    /** Adds one figure to a column, counted from 0. */
    public void add(String row, int column, Figure figure) {
        cells(row).get(column).add(figure);
        progress.printf(Locale.ROOT, "%-26s %-14s %,10.0f %s%s%n", row, columns.get(column), figure.perSecond(), unit,
                figure.p50Micros() == 0 ? "" : String.format(Locale.ROOT, ", p50 %,.1f us", figure.p50Micros()));
    }

    private List<List<Figure>> cells(String row) {
        return rows.computeIfAbsent(row, _ -> columns.stream().<List<Figure>>map(_ -> new ArrayList<>()).toList());
    }

    private String ratioName(int column) {
        return columns.getFirst() + " to " + columns.get(column);
    }

    /** Returns the median of what the turns have measured; NaN if there was no turn. */
    public static <T> double median(List<T> turns, ToDoubleFunction<T> of) {
        double[] sorted = turns.stream().mapToDouble(of).sorted().toArray();
        return sorted.length == 0 ? Double.NaN : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    @Override
    public void close() {
        rows.values().removeIf(cells -> cells.stream().allMatch(List::isEmpty));
        if (rows.isEmpty()) {
            return;
        }
        StringBuilder head = new StringBuilder("| " + heading + " |");
        columns.forEach(column -> head.append(" " + column + ", " + unit + " | p50, µs |"));
        for (int column = 1; column < columns.size(); column++) {
            head.append(" " + ratioName(column) + " |");
        }
        out.println(head);
        out.println(head.toString().replaceAll("[^|]+", "---"));
        rows.forEach(this::printRow);
    }

    private void printRow(String row, List<List<Figure>> cells) {
        StringBuilder line = new StringBuilder("| " + row + " |");
        for (List<Figure> turns : cells) {
            double p50 = median(turns, Figure::p50Micros);
            double perSecond = median(turns, Figure::perSecond);
            line.append(cell(perSecond < SLOW_PER_SECOND ? "%.1f" : "%,.0f", perSecond));
            line.append(cell("%,.0f", p50 == 0 ? Double.NaN : p50));
        }
        for (List<Figure> turns : cells.subList(1, cells.size())) {
            line.append(cell("%.2f", median(cells.getFirst(), Figure::perSecond) / median(turns, Figure::perSecond)));
        }
        out.println(line);
    }

    private static String cell(String format, double value) {
        return Double.isFinite(value) ? " " + String.format(Locale.ROOT, format, value) + " |" : " |";
    }
}
