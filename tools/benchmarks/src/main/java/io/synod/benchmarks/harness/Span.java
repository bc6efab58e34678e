package io.synod.benchmarks.harness;

import io.synod.cli.shared.Durations;
import java.time.Duration;

/** A length of time in milliseconds, which reads and prints as the options of {@code synod} have it. */
public record Span(long millis) {

    public static final Span NONE = new Span(0);

    /** Reads a time such as {@code 500ms} or {@code 10s}; a bare number is in seconds. */
    public static Span parse(String text) {
        return new Span(new Durations().convert(text).toMillis());
    }

    public static Span seconds(long seconds) {
        return new Span(seconds * 1_000);
    }

    public Span times(double factor) {
        return new Span((long) Math.ceil(millis * factor));
    }

    public Span plus(Span other) {
        return new Span(millis + other.millis);
    }

    public Duration toDuration() {
        return Duration.ofMillis(millis);
    }

    @Override
    public String toString() {
        return millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms";
    }
}
