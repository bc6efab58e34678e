package io.synod.runtime;

import io.synod.role.Output;
import java.util.List;

/** Receives the roles' outputs, on behalf of the service or application that hosts the node. */
public interface OutputSink {

    /**
     * Called on the loop's thread for each output, in the order in which the roles recorded them. It must not block.
     */
    void accept(Output output);

    /** Returns a sink that passes each output to the sinks of a list, including those that are added later. */
    static OutputSink toAll(List<OutputSink> sinks) {
        return output -> {
            for (int i = 0; i < sinks.size(); i++) {
                sinks.get(i).accept(output);
            }
        };
    }
}
