package io.synod.benchmarks.harness;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What one load has measured.
 *
 * @param perSecond operations a second
 * @param p50Micros the median latency; 0 if the load times nothing
 */
public record Figure(double perSecond, double p50Micros) {

    private static final String RATE = "valuesPerSecond";

    /**
     * Reads the report of the load generator from a program's output, where a peer's library may have logged other
     * lines.
     *
     * @throws CommandFailure if there is no report
     */
    public static Figure read(String output) {
        JsonNode report = report(output);
        return new Figure(report.get(RATE).asDouble(), report.at("/latencyMicros/p50").asDouble());
    }

    /** Finds the report as {@link #read} does, and returns all of it. */
    public static JsonNode report(String output) {
        String line = output.lines().filter(text -> text.startsWith("{\"" + RATE)).findFirst().orElseThrow(
                () -> new CommandFailure(ExitStatus.FAILED, "a load printed no report, but: " + output));
        return JsonMapper.shared().readTree(line);
    }
}
