package io.synod.node.learner.log;

import io.synod.node.learner.record.ValuePlaces;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.StreamFilter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Narrows the selection of a reader of streams to the values that are not erased (rule E2). One thread uses it. */
final class WithoutErased implements Selection {

    private final Selection values;
    private final StreamFilter filter;
    private boolean hasOmittedErased;

    WithoutErased(Selection values, StreamFilter filter) {
        this.filter = filter;
        this.values = values;
    }

    @Override
    public @Nullable Bytes onlyStream() {
        List<StreamFilter.Pattern> patterns = filter.patterns();
        return patterns.size() == 1 && !patterns.getFirst().isPrefix() ? patterns.getFirst().name() : null;
    }

    @Override
    public boolean matches(@Nullable LabeledValue value) {
        boolean matches = values.matches(value);
        if (matches && value != null && value.isErased()) {
            noteOmission();
            return false;
        }
        return matches;
    }

    private void noteOmission() {
        hasOmittedErased = true;
    }

    @Override
    public boolean hasOmittedErased() {
        return hasOmittedErased;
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
