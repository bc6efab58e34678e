package io.synod.simulation.owner;

import io.synod.protocol.LogId;
import io.synod.protocol.stream.StreamLimits;
import io.synod.simulation.call.ClientHost;
import io.synod.simulation.random.SeededRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the consumer through three processes in the healed cluster. Each must handle a value and move. The first has
 * a lease of an hour, and stops in good order. The second is killed. The third knows no epochs.
 */
public final class LastOwners {

    private final OwnedConsumer consumer;
    private final ClientHost host;
    private final SeededRandom random;
    private int finished;
    private @Nullable OwnerRun run;

    /** All other processes of the consumer must have ended. */
    public LastOwners(OwnedConsumer consumer, ClientHost host, SeededRandom random) {
        this.consumer = consumer;
        this.host = host;
        this.random = random;
    }

    /** Returns which process has yet to move, and appends another value for it; null if all have moved. */
    public @Nullable String obstacle() {
        if (!host.host().isUp()) {
            return host.host() + " is down";
        }
        if (run != null && run.moves > 0) {
            if (finished++ == 0) {
                run.stop();
            } else {
                run.kill();
            }
            run = null;
        }
        if (finished == 3) {
            consumer.count(host.host(), "passed on after the heal");
            return null;
        }
        if (run == null || run.isOver()) {
            run = new OwnerRun(consumer, host, random, finished == 0 ? StreamLimits.LEASE_MILLIS_MAX : 3_000, false,
                    () -> {});
            run.start(finished < 2);
        }
        consumer.writes.append(host.calls(), "the last writer at " + host.host(),
                consumer.writes.withValue("s1", List.of(), LogId.UNKNOWN), _ -> {});
        return "process " + (finished + 1) + " has not moved: " + run;
    }
}
