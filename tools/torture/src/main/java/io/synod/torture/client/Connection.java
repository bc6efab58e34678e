package io.synod.torture.client;

import static io.synod.torture.client.Driver.JSON;

import io.synod.model.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The calls of one client object inside a driver. The driver has one object for each connection string, timeout,
 * codec and token file. A call throws {@link ClientError} if the client raises an error. Thread-safe.
 *
 * @param url the connection string
 * @param timeout how long the client tries a call before it gives up
 * @param tokenFile what the client's supplier of tokens reads; null for no supplier
 */
public record Connection(Driver driver, String url, Duration timeout, Codec codec, @Nullable Path tokenFile) {

    /** Says what values are: any JSON, a text, or bytes, which travel to and from the driver in Base64. */
    public enum Codec {
        JSON,
        TEXT,
        BYTES
    }

    /** A position, which a client prints as {@code LOG/INSTANCE:INDEX}. */
    public record Position(String log, Place place) {

        private static final Pattern TEXT = Pattern.compile("([0-9a-f]+)/(\\d+):(\\d+)");

        /** @throws IllegalArgumentException if the client has printed no position */
        public static Position of(JsonNode text) {
            Matcher parts = TEXT.matcher(text.asString(""));
            if (!parts.matches()) {
                throw new IllegalArgumentException(text + " is no position");
            }
            return new Position(parts.group(1),
                    new Place(Long.parseLong(parts.group(2)), Integer.parseInt(parts.group(3))));
        }

        @Override
        public String toString() {
            return log + "/" + place;
        }
    }

    /** A value to append. */
    public record Value(Object value, List<String> streams, Map<String, String> headers) {}

    /**
     * Values that are written together.
     *
     * @param unchanged for each stream of a condition, the position from which on the stream must have no value
     * @param key the idempotency key; null lets the client choose one
     */
    public record Append(List<Value> values, Map<String, Position> unchanged, @Nullable String key) {

        /** Returns an append of one value. */
        public static Append of(Object value, String... streams) {
            return new Append(List.of(new Value(value, List.of(streams), Map.of())), Map.of(), null);
        }

        public Append ifUnchanged(String stream, Position since) {
            return new Append(values, Map.of(stream, since), key);
        }

        public Append withKey(String idempotencyKey) {
            return new Append(values, unchanged, idempotencyKey);
        }
    }

    /** The outcome of one append. */
    public record Appended(JsonNode told) {

        /** Returns the position of the first value. */
        public Position position() throws ClientError {
            if (told.has("error")) {
                throw new ClientError(told);
            }
            return Position.of(told.path("position"));
        }
    }

    /** A value that a reader was given. */
    public record Entry(Position position, JsonNode value, List<String> streams, Map<String, String> headers) {

        /** Reads an entry of a result, or an event that has one. */
        public static Entry of(JsonNode entry) {
            return new Entry(Position.of(entry.path("position")), entry.path("value"),
                    entry.path("streams").valueStream().map(JsonNode::asString).toList(),
                    JSON.convertValue(entry.path("headers"),
                            JSON.getTypeFactory().constructMapType(Map.class, String.class, String.class)));
        }

        /** Returns whether the client has said that the value is erased, so that the driver has left it out. */
        public boolean isErased() {
            return value.isMissingNode();
        }
    }

    /** A stream with the position of its last value. */
    public record Listed(String name, Position position) {}

    /** A page of the list of streams, and the name after which the list goes on; null at its end. */
    public record StreamPage(List<Listed> streams, @Nullable String next) {}

    /**
     * An erasure, and how far the members have got with it.
     *
     * @param found whether the learner retains a value of the stream; null if the client has not said
     */
    public record Erasure(Position position, boolean isComplete, List<String> missing, @Nullable Boolean found) {

        private static Erasure of(JsonNode told) {
            return new Erasure(Position.of(told.path("position")), told.required("isComplete").asBoolean(),
                    told.required("missing").valueStream().map(JsonNode::asString).toList(),
                    told.hasNonNull("found") ? told.path("found").asBoolean() : null);
        }
    }

    /** The values of a read, and the position up to which the log was read. */
    public record History(List<Entry> entries, Position next) {}

    public Connection(Driver driver, String url, Duration timeout, Codec codec) {
        this(driver, url, timeout, codec, null);
    }

    public Connection withTokensFrom(Path file) {
        return new Connection(driver, url, timeout, codec, file);
    }

    public Connection with(Codec other) {
        return new Connection(driver, url, timeout, other, tokenFile);
    }

    public Connection with(Duration otherTimeout) {
        return new Connection(driver, url, otherTimeout, codec, tokenFile);
    }

    /** Makes appends one after the other, without waiting in between, and then waits for their outcomes. */
    public List<Appended> append(List<Append> appends) throws IOException, InterruptedException {
        ObjectNode request = request("append");
        var list = request.putArray("appends");
        for (Append append : appends) {
            ObjectNode conditions =
                    list.addObject().putPOJO("values", append.values).put("key", append.key).putObject("unchanged");
            append.unchanged.forEach((stream, since) -> conditions.put(stream, since.toString()));
        }
        return driver.start(request).result().valueStream().map(Appended::new).toList();
    }

    /** Makes one append, and returns the position of its first value. */
    public Position append(Append append) throws IOException, InterruptedException {
        return append(List.of(append)).getFirst().position();
    }

    /** Returns the end of the log. */
    public Position position() throws IOException, InterruptedException {
        return Position.of(driver.start(request("position")).result());
    }

    /**
     * Reads up to the end of the log.
     *
     * @param streams names and prefixes; empty for the whole log
     * @param from null for the beginning
     */
    public History read(List<String> streams, @Nullable Position from) throws IOException, InterruptedException {
        JsonNode read = driver.start(reading("read", streams, from)).result();
        return new History(read.path("entries").valueStream().map(Entry::of).toList(), Position.of(read.path("next")));
    }

    /** Follows the log. An event is an {@link Entry}, or has a position in its field {@code current}. */
    public Call follow(List<String> streams, @Nullable Position from) {
        return driver.start(reading("follow", streams, from));
    }

    /** Returns a page of the list of streams. */
    public StreamPage list(String prefix, @Nullable String after, int limit) throws IOException, InterruptedException {
        JsonNode page =
                driver.start(request("list").put("prefix", prefix).put("after", after).put("limit", limit)).result();
        return new StreamPage(page.required("streams").valueStream()
                .map(stream -> new Listed(stream.required("name").asString(), Position.of(stream.path("position"))))
                .toList(), page.hasNonNull("next") ? page.path("next").asString() : null);
    }

    /** Erases a stream up to a position; null stands for all its values so far. */
    public Erasure erase(String stream, @Nullable Position upTo) throws IOException, InterruptedException {
        return erasureOf(request("erase").put("stream", stream).put("upTo", upTo == null ? null : upTo.toString()));
    }

    /** Asks how far the erasure at a position has come. */
    public Erasure erasure(Position position) throws IOException, InterruptedException {
        return erasureOf(request("erasure").put("position", position.toString()));
    }

    /** Waits until the erasure at a position is complete. */
    public Erasure awaitErasure(Position position) throws IOException, InterruptedException {
        return erasureOf(request("awaitErasure").put("position", position.toString()));
    }

    private Erasure erasureOf(ObjectNode request) throws IOException, InterruptedException {
        return Erasure.of(driver.start(request).result());
    }

    /** Begins the client's loop of read, decide and append, which appends the number of values as a text. */
    public Call count(String stream) {
        return driver.start(request("count").put("stream", stream));
    }

    /** Does what {@link #count} does, through an aggregate that keeps its states between calls. */
    public Call command(String stream) {
        return driver.start(request("command").put("stream", stream));
    }

    /** Runs a consumer, each of whose entries is an event. */
    public Call forEach(String consumer, String stream) {
        return driver.start(request("forEach").put("consumer", consumer).put("stream", stream));
    }

    /** Like {@link #forEach(String, String)}, with a lease other than the client's default. */
    public Call forEach(String consumer, String stream, Duration lease) {
        return driver.start(request("forEach").put("consumer", consumer).put("stream", stream)
                .put("leaseMillis", lease.toMillis()));
    }

    /** Returns where a consumer reads on; null if it does not exist. */
    public @Nullable Position consumerPosition(String consumer) throws IOException, InterruptedException {
        JsonNode told = driver.start(request("consumerPosition").put("consumer", consumer)).result();
        return told.isNull() ? null : Position.of(told);
    }

    /** Sets a consumer to a position, {@code earliest} or {@code latest}. */
    public void resetConsumer(String consumer, String to) throws IOException, InterruptedException {
        driver.start(request("resetConsumer").put("consumer", consumer).put("to", to)).result();
    }

    public void deleteConsumer(String consumer) throws IOException, InterruptedException {
        driver.start(request("deleteConsumer").put("consumer", consumer)).result();
    }

    /** Runs a consumer that copies each value to another stream, together with its move. */
    public Call process(String consumer, String stream, String to) {
        return driver.start(request("process").put("consumer", consumer).put("stream", stream).put("to", to));
    }

    private ObjectNode reading(String call, List<String> streams, @Nullable Position from) {
        return request(call).putPOJO("streams", streams).put("from", from == null ? null : from.toString());
    }

    private ObjectNode request(String call) {
        ObjectNode request = JSON.createObjectNode().put("call", call).put("url", url)
                .put("timeoutMillis", timeout.toMillis()).put("codec", codec.name().toLowerCase(Locale.ROOT));
        return tokenFile == null ? request : request.put("tokenFile", tokenFile.toString());
    }
}
