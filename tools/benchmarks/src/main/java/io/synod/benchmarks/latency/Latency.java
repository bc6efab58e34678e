package io.synod.benchmarks.latency;

import io.synod.benchmarks.harness.Figure;
import io.synod.benchmarks.harness.Results;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * What one load has measured, or several turns of it.
 *
 * @param perSecond the achieved rate, in values a second
 * @param keptUp whether the system kept up with the offered rate; true for a closed loop
 */
public record Latency(
        double perSecond, double p50Millis, double p99Millis, double p999Millis, double maxMillis, boolean keptUp) {

    /** Reads the generator's report from a program's output, as {@link Figure#read} does. */
    public static Latency read(String output) {
        JsonNode report = Figure.report(output);
        JsonNode micros = report.get("latencyMicros");
        return new Latency(report.get("valuesPerSecond").asDouble(), micros.get("p50").asDouble() / 1e3,
                micros.get("p99").asDouble() / 1e3, micros.get("p999").asDouble() / 1e3,
                micros.get("max").asDouble() / 1e3, !report.has("keptUp") || report.get("keptUp").asBoolean());
    }

    /** Returns the medians of the turns, with the slowest value of any turn. A system must keep up in every turn. */
    static Latency of(List<Latency> turns) {
        return new Latency(Results.median(turns, Latency::perSecond), Results.median(turns, Latency::p50Millis),
                Results.median(turns, Latency::p99Millis), Results.median(turns, Latency::p999Millis),
                turns.stream().mapToDouble(Latency::maxMillis).max().orElseThrow(),
                turns.stream().allMatch(Latency::keptUp));
    }
}
