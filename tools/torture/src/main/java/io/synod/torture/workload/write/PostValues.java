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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes by {@code POST /api/values}. */
public record PostValues(Endpoints endpoints) implements WriteWorkload.Way {

    @Override
    public List<Write> draw(Writes writes, Beat beat, @Nullable Mark read) {
        return List.of(writes.value(beat));
    }

    @Override
    public Set<Beat.Style> styles() {
        return EnumSet.of(Beat.Style.VALUES);
    }

    @Override
    public List<Outcome> send(List<Write> writes, String log, Beat beat, int attempt)
            throws IOException, InterruptedException {
        Write.Value value = writes.getFirst().values().getFirst();
        Entrance service = beat.service(endpoints.writers(), attempt);
        String query = value.streams().stream().map(stream -> "stream=" + stream).collect(Collectors.joining("&"));
        return List.of(Http.post(service, Http.request(service, "/api/values" + (query.isEmpty() ? "" : "?" + query)),
                writes.getFirst(), Payload.of(value.id())));
    }
}
