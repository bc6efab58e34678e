package io.synod.node.learner.log;

import io.synod.cluster.TimeGate;
import io.synod.node.learner.record.ValuePlaces;
import io.synod.protocol.stream.LabeledValue;
import org.jspecify.annotations.Nullable;

/** Narrows a selection to the values from a time on, which the log has not reached yet. One thread uses it. */
public record SelectionSince(Selection values, TimeGate gate) implements Selection {

    @Override
    public boolean admits(long millis) {
        return gate.admits(millis);
    }

    @Override
    public boolean matches(@Nullable LabeledValue value) {
        return values.matches(value);
    }

    @Override
    public boolean hasOmittedErased() {
        return values.hasOmittedErased();
    }

    @Override
    public long firstFrom(long instance) {
        return values.firstFrom(instance);
    }

    @Override
    public long lastUpTo(long instance) {
        return values.lastUpTo(instance);
    }

    @Override
    public ValuePlaces placesIn(long instance) {
        return values.placesIn(instance);
    }
}
