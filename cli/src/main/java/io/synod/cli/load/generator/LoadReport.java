package io.synod.cli.load.generator;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * How a load went.
 *
 * @param seconds how long it was measured
 * @param valueBytes the size of a value
 * @param delivered values delivered while measured
 * @param duplicates values delivered more than once
 * @param lost values that were submitted and not delivered, and not refused either
 * @param refused values that were refused
 * @param resent values sent again
 * @param latencyNanos from submission to delivery; at a fixed rate, from the moment at which a value was due
 * @param offer the fixed rate; null for a closed loop
 */
public record LoadReport(
        double seconds,
        int valueBytes,
        long delivered,
        long duplicates,
        long lost,
        long refused,
        long resent,
        Histogram latencyNanos,
        @Nullable Offer offer) {

    /** A system keeps up only if it delivers this share of the offered values during the measurement. */
    private static final double KEPT_UP_SHARE = 0.95;

    /**
     * What a load with a fixed rate has offered during the measurement.
     *
     * @param perSecond the rate, in values a second
     * @param late values that were due while the window was full, and so had to wait
     * @param unsent those of the late values that still waited a second after the measurement; their latency is the
     *     time that they had waited by then
     */
    public record Offer(int perSecond, long late, long unsent) {}

    /** One value is allowed for, because at a low rate a single value under way is a large share. */
    private boolean keptUp(Offer with) {
        return with.unsent == 0 && delivered + 1 >= KEPT_UP_SHARE * with.perSecond * seconds;
    }

    double valuesPerSecond() {
        return seconds <= 0 ? 0 : delivered / seconds;
    }

    /** Megabits of values in a second, without envelopes. */
    double mbps() {
        return valuesPerSecond() * valueBytes * 8 / 1e6;
    }

    /** One line for a second under way. */
    String toLine(long second) {
        return String.format(
                Locale.ROOT,
                "%4d s  %,11.0f values/s  %9.2f Mbit/s  latency us  min %,8.0f  mean %,8.0f  p50 %,8.0f  p99 %,8.0f"
                        + "%s  max %,9.0f",
                second,
                valuesPerSecond(),
                mbps(),
                micros(min()),
                latencyNanos.getMean() / 1e3,
                micros(latencyNanos.getValueAtPercentile(50)),
                micros(latencyNanos.getValueAtPercentile(99)),
                offer == null ? ""
                        : String.format(Locale.ROOT, "  p99.9 %,8.0f", micros(latencyNanos.getValueAtPercentile(99.9))),
                micros(latencyNanos.getMaxValue()));
    }

    /** The table at the end. */
    public String toTable() {
        return String.format(
                Locale.ROOT,
                """
                values/s   %,15.0f    over %.1f s
                %sMbit/s     %,15.2f    values of %d bytes
                latency us %,15.0f    min
                           %,15.0f    mean
                           %,15.0f    p50
                           %,15.0f    p99
                           %,15.0f    p99.9
                           %,15.0f    max
                delivered  %,15d
                duplicates %,15d
                lost       %,15d
                refused    %,15d
                resent     %,15d
                """,
                valuesPerSecond(),
                seconds,
                offer == null ? "" : toRows(offer),
                mbps(),
                valueBytes,
                micros(min()),
                latencyNanos.getMean() / 1e3,
                micros(latencyNanos.getValueAtPercentile(50)),
                micros(latencyNanos.getValueAtPercentile(99)),
                micros(latencyNanos.getValueAtPercentile(99.9)),
                micros(latencyNanos.getMaxValue()),
                delivered,
                duplicates,
                lost,
                refused,
                resent);
    }

    private String toRows(Offer of) {
        return String.format(
                Locale.ROOT,
                """
                offered    %,15d    values/s; the cluster %s
                late       %,15d    values waited for room in the window
                unsent     %,15d    of them were never sent, and count with the time that they waited
                """,
                of.perSecond,
                keptUp(of) ? "kept up" : "did NOT keep up",
                of.late,
                of.unsent);
    }

    /** One JSON object on one line. */
    public String toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode()
                .put("valuesPerSecond", rounded(valuesPerSecond(), 1)).put("mbps", rounded(mbps(), 3));
        json.putObject("latencyMicros").put("min", rounded(micros(min()), 1))
                .put("mean", rounded(latencyNanos.getMean() / 1e3, 1))
                .put("p50", rounded(micros(latencyNanos.getValueAtPercentile(50)), 1))
                .put("p99", rounded(micros(latencyNanos.getValueAtPercentile(99)), 1))
                .put("p999", rounded(micros(latencyNanos.getValueAtPercentile(99.9)), 1))
                .put("max", rounded(micros(latencyNanos.getMaxValue()), 1));
        json.put("delivered", delivered).put("duplicates", duplicates).put("lost", lost).put("refused", refused)
                .put("resent", resent).put("seconds", rounded(seconds, 3)).put("valueBytes", valueBytes);
        if (offer != null) {
            json.put("offeredPerSecond", offer.perSecond).put("keptUp", keptUp(offer)).put("late", offer.late)
                    .put("unsent", offer.unsent);
        }
        return json.toString();
    }

    private static BigDecimal rounded(double number, int decimals) {
        return BigDecimal.valueOf(number).setScale(decimals, RoundingMode.HALF_UP);
    }

    private long min() {
        return latencyNanos.getTotalCount() == 0 ? 0 : latencyNanos.getMinValue();
    }

    private static double micros(long nanos) {
        return nanos / 1e3;
    }
}
