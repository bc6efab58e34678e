package io.synod.runtime;

import io.synod.role.Output;

/** Receives the roles' outputs, on behalf of the service or application that hosts the node. */
public interface OutputSink {

    /**
     * Called on the loop's thread for each output, in the order in which the roles recorded them. It must not block.
     */
    void accept(Output output);
}
