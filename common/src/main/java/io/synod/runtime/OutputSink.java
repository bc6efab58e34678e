package io.synod.runtime;

import io.synod.role.Output;

/** Takes what the roles hand to the service around them. */
public interface OutputSink {

    /** Called on the loop's thread for each output, in the order in which the roles recorded them. It must not block. */
    void accept(Output output);
}
