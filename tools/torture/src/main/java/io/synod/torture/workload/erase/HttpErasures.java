package io.synod.torture.workload.erase;

import io.synod.model.Place;
import io.synod.torture.application.Mark;
import io.synod.torture.cluster.Endpoints.Entrance;
import io.synod.torture.workload.http.Http;
import io.synod.torture.workload.read.ReaderCalls;
import io.synod.torture.workload.user.User;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists by {@code GET /api/streams} and erases by {@code POST /api/erasures}, each time at any learner. */
public record HttpErasures(User user) implements EraseWorkload.Way {

    @Override
    public @Nullable Mark lastOf(String stream) throws IOException, InterruptedException {
        ReaderCalls learner = ReaderCalls.atAny(user);
        Mark end = learner.position();
        JsonNode page = learner.get("/api/streams?limit=1&prefix=" + stream);
        if (!ReaderCalls.logOf(page, "logId").equals(end.log())
                || page.required("lastInstance").asLong() + 1 < end.place().instance()) {
            throw new IOException(learner.learner().name() + " has fallen back since it told the position " + end);
        }
        JsonNode first = page.required("streams").path(0);
        return first.path("name").asString("").equals(stream)
                ? new Mark(end.log(), Http.placeOf(first.required("position").asString()))
                : null;
    }

    @Override
    public Mark erase(String stream, @Nullable Mark upTo) throws IOException, InterruptedException {
        ObjectNode body = Http.JSON.createObjectNode().put("stream", stream);
        if (upTo != null) {
            body.put("upTo", upTo.place().toString()).put("logId", upTo.log());
        }
        Entrance learner = ReaderCalls.atAny(user).learner();
        HttpResponse<String> response = Http.send(Http.request(learner, "/api/erasures")
                .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body.toString())),
                Http.OUTCOME_MAX);
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw Http.failure(learner, response);
        }
        return markOf(Http.parse(response));
    }

    /** Returns where an erasure is, given its JSON. */
    static Mark markOf(JsonNode erasure) throws IOException {
        return new Mark(ReaderCalls.logOf(erasure, "logId"), new Place(erasure.required("instance").asLong(), 0));
    }
}
