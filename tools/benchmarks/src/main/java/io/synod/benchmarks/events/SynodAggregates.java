package io.synod.benchmarks.events;

import io.synod.Aggregate;
import io.synod.Append;
import io.synod.Codec;
import io.synod.Synod;
import java.util.function.IntFunction;

/** Runs commands through the library's {@link Aggregate}, with its defaults. */
record SynodAggregates(Aggregate<Integer, byte[]> aggregate) implements Aggregates {

    SynodAggregates(Synod connection, Fold fold) {
        this(connection.log(Codec.BYTES).aggregate(0, fold::apply));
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
