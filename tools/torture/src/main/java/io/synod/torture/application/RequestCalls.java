package io.synod.torture.application;

import io.synod.model.Place;
import io.synod.model.Write;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The call of an {@link Application} that runs a command with a key, on states that are folded in place. */
public interface RequestCalls {

    /**
     * What the caller was told.
     *
     * @param result the state of which the function has made its result or its exception; null for a repeat
     * @param first the place that a repeat is told, if any
     */
    record Told(@Nullable List<String> result, @Nullable Place first) {}

    /** @param write has the call's key, and what the function appends if that is its decision */
    Told request(String stream, StreamCalls.Decision decision, Write write) throws IOException, InterruptedException;
}
