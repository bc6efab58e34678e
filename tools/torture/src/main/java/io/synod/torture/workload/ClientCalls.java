package io.synod.torture.workload;

import io.synod.model.Selection;
import io.synod.model.Write;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.LogCalls;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.Outcome.Kind;
import io.synod.torture.application.Payload;
import io.synod.torture.client.Call;
import io.synod.torture.client.ClientError;
import io.synod.torture.client.Connection;
import io.synod.torture.client.Connection.Append;
import io.synod.torture.client.Connection.Appended;
import io.synod.torture.client.Connection.Codec;
import io.synod.torture.client.Connection.Entry;
import io.synod.torture.client.Connection.History;
import io.synod.torture.client.Connection.Position;
import io.synod.torture.client.Connection.Value;
import io.synod.torture.client.Driver;
import io.synod.torture.cluster.Endpoints;
import io.synod.torture.workload.user.ObjectValues;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Makes the calls of the workloads through the client for TypeScript or Python. One client object lasts through all
 * faults, until a host is replaced. Thread-safe, but only one thread may follow.
 */
final class ClientCalls implements LogCalls {

    /** This is shorter than the longest faults, so that the client also has to give up. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration FIRST_EVENT_MAX = Duration.ofSeconds(1);
    private static final Duration NEXT_EVENT_MAX = Duration.ofMillis(1);

    private record Follower(Call call, Connection connection, Selection selection, Mark next) {}

    private final Driver driver;
    private final Endpoints endpoints;
    private @Nullable Follower follower;

    ClientCalls(Driver driver, Endpoints endpoints) {
        this.driver = driver;
        this.endpoints = endpoints;
    }

    /** Values travel as bytes, because the values of replicated objects are no text. */
    Connection connection() {
        return new Connection(driver,
                Stream.concat(endpoints.readers().stream(), endpoints.writers().stream()).distinct()
                        .map(host -> "127.0.0.1:" + host.port()).collect(Collectors.joining(",", "synod://", "")),
                TIMEOUT, Codec.BYTES);
    }

    @Override
    public List<Outcome> append(List<Write> writes, String log) throws IOException, InterruptedException {
        try {
            return connection().append(writes.stream().map(write -> appendOf(write, log)).toList()).stream()
                    .map(this::outcomeOf).toList();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static Append appendOf(Write write, String log) {
        Map<String, Position> unchanged = new LinkedHashMap<>();
        write.conditions()
                .forEach(condition -> unchanged.put(condition.stream(), new Position(log, condition.unchangedSince())));
        return new Append(write.values().stream()
                .map(value -> new Value(Payload.of(value.id()).getBytes(StandardCharsets.UTF_8), value.streams(),
                        Map.of()))
                .toList(), unchanged, write.key());
    }

    private Outcome outcomeOf(Appended appended) {
        try {
            Position at = appended.position();
            return Outcome.acknowledged(at.log(), at.place());
        } catch (ClientError e) {
            return failure(e).outcome();
        }
    }

    @Override
    public Mark position() throws IOException, InterruptedException {
        try {
            return markOf(connection().position());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public Page read(Selection selection, Mark from) throws IOException, InterruptedException {
        try {
            History read = connection().read(selection.streams(), new Position(from.log(), from.place()));
            return pageOf(read.entries(), markOf(read.next()));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public Page follow(Selection selection, Mark from) throws IOException, InterruptedException {
        Follower open = followerAt(selection, from);
        List<Entry> entries = new ArrayList<>();
        Mark next = from;
        try {
            for (JsonNode event = open.call.poll(FIRST_EVENT_MAX); event != null; event =
                    open.call.poll(NEXT_EVENT_MAX)) {
                if (event.has("current")) {
                    next = markOf(Position.of(event.path("current")));
                } else {
                    Entry entry = Entry.of(event);
                    entries.add(entry);
                    next = new Mark(entry.position().log(), entry.position().place().plus(1));
                }
            }
        } catch (IOException e) {
            // The entries before an error count too. A call that has ended throws its error again at the next poll.
            if (entries.isEmpty()) {
                follower = null;
                throw failure(e);
            }
        }
        follower = new Follower(open.call, open.connection, selection, next);
        return pageOf(entries, next);
    }

    private Follower followerAt(Selection selection, Mark from) {
        Connection connection = connection();
        Follower open = follower;
        if (open != null && open.equals(new Follower(open.call, connection, selection, from))) {
            return open;
        }
        if (open != null) {
            open.call.close();
        }
        return new Follower(connection.follow(selection.streams(), new Position(from.log(), from.place())), connection,
                selection, from);
    }

    @Override
    public @Nullable Mark lastOf(String stream) throws IOException, InterruptedException {
        try {
            return connection().list(stream, null, 1).streams().stream().filter(listed -> listed.name().equals(stream))
                    .map(listed -> markOf(listed.position())).findFirst().orElse(null);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public Mark erase(String stream, @Nullable Mark upTo) throws IOException, InterruptedException {
        try {
            Position last = upTo == null ? null : new Position(upTo.log(), upTo.place());
            return markOf(connection().erase(stream, last).position());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static Page pageOf(List<Entry> entries, Mark next) {
        return new Page(entries.stream()
                .filter(entry -> entry.isErased() || !ObjectValues.isOfObject(entry.value().asString()))
                .map(entry -> new Item(markOf(entry.position()), entry.isErased() ? null : idOf(entry),
                        entry.streams()))
                .toList(), next);
    }

    private static String idOf(Entry entry) {
        return Payload.idOf(new String(Base64.getDecoder().decode(entry.value().asString()), StandardCharsets.UTF_8));
    }

    private static Mark markOf(Position position) {
        return new Mark(position.log(), position.place());
    }

    /** No fault strikes a driver, so nothing explains a driver that gives no answer. */
    CallFailure failure(IOException why) {
        Kind kind = !(why instanceof ClientError error) ? Kind.WRONG : switch (error.type()) {
            case CONFLICT -> Kind.CONFLICT;
            case LOG_GONE, OTHER_LOG -> Kind.GONE;
            case NOT_SUBMITTED, UNAVAILABLE -> Kind.REFUSED;
            case UNKNOWN_OUTCOME -> Kind.UNKNOWN;
            case AUTH, INVALID_REQUEST, DECODE, UNTYPED -> Kind.WRONG;
        };
        return new CallFailure(kind, driver + ": " + why.getMessage());
    }
}
