package io.synod.benchmarks.events;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Synod;
import java.util.function.IntFunction;

/** Runs commands through the {@link Aggregate} that the guide teaches, with its defaults. */
record SynodAggregates(Aggregate<Integer, byte[]> aggregate) implements Aggregates {

    SynodAggregates(Synod connection, Fold fold) {
        this(connection.log(Codec.BYTES).aggregateFrom(() -> 0, (length, event) -> fold.apply(length, event.value())));
    }

    @Override
    public void warm(int caller, String stream) {
        aggregate.read(stream);
    }

    @Override
    public void run(int caller, String stream, IntFunction<byte[]> decide) {
        aggregate.update(stream, state -> Append.of(decide.apply(state)));
    }
}
