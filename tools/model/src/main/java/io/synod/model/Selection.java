package io.synod.model;

import java.util.List;

/**
 * The values that a reader asks for.
 *
 * @param streams names of streams, or prefixes that end in {@code *}; empty for the whole log
 */
public record Selection(List<String> streams) {

    /** Selects every value. */
    public static final Selection ALL = new Selection(List.of());

    public Selection {
        streams = List.copyOf(streams);
    }

    /** Selects the values of these streams or prefixes. */
    public static Selection of(String... streams) {
        return new Selection(List.of(streams));
    }

    boolean hasStream(String stream) {
        return streams.stream().anyMatch(name -> name.endsWith("*")
                ? stream.startsWith(name.substring(0, name.length() - 1))
                : stream.equals(name));
    }

    boolean hasValueOf(List<String> valueStreams) {
        return streams.isEmpty() || valueStreams.stream().anyMatch(this::hasStream);
    }

    @Override
    public String toString() {
        return streams.isEmpty() ? "the log" : String.join(", ", streams);
    }
}
