package io.synod.cli.load;

import io.synod.cli.remote.JsonCalls;
import io.synod.cluster.http.ServiceCalls;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.databind.node.JsonNodeFactory;

/** Asks a learner for a trim every so many instances, one at a time, without holding up who reads. */
final class TrimEvery implements AutoCloseable {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

    private final long every;
    private final JsonCalls rest;
    private final PrintWriter err;
    private final ExecutorService asking = Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
    /** The instance asked for last; below 0 before the first look. One thread looks. */
    private long asked = -1;

    /**
     * Makes one that has not asked yet.
     *
     * @param every after how many instances; 0 for never
     * @param calls how the learner is called
     * @param err where outcomes are told
     */
    TrimEvery(long every, PeerAddress learner, ServiceCalls calls, PrintWriter err) {
        this.every = every;
        this.rest = new JsonCalls("the learner", learner, calls);
        this.err = err;
    }

    /** Says up to which instance all was received. */
    void delivered(long instance) {
        if (every == 0 || instance == 0) {
            return;
        }
        if (asked < 0) {
            asked = instance;
        } else if (instance - asked >= every) {
            asked = instance;
            asking.execute(() -> ask(instance));
        }
    }

    private void ask(long instance) {
        String outcome;
        try {
            JsonCalls.Response response = rest.post("/actuator/trim",
                    JsonNodeFactory.instance.objectNode().put("instance", instance).toString(), ANSWER_MAX);
            outcome = response.isOk() ? "done" : response.problem();
        } catch (IOException e) {
            if (asking.isShutdown()) {
                return;
            }
            outcome = String.valueOf(rest.unreachable(e).getMessage());
        }
        err.println("trim up to instance " + instance + ": " + outcome);
    }

    @Override
    public void close() {
        asking.shutdownNow();
    }
}
