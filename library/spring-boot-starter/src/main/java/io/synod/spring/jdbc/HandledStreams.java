package io.synod.spring.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.synod.Codec;
import io.synod.LogGoneException;
import io.synod.LogReader;
import io.synod.LogStream;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.spring.container.Positions;
import io.synod.spring.container.Projection;
import io.synod.spring.container.StreamPatterns;
import io.synod.spring.jdbc.ConsumerRow.State;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The streams whose events a listener's tables have. The row alone does not say that, since releases with different
 * streams move the same row. An owner records its streams before it handles an event.
 *
 * @param current the names and prefixes that the last owner has read
 * @param ended those that only former owners have read, each with the position before which the tables have its events
 */
record HandledStreams(Projection projection, Set<String> current, Map<String, Position> ended) {

    private static final String FOLDER = "streams";
    /** Stands for the whole log, since no stream has the empty name. */
    private static final String WHOLE_LOG = "";

    /** Returns the streams of tables that this release alone has filled. */
    static HandledStreams own(Projection projection) {
        List<String> streams = projection.streams();
        return new HandledStreams(projection, new TreeSet<>(streams.isEmpty() ? List.of(WHOLE_LOG) : streams),
                Map.of());
    }

    /** Returns null if no owner has recorded its streams in the row's generation. Version 0.7.0 records none. */
    static @Nullable HandledStreams read(Projection projection, Notes notes, State row) {
        List<String> parts = List.of(notes.in(FOLDER).longText().split("&"));
        if (!parts.getFirst().equals(Long.toString(row.generation()))) {
            return null;
        }
        Set<String> current = new TreeSet<>();
        Map<String, Position> ended = new TreeMap<>();
        for (String part : parts.subList(1, parts.size())) {
            int sign = part.indexOf('=');
            String pattern = URLDecoder.decode(part.substring(0, sign), UTF_8);
            if (part.endsWith("=")) {
                current.add(pattern);
            } else {
                ended.put(pattern, Position.parse(part.substring(sign + 1)));
            }
        }
        return new HandledStreams(projection, current, ended);
    }

    /** Call it in a transaction that has locked the row. */
    void write(Notes notes, State row) {
        StringJoiner text = new StringJoiner("&").add(Long.toString(row.generation()));
        current.forEach(pattern -> text.add(URLEncoder.encode(pattern, UTF_8) + "="));
        ended.forEach((pattern, end) -> text.add(URLEncoder.encode(pattern, UTF_8) + "=" + end));
        notes.in(FOLDER).putLongText(text.toString());
    }

    boolean areOwn() {
        return current.equals(own(projection).current);
    }

    /** Returns the streams once this release has taken the row over at a position, and lacks nothing before it. */
    HandledStreams takenOverAt(@Nullable Position next) {
        Set<String> own = own(projection).current;
        Map<String, Position> former = new TreeMap<>(ended);
        if (next != null) {
            current.forEach(pattern -> former.put(pattern, next));
        }
        former.keySet().removeAll(own);
        return new HandledStreams(projection, own, former);
    }

    /** Returns the streams once the events from a position on are undone. */
    HandledStreams undoneFrom(Position origin) {
        Map<String, Position> kept = new TreeMap<>(ended);
        kept.replaceAll((pattern, end) -> Positions.isBefore(origin, end) ? origin : end);
        return new HandledStreams(projection, current, kept);
    }

    /**
     * Returns the first retained event of this release's streams that other releases have passed.
     *
     * @param begin the position before which the tables need no event; null for the earliest value
     * @param end the row's position
     */
    @Nullable
    StreamEntry<byte[]> firstPassed(@Nullable Position begin, Position end) throws InterruptedException {
        StreamEntry<byte[]> first = null;
        for (String pattern : own(projection).current) {
            if (current.stream().noneMatch(read -> covers(read, pattern))) {
                Position from = Positions.isBefore(begin, ended.get(pattern)) ? ended.get(pattern) : begin;
                StreamEntry<byte[]> found =
                        search(pattern, from, first == null ? end : first.position(), entry -> !isHandled(entry));
                first = found == null ? first : found;
            }
        }
        return first;
    }

    /** Returns whether a value is in a stream that only former owners have read. */
    boolean isOfFormerOwner(Position value) throws InterruptedException {
        for (String pattern : ended.keySet()) {
            if (search(pattern, value, value.next(), entry -> true) != null) {
                return true;
            }
        }
        return false;
    }

    /** An event may be in several streams, and any of them may have brought it to the tables. */
    private boolean isHandled(StreamEntry<byte[]> entry) {
        Predicate<String> hasEntry =
                read -> read.equals(WHOLE_LOG) || entry.streams().stream().anyMatch(stream -> covers(read, stream));
        return current.stream().anyMatch(hasEntry) || ended.entrySet().stream()
                .anyMatch(one -> Positions.isBefore(entry.position(), one.getValue()) && hasEntry.test(one.getKey()));
    }

    private static boolean covers(String read, String other) {
        return read.equals(WHOLE_LOG) || read.equals(other) || read.endsWith("*") && !other.equals(WHOLE_LOG)
                && other.regionMatches(0, read, 0, read.length() - 1);
    }

    private @Nullable StreamEntry<byte[]> search(String pattern, @Nullable Position from, Position end,
            Predicate<StreamEntry<byte[]>> isWanted) throws InterruptedException {
        LogStream<byte[]> view = StreamPatterns.viewOf(projection.synod().log(Codec.BYTES),
                pattern.equals(WHOLE_LOG) ? new String[0] : new String[] {pattern});
        if (from != null) {
            try (LogReader<byte[]> reader = view.follow(from)) {
                return search(reader, end, isWanted);
            } catch (LogGoneException ignored) {
                // Retention has passed that position, so the search begins at the earliest value.
            }
        }
        try (LogReader<byte[]> reader = view.followAll()) {
            return search(reader, end, isWanted.and(entry -> !Positions.isBefore(entry.position(), from)));
        }
    }

    private static @Nullable StreamEntry<byte[]> search(LogReader<byte[]> reader, Position end,
            Predicate<StreamEntry<byte[]>> isWanted) throws InterruptedException {
        while (true) {
            StreamEntry<byte[]> entry = Positions.first(reader, end, Positions.SEARCH_TIMEOUT);
            if (entry == null || !Positions.isBefore(entry.position(), end)) {
                return null;
            }
            if (!entry.isErased() && isWanted.test(entry)) {
                return entry;
            }
        }
    }
}
