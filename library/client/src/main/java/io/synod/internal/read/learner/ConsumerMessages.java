package io.synod.internal.read.learner;

import io.synod.cluster.http.JsonObject;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.response.ConsumerOwnership;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the requests about one consumer, and reads their responses. */
public final class ConsumerMessages {

    private static final String PATH = "/api/consumers/";

    /** @param json the body of a POST; null for a GET */
    record Message(String path, @Nullable String json) {}

    private ConsumerMessages() {}

    static Message requestOf(String name, ConsumerAction action) {
        return switch (action) {
            case ConsumerAction.Read() ->
                    new Message(PATH + "state?name=" + URLEncoder.encode(name, StandardCharsets.UTF_8), null);
            case ConsumerAction.Claim(String owner, int leaseMillis) ->
                    post("claim", name, Map.of("owner", owner, "leaseMillis", leaseMillis), null);
            case ConsumerAction.Renew renew ->
                    post("renew", name, Map.of("epoch", renew.epoch(), "message", renew.message()), renew.fault());
            case ConsumerAction.Release release -> post("release", name,
                    Map.of("owner", release.owner(), "message", release.message()), release.fault());
            case ConsumerAction.Park park ->
                    post("park", name, Map.of("epoch", park.epoch(), "message", park.message()), park.fault());
            case ConsumerAction.Unpark(long epoch, LogPosition value) ->
                    post("unpark", name, Map.of("epoch", epoch, "position", value.toString()), null);
            case ConsumerAction.Reset(LogId log, LogPosition to) -> post("reset", name,
                    to.isNowhere() ? Map.of("from", "earliest") : Map.of("from", to.toString(), "log", log.toString()),
                    null);
            case ConsumerAction.Delete() -> post("delete", name, Map.of(), null);
        };
    }

    private static Message post(String verb, String name, Map<String, ?> own, @Nullable ConsumerFault fault) {
        Map<String, Object> members = new HashMap<>(own);
        members.put("name", name);
        if (fault != null) {
            members.putAll(Map.of("stream", fault.stream(), "error", fault.error(), "hung", fault.isHung(),
                    "attempts", fault.attempts()));
            if (!fault.position().isNowhere()) {
                members.put("position", fault.position().toString());
            }
        }
        members.values().removeIf(""::equals);
        return new Message(PATH + verb, JsonObject.write(members));
    }

    static ConsumerView parse(byte[] body) throws IOException {
        JsonObject json = JsonObject.parse(body);
        List<LogPosition> parked = new ArrayList<>();
        List<LogPosition> due = new ArrayList<>();
        for (Object element : json.get("parked", List.class)) {
            if (element instanceof JsonObject value) {
                parked.add(placeOf(value.get("position", String.class)));
                if (value.get("due", Boolean.class)) {
                    due.add(parked.getLast());
                }
            }
        }
        return new ConsumerView(json.logId("logId"), placeOf(json.find("position", String.class)),
                Objects.requireNonNullElse(json.find("leaseMillis", Long.class), 0L).intValue(),
                json.get("epoch", Long.class), json.get("generation", Long.class),
                placeOf(json.find("origin", String.class)), placeOf(json.find("skipped", String.class)), parked, due);
    }

    /** Reads the response of a learner in this process. */
    public static ConsumerView viewOf(ConsumerOwnership answer) throws IOException {
        List<LogPosition> parked = new ArrayList<>();
        List<LogPosition> due = new ArrayList<>();
        for (ConsumerOwnership.ParkedValue value : answer.parked()) {
            parked.add(placeOf(value.position()));
            if (value.due()) {
                due.add(parked.getLast());
            }
        }
        return new ConsumerView(LogId.parse(answer.logId()), placeOf(answer.position()),
                Objects.requireNonNullElse(answer.leaseMillis(), 0), answer.epoch(), answer.generation(),
                placeOf(answer.origin()), placeOf(answer.skipped()), parked, due);
    }

    private static LogPosition placeOf(@Nullable String text) throws IOException {
        LogPosition position = text == null ? LogPosition.NOWHERE : LogPosition.parse(text);
        if (position == null) {
            throw new IOException("its response has a malformed position");
        }
        return position;
    }
}
