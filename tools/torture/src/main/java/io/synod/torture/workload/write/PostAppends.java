package io.synod.torture.workload.write;

import io.synod.model.Write;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.application.Payload;
import io.synod.torture.cluster.Endpoints;
import io.synod.torture.cluster.Endpoints.Entrance;
import io.synod.torture.workload.http.Http;
import io.synod.torture.workload.user.Beat;
import io.synod.torture.workload.user.Writes;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes by {@code POST /api/appends}. */
public record PostAppends(Endpoints endpoints) implements WriteWorkload.Way {

    /** This workload appends exactly when the WebSocket does, so that a service has counted as many appends of each. */
    @Override
    public List<Write> draw(Writes writes, Beat beat, @Nullable Mark read) {
        return beat.style() == Beat.Style.VALUES ? List.of() : List.of(writes.append(beat, read));
    }

    @Override
    public Set<Beat.Style> styles() {
        return EnumSet.of(Beat.Style.APPEND, Beat.Style.CONTEST);
    }

    @Override
    public List<Outcome> send(List<Write> writes, String log, Beat beat, int attempt)
            throws IOException, InterruptedException {
        Entrance service = beat.service(endpoints.writers(), attempt);
        return List.of(Http.post(service,
                Http.request(service, "/api/appends").header("Content-Type", "application/json"), writes.getFirst(),
                jsonOf(writes.getFirst(), log).toString()));
    }

    /** Returns an append as this call and {@code /ws/submit} take it. */
    static ObjectNode jsonOf(Write write, String log) {
        ObjectNode append = Http.JSON.createObjectNode();
        ArrayNode values = append.putArray("values");
        for (Write.Value value : write.values()) {
            value.streams().forEach(values.addObject().put("value", Payload.of(value.id())).putArray("streams")::add);
        }
        if (!write.conditions().isEmpty()) {
            ArrayNode conditions = append.put("log", log).putArray("if");
            write.conditions().forEach(condition -> conditions.addObject().put("stream", condition.stream())
                    .put("unchangedSince", condition.unchangedSince().toString()));
        }
        return append;
    }
}
