package io.synod.node.learner.log;

import io.synod.protocol.Bytes;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.LabeledValue;
import org.jspecify.annotations.Nullable;

/** Selects the commands and notices of one replicated object. */
public record ObjectSelection(String object) implements Selection {

    @Override
    public boolean matches(@Nullable LabeledValue value) {
        return false;
    }

    @Override
    public boolean matchesPlain(Bytes value) {
        return object.equals(ObjectLayout.objectOf(value));
    }
}
