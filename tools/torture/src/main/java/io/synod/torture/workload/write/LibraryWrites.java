package io.synod.torture.workload.write;

import io.synod.model.Write;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.workload.user.Beat;
import io.synod.torture.workload.user.LogHost;
import io.synod.torture.workload.user.Writes;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes through a client library, which must keep the values of one thread in order.
 *
 * @param ordersKeys whether the library also promises that order for values with keys
 */
public record LibraryWrites(LogHost host, boolean ordersKeys) implements WriteWorkload.Way {

    @Override
    public List<Write> draw(Writes writes, Beat beat, @Nullable Mark read) {
        if (beat.style() != Beat.Style.VALUES) {
            return List.of(unmixed(writes.append(beat, read)));
        }
        List<Write> burst = writes.burst(beat);
        if (beat.hasKeys() && !ordersKeys) {
            return burst;
        }
        String session = "the burst of " + burst.getFirst().values().getFirst().id();
        return burst.stream().map(write -> write.inSession(session, Writes.numberOf(write))).toList();
    }

    /** A library refuses an append that has values with and without streams. The ways over HTTP write such appends. */
    private static Write unmixed(Write write) {
        if (write.values().stream().allMatch(value -> value.streams().isEmpty())) {
            return write;
        }
        return new Write(write.values().stream()
                .map(value -> value.streams().isEmpty() ? Write.Value.of(value.id(), "topic-2") : value).toList(),
                write.conditions(), write.key(), null);
    }

    @Override
    public List<Outcome> send(List<Write> writes, String log, Beat beat, int attempt)
            throws IOException, InterruptedException {
        return host.application().append(writes, log);
    }
}
