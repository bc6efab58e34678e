package io.synod.torture.application;

import io.synod.model.Write;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The call of an {@link Application} that runs an aggregate, whose state is the list of the ids of its values. */
public interface CommandCalls {

    /**
     * How a command has ended.
     *
     * @param states what its function was given, in order
     * @param outcome null if the command has ended as a decision without an append demands
     */
    record Ended(List<List<String>> states, @Nullable Outcome outcome) {}

    /** @param write what the function appends if that is its decision, whatever its state */
    Ended command(String stream, StreamCalls.Decision decision, Write write) throws IOException, InterruptedException;
}
