package io.synod.torture.workload.write;

import io.synod.model.Place;
import io.synod.model.Write;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.Outcome.Kind;
import io.synod.torture.application.Payload;
import io.synod.torture.cluster.Endpoints.Entrance;
import io.synod.torture.workload.http.Http;
import io.synod.torture.workload.http.TextSocket;
import io.synod.torture.workload.user.Beat;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Writes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes through {@code /ws/submit}. Under {@code ?keys=} it now and then breaks the connection before an outcome. */
public final class SubmitSocket implements WriteWorkload.Way {

    private static final int BREAK_ONE_IN = 12;
    /** A service refuses or ends a connection with these codes when it blames the client or has a defect. */
    private static final Set<Integer> WRONG_CODES = Set.of(400, 401, 403, 404, 500, 1002, 1003, 1007, 1009, 1011);

    private record Connection(Entrance service, boolean hasKeys, TextSocket socket) {}

    private final User user;
    private @Nullable Connection connection;

    public SubmitSocket(User user) {
        this.user = user;
    }

    @Override
    public List<Write> draw(Writes writes, Beat beat, @Nullable Mark read) {
        return beat.style() == Beat.Style.VALUES ? writes.burst(beat) : List.of(writes.append(beat, read));
    }

    @Override
    public List<Outcome> send(List<Write> writes, String log, Beat beat, int attempt) throws InterruptedException {
        Map<Long, Outcome> outcomes = new HashMap<>();
        Outcome missing = Outcome.failed(Kind.UNKNOWN, "the client has broken the connection");
        try {
            TextSocket socket = connect(beat.service(user.context.endpoints.writers(), attempt), beat.hasKeys());
            if (beat.style() != Beat.Style.VALUES) {
                Write append = writes.getFirst();
                socket.send(frameOf(append).set("append", PostAppends.jsonOf(append, log)));
            } else if (attempt == 0) {
                socket.send(valuesFrame(writes));
            } else {
                for (Write write : writes) {
                    socket.send(valuesFrame(List.of(write)));
                }
            }
            if (!beat.hasKeys() || attempt > 0 || User.draw(BREAK_ONE_IN) != 0) {
                receive(socket, writes.stream().map(Writes::numberOf).toList(), outcomes);
            }
        } catch (IOException e) {
            boolean isWrong = e instanceof CallFailure
                    || (e instanceof TextSocket.ClosedException closed && WRONG_CODES.contains(closed.code));
            missing = Outcome.failed(isWrong ? Kind.WRONG : Kind.UNKNOWN, e.toString());
        }
        if (outcomes.size() < writes.size()) {
            close();
        }
        Outcome otherwise = missing;
        return writes.stream().map(write -> outcomes.getOrDefault(Writes.numberOf(write), otherwise)).toList();
    }

    private TextSocket connect(Entrance service, boolean hasKeys) throws IOException, InterruptedException {
        Connection open = connection;
        if (open == null || !open.service.equals(service) || open.hasKeys != hasKeys) {
            close();
            open = new Connection(service, hasKeys,
                    TextSocket.open(service, "/ws/submit" + (hasKeys ? "?keys=" + user.name : "")));
            connection = open;
        }
        return open.socket;
    }

    private static ObjectNode frameOf(Write first) {
        return Http.JSON.createObjectNode().put("number", Writes.numberOf(first));
    }

    private static ObjectNode valuesFrame(List<Write> writes) {
        ObjectNode frame = frameOf(writes.getFirst());
        ArrayNode values = frame.putArray("values");
        writes.forEach(write -> values.add(Payload.of(write.values().getFirst().id())));
        List<String> streams = writes.getFirst().values().getFirst().streams();
        if (!streams.isEmpty()) {
            streams.forEach(frame.putArray("streams")::add);
        }
        return frame;
    }

    private void receive(TextSocket socket, List<Long> numbers, Map<Long, Outcome> outcomes)
            throws IOException, InterruptedException {
        while (outcomes.size() < numbers.size()) {
            JsonNode frame = socket.poll(Http.OUTCOME_MAX);
            if (frame == null) {
                throw new IOException("no outcome within " + Http.OUTCOME_MAX.toSeconds() + " s");
            }
            for (JsonNode run : frame.required("outcomes")) {
                for (int i = 0; i < run.required("count").asInt(); i++) {
                    long number = run.required("number").asLong() + i;
                    if (!numbers.contains(number) || outcomes.putIfAbsent(number, outcomeOf(run, i)) != null) {
                        throw new CallFailure(Kind.WRONG, "number " + number + " awaits no outcome, and gets " + run);
                    }
                }
            }
        }
    }

    private static Outcome outcomeOf(JsonNode run, int offset) {
        if (run.has("problem")) {
            return Outcome.failed(Http.kindOf(run.path("problem").asString()), run.toString());
        }
        Place first = Http.placeOf(run);
        return Outcome.acknowledged(null, first.index() == Place.INDEX_UNKNOWN ? first : first.plus(offset));
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.socket.close();
            connection = null;
        }
    }
}
