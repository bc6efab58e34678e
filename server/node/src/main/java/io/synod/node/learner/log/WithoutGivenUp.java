package io.synod.node.learner.log;

import io.synod.node.learner.record.ValuePlaces;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.stream.LabeledValue;
import org.jspecify.annotations.Nullable;

/**
 * Lets a reader of streams pass the lost instances that an operator has given up. A learner that has never indexed
 * those instances cannot tell their streams, and could otherwise read no stream ever again. One thread uses it.
 *
 * @param onPassed is told if such an instance may have had a wanted value (rule K12)
 */
public record WithoutGivenUp(Selection values, InstanceRanges givenUp, Runnable onPassed) implements Selection {

    @Override
    public boolean admits(long millis) {
        return values.admits(millis);
    }

    @Override
    public boolean matches(@Nullable LabeledValue value) {
        return values.matches(value);
    }

    @Override
    public long firstFrom(long instance) {
        long first = values.firstFrom(instance);
        while (givenUp.contains(first)) {
            onPassed.run();
            first = values.firstFrom(givenUp.around(first).last() + 1);
        }
        return first;
    }

    @Override
    public ValuePlaces placesIn(long instance) {
        return values.placesIn(instance);
    }
}
