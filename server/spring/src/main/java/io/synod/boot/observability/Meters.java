package io.synod.boot.observability;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Registers meters of one unit, or of none. Tags are pairs of a name and a value. */
public record Meters(MeterRegistry registry, @Nullable String unit) {

    /** From a few round trips on one host to the deadline. */
    private static final Duration[] LATENCY_BUCKETS = Stream.of(250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000,
            100_000, 250_000, 500_000, 1_000_000, 2_500_000, 10_000_000)
            .map(micros -> Duration.ofNanos(micros * 1_000L)).toArray(Duration[]::new);

    public Meters(MeterRegistry registry) {
        this(registry, null);
    }

    public Meters inBytes() {
        return new Meters(registry, "bytes");
    }

    public void gauge(String name, DoubleSupplier level, String... tags) {
        Gauge.builder(name, level::getAsDouble).baseUnit(unit).tags(tags).register(registry);
    }

    public void counter(String name, DoubleSupplier count, String... tags) {
        // Micrometer holds a counter's object weakly, so that object must live as long as the counter.
        FunctionCounter.builder(name, registry, _ -> count.getAsDouble()).baseUnit(unit).tags(tags).register(registry);
    }

    /** Returns a {@link #timer} with buckets for the latency of writes. */
    public LongConsumer writeTimer(String name) {
        return timer(name, LATENCY_BUCKETS);
    }

    /** Returns the receiver of a new timer's durations, in nanoseconds. */
    public LongConsumer timer(String name, Duration... buckets) {
        Timer.Builder builder = Timer.builder(name);
        Timer timer = (buckets.length == 0 ? builder : builder.serviceLevelObjectives(buckets)).register(registry);
        return nanos -> timer.record(nanos, TimeUnit.NANOSECONDS);
    }
}
