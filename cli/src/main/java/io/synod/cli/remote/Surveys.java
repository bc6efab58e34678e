package io.synod.cli.remote;

import io.synod.cluster.http.ServiceCalls;
import io.synod.health.Survey;
import java.time.Duration;
import tools.jackson.databind.json.JsonMapper;

/** Makes the surveys by which commands ask services for their state. Thread-safe. */
public final class Surveys {

    private static final int VIEW_BYTES_MAX = 64 << 20;
    private static final JsonMapper JSON = JsonMapper.shared();

    private Surveys() {}

    /**
     * Returns a survey that asks on platform threads. A virtual thread that uses a socket starts the JDK's poller
     * thread, and the JVM would then wait 300 ms for that thread at the end of the command.
     *
     * @param wait how long a service may be silent
     */
    public static Survey<NodeView> of(ServiceCalls calls, Duration wait) {
        return new Survey<>(calls, "the token file", wait, VIEW_BYTES_MAX,
                body -> new NodeView(JSON.readTree(body)), Thread.ofPlatform().name("survey").daemon().factory());
    }
}
