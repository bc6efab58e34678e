package io.synod.node.part;

import io.synod.node.status.RoleProbe;
import io.synod.runtime.OutputSink;

/** A role of a node with what stands around it: its log lines, its threads, and the calls that it answers. */
public interface RolePart {

    /** Shows the role. */
    RoleProbe<?> probe();

    /** Takes what the roles of the node hand out, and acts on the outputs of its own role. */
    OutputSink outputs();

    /** Starts the part's own threads, once the loop runs. */
    default void start() {}

    /** Ends the part's own threads. The part may never have been started. */
    default void stop() {}
}
