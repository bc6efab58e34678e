package io.synod.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Codec;
import io.synod.StreamEntry;
import io.synod.Synod;
import io.synod.system.support.Http;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Tags;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The trace of an HTTP request reaches the log, also through a learner that hands the request on. */
@Tag(Tags.API)
class TraceIT {

    private static final String FIRST = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final String RETRY = FIRST.replace("b7ad", "0000");

    @Test
    void valuesWithLabelsGetTheTraceWhereItDoesNoHarm(@TempDir Path directory) {
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--memory", "--acceptors", "1", "--proposers", "1",
                "--learners", "1"); Synod synod = Synod.connect(directory.resolve("data/cluster.properties"))) {
            int port = cluster.httpPort("learner-0");
            for (String parent : List.of(FIRST, RETRY)) {
                post(port, "values?stream=s", "v", "value", parent);
                post(port, "appends", "{\"values\":[{\"value\":\"v\",\"streams\":[\"s\"]}]}", "append", parent);
            }
            post(port, "values?header=traceparent:own", "v", "own", FIRST);
            post(port, "values", "v", "plain", FIRST);
            post(port, "values?stream=s", "v", "malformed", "00-1-2-3");
            post(port, "values?stream=s", "v".repeat((1 << 20) - 40), "large", FIRST);

            Map<String, String> trace = Map.of("traceparent", FIRST, "tracestate", "a=1,b=2");
            assertThat(synod.log(Codec.TEXT).stream().read().entries()).map(StreamEntry::headers)
                    .containsExactly(trace, trace, Map.of("traceparent", "own"), Map.of(), Map.of(), Map.of());
        }
    }

    private static void post(int port, String call, String body, String key, String parent) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            Http.call(http, HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/" + call))
                    .headers("Idempotency-Key", key, "traceparent", parent, "tracestate", "a=1", "tracestate", "b=2",
                            "baggage", "user=ann", "Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body)).build()).requireStatus(201);
        }
    }
}
